{%- macro fromKey(name, kind, object, key, optional) %}
          - name: ${{ name }}
            valueFrom: { ${{ kind }}KeyRef: { name: agent-workloads-${{ object }}, key: ${{ key }}{% if optional %}, optional: true{% endif %} } }
{%- endmacro %}
{%- macro setting(name) %}${{ fromKey(name, "configMap", "environment", name | lower) }}{% endmacro %}
{%- macro proxy() %}
        envFrom:
          - configMapRef: { name: agent-workloads-proxy, optional: true }
          - secretRef: { name: agent-workloads-proxy, optional: true }
{%- endmacro %}
{#- It ends with the list of variables, so that each check can add its own. #}
{%- macro check(name, labels) %}
    - name: ${{ name }}
      metadata:
        labels:
          agent-workloads.io/trial: ${{ name }}
{%- for key, value in labels %}
          agent-workloads.io/${{ key }}: ${{ value | dump }}
{%- endfor %}
      podSpecPatch: |
        initContainers: [{ name: init, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
        containers: [{ name: wait, securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } } }]
      container:
        image: ${{ values.agentImage | dump }}
        imagePullPolicy: IfNotPresent
        command: [node]
        args: [/app/main.js, trial]
        # The ephemeral-storage limit includes room for the executor binary that Argo copies into the pod.
        resources:
          requests: { cpu: 50m, memory: 128Mi, ephemeral-storage: 512Mi }
          limits: { cpu: '1', memory: 512Mi, ephemeral-storage: 512Mi }
        securityContext: { runAsNonRoot: true, allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] }, seccompProfile: { type: RuntimeDefault } }
        volumeMounts: [{ name: tmp, mountPath: /tmp }, { name: ca, mountPath: /etc/agent-workloads-ca }]
        env:
          - { name: CHECK, value: ${{ name }} }
          - { name: TERMINATION_LOG, value: /dev/termination-log }
          - { name: CA_FILE, value: /etc/agent-workloads-ca/ca.crt }
{%- endmacro %}
{%- set hasGit = values.pipeline == "change-component" and values.testIsolation -%}
# The trial run, which "Test this environment" in Backstage starts. It checks that steps can reach the environment's
# services and, if it has the step `listener`, that the NetworkPolicies are enforced. Its image is written out instead
# of read from a ConfigMap, so that the namespace's editors can't swap it to fake the result.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: agent-workloads-trial
  labels:
    app.kubernetes.io/part-of: agent-workloads
{%- for key, value in values.labels %}
    ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.instanceID %}
    workflows.argoproj.io/controller-instanceid: ${{ values.instanceID | dump }}
{%- endif %}
spec:
  entrypoint: main
  serviceAccountName: agent-workloads-workflow
  automountServiceAccountToken: false
  executor: { serviceAccountName: agent-workloads-workflow }
  # Keeps finished pods for 10 minutes, whatever Argo's default podGC is, because the backend reads the test results
  # from them. It then deletes the Workflow.
  podGC: { strategy: OnWorkflowCompletion, deleteDelayDuration: 10m }
  podMetadata:
    labels: ${{ values.labels | dump }}
    annotations: ${{ values.annotations | dump }}
{%- if values.nodeSelector | length %}
  nodeSelector: ${{ values.nodeSelector | dump }}
{%- endif %}
{%- if values.tolerations | length %}
  tolerations: ${{ values.tolerations | dump }}
{%- endif %}
{%- if values.imagePullSecrets | length %}
  imagePullSecrets:
{%- for source in values.imagePullSecrets %}
    - name: ${{ source | replace("config:", "") | dump }}
{%- endfor %}
{%- endif %}
  securityContext:
    runAsNonRoot: true
{%- if not values.omitUserIds %}
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
{%- endif %}
    seccompProfile: { type: RuntimeDefault }
  volumes:
    - { name: tmp, emptyDir: { sizeLimit: 16Mi } }
    - { name: ca, configMap: { name: agent-workloads-ca, optional: true } }
  templates:
    - name: main
      dag:
        failFast: false
        tasks:
          - { name: storage, template: storage }
{%- for name, isUsed in { database: values.postgresDsn, browser: values.browserlessUrl, model: values.litellmUrl, git: hasGit } %}
{%- if isUsed %}
          - { name: ${{ name }}, template: ${{ name }}, depends: storage }
{%- endif %}
{%- endfor %}
{%- if values.testIsolation %}
          - { name: listener, template: listener }
{%- for name, after in { blocked: "listener", allowed: "listener && blocked" } %}
          - name: ${{ name }}
            template: ${{ name }}
            depends: ${{ after }}
            arguments: { parameters: [{ name: ip, value: '{{tasks.listener.ip}}' }] }
{%- endfor %}
{%- endif %}
${{- check("storage", {}) }}
          - { name: NAMESPACE, value: '{{workflow.namespace}}' }
          - { name: WORKFLOW_UID, value: '{{workflow.uid}}' }
          - { name: OUTPUT_FILE, value: /tmp/executor.txt }
${{- setting("BUCKET") }}
${{- setting("S3_ENDPOINT") }}
${{- setting("S3_REGION") }}
{%- if values.s3Identity %}
${{- setting("S3_CREDENTIALS_URL") }}
{%- else %}
${{- fromKey("S3_ACCESS_KEY", "secret", "s3", "accesskey") }}
${{- fromKey("S3_SECRET_KEY", "secret", "s3", "secretkey") }}
${{- fromKey("S3_SESSION_TOKEN", "secret", "s3", "sessiontoken", true) }}
{%- endif %}
${{- fromKey("S3_CA_CERTIFICATES", "secret", "s3", "cacert", true) }}
      outputs:
        artifacts:
          - name: file
            path: /tmp/executor.txt
            archive: { none: {} }
            s3: { key: 'agent-workloads-trial/{{workflow.namespace}}/executor.txt' }
{%- if values.postgresDsn %}
${{- check("database", { step: "scraper" }) }}
${{- setting("POSTGRES_DSN") }}
${{- fromKey("POSTGRES_USER", "secret", "postgres", "username") }}
${{- fromKey("POSTGRES_PASSWORD", "secret", "postgres", "password") }}
{%- endif %}
{%- if values.browserlessUrl %}
${{- check("browser", { step: "screenshot" }) }}
${{- setting("BROWSERLESS_URL") }}
${{- fromKey("BROWSERLESS_TOKEN", "secret", "browserless", "token", true) }}
          - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
{%- endif %}
{%- if values.litellmUrl %}
${{- check("model", { "reaches-model": "true" }) }}
${{- setting("LITELLM_URL") }}
${{- fromKey("LITELLM_API_KEY", "secret", "litellm", "api_key") }}
${{- proxy() }}
{%- endif %}
{%- if hasGit %}
${{- check("git", { step: "checkout", "reaches-internet": "true" }) }}
${{- setting("ALLOWED_REPOSITORIES") }}
${{- proxy() }}
{%- endif %}
{%- if values.testIsolation %}
${{- check("listener", {}) }}
        readinessProbe: { tcpSocket: { port: 6443 }, periodSeconds: 1 }
      daemon: true
{%- for name in ["blocked", "allowed"] %}
${{- check(name, {}) }}
          - { name: LISTENER_IP, value: '{{inputs.parameters.ip}}' }
      inputs: { parameters: [{ name: ip }] }
{%- endfor %}
{%- endif %}
