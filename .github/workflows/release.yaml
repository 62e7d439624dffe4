# Tests a tag such as v0.3.0, and publishes it. CONTRIBUTING.md lists the settings that it needs.
name: Release
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
permissions:
  contents: read
concurrency: release

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - if: vars.IMAGE_REGISTRY == ''
        run: echo '::error::Set the variable IMAGE_REGISTRY, such as ghcr.io/acme.' && exit 1
      # The compatibility check reads earlier releases from the history.
      - uses: actions/checkout@v5
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, package-manager-cache: false }
      - run: node scripts/install.js
      - run: npx tsx scripts/release/main.ts check "$GITHUB_REF_NAME"
      - run: .ci/run --all

  images:
    needs: test
    runs-on: ubuntu-24.04
    permissions: { contents: read, packages: write, id-token: write }
    strategy:
      matrix:
        include:
          - { name: agent-steps, folder: agent-steps }
          - { name: change-steps, folder: change-steps }
          - { name: portal, folder: backend }
    env:
      IMAGE: ${{ vars.IMAGE_REGISTRY }}/${{ matrix.name }}
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, package-manager-cache: false }
      - id: names
        run: printf 'version=%s\nhost=%s\n' "${GITHUB_REF_NAME#v}" "${IMAGE%%/*}" >>"$GITHUB_OUTPUT"
      - run: npm run images -- --prepare --tag "${GITHUB_REF_NAME#v}"
      - uses: docker/setup-qemu-action@v3
      - uses: docker/setup-buildx-action@v3
      - uses: docker/login-action@v3
        with:
          registry: ${{ steps.names.outputs.host }}
          username: ${{ secrets.REGISTRY_USERNAME || github.actor }}
          password: ${{ steps.names.outputs.host == 'ghcr.io' && github.token || secrets.REGISTRY_PASSWORD }}
      - id: push
        uses: docker/build-push-action@v6
        with:
          context: packages/${{ matrix.folder }}
          platforms: linux/amd64,linux/arm64
          tags: ${{ env.IMAGE }}:${{ steps.names.outputs.version }}
          labels: org.opencontainers.image.source=${{ github.server_url }}/${{ github.repository }}
          provenance: mode=max
          sbom: true
          push: true
      - uses: sigstore/cosign-installer@v3
      - run: cosign sign --yes "$IMAGE@$DIGEST"
        env:
          DIGEST: ${{ steps.push.outputs.digest }}
      # The steps are bundled, so a scanner of the image can't see their npm packages.
      - uses: actions/upload-artifact@v4
        with:
          name: sbom-${{ matrix.name }}
          path: dist/${{ matrix.name }}-*.cdx.json

  publish:
    needs: images
    runs-on: ubuntu-24.04
    permissions: { contents: write, id-token: write }
    steps:
      - uses: actions/checkout@v5
        with: { persist-credentials: false }
      - uses: actions/setup-node@v5
        with: { node-version: 24, package-manager-cache: false }
      # npm's provenance needs it, and so do the links in the packages' READMEs.
      - run: npm pkg set "repository=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm run pack
      - run: npx tsx scripts/release/main.ts files
      - uses: actions/download-artifact@v5
        with: { pattern: sbom-*, path: dist/release, merge-multiple: true }
      - name: Publish the packages
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          registry=$(npm config get registry)
          npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"
          npx tsx scripts/release/main.ts publish --provenance
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          REGISTRY: ${{ vars.IMAGE_REGISTRY }}
        run: |
          notes="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs/reference/release-notes.md"
          gh release create "$GITHUB_REF_NAME" dist/release/* --verify-tag \
            --notes "Read the [release notes]($notes) before you upgrade. The images are in $REGISTRY."
