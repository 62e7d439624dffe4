# The config for a real cluster. Layer it over app-config.yaml:
#   --config app-config.yaml --config app-config.cluster.yaml --config app-config.local.yaml
# `npm start -- --context NAME` uses it unchanged. For your own Backstage, copy the agentWorkloads section.
# Guide: docs/how-to/add-agents.md#set-up-an-environment-with-kubectl.
backend:
  database:
    client: pg
    # Connect directly to PostgreSQL, because PgBouncer's transaction pooling loses session settings that migrations need.
    # The user needs CREATEDB. Otherwise, set pluginDivisionMode: schema and name a database.
    connection:
      host: ${AGENT_WORKLOADS_POSTGRES_HOST:-127.0.0.1}
      port: ${AGENT_WORKLOADS_POSTGRES_PORT:-5432}
      user: ${AGENT_WORKLOADS_POSTGRES_USER:-postgres}
      password: ${AGENT_WORKLOADS_POSTGRES_PASSWORD}

agentWorkloads:
  clusters:
    - name: ${AGENT_WORKLOADS_CLUSTER_NAME:-cluster}
      # Connect with a kubeconfig. If it has a `tokenFile`, that file is reread every minute.
      kubeconfig: ${AGENT_WORKLOADS_KUBECONFIG}
      context: ${AGENT_WORKLOADS_CONTEXT}
      # Or, if Backstage runs in this cluster, use the service account of its pod:
      # inCluster: true
      # Or use the API server's URL and a token:
      # url: https://203.0.113.10:6443
      # serviceAccountToken: ${AGENT_WORKLOADS_TOKEN}
      # caData: ${AGENT_WORKLOADS_CA_DATA}

      # Needed only if Argo offloads large Workflows to its database (nodeStatusOffLoad):
      # argoServer:
      #   url: https://argo-server.argo:2746
  # Watch the namespaces with this label. The backend needs a RoleBinding in each. If one is missing, the backend reports
  # that namespace and keeps serving the others.
  namespaceSelector: agent-workloads.io/environment=true
  # Or list them by name. An empty list means all namespaces, and requires install/cluster-wide:
  # namespaceSelector: null
  # namespaces: [team-a]
  # Clears the embedded cluster's provisioning settings. To create environments from Backstage, see
  # docs/how-to/provisioning.md.
  provisioning: null
  # The minimum approval requirements. Pipelines and workloads can only make them stricter.
  approvalFloor:
    threshold: '0.95'
    opaPolicy: strict
    allowSelfApproval: false
    # To allow only these approvers, whatever a pipeline says:
    # approvers: [group:default/approvers]
  defaults:
    # The approvers if neither the pipeline nor the workload names any.
    approvers: [group:default/approvers]
    # Approvers have three days, unless the pipeline or the launch names a time.
    gateSeconds: 259200
  # The backend doesn't know who applied a workload with kubectl, so it can't prevent self-approval there.
  unknownRequester: twoApprovers
  # To remove finished workloads that Backstage created from the cluster. The archive keeps them:
  # cleanup: { after: { days: 30 } }
  integrity:
    # Create it with `openssl rand -hex 32`. All replicas need the same key. To change it: docs/how-to/rotate-the-integrity-key.md.
    key: ${AGENT_WORKLOADS_INTEGRITY_KEY}
    generate: false
  policy:
    # Uses an external OPA server. To evaluate the policy in the backend instead, set engine: built-in and opa: null.
    engine: opa
    opa:
      url: ${AGENT_WORKLOADS_OPA_URL}
  artifacts:
    s3:
      # The URL at which the backend reaches S3. Steps use the URL in their environment's ConfigMap.
      endpoint: ${AGENT_WORKLOADS_S3_ENDPOINT}
      region: ${AGENT_WORKLOADS_S3_REGION:-us-east-1}
      # These credentials only need to read and list objects.
      accessKeyId: ${AGENT_WORKLOADS_S3_ACCESS_KEY}
      secretAccessKey: ${AGENT_WORKLOADS_S3_SECRET_KEY}
      forcePathStyle: true
    # To read from S3 stores that are installed in environments, if Backstage runs in the same cluster:
    # environmentEndpoint: http://{service}.{namespace}.svc:9000
