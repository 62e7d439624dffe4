# What the whole environment may use.{% if values.pipeline == "change-component" %} A run takes up to 3 CPUs and 4.75 Gi.{% elif values.pipeline != "none" %} A run takes up to 5 CPUs and 5 Gi while it looks and extracts side by side.{% endif %}
apiVersion: v1
kind: ResourceQuota
metadata:
  name: agent-workloads
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  hard:
    requests.cpu: ${{ values.quota.cpu | dump }}
    requests.memory: ${{ values.quota.memory | dump }}
    limits.cpu: ${{ values.quota.cpu | dump }}
    limits.memory: ${{ values.quota.memory | dump }}
    pods: ${{ values.quota.pods | dump }}
    requests.storage: ${{ values.quota.storage | dump }}
    # Nobody opens the environment to the outside by accident.
    services.loadbalancers: ${{ values.quota.loadBalancers | dump }}
    services.nodeports: ${{ values.quota.nodePorts | dump }}
---
# For containers that name no limits, as those that Argo adds to a run's pods: the quota refuses pods without.
apiVersion: v1
kind: LimitRange
metadata:
  name: agent-workloads
  labels:
    app.kubernetes.io/part-of: agent-workloads
spec:
  limits:
    - type: Container
      defaultRequest:
        cpu: 20m
        memory: 64Mi
      default:
        cpu: 500m
        memory: 256Mi
