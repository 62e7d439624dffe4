# The environment's Secrets, without values, so that this file is safe to commit. When Backstage applies them, it fills in
# the values as the annotations say. If you apply them another way, create the values first.
{%- macro shell(name, source, keys, type) %}
---
apiVersion: v1
kind: Secret
metadata:
  name: ${{ name }}
  labels:
    app.kubernetes.io/part-of: agent-workloads
  annotations:
    agent-workloads.io/secret-source: ${{ source }}
{%- if source == "generate" %}
    agent-workloads.io/generate-keys: ${{ keys }}
{%- endif %}
type: ${{ type or "Opaque" }}
{%- endmacro %}
{%- if values.secrets.s3 != "existing" %}
${{- shell("agent-workloads-s3", values.secrets.s3, "accesskey,secretkey") }}
{%- endif %}
{%- if values.secrets.postgres != "existing" %}
${{- shell("agent-workloads-postgres", values.secrets.postgres, "username,password") }}
{%- endif %}
{%- if values.secrets.litellm != "existing" %}
${{- shell("agent-workloads-litellm", values.secrets.litellm, "api_key") }}
{%- endif %}
{%- if values.installLitellm %}
${{- shell("agent-workloads-litellm-master", "generate", "master_key") }}
{%- endif %}
{%- if values.installLitellm and values.secrets.litellmUpstream != "existing" %}
${{- shell("agent-workloads-litellm-upstream", values.secrets.litellmUpstream, "api_key") }}
{%- endif %}
{%- if values.secrets.browserless != "existing" %}
${{- shell("agent-workloads-browserless", values.secrets.browserless, "token") }}
{%- endif %}
{%- if values.secrets.gitRead != "existing" %}
${{- shell("agent-workloads-git-read", values.secrets.gitRead, "token") }}
{%- endif %}
{%- if values.secrets.gitWrite != "existing" %}
${{- shell("agent-workloads-git-write", values.secrets.gitWrite, "token") }}
{%- endif %}
{%- for source in values.imagePullSecrets %}
{%- if source.startsWith("config:") %}
${{- shell(source | replace("config:", "") | dump, source, "", "kubernetes.io/dockerconfigjson") }}
{%- endif %}
{%- endfor %}
