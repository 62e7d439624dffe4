#!/usr/bin/env bash
# Builds and pushes the images of a release. They are built once, as archives in dist/images, so the registry gets
# exactly what start-images.sh has tested.
# usage, from the repository's root: images.sh build|login|check|push|announce...
set -euo pipefail
version=$(jq -r .version package.json)
names=(agent-steps change-steps portal)

fail() {
  echo "$1" >&2
  exit 1
}

build() {
  local name
  mkdir -p dist/images
  for name in "${names[@]}"; do
    docker buildx build --platform linux/amd64,linux/arm64 --provenance mode=max --sbom true \
      --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
      --label "org.opencontainers.image.revision=$GITHUB_SHA" \
      --tag "$name:$version" --output "type=oci,dest=dist/images/$name.tar" "packages/${name/portal/backend}"
  done
}

# skopeo and cosign read Docker's credentials.
login() {
  [[ ${IMAGE_REGISTRY:-} =~ ^[a-z0-9.-]+(:[0-9]+)?(/[a-z0-9._-]+)*$ ]] ||
    fail 'Set the variable IMAGE_REGISTRY to a registry and path in lowercase, such as ghcr.io/acme.'
  [ -n "${REGISTRY_PASSWORD:-}" ] || fail 'Set the secrets REGISTRY_USERNAME and REGISTRY_PASSWORD.'
  docker login "${IMAGE_REGISTRY%%/*}" --username "$REGISTRY_USERNAME" --password-stdin <<<"$REGISTRY_PASSWORD"
}

# Exits if the registry can't be read, or if the version was released from another commit.
is_pushed() {
  local image=$IMAGE_REGISTRY/$1:$version output
  if output=$(skopeo inspect --no-tags --format '{{index .Labels "org.opencontainers.image.revision"}}' "docker://$image" 2>&1); then
    [[ $output == *"$GITHUB_SHA"* ]] || fail "$image exists, and was built from another commit. Release a new version."
    return 0
  fi
  grep -qiE '(manifest|name) unknown|unknown: (artifact|repository) .* not found' <<<"$output" ||
    fail "Failed to check whether $image exists: $output"
  return 1
}

check() {
  local name
  for name in "${names[@]}"; do
    is_pushed "$name" || echo "$IMAGE_REGISTRY/$name:$version isn't pushed yet."
  done
}

# The tag comes last, so an image that has its tag is also signed.
push() {
  local name image archive digest
  for name in "${names[@]}"; do
    image=$IMAGE_REGISTRY/$name archive=oci-archive:dist/images/$name.tar
    if is_pushed "$name"; then
      echo "$image:$version is already pushed."
      continue
    fi
    digest=$(skopeo inspect --format '{{.Digest}}' "$archive")
    skopeo copy --all --preserve-digests "$archive" "docker://$image@$digest"
    cosign sign --yes "$image@$digest"
    # The GitHub release is already published, and may be immutable, so the SBOM goes with its image.
    cosign attest --yes --type cyclonedx --predicate "dist/$name-$version.cdx.json" "$image@$digest"
    skopeo copy --all --preserve-digests "$archive" "docker://$image:$version"
  done
}

announce() {
  local notes
  notes=$(gh release view "v$version" --json body --jq .body)
  [[ $notes != *"$IMAGE_REGISTRY/${names[0]}:$version"* ]] || return 0
  gh release edit "v$version" --notes "$notes

Images:
$(for name in "${names[@]}"; do echo "- \`$IMAGE_REGISTRY/$name:$version\`"; done)"
}

for command in "${@:-}"; do
  case $command in
  build) build ;;
  login) login ;;
  check) check ;;
  push) push ;;
  announce) announce ;;
  *) fail 'Usage: images.sh build|login|check|push|announce...' ;;
  esac
done
