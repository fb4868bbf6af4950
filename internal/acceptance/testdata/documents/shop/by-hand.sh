#!/bin/sh
# Does the same as `docker compose up -d` in this project, on machines without Docker Compose.
set -eu
label=com.docker.compose
docker network create --label $label.project=shop --label $label.network=default shop_default
for service in db web; do
	publish=
	[ "$service" = db ] || publish=--publish=127.0.0.1:8080:8080
	# shellcheck disable=SC2086 # no argument if it is empty
	docker run $publish --detach --name "shop-$service-1" --network shop_default --network-alias "$service" \
		--label $label.project=shop --label "$label.service=$service" --label $label.container-number=1 --label $label.oneoff=False \
		--label "$label.config-hash=$service" --label "$label.project.working_dir=$PWD" --label "$label.project.config_files=$PWD/compose.yaml" \
		--volume "$PWD/$service.conf:/etc/nginx/conf.d/default.conf:ro" ddsctl/nginx
done
