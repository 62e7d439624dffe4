# The portal with the embedded development cluster. `npm start` sets the
# variables; the values behind `:-` are what it uses when nothing is moved.
app:
  title: Agent Workloads
  # The backend serves the built pages, so both have one address.
  baseUrl: http://localhost:${AGENT_WORKLOADS_PORTAL_PORT:-7007}
  # One replica needs no copy of the pages in its database.
  disableStaticFallbackCache: true
  packages: all
  extensions:
    # Most sample users own few components.
    - catalog-filter:catalog/list:
        config: { initialFilter: all }
    - sub-page:scaffolder/templates:
        config:
          groups:
            - title: Agent Workloads
              filter:
                { spec.type: { $in: [environment, pipeline, agent-workload] } }
          # Links, agents and API clients can still use these templates.
          templateFilter:
            $not:
              metadata.name:
                $in:
                  # The launch page does the same.
                  - launch-workload
                  # Variants of "Example: database with an approval".
                  - approval-question
                  - approval-two-teams
                  - database

organization:
  name: Example Company

backend:
  baseUrl: http://localhost:${AGENT_WORKLOADS_PORTAL_PORT:-7007}
  listen:
    host: 127.0.0.1
    port: ${AGENT_WORKLOADS_PORTAL_PORT:-7007}
  cors:
    origin: http://localhost:${AGENT_WORKLOADS_PORTAL_PORT:-7007}
    methods: [GET, HEAD, PATCH, POST, PUT, DELETE]
    credentials: true
  # Calls that one address may make to the workloads' API; more get 429. Loopback is not counted. Behind a proxy, set
  # trustProxy, or everybody who comes through it counts as one.
  rateLimit:
    global: false
    plugin:
      agent-workloads: &limit
        window: 1 minute
        incomingRequestLimit: 1200
      # MCP calls reach agent-workloads over loopback, so they need their own limit.
      mcp-actions: *limit
  # AI tools get the actions of these plugins, and agents can propose them.
  actions:
    pluginSources: [agent-workloads, catalog, scaffolder]
  database:
    client: pg
    connection:
      host: 127.0.0.1
      port: ${AGENT_WORKLOADS_POSTGRES_PORT:-21003}
      user: postgres
      password: ${AGENT_WORKLOADS_POSTGRES_PASSWORD}

auth:
  environment: development
  # MCP clients sign in with OAuth: docs/how-to/connect-an-ai-tool.md. Keep agentWorkloads.approvals.requiredClaim with it.
  clientIdMetadataDocuments: { enabled: true }
  # For clients that publish no metadata document, such as scripts.
  experimentalDynamicClientRegistration: { enabled: true }
  experimentalRefreshToken: { enabled: true }
  providers:
    # Lets anyone on this machine be one of these users. The backend starts with
    # it only when NODE_ENV is development or test, and then answers only at its
    # own addresses: those above, and localhost.
    development:
      users:
        - user:default/rita
        - user:default/adam
        - user:default/petra

permission:
  enabled: true

notifications:
  defaultSettings:
    channels:
      - id: Web
        # People can turn them off before the first one comes.
        origins:
          - id: plugin:agent-workloads
            enabled: true
            topics:
              - { id: gate-waiting, enabled: true }
              - { id: gate-reminder, enabled: true }
              - { id: gate-result, enabled: true }
              - { id: run-result, enabled: true }
              - { id: run-message, enabled: true }
              - { id: environment-given, enabled: true }
              - { id: environment-removed, enabled: true }
              - { id: rules-weekly, enabled: true }
              - { id: budget-warning, enabled: true }

