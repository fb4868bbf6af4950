#!/bin/sh
# Does the same as `docker compose down`.
containers=$(docker ps --all --quiet --filter label=com.docker.compose.project=shop)
[ -z "$containers" ] || docker rm --force --volumes $containers
[ -z "$(docker network ls --quiet --filter label=com.docker.compose.project=shop)" ] || docker network rm shop_default
