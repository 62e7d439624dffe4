# The included files are written by: AGENT_WORKLOADS_DATA_DIR=.agent-workloads-dev npm run dev-cluster
# That cluster has its own data folder, because the cluster of `npm start` belongs to another database.
app:
  baseUrl: http://localhost:3000

backend:
  baseUrl: http://localhost:${AGENT_WORKLOADS_PORTAL_PORT:-7007}
  listen:
    # Authentication is mocked, so keep this on loopback.
    host: 127.0.0.1
    port: ${AGENT_WORKLOADS_PORTAL_PORT:-7007}
  database:
    client: better-sqlite3
    connection:
      directory: ../../.agent-workloads-dev/sqlite

agentWorkloads:
  clusters:
    - name: embedded
      url:
        $include: ../../../.agent-workloads-dev/cluster.json#endpoints.kubernetes
      # The embedded cluster has neither authentication nor TLS.
      serviceAccountToken: unused
      skipTLSVerify: true
  namespaceSelector: agent-workloads.io/environment=true
  integrity:
    $include: ../../../.agent-workloads-dev/backstage.yaml#agentWorkloads.integrity
  artifacts:
    $include: ../../../.agent-workloads-dev/backstage.yaml#agentWorkloads.artifacts
