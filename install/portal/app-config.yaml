# The config of a portal that runs in its cluster. The variables come from the Secret agent-workloads-portal.
# More settings of agentWorkloads: app-config.cluster.yaml in the root of the repository.
app:
  title: Agent Workloads
  baseUrl: ${AGENT_WORKLOADS_PORTAL_URL}
  packages: all

organization:
  name: Example Company

backend:
  baseUrl: ${AGENT_WORKLOADS_PORTAL_URL}
  listen: ':7007'
  database:
    client: pg
    # Each plugin gets a schema in one database, so the user needs no right to create databases.
    pluginDivisionMode: schema
    # Straight to PostgreSQL, not through a pooler in transaction mode.
    connection:
      host: ${AGENT_WORKLOADS_POSTGRES_HOST}
      port: ${AGENT_WORKLOADS_POSTGRES_PORT}
      database: ${AGENT_WORKLOADS_POSTGRES_DATABASE}
      user: ${AGENT_WORKLOADS_POSTGRES_USER}
      password: ${AGENT_WORKLOADS_POSTGRES_PASSWORD}

auth:
  environment: production
  session:
    secret: ${AGENT_WORKLOADS_SESSION_SECRET}
  providers:
    oidc:
      production:
        metadataUrl: ${AGENT_WORKLOADS_OIDC_URL}
        clientId: ${AGENT_WORKLOADS_OIDC_CLIENT}
        clientSecret: ${AGENT_WORKLOADS_OIDC_SECRET}
        # Otherwise only people who are signed in there already can sign in here.
        prompt: auto
        signIn:
          resolvers:
            # Finds people by an annotation with their id at the provider, or else by a verified address.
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

agentWorkloads:
  clusters:
    - name: cluster
      # The portal is its ServiceAccount, so no token has to be renewed.
      inCluster: true
  namespaceSelector: agent-workloads.io/environment=true
  # What no pipeline and no workload may undercut.
  approvalFloor:
    threshold: '0.95'
    opaPolicy: strict
    allowSelfApproval: false
  defaults:
    approvers: [group:default/approvers]
  integrity:
    key: ${AGENT_WORKLOADS_INTEGRITY_KEY}
  artifacts:
    s3:
      endpoint: ${AGENT_WORKLOADS_S3_ENDPOINT}
      region: ${AGENT_WORKLOADS_S3_REGION:-us-east-1}
      accessKeyId: ${AGENT_WORKLOADS_S3_ACCESS_KEY}
      secretAccessKey: ${AGENT_WORKLOADS_S3_SECRET_KEY}
      forcePathStyle: true
