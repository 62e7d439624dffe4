# Alerting rules for the Prometheus Operator. Each alert says how to respond.
# Metric names are matched by pattern, because some exporters add the unit, and some keep the dots.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: agent-workloads
spec:
  groups:
    - name: agent-workloads
      rules:
        - alert: AgentWorkloadsDown
          expr: absent({__name__=~"agent_workloads.cluster.healthy"})
          for: 5m
          labels: { severity: critical }
          annotations:
            summary: No replica of the portal reports the metrics of Agent Workloads
            description: The portal is down, the plugin is off because of its config, or Prometheus doesn't scrape it. Look at the log of the portal.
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
        - alert: AgentWorkloadsJobCheckFailing
          expr: max by (cluster) ({__name__=~"agent_workloads.job_check.failing"}) > 0
          labels: { severity: critical }
          annotations:
            summary: Owners in {{ $labels.cluster }} aren't told when their jobs stop working
            description: The check of jobs, or the delivery of its notifications, has failed for five minutes. Look at the log of the portal.
        - alert: AgentWorkloadsGateForgotten
          expr: max by (cluster) ({__name__=~"agent_workloads.gates.oldest(_seconds)?"}) > 2 * 86400
          labels: { severity: info }
          annotations:
            summary: A gate in {{ $labels.cluster }} waits for more than two days
            description: The page Approvals shows it first when it is sorted by deadline.
        - alert: AgentWorkloadsWebhooksFailing
          expr: max by (cluster) ({__name__=~"agent_workloads.webhooks.failing"}) > 0
          for: 15m
          labels: { severity: warning }
          annotations:
            summary: Webhooks of {{ $value }} requests in {{ $labels.cluster }} can't be delivered
            description: The backend retries for a day. GET /approvals/ID has the cause in webhookProblem.
        - alert: AgentWorkloadsActionsWaiting
          expr: max by (cluster) ({__name__=~"agent_workloads.actions.waiting"}) > 0
          for: 30m
          labels: { severity: warning }
          annotations:
            summary: Approved actions in {{ $labels.cluster }} wait for Continue
            description: Their workloads show the reason. Ask an approver to select Continue at the gate, or stop the run.
        - alert: AgentWorkloadsOutcomeUnknown
          expr: max by (cluster) ({__name__=~"agent_workloads.actions.unknown"}) > 0
          labels: { severity: warning }
          annotations:
            summary: The outcome of {{ $value }} actions in {{ $labels.cluster }} is unknown
            description: Check in the target system whether they ran. The backend does not repeat them. This alert clears after 24 hours.
        - alert: AgentWorkloadsDatabaseRestored
          expr: max by (cluster) ({__name__=~"agent_workloads.database.restored"}) > 0
          labels: { severity: warning }
          annotations:
            summary: The database lost records of {{ $labels.cluster }}
            description: It was lost or restored from a backup. Follow docs/how-to/back-up-and-restore.md. This alert clears after 24 hours.
