module example.com/orders

go 1.27.0

require (
	github.com/ddsctl/ddsctl v0.0.0
	github.com/testcontainers/testcontainers-go v0.45.0
)

replace github.com/ddsctl/ddsctl => ../../../..
