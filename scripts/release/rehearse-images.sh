#!/usr/bin/env bash
# Builds the release's images from their Dockerfiles, and pushes them to a registry on loopback. With `run`, the real
# cluster pulls them from there, and runs Visual analysis and a change with them.
# usage: rehearse-images.sh [build|run]...
# It needs root, Node.js 26, and Debian's buildah, docker-registry and mmdebstrap. Debian with this Node stands in for the base images.
set -euo pipefail
cd "$(dirname "$0")/../.."
work=$PWD/.agent-workloads/rehearsal registry=127.0.0.1:23119 base=localhost/stand-in-node:$(node -p process.versions.node)
version=$(node -p 'require("./package.json").version')
mkdir -p "$work"
cat >"$work/registry.yaml" <<EOF
version: 0.1
storage: { filesystem: { rootdirectory: "$work/registry" } }
http: { addr: "$registry" }
EOF
printf '[[registry]]\nlocation = "%s"\ninsecure = true\n' "$registry" >"$work/registries.conf"
docker-registry serve "$work/registry.yaml" >"$work/registry.log" 2>&1 &
trap 'kill %1' EXIT

build() {
  export BUILDAH_ISOLATION=chroot CONTAINERS_REGISTRIES_CONF=$work/registries.conf
  if ! buildah inspect --type image "$base" >/dev/null 2>&1; then
    mmdebstrap --variant=apt --include=libatomic1,passwd bookworm "$work/debian.tar" http://deb.debian.org/debian
    container=$(buildah from scratch)
    buildah add "$container" "$work/debian.tar" /
    buildah copy "$container" "$(node -p process.execPath)" /usr/local/bin/node
    buildah commit --rm "$container" "$base"
  fi
  npm run images -- --tag "$version" --push "$registry" --node "$base" --change-node "$base"
}

run() {
  AGENT_WORKLOADS_RELEASE_IMAGES="$registry/NAME:$version" npm run test:cluster -- --only tests/seed --only tests/change
}

[ $# -gt 0 ] || set -- build run
for part in "$@"; do
  case $part in
  build) build ;;
  run) run ;;
  *) echo "unknown part $part; there are: build, run" >&2 && exit 2 ;;
  esac
done
