# Compares two competitors' shops. One page of Alpine Outfitters contradicts its own structured data, so the data counts
# as incomplete and the gate waits for a person.
apiVersion: agent-workloads.io/v1alpha1
kind: AgentWorkload
metadata:
  name: competitor-analysis
  namespace: agent-workloads-demo
spec:
  objective: Which outdoor shop is cheaper?
  owner: group:default/market-research
  targetUrls:
    - http://127.0.0.1:21006/alpine-outfitters/
    - http://127.0.0.1:21006/harbor-goods/
  # A decision is due in three days. With Hold, the gate stays open after that.
  timeouts: { suspendGate: 259200 }
  approval: { onTimeout: Hold }
  orchestration:
    workflowTemplateRef:
      name: visual-analysis-template
    parameters:
      max_pages: '100'
      propose_cleanup: 'true'
