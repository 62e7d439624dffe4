# The proxy variables, for steps that list this ConfigMap in envFrom, as the included pipelines do. If the proxy needs
# credentials, a Secret with the same name overrides the URLs.
apiVersion: v1
kind: ConfigMap
metadata:
  name: agent-workloads-proxy
  labels:
    app.kubernetes.io/part-of: agent-workloads
{%- if values.proxyUrl %}
data:
{%- for name in ["HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"] %}
  ${{ name }}: ${{ values.proxyUrl | dump }}
{%- endfor %}
{%- for name in ["NO_PROXY", "no_proxy"] %}
  ${{ name }}: ${{ values.proxy.noProxy | dump }}
{%- endfor %}
{%- else %}
data: {}
{%- endif %}
