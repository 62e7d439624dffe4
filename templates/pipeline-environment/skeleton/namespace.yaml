# Enforces the restricted Pod Security level. The backend finds the namespace by the label agent-workloads.io/environment.
apiVersion: v1
kind: Namespace
metadata:
  name: ${{ values.namespace }}
  labels:
    app.kubernetes.io/part-of: agent-workloads
    agent-workloads.io/environment: 'true'
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: latest
    pod-security.kubernetes.io/warn: restricted
    pod-security.kubernetes.io/warn-version: latest
{%- if values.networkRules == "strict" %}
    agent-workloads.io/network-rules: strict
{%- endif %}
{%- if values.requireTrial %}
    # Steps count as isolated only after a trial run. The label is here because a namespace's editors can't change it.
    agent-workloads.io/require-trial: 'true'
{%- endif %}
{%- if values.egress.exposesProxy %}
    # A network rule for a service also allows traffic to the proxy, so steps never count as isolated.
    agent-workloads.io/exposes-proxy: 'true'
{%- endif %}
{%- for key, value in values.labels %}
    ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.annotations | length %}
  annotations: ${{ values.annotations | dump }}
{%- endif %}
