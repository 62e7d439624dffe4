# The parameters that this environment provides to its pipelines. Workloads can't override them, because they determine
# which code can read the Secrets. The annotations describe the environment in Backstage and its catalog.
apiVersion: v1
kind: ConfigMap
metadata:
  name: agent-workloads-environment
  labels:
    app.kubernetes.io/part-of: agent-workloads
    # Argo reads parameters only from ConfigMaps with this label.
    workflows.argoproj.io/configmap-type: Parameter
  annotations:
    agent-workloads.io/title: ${{ values.title | dump }}
{%- if values.description %}
    agent-workloads.io/description: ${{ values.description | dump }}
{%- endif %}
    agent-workloads.io/owner: ${{ values.owner }}
    # Who may launch here besides the owner, separated by commas: users, groups, * for every signed-in user, or the
    # subjects of services. It is set even if empty, so that it replaces a list that was added with kubectl.
    agent-workloads.io/launchers: ${{ (values.launchers or []) | join(",") | dump }}
{%- if values.system %}
    agent-workloads.io/system: ${{ values.system }}
{%- endif %}
{%- if values.external %}
    # Stops Backstage from generating a catalog entity for this object, because catalog-info.yaml already defines one.
    agent-workloads.io/catalog: external
{%- endif %}
    agent-workloads.io/template-version: ${{ values.templateVersion | dump }}
    # The values that came from the platform's config. An update replaces them with its current ones.
    agent-workloads.io/platform-values: ${{ (values.platformRecord or "{}") | dump }}
{%- if values.installLitellm %}
    # Records the image of the LiteLLM model gateway, so that the backend can warn about a vulnerable version without
    # permission to read Deployments.
    agent-workloads.io/litellm-image: ${{ values.images.litellm | dump }}
{%- endif %}
    # The Secrets that steps may use before a run is approved. The pipeline check flags any other Secret in such a step.
    # List only Secrets that can do no harm, such as those for this namespace's own services.
    agent-workloads.io/secrets-before-gate: ${{ values.secretsBeforeGate | dump }}
{%- if values.restrictPipelines %}
    # In Backstage, only administrators can add or change a pipeline here, because a pipeline can read every Secret in
    # the namespace. kubectl isn't affected.
    agent-workloads.io/restrict-pipelines: 'true'
{%- endif %}
data:
  # The image of packages/agent-steps, for pipelines that read this key, such as visual-analysis. Pin it by digest if you can.
  agent_image: ${{ values.agentImage | dump }}
{%- if values.pipeline == "change-component" %}
  # The image of the steps that clone, compute the diff and open the pull request (packages/change-steps).
  change_image: ${{ values.changeImage | dump }}
  # The image in which the command or coding agent edits the code. It must be built from change_image.
  coding_agent_image: ${{ (values.codingAgentImage or values.changeImage) | dump }}
  # The coding agent, which runs if a workload has no command. It gets the variables PROMPT and PROMPT_FILE.
  coding_agent_command: ${{ values.codingAgentCommand | dump }}
  model_name: ${{ values.modelName | dump }}
  # Comma-separated URLs of the Git repositories or organizations that runs may work on. Everybody who can launch a run
  # in this namespace can read their code.
  allowed_repositories: ${{ values.allowedRepositories | dump }}
  git_provider: ${{ values.gitProvider | dump }}
  git_api_url: ${{ values.gitApiUrl | dump }}
  commit_author_name: ${{ values.commitAuthorName | dump }}
  commit_author_email: ${{ values.commitAuthorEmail | dump }}
  branch_prefix: ${{ values.branchPrefix | dump }}
  sign_off: '${{ "true" if values.signOff else "false" }}'
  sign_commits: '${{ "true" if values.signCommits else "false" }}'
  github_app_id: ${{ values.githubAppId | dump }}
  max_diff_kib: ${{ values.maxDiffKib | dump }}
{%- elif values.browserlessUrl %}
  # CDP endpoint of the browser: ws(s)://… of Browserless, or http(s)://… of a Chrome.
  browserless_url: ${{ values.browserlessUrl | dump }}
{%- endif %}
  # OpenAI-compatible endpoint, without /v1: steps add it.
  litellm_url: ${{ values.litellmUrl | replace(r/\/(v1\/?)?$/, "") | dump }}
{%- if values.pipeline == "none" %}
  model_name: ${{ values.modelName | dump }}
  # Records that the environment has no pipeline on purpose, so that "Change this environment" doesn't add one.
  pipeline: none
{%- endif %}
{%- if values.postgresDsn %}
  # The connection string of the PostgreSQL database. User and password come from the Secret agent-workloads-postgres.
  postgres_dsn: ${{ values.postgresDsn | dump }}
{%- endif %}
  bucket: ${{ values.bucket | dump }}
  # Comma-separated host:port pairs that the steps may reach although their addresses are private. Only the steps of
  # visual-analysis check this list. Others reach all that the NetworkPolicy steps-to-internet allows, which must cover
  # these hosts: see network.yaml.
  allowed_hosts: ${{ values.allowedHosts | dump }}
  s3_endpoint: ${{ values.s3Endpoint | dump }}
  s3_region: ${{ values.s3Region | dump }}
{%- if values.s3Identity %}
  # Where pods exchange their service account's token for S3 credentials.
  s3_credentials_url: ${{ values.s3Identity.credentialsUrl | dump }}
{%- endif %}
{%- if values.proxyUrl %}
  # The HTTP proxy, and the hosts that bypass it. Steps get both from proxy.yaml.
  proxy_url: ${{ values.proxyUrl | dump }}
  no_proxy: ${{ values.noProxy | dump }}
{%- endif %}
