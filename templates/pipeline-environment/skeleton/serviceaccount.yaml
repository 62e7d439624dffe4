# The service account of the steps' pods. Only Argo's executor gets its token, from the Secret named after it. The steps get
# none, because the pipeline sets automountServiceAccountToken: false.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: agent-workloads-workflow
  labels:
    app.kubernetes.io/part-of: agent-workloads
{%- if values.s3Identity.serviceAccountAnnotations | length %}
  annotations:
{%- for key, value in values.s3Identity.serviceAccountAnnotations %}
    ${{ key | dump }}: ${{ value | replace("{namespace}", values.namespace) | dump }}
{%- endfor %}
{%- endif %}
automountServiceAccountToken: false
---
apiVersion: v1
kind: Secret
metadata:
  name: agent-workloads-workflow.service-account-token
  labels:
    app.kubernetes.io/part-of: agent-workloads
  annotations:
    kubernetes.io/service-account.name: agent-workloads-workflow
type: kubernetes.io/service-account-token
