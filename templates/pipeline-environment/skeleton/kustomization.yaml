# The environment's manifests, for `kubectl apply --server-side -k .`, GitOps tools and the action kubernetes:apply.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: ${{ values.namespace | dump }}
resources:
  - namespace.yaml
  - quota.yaml
  - serviceaccount.yaml
  - rbac.yaml
{%- set shared = values.secrets %}
{%- if not (shared.s3 == "existing" and shared.postgres == "existing" and shared.litellm == "existing" and shared.browserless == "existing" and shared.gitRead == "existing" and shared.gitWrite == "existing" and not values.installLitellm) or "config:" in (values.imagePullSecrets | join) %}
  - secrets.yaml
{%- endif %}
  - configmap.yaml
  - proxy.yaml
  - artifact-repositories.yaml
  - network.yaml
{%- if values.installS3 %}
  - services/${{ values.s3Server }}/${{ values.s3Server }}.yaml
{%- endif %}
{%- if values.installPostgres %}
  - services/postgres/postgres.yaml
  - services/postgres/pgbouncer.yaml
{%- endif %}
{%- if values.installBrowserless %}
  - services/browserless/browserless.yaml
{%- endif %}
{%- if values.installLitellm %}
  - services/litellm/litellm.yaml
{%- endif %}
{%- if values.installOpa %}
  - services/opa/policy.yaml
  - services/opa/opa.yaml
{%- endif %}
  - prepare.yaml
  - trial.yaml
{%- if values.pipeline != "none" %}
  - workflowtemplate.yaml
{%- endif %}
{%- for path in values.extraResources %}
  - ${{ path | dump }}
{%- endfor %}
