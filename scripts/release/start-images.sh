#!/usr/bin/env bash
# Starts each image of `images.sh build` for this machine's architecture, with a read-only file system as in a pod.
# usage, from the repository's root: start-images.sh
set -euo pipefail
work=$(mktemp -d) database=smoke-test-database-$$ portal=smoke-test-portal-$$
restrictions=(--read-only --tmpfs /tmp --cap-drop ALL)
trap 'rm -rf "$work"; docker rm --force --volumes "$portal" "$database" >/dev/null 2>&1 || true' EXIT

# wait_for CONTAINER COMMAND...: waits up to five minutes for the command to succeed in the container.
wait_for() {
  for _ in {1..150}; do
    if docker exec "$@"; then return; fi
    [ "$(docker inspect --format '{{.State.Running}}' "$1")" = true ] || break
    sleep 2
  done
  docker logs "$1"
  echo "$1 didn't become ready." >&2
  exit 1
}

for name in agent-steps change-steps portal; do
  skopeo copy "oci-archive:dist/images/$name.tar" "docker-archive:$work/$name.tar:smoke-test/$name:latest"
  docker load --input "$work/$name.tar"
done

# Without a step's name, the program prints its usage and fails.
for name in agent-steps change-steps; do
  output=$(docker run --rm --network none "${restrictions[@]}" "smoke-test/$name" 2>&1) || true
  [[ $output == *'Usage: main.js <'* ]] || { echo "$name didn't start: $output" >&2 && exit 1; }
done
docker run --rm --network none "${restrictions[@]}" --entrypoint sh smoke-test/change-steps -c 'git --version && ssh -V'

# The two containers share a loopback interface, and have no other network.
docker run --detach --name "$database" --network none --env POSTGRES_HOST_AUTH_METHOD=trust docker.io/library/postgres:17
wait_for "$database" pg_isready --host 127.0.0.1
docker run --detach --name "$portal" --network "container:$database" "${restrictions[@]}" \
  --volume "$PWD/scripts/release/smoke-test-config.yaml:/config/app-config.yaml:ro" \
  smoke-test/portal --config /config/app-config.yaml
for path in /.backstage/health/v1/readiness /; do
  wait_for "$portal" node -e \
    'fetch(process.argv[1]).then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))' "http://127.0.0.1:7007$path"
done
echo 'All images started.'
