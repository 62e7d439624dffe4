# For the Prometheus operator. Each alert says what to do.
# The names are patterns, because exporters differ: some add the unit, and some keep the dots.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: agent-workloads
spec:
  groups:
    - name: agent-workloads
      rules:
        - alert: AgentWorkloadsClusterSilent
          expr: min by (cluster) ({__name__=~"agent_workloads.cluster.healthy"}) == 0
          for: 5m
          labels: { severity: warning }
          annotations:
            summary: The portal can't read the cluster {{ $labels.cluster }}
            description: Runs there go on, but nobody can decide at their gates. The list of clusters in the portal has the reason.
        - alert: AgentWorkloadsNobodyWorks
          expr: max by (cluster) ({__name__=~"agent_workloads.cluster.leading"}) == 0
          for: 2m
          labels: { severity: critical }
          annotations:
            summary: No replica of the portal works for the cluster {{ $labels.cluster }}
            description: Approved runs do not go on. Look at the Lease in agent-workloads-system, and at the log of the portal.
        - alert: AgentWorkloadsBehind
          expr: max by (cluster) ({__name__=~"agent_workloads.cluster.backlog"}) > 100
          for: 15m
          labels: { severity: warning }
          annotations:
            summary: The portal is behind in the cluster {{ $labels.cluster }}
            description: Raise agentWorkloads.reconciler.concurrency, or look for errors in the log of the portal.
        - alert: AgentWorkloadsGateForgotten
          expr: max by (cluster) ({__name__=~"agent_workloads.gates.oldest(_seconds)?"}) > 2 * 86400
          labels: { severity: info }
          annotations:
            summary: A gate in {{ $labels.cluster }} waits for more than two days
            description: The page Approvals shows it first when it is sorted by deadline.
