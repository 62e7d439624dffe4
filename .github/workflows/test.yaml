# Tests pull requests and main. The release calls it with `all`. To run a job locally, use `.ci/job NAME`.
name: Test
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
    inputs:
      all:
        description: Run every variant, all cluster tests, the full sweep, the oldest hosts and the check of OPA's build.
        type: boolean
        default: false
permissions:
  contents: read
concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
env:
  ALL: ${{ inputs.all && '--all' || '' }}

jobs:
  suite:
    name: ${{ matrix.job }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        job: [checks, plugins, tests, upgrade, browser]
    steps:
      # The compatibility and upgrade tests read earlier releases from the history.
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: ./.github/actions/setup
      - run: .ci/job ${{ matrix.job }} "$ALL"
      - if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: logs-${{ matrix.job }}-${{ github.run_attempt }}
          path: .agent-workloads/logs
          include-hidden-files: true

  cluster:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { fetch-depth: 0, persist-credentials: false }
      - name: Free disk space for the cluster, which needs 30 GiB
        run: sudo rm -rf /usr/local/lib/android /usr/local/.ghcup /usr/share/dotnet /usr/share/swift /opt/hostedtoolcache
      - name: Allow traffic between pods, which Docker's default policy drops
        run: sudo iptables --policy FORWARD ACCEPT
      - run: docker build --tag cluster-tests - <.ci/cluster.Dockerfile
      # The cluster's folder is a volume, because containerd can't mount overlays on top of Docker's overlay.
      - name: Run the tests on a real cluster
        run: |
          docker run --rm --privileged --network host --pid host --cgroupns host --ipc host \
            --volume /root/.cache --volume /lib/modules:/lib/modules:ro --volume "$PWD:/repository" \
            --workdir /repository --env CI cluster-tests .ci/job cluster "$ALL"
      - if: failure()
        run: sudo chown -R "$USER" .agent-workloads
      - if: failure()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: logs-cluster-${{ github.run_attempt }}
          path: .agent-workloads/logs
          include-hidden-files: true

  release-only:
    if: inputs.all
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        job: [sweep, hosts, opa]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with: { persist-credentials: false }
      - uses: ./.github/actions/setup
      - run: .ci/job ${{ matrix.job }}
