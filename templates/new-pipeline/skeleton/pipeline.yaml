{% set parameters = values.parameters or [] %}
{% set types = { text: "string", number: "number", choice: "string", yesNo: "boolean" } %}
{% set hasBudget = values.runUsd or values.runTokens or values.monthUsd %}
{% set platform = values.platform or { labels: {}, spec: {} } %}
{% macro trustCa() %}if [ -s "$CA_FILE" ]; then ca=$HOME/.ca.crt; for file in "${SSL_CERT_FILE:-/etc/ssl/certs/ca-certificates.crt}" /etc/pki/tls/certs/ca-bundle.crt "$NODE_EXTRA_CA_CERTS" "$CA_FILE"; do [ -r "$file" ] && cat "$file" && echo; done > "$ca"; export SSL_CERT_FILE="$ca" NODE_EXTRA_CA_CERTS="$ca" REQUESTS_CA_BUNDLE="$ca" CURL_CA_BUNDLE="$ca" GIT_SSL_CAINFO="$ca"; fi{% endmacro %}
{# Kubernetes replaces $(NAME) and $$ in a container's arguments, unless their first $ is doubled. -#}
{% macro script(step) %}${{ (step.command if step.expandVariables else step.command | replace(r/\$(?=[$(])/g, "$&$&")) | dump }}{% endmacro %}
{% macro escaped(step) %}{% if script(step) != step.command | dump %}, agent-workloads.io/escaped-command: 'true'{% endif %}{% endmacro %}
{% macro program(step) %}
{% if step.model or step.internet %}
      metadata: { labels: { ${{ "agent-workloads.io/reaches-model: 'true'" if step.model else "" }}${{ ", " if step.model and step.internet else "" }}${{ "agent-workloads.io/reaches-internet: 'true'" if step.internet else "" }} } }
{% endif %}
      podSpecPatch: | # Without this, Pod Security refuses the containers that Argo adds.
        initContainers: [{ name: init, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
        containers: [{ name: wait, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
      container:
        image: ${{ (step.image or values.propose.image) | dump }}
{% if step.model %}
        command: # Also appends /v1 to the model's URL unless it has a query or ends with a version, and then runs `args`.
          - sh
          - -c
          - |
            ${{ trustCa() }}
            OPENAI_BASE_URL=${OPENAI_BASE_URL%/}
            case ${OPENAI_BASE_URL%/openai} in
              *[?]*) ;;
              */chat/completions) OPENAI_BASE_URL=${OPENAI_BASE_URL%/chat/completions} ;;
              */v[0-9] | */v[0-9][0-9] | */v[0-9]alpha | */v[0-9]alpha[0-9] | */v[0-9]beta | */v[0-9]beta[0-9]) ;;
              *) OPENAI_BASE_URL=$OPENAI_BASE_URL/v1 ;;
            esac
            exec "$0" "$@"
{% endif %}
        args: [sh, -c, ${{ script(step) }}]
{% if step.secret %}
        envFrom:
          - configMapRef: { name: agent-workloads-proxy, optional: true }
          - secretRef: { name: agent-workloads-proxy, optional: true }
          - secretRef: { name: ${{ step.secret | dump }} }
{% endif %}
{% endmacro %}
# One step proposes actions, the policy or people decide, and another step runs the approved ones.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: ${{ values.name | dump }}
  namespace: ${{ values.namespace | dump }}
  labels: { agent-workloads.io/pipeline: 'true'{% for key, value in platform.labels %}, ${{ key | dump }}: ${{ value | dump }}{% endfor %} }
  annotations:
{% if platform.labels | length or platform.spec | length %}
    # Records the labels and spec fields that came from the platform's settings, so that the form "Change this pipeline"
    # doesn't mistake them for your manual edits.
    agent-workloads.io/platform-fields: ${{ platform | dump | dump }}
{% endif %}
    agent-workloads.io/title: ${{ values.title | dump }}
{% if values.description %}
    agent-workloads.io/description: ${{ values.description | dump }}
{% endif %}
    agent-workloads.io/owner: ${{ values.owner | dump }}
    agent-workloads.io/approval-floor: &terms '{"mode":${{ values.mode | dump }},"approvers":${{ values.approvers | dump }},"requiredApprovals":${{ values.requiredApprovals }}}' # A workload can make these rules stricter, never looser.
    agent-workloads.io/approval-defaults: *terms
{% if hasBudget %}
    agent-workloads.io/budget: '${{ { runUsd: values.runUsd, runTokens: values.runTokens, monthUsd: values.monthUsd } | dump }}'
{% endif %}
{% if parameters.length %}
    # The launch page asks for these parameters. Steps find them in $AGENT_DIR/in/request.json.
    agent-workloads.io/user-parameters: ${{ parameters | join(",", "name") | dump }}
    agent-workloads.io/parameter-types: '{{% for each in parameters %}"${{ each.name }}":"${{ types[each.type] }}"{% if not loop.last %},{% endif %}{% endfor %}}'
{% endif %}
spec:
  entrypoint: main
  serviceAccountName: agent-workloads-workflow
  automountServiceAccountToken: false
  executor: { serviceAccountName: agent-workloads-workflow }
{% if not platform.spec.securityContext %}
  securityContext: { runAsNonRoot: true, runAsUser: 65532, fsGroup: 65532, seccompProfile: { type: RuntimeDefault } }
{% endif %}
{% for field, value in platform.spec %}
  ${{ field }}: ${{ value | dump }}
{% endfor %}
{% if parameters.length or values.propose.model %}
  arguments:
    parameters:
{% for each in parameters %}
      - name: ${{ each.name | dump }}
{% if each.type == "choice" %}
{% set choices = (each.choices | trim | replace(r/\s*\n\s*/g, "\n")).split("\n") %}
        enum: ${{ choices | dump }}
        value: ${{ choices[0] | dump }}
{% elif each.type == "yesNo" %}
        enum: ['true', 'false']
        value: '${{ each.yes or false }}'
{% elif each.type == "number" and each.number is defined %}
        value: '${{ each.number }}'
{% elif each.type == "text" and each.text %}
        value: ${{ each.text | dump }}
{% elif each.type == "text" and each.optional %}
        value: ''
{% endif %}
{% endfor %}
{% if values.propose.model %}
      - name: litellm_url
        valueFrom: { configMapKeyRef: { name: agent-workloads-environment, key: litellm_url } }
{% endif %}
{% endif %}
  volumes:
    - { name: tmp, emptyDir: {} }
    - { name: out, emptyDir: {} }
    - { name: ca, configMap: { name: agent-workloads-ca, optional: true } } # The environment's private CA. Each step's `command` trusts it, and then runs `args`.
    - name: in
      projected:
        sources:
          - configMap: { name: '{{workflow.name}}-request', optional: true }
          - configMap: { name: '{{workflow.name}}-previous', optional: true }
          - configMap: { name: '{{workflow.name}}-results', optional: true }
          - configMap: { name: '{{workflow.name}}-approved', optional: true }
  templateDefaults:
    activeDeadlineSeconds: 1800
    container:
      command: [sh, -c, '${{ trustCa() }}; exec "$0" "$@"']
      env: [{ name: AGENT_DIR, value: /agent }, { name: HOME, value: /tmp }, { name: NODE_USE_ENV_PROXY, value: '1' }, { name: PYTHONUNBUFFERED, value: '1' }, { name: CA_FILE, value: /etc/agent-workloads-ca/ca.crt }]
      envFrom: [{ configMapRef: { name: agent-workloads-proxy, optional: true } }, { secretRef: { name: agent-workloads-proxy, optional: true } }] # Sets HTTPS_PROXY and related variables, if there is a proxy.
      volumeMounts: [{ name: in, mountPath: /agent/in }, { name: out, mountPath: /agent/out }, { name: tmp, mountPath: /tmp }, { name: ca, mountPath: /etc/agent-workloads-ca }]
      resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { cpu: '1', memory: 1Gi } }
      terminationMessagePolicy: FallbackToLogsOnError
      securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
  templates:
    - name: main
      dag:
        tasks:
          - { name: propose, template: propose }
          - { name: gate, template: gate, depends: propose }
          - { name: act, template: act, depends: gate }
    - { name: gate, annotations: { agent-workloads.io/title: Approval }, suspend: {} }
    - name: propose
      annotations: { agent-workloads.io/title: Propose actions${{ escaped(values.propose) }} }
      outputs:
        artifacts:
          - { name: proposal, path: /agent/out/proposal.json, archive: { none: {} } }
          - { name: evidence, path: /agent/out/evidence, archive: { none: {} }, optional: true }
{% if values.propose.model or hasBudget %}
          - { name: usage, path: /agent/out/usage.json, archive: { none: {} }, optional: true }
{% endif %}
${{ program(values.propose) }}
{%- if values.propose.model %}
        env:
          - { name: OPENAI_BASE_URL, value: '{{workflow.parameters.litellm_url}}' }
          - { name: OPENAI_API_KEY, valueFrom: { secretKeyRef: { name: agent-workloads-litellm, key: api_key } } }
{% endif %}
    - name: act
      annotations: { agent-workloads.io/title: Run the actions${{ escaped(values.act) }} }
      retryStrategy: { limit: '0' } # Overrides Argo's default retries, because a second try would repeat the actions.
      outputs: { artifacts: [{ name: result, path: /agent/out/result.json, archive: { none: {} }, optional: true }] }
${{ program(values.act) | replace(r/\n$/, "") }}
