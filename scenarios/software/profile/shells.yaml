# The shells that images lack. match has patterns of the last two parts of their names, and tags those of their tags.
- match: [library/busybox]
  lacks: &all [bash, dash, ksh, zsh]
  source: "docker-library/busybox: Dockerfile.builder, which leaves BusyBox's default BASH_IS_NONE"
- match: [library/alpine]
  lacks: *all
  source: "docker-library/docs: .template-helpers/variant-alpine.md"
- match: [library/redis, library/nats]
  tags: ["*alpine*"]
  lacks: *all
  source: "docker-library/docs: redis/README.md and nats/README.md, Image Variants"
