#!/usr/bin/env bash
# Writes the values of the sample environment, with the addresses and ports of this cluster's API server.
# usage: write-values.sh CONTEXT FILE
set -euo pipefail
CONTEXT=${1:?usage: write-values.sh CONTEXT FILE} FILE=${2:?usage: write-values.sh CONTEXT FILE}
ROOT=$(cd "$(dirname "$0")/../.." && pwd)

# Network policies see the server's endpoints, not its Service or the address in a kubeconfig.
read_endpoints() { kubectl --context "$CONTEXT" -n default get endpointslice kubernetes -o "jsonpath=$1"; }
cidrs=$(read_endpoints '{range .endpoints[*]}{.addresses[0]}/32,{end}')
ports=$(read_endpoints '{range .ports[*]}{.port},{end}')
{
  cat "$ROOT/e2e/cluster/environment/values.yaml"
  echo "apiServerCidrs: [${cidrs%,}]"
  echo "apiServerPorts: [${ports%,}]"
} >"$FILE"
