name: shared-addresses

# Every service gets the same list of addresses.
x-addresses: &addresses
  ACCOUNTS_URL: redis://accounts:6379
  ADS_URL: redis://ads:6379
  AUDIT_URL: redis://audit:6379
  BILLING_URL: redis://billing:6379
  CART_URL: redis://cart:6379
  CATALOG_URL: redis://catalog:6379
  CHECKOUT_URL: redis://checkout:6379
  COUPONS_URL: redis://coupons:6379
  CURRENCY_URL: redis://currency:6379
  EMAIL_URL: redis://email:6379
  FRAUD_URL: redis://fraud:6379
  GATEWAY_URL: redis://gateway:6379
  IMAGES_URL: redis://images:6379
  INVENTORY_URL: redis://inventory:6379
  LEDGER_URL: redis://ledger:6379
  LOYALTY_URL: redis://loyalty:6379
  ORDERS_URL: redis://orders:6379
  PAYMENTS_URL: redis://payments:6379
  PRICING_URL: redis://pricing:6379
  PROFILES_URL: redis://profiles:6379
  RATINGS_URL: redis://ratings:6379
  REPORTS_URL: redis://reports:6379
  RETURNS_URL: redis://returns:6379
  REVIEWS_URL: redis://reviews:6379
  SEARCH_URL: redis://search:6379
  SESSIONS_URL: redis://sessions:6379
  SHIPPING_URL: redis://shipping:6379
  TAX_URL: redis://tax:6379
  USERS_URL: redis://users:6379
  WISHLIST_URL: redis://wishlist:6379

services:
  accounts: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  ads: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  audit: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  billing: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  cart: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  catalog: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  checkout: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  coupons: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  currency: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  email: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  fraud: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  gateway: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  images: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  inventory: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  ledger: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  loyalty: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  orders: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  payments: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  pricing: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  profiles: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  ratings: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  reports: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  returns: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  reviews: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  search: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  sessions: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  shipping: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  tax: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  users: {image: ddsctl/redis, expose: [6379], environment: *addresses}
  wishlist: {image: ddsctl/redis, expose: [6379], environment: *addresses}
