# What the recorder and the upgrade tests need besides the config of `npm start`. Port 25299 is ExternalServer.ts.
backend:
  # On a busy machine, the default of 5 seconds closes connections that a plugin is about to reuse.
  server: { keepAliveTimeout: { minutes: 15 } }
  reading:
    allow:
      - host: 127.0.0.1:25299

catalog:
  # This list replaces the one of `npm start`.
  locations:
    - type: file
      target: ../../examples/org/org.yaml
      rules:
        - allow: [User, Group]
    - type: file
      target: ../../e2e/upgrade/waitingRerun/org.yaml
      rules:
        - allow: [User, Group]
    - type: file
      target: ../../examples/org/systems.yaml
    - type: file
      target: ../../e2e/upgrade/batches/components.yaml
    - type: file
      target: ../../examples/approvals/templates/*.yaml
      rules:
        - allow: [Template]
    - type: file
      target: ../../e2e/upgrade/*-template.yaml
      rules:
        - allow: [Template]
    - type: file
      target: ../../templates/new-pipeline/template.yaml
      rules:
        - allow: [Template]
    - type: file
      target: ../../templates/pipeline-environment/template.yaml
      rules:
        - allow: [Template]
    - type: file
      target: ../../templates/argo-namespace/template.yaml
      rules:
        - allow: [Template]

integrations:
  github:
    - host: git.example.com
      apiBaseUrl: http://127.0.0.1:25299/git
      token: only-for-tests

agentWorkloads:
  # The recordings were made without this setting, which gives their older schedules more time.
  defaults: { gateSeconds: null }
  # Recorded gates were opened with these terms, so keep them. A run from outside needs two approvers, and each group has one.
  connectedNamespaces:
    - namespace: team-platform
      cluster: embedded
      owner: group:default/platform
      approvers: [group:default/approvers, group:default/platform]
      unknownRequester: twoApprovers
      templates:
        - { name: plan-and-apply, parameters: [stack] }
      artifacts: { bucket: agent-artifacts, prefix: team-platform }
  approvals:
    webhooks:
      - origin: http://127.0.0.1:25299
        secret: whsec_b25seS1mb3ItdGVzdHMtb25seS1mb3ItdGVzdHM=

scaffolder:
  # PostgreSQL's clock isn't turned back. After the default of one day, the scaffolder would close the recorded task as stale.
  taskTimeout: { days: 10000 }
