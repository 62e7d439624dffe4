# Enforces the restricted Pod Security level. The backend finds the namespace by the label agent-workloads.io/environment.
apiVersion: v1
kind: Namespace
metadata:
  name: ${{ values.namespace | dump }}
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
    # Until a trial run has shown that the NetworkPolicies are enforced, the approval policy assumes that every step can
    # reach the internet. This label is on the Namespace, so that the namespace's editors can't remove it.
    agent-workloads.io/require-trial: 'true'
{%- endif %}
{%- if values.egress.exposesProxy %}
    # A NetworkPolicy for one of the services also lets steps reach the HTTP proxy, and through it the internet. With
    # this label and require-trial, the approval policy assumes that every step has internet access.
    agent-workloads.io/exposes-proxy: 'true'
{%- endif %}
{%- for key, value in values.labels %}
    ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.annotations | length %}
  annotations: ${{ values.annotations | dump }}
{%- endif %}
