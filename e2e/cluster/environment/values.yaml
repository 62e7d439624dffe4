# What the environments of the test cluster have in common: the services of services/. Each team is a namespace and a bucket
# of its own; environments.sh, setup-kind.sh and the tests say which. The values are described in templates/pipeline-environment.
cluster: cluster
namespace: team-a
title: Team A
owner: group:default/market-research
system: system:default/competitor-intelligence
agentImage: agent-workloads/agent-steps:dev
bucket: team-a-artifacts
browserlessUrl: ws://browserless.agent-workloads-services:3000
litellmUrl: http://litellm.agent-workloads-services:4000
postgresDsn: postgresql://pgbouncer.agent-workloads-services:6432/agent_checkpoints
s3Endpoint: http://s3.agent-workloads-services:9000
allowedHosts: shop.agent-workloads-services:8080
networkRules: strict # install/kind/write-values.sh adds the API server's address
serviceNamespaces: [agent-workloads-services]
# Tests run many workloads at a time.
quota: { cpu: '64', memory: 128Gi, pods: '300', storage: 20Gi }
