# The settings for Zensical. `make site` copies this file beside the pages and generated.yml, which internal/dev/site writes.
INHERIT: generated.yml
site_name: ddsctl
docs_dir: pages
use_directory_urls: false # a page and its recording keep their relative paths

# The site loads nothing from other hosts. So it has no web fonts, and its own link to the source.
theme:
  font: false
  logo: assets/logo.svg
  favicon: assets/logo.svg
  custom_dir: overrides
  features: [navigation.footer, content.code.copy, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, toggle: {icon: lucide/moon, name: Switch to dark}}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, toggle: {icon: lucide/sun, name: Switch to light}}
extra_css: [assets/asciinema-player.css, assets/site.css, assets/scene.css, assets/home.css]
extra_javascript: [assets/asciinema-player.min.js, assets/player.js, assets/tour.js, assets/page.js]

markdown_extensions:
  - attr_list
  - md_in_html
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # the anchors that GitHub makes
