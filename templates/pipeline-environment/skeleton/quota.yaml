# The resource limits for the whole environment.{% if values.pipeline == "change-component" %} A run takes up to 3 CPUs and 4.75 Gi.{% elif values.pipeline != "none" %} A run takes up to 5 CPUs and 5 Gi while its steps run in parallel.{% endif %}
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
    # Prevents Services from being exposed outside the cluster by accident.
    services.loadbalancers: ${{ values.quota.loadBalancers | dump }}
    services.nodeports: ${{ values.quota.nodePorts | dump }}
---
# Default limits for containers that set none, such as those that Argo adds. The quota refuses pods without limits.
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
