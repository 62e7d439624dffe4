# The config for local development with the embedded cluster. `npm start` sets the environment variables. The values after
# `:-` are their defaults.
app:
  title: Agent Workloads
  # The backend serves the frontend, so both have the same URL.
  baseUrl: http://localhost:${AGENT_WORKLOADS_PORTAL_PORT:-7007}
  # A single replica doesn't need to cache the frontend's assets in the database.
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
                  # The launch page replaces these templates.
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
  # Limits the requests per client address, except from loopback. Further ones get 429. Behind a proxy, set trustProxy, or
  # all users share one limit.
  rateLimit:
    global: false
    plugin:
      agent-workloads: &limit
        window: 1 minute
        incomingRequestLimit: 1200
      # MCP calls reach agent-workloads over loopback, so they need their own limit.
      mcp-actions: *limit
  # MCP clients get the actions of these plugins, and agents can propose them.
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
  # MCP clients sign in with OAuth: docs/how-to/connect-an-ai-tool.md.
  clientIdMetadataDocuments: { enabled: true }
  # Clients that publish no metadata document. This one is the script in examples/clients/README.md.
  staticClients:
    - clientId: database-bot
      clientName: Database bot
      redirectUris: [http://127.0.0.1:8765/callback]
  experimentalRefreshToken: { enabled: true }
  providers:
    # Lets anyone on this machine sign in as one of these users. The backend accepts this provider only if NODE_ENV is
    # development or test, and then responds only at localhost and the URLs above.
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
        # Listed so that users can turn off a topic before they get its first notification.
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
    - type: file
      target: ../../examples/connected/templates/*.yaml
      rules:
        - allow: [Template]

techdocs:
  # packages/backend/src/docs builds the documentation pages.
  builder: external
  publisher:
    type: local
    local:
      publishDirectory: ${AGENT_WORKLOADS_DATA_DIR:-../../.agent-workloads}/docs

scaffolder:
  # After an approval or a restart, a task resumes after its last completed step.
  taskRecovery:
    enabled: true

mcpActions:
  servers:
    # For MCP clients: docs/how-to/connect-an-ai-tool.md.
    gated:
      name: Backstage with a gate
      instructions: To run a software template or another action that changes something, ask with request-approval. People decide, and the portal runs what they approved.
      filter:
        include:
          - attributes: { readOnly: true }
          - id: agent-workloads:request-approval
          - id: agent-workloads:withdraw-approval

agentWorkloads:
  # They create and remove environments, govern pipelines, and may do what an owner may in every namespace.
  administrators: [group:default/platform]
  clusters:
    - name: embedded
      kubeconfig: ${AGENT_WORKLOADS_DATA_DIR:-../../.agent-workloads}/kubeconfig
      context: embedded
      # The service account that creates environments for the administrators.
      provisioner:
        kubeconfig: ${AGENT_WORKLOADS_DATA_DIR:-../../.agent-workloads}/kubeconfig
        context: embedded
  # Watch the namespaces with this label. New ones are picked up without a restart.
  namespaceSelector: agent-workloads.io/environment=true
  provisioning:
    # The namespaces that software templates may create or change.
    namespaces: [team-*, agent-workloads-*]
    # The credentials of the local services. Environments refer to them by name, as in config:embedded-s3.
    secrets:
      embedded-s3:
        accesskey: ${AGENT_WORKLOADS_S3_ACCESS_KEY}
        secretkey: ${AGENT_WORKLOADS_S3_SECRET_KEY}
      embedded-postgres:
        username: postgres
        password: ${AGENT_WORKLOADS_POSTGRES_PASSWORD}
      embedded-litellm:
        api_key: ${AGENT_WORKLOADS_MODEL_KEY}
    # The services that new environments can use instead of installing their own.
    sharedServices:
      - cluster: embedded
        # The embedded cluster can't run Deployments or StatefulSets.
        offerInstall: false
        values:
          agentImage: agent-workloads/agent-steps:dev
          changeImage: agent-workloads/change-steps:dev
          pipelineDescription: Changes a component's repository, after its owner approves the diff. The local cluster doesn't isolate steps, so a command or coding agent runs on this machine, with access to your files and credentials.
          s3Endpoint: ${AGENT_WORKLOADS_S3_ENDPOINT:-http://127.0.0.1:21002}
          postgresDsn: postgresql://127.0.0.1:${AGENT_WORKLOADS_POSTGRES_PORT:-21003}/agent_checkpoints
          browserlessUrl: ${AGENT_WORKLOADS_BROWSER_URL:-http://127.0.0.1:21004}
          litellmUrl: ${AGENT_WORKLOADS_MODEL_URL:-http://127.0.0.1:21005}
          # The embedded cluster doesn't enforce NetworkPolicies.
          testIsolation: false
          apiServerCidrs: [127.0.0.1/32]
          # The sample shop.
          allowedHosts: ${AGENT_WORKLOADS_SHOP_HOST:-127.0.0.1:21006}
          secrets:
            s3: config:embedded-s3
            postgres: config:embedded-postgres
            litellm: config:embedded-litellm
  # The minimum approval requirements. Pipelines and workloads can only make them stricter.
  approvalFloor:
    threshold: '0.95'
    opaPolicy: strict
    allowSelfApproval: false
    # To allow only these approvers, whatever a pipeline says:
    # approvers: [group:default/approvers]
  # Where approval requests from scripts, agents and software templates are created.
  approvals:
    cluster: embedded
    namespace: agent-workloads-demo
    maxOpenRequests: 100
  defaults:
    # The approvers if neither the pipeline nor the workload names any.
    approvers: [group:default/approvers]
    # Approvers have three days, unless the pipeline or the launch names a time.
    gateSeconds: 259200
  # One approval is enough for workloads applied with kubectl, although the approver may have applied them. Remove this in
  # production, so that they need two.
  unknownRequester: allow
  integrity:
    # Generates a key at the first start, and stores it in the data folder.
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
