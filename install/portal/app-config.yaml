# The config for a Backstage that runs in the cluster. The variables come from the Secret agent-workloads-portal.
# All settings of agentWorkloads: docs/reference/configuration.md.
app:
  title: Agent Workloads
  baseUrl: ${AGENT_WORKLOADS_PORTAL_URL}
  packages: all

organization:
  name: Example Company

backend:
  baseUrl: ${AGENT_WORKLOADS_PORTAL_URL}
  listen: ':7007'
  # Takes the client's address from an Ingress or Gateway with a private address. Without it, all users share one rate limit.
  trustProxy: loopback, linklocal, uniquelocal
  # Requests per client address and replica; more get 429. Raise the limit if many users share one address.
  rateLimit:
    global: false
    plugin:
      agent-workloads: &limit
        window: 1 minute
        incomingRequestLimit: 1200
        # Exempts localhost from the rate limit, because plugins call each other there. Backstage's default list lacks
        # ::ffff:127.0.0.1, which is how a dual-stack socket reports localhost.
        ipAllowList: ['127.0.0.1', '::1', '::ffff:127.0.0.1']
      mcp-actions: *limit
      # Also rate-limits the auth plugin, because anybody can register an OAuth client there without credentials.
      auth: *limit
  # Agents can propose the actions of these plugins. MCP clients can call them without approval at Backstage's default
  # server, /api/mcp-actions/v1, if the permission policy allows it.
  actions:
    pluginSources: [agent-workloads, catalog, scaffolder]
  database:
    client: pg
    # Each plugin gets a schema in one database, so the user needs no permission to create databases.
    pluginDivisionMode: schema
    # Connect directly to PostgreSQL, not through a pooler in transaction mode.
    connection:
      host: ${AGENT_WORKLOADS_POSTGRES_HOST}
      port: ${AGENT_WORKLOADS_POSTGRES_PORT}
      database: ${AGENT_WORKLOADS_POSTGRES_DATABASE}
      user: ${AGENT_WORKLOADS_POSTGRES_USER}
      password: ${AGENT_WORKLOADS_POSTGRES_PASSWORD}

auth:
  environment: production
  # Lets MCP clients sign in with OAuth. Only tokens with the claim `interactive` can then decide. This repository's image
  # adds it at sign-in, and your own must too: docs/how-to/connect-an-ai-tool.md#keep-mcp-clients-from-deciding.
  clientIdMetadataDocuments: { enabled: true }
  experimentalRefreshToken: { enabled: true }
  session:
    secret: ${AGENT_WORKLOADS_SESSION_SECRET}
  providers:
    oidc:
      production:
        metadataUrl: ${AGENT_WORKLOADS_OIDC_URL}
        clientId: ${AGENT_WORKLOADS_OIDC_CLIENT}
        clientSecret: ${AGENT_WORKLOADS_OIDC_SECRET}
        # Lets the identity provider show its login page. Without `prompt: auto`, only users who already have a session
        # there can sign in.
        prompt: auto
        signIn:
          resolvers:
            # Matches users by an annotation with their ID at the provider, or else by their verified email address.
            - resolver: companyAccount
              claim: ${AGENT_WORKLOADS_OIDC_CLAIM:-sub}
              annotation: ${AGENT_WORKLOADS_OIDC_ANNOTATION:-agent-workloads.io/subject}
              trustEmail: ${AGENT_WORKLOADS_OIDC_TRUST_EMAIL:-false}

permission:
  enabled: true

catalog:
  rules:
    - allow: [Component, System, API, Resource, Location, Template, User, Group]
  locations:
    - { type: file, target: /config/people.yaml }

scaffolder:
  # After an approval or a restart, a task resumes after its last completed step.
  taskRecovery:
    enabled: true

mcpActions:
  servers:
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
    - name: cluster
      # The backend uses the service account of its pod, so you don't have to renew a token.
      inCluster: true
      # To create environments from Backstage: docs/how-to/add-agents.md#add-agents-to-the-included-backstage.
      # provisioner: { tokenFile: /provisioner/token }
  namespaceSelector: agent-workloads.io/environment=true
  # They can do in every namespace what its owner can, and also govern pipelines, manage environments and stop everything.
  administrators: [group:default/platform]
  # The minimum approval requirements. Pipelines and workloads can only make them stricter.
  approvalFloor:
    threshold: '0.95'
    opaPolicy: strict
    allowSelfApproval: false
  defaults:
    approvers: [group:default/approvers]
    # Approvers have three days, unless the pipeline or the launch names a time.
    gateSeconds: 259200
  # The default cluster and namespace for approval requests: docs/how-to/ask-for-approval.md.
  approvals:
    cluster: cluster
    # The default namespace for approval requests. If the variable is unset, each request must name its namespace.
    # It needs the pipeline `approvals`: kubectl apply -n NAMESPACE -f examples/approvals/pipeline.yaml
    namespace: ${AGENT_WORKLOADS_APPROVALS_NAMESPACE}
    maxOpenRequests: 100
  policy:
    settings:
      # Teams can write rules that auto-approve what the platform's policy would send to people. This setting limits,
      # per pipeline, which objections they may overrule, and how much per day. Remove it to turn such rules off.
      # Guide: docs/how-to/team-rules.md.
      teams_may_overrule:
        reasons: [confidence-low, confidence-unknown, action-confidence-low]
        amountPerDay: { EUR: 500 }
        actionsPerDay: 50
  # Removes finished workloads that Backstage created from the cluster. The archive keeps them.
  cleanup:
    after: { days: 30 }
  integrity:
    key: ${AGENT_WORKLOADS_INTEGRITY_KEY}
  # The key that signs decision records for auditors, from the optional Secret agent-workloads-signing. Without it,
  # gates work, but requests for a signed record fail. See docs/how-to/audit-decisions.md.
  signing:
    key: ${AGENT_WORKLOADS_SIGNING_KEY}
  artifacts:
    s3:
      endpoint: ${AGENT_WORKLOADS_S3_ENDPOINT}
      region: ${AGENT_WORKLOADS_S3_REGION:-us-east-1}
      accessKeyId: ${AGENT_WORKLOADS_S3_ACCESS_KEY}
      secretAccessKey: ${AGENT_WORKLOADS_S3_SECRET_KEY}
      forcePathStyle: true
