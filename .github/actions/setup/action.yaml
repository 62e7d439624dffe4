name: Set up
description: Installs Node.js and the repository's dependencies.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@8fccf151e3ba8038c300f83b40c8fd1e94f9c5ce # v7.2.0
      with: { node-version: 26, package-manager-cache: false }
    - run: .ci/install
      shell: bash