catalog:
  rules:
    - allow: [Component, System, API, Resource, Location]
  locations:
    - type: file
      target: ../../examples/org/org.yaml
      rules:
        - allow: [User, Group]
    - type: file
      target: ../../examples/org/systems.yaml
    # The embedded cluster writes this file, because it has the paths of the sample repositories.
    - type: file
      target: ${AGENT_WORKLOADS_DATA_DIR:-../../.agent-workloads}/repositories/catalog-info.yaml
    - type: file
      target: ../../catalog-info.yaml
    - type: file
      target: ../../templates/*/template.yaml
      rules:
        - allow: [Template]
    - type: file
      target: ../../examples/approvals/templates/*.yaml
      rules:
        - allow: [Template]

techdocs:
  # packages/backend/src/docs makes the pages.
  builder: external
  publisher:
    type: local
    local:
      publishDirectory: ${AGENT_WORKLOADS_DATA_DIR:-../../.agent-workloads}/docs

scaffolder:
  # After an approval or a restart, a task goes on after its last step that is complete.
  taskRecovery:
    enabled: true

mcpActions:
  servers:
    # For AI tools: docs/how-to/connect-an-ai-tool.md.
    gated:
      name: Backstage with a gate
      instructions: To run a software template or another action that changes something, ask with request-approval. People decide, and the portal runs what they approved.
      filter:
        include:
          - attributes: { readOnly: true }
          - id: agent-workloads:request-approval
          - id: agent-workloads:withdraw-approval

agentWorkloads:
  clusters:
    - name: embedded
      kubeconfig: ${AGENT_WORKLOADS_DATA_DIR:-../../.agent-workloads}/kubeconfig
      context: embedded
      # Who may have environments made is a matter of permissions; this account does it for them.
      provisioner:
        kubeconfig: ${AGENT_WORKLOADS_DATA_DIR:-../../.agent-workloads}/kubeconfig
        context: embedded
  # Environments are found by their label, as they come and go.
  namespaceSelector: agent-workloads.io/environment=true
  provisioning:
    # What templates may touch.
    namespaces: [team-*, agent-workloads-*]
    # Values for Secrets of environments that use the services of this machine: config:embedded-s3 and so on.
    secrets:
      embedded-s3:
        accesskey: ${AGENT_WORKLOADS_S3_ACCESS_KEY}
        secretkey: ${AGENT_WORKLOADS_S3_SECRET_KEY}
      embedded-postgres:
        username: postgres
        password: ${AGENT_WORKLOADS_POSTGRES_PASSWORD}
      embedded-litellm:
        api_key: ${AGENT_WORKLOADS_MODEL_KEY}
    # What new environments may use instead of services of their own.
    sharedServices:
      - cluster: embedded
        # It can't run Deployments or StatefulSets.
        offerInstall: false
        values:
          agentImage: agent-workloads/agent-steps:dev
          changeImage: agent-workloads/change-steps:dev
          pipelineDescription: Changes a component's repository, after its owner approves the diff. The local cluster doesn't isolate steps, so a command or coding agent runs on this machine, with access to your files and credentials.
          s3Endpoint: ${AGENT_WORKLOADS_S3_ENDPOINT:-http://127.0.0.1:21002}
          postgresDsn: postgresql://127.0.0.1:${AGENT_WORKLOADS_POSTGRES_PORT:-21003}/agent_checkpoints
          browserlessUrl: ${AGENT_WORKLOADS_BROWSER_URL:-http://127.0.0.1:21004}
          litellmUrl: ${AGENT_WORKLOADS_MODEL_URL:-http://127.0.0.1:21005}
          # It enforces no network policies.
          testIsolation: false
          apiServerCidrs: [127.0.0.1/32]
          # The sample shop.
          allowedHosts: ${AGENT_WORKLOADS_SHOP_HOST:-127.0.0.1:21006}
          secrets:
            s3: config:embedded-s3
            postgres: config:embedded-postgres
            litellm: config:embedded-litellm
  # What no pipeline and no workload may undercut.
  approvalFloor:
    threshold: '0.95'
    opaPolicy: strict
    allowSelfApproval: false
    # Nobody else approves, whomever a pipeline names:
    # approvers: [group:default/approvers]
  # Where programs and templates ask people.
  approvals:
    cluster: embedded
    namespace: agent-workloads-demo
    # They have the permission agentworkload.pipeline.govern, so they are asked for new rules.
    governors: [group:default/platform]
    maxOpenRequests: 100
    # The sign-in resolvers in packages/backend add this claim. The tokens of MCP clients lack it, so they can't decide.
    requiredClaim: interactive
  defaults:
    # Who approves where neither the pipeline nor the workload says it.
    approvers: [group:default/approvers]
  # A workload applied with kubectl has no known requester. On one's own machine
  # one approval is enough; leave this out elsewhere (two approvers then).
  unknownRequester: allow
  integrity:
    # Makes a key on the first start and keeps it in the data folder.
    generate: true
    keyFile: ${AGENT_WORKLOADS_DATA_DIR:-../../.agent-workloads}/secrets/integrity.key
  # Signs the records of decided gates for auditors.
  signing:
    generate: true
    keyFile: ${AGENT_WORKLOADS_DATA_DIR:-../../.agent-workloads}/secrets/signing.key
  artifacts:
    s3:
      endpoint: ${AGENT_WORKLOADS_S3_ENDPOINT:-http://127.0.0.1:21002}
      region: us-east-1
      accessKeyId: ${AGENT_WORKLOADS_S3_ACCESS_KEY}
      secretAccessKey: ${AGENT_WORKLOADS_S3_SECRET_KEY}
      forcePathStyle: true
