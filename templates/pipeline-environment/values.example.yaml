# One environment, as scripts/render-environment.js takes it:
#   node scripts/render-environment.js templates/pipeline-environment/values.example.yaml my-environment
# What each value means: README.md.
cluster: production
namespace: team-market
title: Market research
description: Compares the prices of the shops that we follow.
owner: group:default/market-research
launchers: [group:default/sales] # besides the owner; '*' is every signed-in user
system: system:default/competitor-intelligence
external: true
approvers: [group:default/approvers]

agentImage: registry.example/agent-steps:1
modelName: agent-vision
allowedHosts: ''

bucket: team-market-artifacts
installS3: true
s3Server: versitygw
installPostgres: true
installOpa: false

installBrowserless: false
browserlessUrl: ws://browserless.shared-services.svc:3000
installLitellm: false
litellmUrl: http://litellm.shared-services.svc:4000
apiServerCidrs: [10.0.0.0/28] # kubectl get endpointslice kubernetes -n default
apiServerPorts: [443]
serviceNamespaces: [shared-services]
proxyUrl: '' # e.g. http://proxy.corp.example:3128
noProxy: '' # e.g. .corp.example, 10.0.0.0/8

secrets:
  s3: generate
  postgres: generate
  browserless: config:shared-browserless
  litellm: existing

quota: { cpu: '16', memory: 24Gi, pods: '40', storage: 20Gi }
