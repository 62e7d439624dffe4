apiVersion: agent-workloads.io/v1alpha1
kind: AgentWorkload
metadata:
  name: refunds
  namespace: agent-workloads-demo
spec:
  objective: Refund the open complaints of this week
  owner: group:default/market-research
  # A decision is due in three days. With Hold, the gate stays open after that.
  timeouts: { suspendGate: 259200 }
  approval: { onTimeout: Hold }
  orchestration:
    workflowTemplateRef:
      name: refunds
