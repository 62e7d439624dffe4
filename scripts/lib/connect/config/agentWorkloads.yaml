agentWorkloads:
  clusters:
    - name: production
      url: ${AGENT_WORKLOADS_URL}
      caData: ${AGENT_WORKLOADS_CA}
      serviceAccountToken: ${AGENT_WORKLOADS_TOKEN}
  namespaceSelector: agent-workloads.io/environment=true
  cleanup:
    after: { days: 30 } # then finished runs are only in the archive
  integrity:
    key: ${AGENT_WORKLOADS_INTEGRITY_KEY}
  signing:
    key: ${AGENT_WORKLOADS_SIGNING_KEY}
  approvalFloor: { threshold: '0.95', opaPolicy: strict }
  defaults:
    approvers: [group:default/guests]
    gateSeconds: 259200 # three days, except in connected namespaces
  approvals:
    cluster: production
    namespace: agent-workloads-approvals
