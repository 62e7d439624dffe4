# Pushing a version tag publishes a release. Starting the workflow by hand is a dry run, which leaves out the two jobs
# that publish. RELEASING.md lists the settings that it needs. npm's trusted publishers refer to this file by name.
name: Release
run-name: ${{ github.event_name == 'push' && 'Release' || 'Dry run of' }} ${{ github.ref_name }}
on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
  workflow_dispatch:
permissions:
  contents: read
concurrency: release-${{ github.event_name }}
defaults:
  run: { shell: bash }
env:
  IMAGE_REGISTRY: ${{ vars.IMAGE_REGISTRY }}
  # Pinned, because the check of trusted publishing reads npm's log.
  NPM_VERSION: 12.2.3

jobs:
  test:
    uses: ./.github/workflows/test.yaml
    with: { all: true }

  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { fetch-depth: 0, persist-credentials: false } # the installer holds the history of the manifests
      - uses: ./.github/actions/setup
      - name: Check the version
        env:
          TAG: ${{ github.ref_type == 'tag' && github.ref_name || '' }}
        run: npx tsx scripts/release/main.ts check "${TAG:-v$(jq -r .version package.json)}"
      # npm's provenance needs it, and so do the links in the packages' READMEs.
      - run: npm pkg set "repository=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm run pack
      - run: npx tsx scripts/release/main.ts files
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: packages
          path: |
            tarballs
            dist/release
          if-no-files-found: error
          overwrite: true

  check-npm:
    needs: packages
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions: { contents: read, id-token: write }
    steps:
      - if: github.event.repository.private
        run: echo '::error::npm accepts provenance only from a public repository.' && exit 1
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: { name: packages }
      - name: Set up npm
        run: |
          npm install --global "npm@$NPM_VERSION"
          echo "//registry.npmjs.org/:_authToken=\${NPM_TOKEN?}" >>~/.npmrc
      - name: Check npm
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: npx tsx scripts/release/main.ts check-npm

  check-registry:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    environment: release
    permissions: { contents: read, packages: read }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - name: Check the image registry
        env:
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME || github.actor }}
          REGISTRY_PASSWORD: ${{ startsWith(vars.IMAGE_REGISTRY, 'ghcr.io/') && github.token || secrets.REGISTRY_PASSWORD }}
        run: scripts/release/images.sh login check

  build-images:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - run: npm run images -- --prepare --tag "$(jq -r .version package.json)"
      - run: sudo apt-get update && sudo apt-get install --yes qemu-user-static
      - run: docker buildx create --use
      - run: scripts/release/images.sh build
      # The steps are bundled, so an image scanner can't see their npm packages. The SBOMs list them.
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: images
          path: |
            dist/images
            dist/*.cdx.json
          compression-level: 0
          if-no-files-found: error
          overwrite: true

  start-images:
    needs: build-images
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: { name: images, path: dist }
      - run: sudo apt-get update && sudo apt-get install --yes skopeo
      - run: scripts/release/start-images.sh

  start-services:
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - run: sudo apt-get update && sudo apt-get install --yes netcat-openbsd
      - name: Start the public images that an environment installs
        run: npx tsx scripts/release/main.ts start-services

  # Connected namespaces and approvals need no image, so no job for images can hold this one back.
  publish-packages:
    if: github.event_name == 'push'
    needs: [test, check-npm]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions: { contents: write, id-token: write }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: { name: packages }
      - name: Set up npm
        run: |
          npm install --global "npm@$NPM_VERSION"
          echo "//registry.npmjs.org/:_authToken=\${NPM_TOKEN?}" >>~/.npmrc
      # The check runs again, because this job may be repeated days later.
      - name: Check npm
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: npx tsx scripts/release/main.ts check-npm
      - name: Publish the packages
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: npx tsx scripts/release/main.ts publish --stage-new --provenance
      - name: Create the GitHub release
        env:
          GH_TOKEN: ${{ github.token }}
        run: scripts/release/create-release.sh "$GITHUB_REF_NAME" dist/release/*

  publish-images:
    if: github.event_name == 'push'
    needs: [publish-packages, check-registry, start-images, start-services]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    environment: release
    permissions: { contents: write, packages: write, id-token: write }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: sigstore/cosign-installer@881c63bd87e38389154debd8331404ce7ca8a3ab # v4.1.4
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with: { name: images, path: dist }
      - name: Push and sign the images
        env:
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME || github.actor }}
          REGISTRY_PASSWORD: ${{ startsWith(vars.IMAGE_REGISTRY, 'ghcr.io/') && github.token || secrets.REGISTRY_PASSWORD }}
        run: scripts/release/images.sh login check push
      - name: Name the images in the GitHub release
        env:
          GH_TOKEN: ${{ github.token }}
        run: scripts/release/images.sh announce
