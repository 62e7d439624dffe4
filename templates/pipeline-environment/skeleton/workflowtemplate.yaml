{%- macro platformLabels() %}
{%- for key, value in values.labels %}
    ${{ key | dump }}: ${{ value | dump }}
{%- endfor %}
{%- if values.instanceID %}
    workflows.argoproj.io/controller-instanceid: ${{ values.instanceID | dump }}
{%- endif %}
{%- endmacro %}
{%- macro platformSpec() %}
{%- if values.labels | length or values.annotations | length %}
  podMetadata:
{%- endif %}
{%- if values.labels | length %}
    labels: ${{ values.labels | dump }}
{%- endif %}
{%- if values.annotations | length %}
    annotations: ${{ values.annotations | dump }}
{%- endif %}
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
{%- endmacro %}
{%- macro userIds() %}
{%- if not values.omitUserIds %}
    runAsUser: 65532
    runAsGroup: 65532
    fsGroup: 65532
{%- endif %}
{%- endmacro %}
{%- macro s3Credentials() %}
{%- if values.s3Identity %}
          - name: S3_CREDENTIALS_URL
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: s3_credentials_url
{%- else %}
          - name: S3_ACCESS_KEY
            valueFrom:
              secretKeyRef:
                name: agent-workloads-s3
                key: accesskey
          - name: S3_SECRET_KEY
            valueFrom:
              secretKeyRef:
                name: agent-workloads-s3
                key: secretkey
          - name: S3_SESSION_TOKEN
            valueFrom:
              secretKeyRef:
                name: agent-workloads-s3
                key: sessiontoken
                optional: true
{%- endif %}
{%- endmacro %}
{#- It ends with the list of init containers, so that a step can add its own. They start in this order, after Argo's. #}
{%- macro patch() %}
      # Argo adds the containers `init` and `wait` to each pod. The restricted Pod Security level refuses them unless
      # they get this securityContext.
      podSpecPatch: |
        containers:
          - name: wait
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
        initContainers:
          - name: init
            securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
{%- endmacro -%}
{% if values.pipeline == "change-component" -%}
{#- GKE Autopilot refuses a pod that requests more than 10Gi. #}
{%- set sandboxDisk = "4Gi" if values.reserveDisk else "12Gi" %}
{%- macro setting(name, key) %}
          - name: ${{ name }}
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: ${{ key }}
{%- endmacro %}
{%- macro secret(name, from, key, optional) %}
          - name: ${{ name }}
            valueFrom:
              secretKeyRef:
                name: ${{ from }}
                key: ${{ key }}
                optional: ${{ "true" if optional else "false" }}
{%- endmacro %}
{%- macro output(name, file) %}
          - name: ${{ name }}
            path: /agent/out/${{ file }}
            archive:
              none: {}
{%- endmacro %}
{%- macro retry(policy, limit, maxDuration) %}
      retryStrategy:
        limit: '${{ limit }}'
        retryPolicy: ${{ policy }}
        backoff:
          duration: 3s
          factor: '3'
{%- if maxDuration %}
          maxDuration: ${{ maxDuration }}
{%- endif %}
{%- endmacro %}
{#- It ends with the list of variables, so that each step can add its own. #}
{%- macro fields(step, image, cpu, memory, disk, mounts, work) %}
        image: ${{ ("{{workflow.parameters." + image + "}" + "}") | dump }}
        imagePullPolicy: IfNotPresent
        command: [node]
        args: [/app/main.js, ${{ step }}]
        workingDir: ${{ work }}
        terminationMessagePolicy: FallbackToLogsOnError
        resources:
          requests:
            cpu: 250m
            memory: ${{ "256Mi" if memory == "512Mi" else "512Mi" }}
            ephemeral-storage: ${{ disk if values.reserveDisk else "1Gi" }}
          limits:
            cpu: ${{ cpu }}
            memory: ${{ memory }}
            ephemeral-storage: ${{ disk }}
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
          - name: in
            mountPath: /agent/in
          - name: work
            mountPath: /work
          - name: ca
            mountPath: /etc/agent-workloads-ca
{%- for name, path in mounts %}
          - name: ${{ name }}
            mountPath: ${{ path }}
{%- endfor %}
        env:
          - name: AGENT_DIR
            value: /agent
          - name: WORK_DIR
            value: ${{ work }}
          # The root file system is read-only, and package managers write their caches here.
          - name: HOME
            value: /tmp
          # Without it, Node.js ignores HTTPS_PROXY.
          - name: NODE_USE_ENV_PROXY
            value: '1'
          - name: TERMINATION_LOG
            value: /dev/termination-log
          - name: CA_FILE
            value: /etc/agent-workloads-ca/ca.crt
{%- endmacro %}
{%- macro container(step, cpu, memory, work) %}
      container:
${{- fields(step, "change_image", cpu, memory, "4Gi", { "out": "/agent/out", "tmp": "/tmp" }, work) }}
{%- endmacro %}
{%- macro proxy() %}
        envFrom:
          - configMapRef:
              name: agent-workloads-proxy
              optional: true
          - secretRef:
              name: agent-workloads-proxy
              optional: true
{%- endmacro %}
{%- macro writeCredential() %}
${{- setting("ALLOWED_REPOSITORIES", "allowed_repositories") }}
${{- setting("GIT_PROVIDER", "git_provider") }}
${{- setting("GIT_API_URL", "git_api_url") }}
{%- if values.githubAppId %}
${{- setting("GITHUB_APP_ID", "github_app_id") }}
${{- secret("GITHUB_APP_PRIVATE_KEY", "agent-workloads-git-write", "private-key", false) }}
{%- else %}
${{- secret("GIT_TOKEN", "agent-workloads-git-write", "token", values.gitProvider == "git") }}
${{- secret("GIT_USERNAME", "agent-workloads-git-write", "username", true) }}
{%- endif %}
{%- endmacro %}
{%- macro commitSettings() %}
${{- setting("BRANCH_PREFIX", "branch_prefix") }}
${{- setting("COMMIT_AUTHOR_NAME", "commit_author_name") }}
${{- setting("COMMIT_AUTHOR_EMAIL", "commit_author_email") }}
${{- setting("COMMIT_SIGN_OFF", "sign_off") }}
{%- if values.signCommits %}
${{- secret("COMMIT_SIGNING_KEY", "agent-workloads-git-signing", "ssh-privatekey", false) }}
{%- endif %}
{%- endmacro -%}
# The change-component pipeline: query the Git server, check out, make the change, compute the diff, wait for the owner's
# approval, then open a pull request.
# Steps read what users enter from request.json, never through Argo, so a command or prompt can contain anything.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: change-component
  labels:
    app.kubernetes.io/part-of: agent-workloads
    agent-workloads.io/pipeline: 'true'
${{- platformLabels() }}
  annotations:
    agent-workloads.io/owner: ${{ values.owner }}
{%- if values.budget.runUsd or values.budget.runTokens or values.budget.monthUsd %}
    agent-workloads.io/budget: '${{ values.budget | dump }}'
{%- endif %}
{%- if values.system %}
    agent-workloads.io/system: ${{ values.system }}
{%- endif %}
{%- if values.external %}
    # Stops Backstage from generating a catalog entity for this object, because catalog-info.yaml already defines one.
    agent-workloads.io/catalog: external
{%- endif %}
    agent-workloads.io/title: Change a component
    agent-workloads.io/description: ${{ values.pipelineDescription | dump }}
    agent-workloads.io/target-parameter: component
    agent-workloads.io/user-parameters: component,command,check,stop_at_the_first_failing_line
    agent-workloads.io/parameter-types: '{"command":"text","check":"text","stop_at_the_first_failing_line":"boolean"}'
    agent-workloads.io/preselected: '{"stop_at_the_first_failing_line":"true"}'
    # The default time limit of a run that is launched in Backstage, not counting the wait for approval. Two hours leave
    # room for editing the code (up to 30 minutes) and for retrying to open the pull request (up to an hour).
    agent-workloads.io/run-seconds: '7200'
    # Every run that proposes a change needs a person's approval. No approvers are listed, because the catalog owner of
    # the changed component approves.
    agent-workloads.io/approval-floor: '{"mode":"Manual","allowSelfApproval":false}'
spec:
  entrypoint: main
  serviceAccountName: agent-workloads-workflow
  # Steps get no Kubernetes API token. Only Argo's executor gets one, from the Secret
  # agent-workloads-workflow.service-account-token.
  automountServiceAccountToken: false
  executor:
    serviceAccountName: agent-workloads-workflow
${{- platformSpec() }}
  ttlStrategy:
    secondsAfterCompletion: 900
  securityContext:
    runAsNonRoot: true
${{- userIds() }}
    seccompProfile:
      type: RuntimeDefault
  volumes:
    - name: in
      projected:
        sources:
{%- for name in ["request", "previous", "reviews", "approved"] %}
          - configMap:
              name: '{{workflow.name}}-${{ name }}'
              optional: true
{%- endfor %}
    - name: out
      emptyDir:
        sizeLimit: 1Gi
    - name: work
      emptyDir:
        sizeLimit: 8Gi
    - name: tmp
      emptyDir:
        sizeLimit: 4Gi
    - name: ca
      configMap:
        name: agent-workloads-ca
        optional: true
  arguments:
    parameters:
      - name: component
        description: The component to change.
      - name: command
        description: ${{ "A shell command or script that makes the change, such as a codemod. It runs in the component's folder." + (" Leave it empty to let the coding agent make the change." if values.codingAgentCommand else "") }}
{%- if values.defaultCommand or values.codingAgentCommand %}
        value: ${{ values.defaultCommand | dump }}
{%- endif %}
      - name: check
        description: A shell command that checks the change, such as npm test. The owner sees its result.
        value: ''
      - name: stop_at_the_first_failing_line
        description: Run the command and the check with the shell's option -e, as CI does.
        value: 'false'
        enum: ['true', 'false']
{%- for name in ["change_image", "coding_agent_image"] %}
      - name: ${{ name }}
        valueFrom:
          configMapKeyRef:
            name: agent-workloads-environment
            key: ${{ name }}
{%- endfor %}
  templateDefaults:
    container:
      # Sets HTTPS_PROXY, NO_PROXY and related variables if the namespace is configured with an HTTP proxy.
      envFrom:
        - configMapRef:
            name: agent-workloads-proxy
            optional: true
        - secretRef:
            name: agent-workloads-proxy
            optional: true
  templates:
    - name: main
      dag:
        tasks:
          - name: inspect
            template: inspect
          - name: checkout
            template: checkout
          - name: change
            template: change
            depends: inspect.Succeeded && checkout.Succeeded
            arguments:
              artifacts:
                - name: source
                  from: '{{tasks.checkout.outputs.artifacts.source}}'
                - name: source-info
                  from: '{{tasks.checkout.outputs.artifacts.source-info}}'
          - name: propose
            template: propose
            depends: change.Succeeded
            arguments:
              artifacts:
                - name: source
                  from: '{{tasks.checkout.outputs.artifacts.source}}'
                - name: source-info
                  from: '{{tasks.checkout.outputs.artifacts.source-info}}'
                - name: untrusted-patch
                  from: '{{tasks.change.outputs.artifacts.untrusted-patch}}'
                - name: check
                  from: '{{tasks.change.outputs.artifacts.check}}'
                - name: server
                  from: '{{tasks.inspect.outputs.artifacts.server}}'
          - name: review
            template: review
            depends: propose.Succeeded
          - name: pull-request
            template: pull-request
            depends: review.Succeeded
            arguments:
              artifacts:
                - name: evidence
                  from: '{{tasks.propose.outputs.artifacts.evidence}}'
                  optional: true
    # Reads the repository's branches and pull requests, and checks the Git credential that has write access. Because it
    # holds that credential, this step takes no input from other steps.
    - name: inspect
      annotations: { agent-workloads.io/title: Inspect repository }
      metadata:
        labels:
          agent-workloads.io/step: inspect
          agent-workloads.io/reaches-internet: 'true'
      outputs:
        artifacts:
${{- output("server", "server.json") }}
      activeDeadlineSeconds: 600
${{- retry("OnError", 2) }}
${{- patch() }}
${{- container("inspect", "500m", "512Mi", "/work") }}
${{- writeCredential() }}
${{- commitSettings() }}
    # Fetches the base commit with a read-only credential.
    - name: checkout
      annotations: { agent-workloads.io/title: Check out the code }
      metadata:
        labels:
          agent-workloads.io/step: checkout
          agent-workloads.io/reaches-internet: 'true'
      outputs:
        artifacts:
${{- output("source", "source.pack") }}
${{- output("source-info", "source.json") }}
      activeDeadlineSeconds: 600
${{- retry("Always", 2) }}
${{- container("checkout", "1000m", "1Gi", "/work") }}
${{- setting("ALLOWED_REPOSITORIES", "allowed_repositories") }}
{%- if values.githubAppId %}
          - name: GIT_TOKEN_FILE
            value: /tmp/token
${{- patch() }}
          # Only this container has the App's key. It ends before Git runs.
          - name: read-token
${{- (proxy() + fields("read-token", "change_image", "500m", "512Mi", "1Gi", { "tmp": "/tmp" }, "/work") + writeCredential()) | replace("\n", "\n    ") }}
              - name: GIT_TOKEN_FILE
                value: /tmp/token
{%- else %}
${{- secret("GIT_TOKEN", "agent-workloads-git-read", "token", true) }}
${{- secret("GIT_USERNAME", "agent-workloads-git-read", "username", true) }}
${{- patch() }}
{%- endif %}
    # Edits the code with the user's command or the coding agent, and then runs the user's check command, such as tests.
    # Later steps treat the diff and the check's result as untrusted. This step is not retried, because a command can
    # have side effects, and a model costs money.
    - name: change
      annotations: { agent-workloads.io/title: Make the change }
      retryStrategy:
        limit: '0'
      metadata:
        labels:
          agent-workloads.io/step: change
          agent-workloads.io/reaches-internet: 'true'
{%- if values.litellmUrl %}
          agent-workloads.io/reaches-model: 'true'
{%- endif %}
      inputs:
        artifacts:
          - name: source
            path: /work/source.pack
          - name: source-info
            path: /work/source.json
      outputs:
        artifacts:
${{- output("untrusted-patch", "untrusted.patch") }}
${{- output("check", "check.json") }}
{%- if values.litellmUrl %}
${{- output("usage", "usage.json") }}
            optional: true
{%- endif %}
      activeDeadlineSeconds: 1800
${{- container("change", "500m", "512Mi", "/tmp") }}
          - name: SANDBOX_SOCKET
            value: /work/sandbox.sock
{%- if values.litellmUrl %}
${{- setting("LITELLM_URL", "litellm_url") }}
          - name: OPENAI_BASE_URL
            value: $(LITELLM_URL)/v1
${{- secret("OPENAI_API_KEY", "agent-workloads-litellm", "api_key", false) }}
{%- endif %}
${{- patch() }}
          # Untrusted code runs in this sidecar. Argo mounts /var/run/argo in every other kind of container, and its own sidecar
          # follows links there with the bucket's key. This one shares only /work, where no other container opens a file after the start.
          - name: sandbox
            restartPolicy: Always
${{- (proxy() + fields("sandbox", "coding_agent_image", "2000m", "4Gi", sandboxDisk, { "sandbox-tmp": "/tmp" }, "/work") + setting("CODING_AGENT_COMMAND", "coding_agent_command") + setting("MODEL_NAME", "model_name")) | replace("\n", "\n    ") }}
              - name: SANDBOX_SOCKET
                value: /work/sandbox.sock
        volumes:
          - name: sandbox-tmp
            emptyDir:
              sizeLimit: 4Gi
    # Computes the diff against a clean checkout. It has no credential, and runs nothing from the repository.
    - name: propose
      annotations: { agent-workloads.io/title: Compute the diff }
      metadata:
        labels:
          agent-workloads.io/step: propose
      inputs:
        artifacts:
          - name: source
            path: /work/source.pack
          - name: source-info
            path: /work/source.json
          - name: untrusted-patch
            path: /work/untrusted.patch
          - name: check
            path: /work/check.json
          - name: server
            path: /work/server.json
      outputs:
        artifacts:
${{- output("proposal", "proposal.json") }}
${{- output("evidence", "evidence") }}
            optional: true
      activeDeadlineSeconds: 600
${{- retry("OnError", 2) }}
${{- patch() }}
${{- container("propose", "1000m", "1Gi", "/work") }}
${{- setting("BRANCH_PREFIX", "branch_prefix") }}
${{- setting("MAX_DIFF_KIB", "max_diff_kib") }}
    # Waits for a decision. Don't set a duration, because Argo would then continue without an approval.
    - name: review
      annotations: { agent-workloads.io/title: Approval }
      suspend: {}
    # Pushes the diff that the approvers saw, and opens the pull request. No other step writes to the Git server.
    # Retries are safe, because the step reuses a branch and a pull request that already exist.
    - name: pull-request
      annotations: { agent-workloads.io/title: Open pull request }
      metadata:
        labels:
          agent-workloads.io/step: pull-request
          agent-workloads.io/reaches-internet: 'true'
      inputs:
        artifacts:
          - name: evidence
            path: /work/evidence
            optional: true
      outputs:
        artifacts:
${{- output("result", "result.json") }}
      activeDeadlineSeconds: 4200
${{- retry("Always", 3, "1h") }}
${{- patch() }}
${{- container("pull-request", "1000m", "1Gi", "/work") }}
          - name: DIFF_FILE
            value: /work/evidence/change.diff
          - name: RETRY_MINUTES
            value: '60'
${{- writeCredential() }}
${{- commitSettings() }}
{% elif values.pipeline == "none" -%}
# This environment comes without a pipeline. Add yours with the template "New pipeline".
{% else -%}
# The visual-analysis pipeline crawls websites, takes screenshots and extracts prices, optionally with a model's help.
# After approval, it saves the prices for the next run to compare with, and writes a report.
# A workload sets job_id, target_urls, objective, revision_feedback, prefix and the parameters in the annotation
# agent-workloads.io/user-parameters. Those with a configMapKeyRef come from the environment, and can't be overridden.
apiVersion: argoproj.io/v1alpha1
kind: WorkflowTemplate
metadata:
  name: visual-analysis-template
  labels:
    app.kubernetes.io/part-of: agent-workloads
    agent-workloads.io/pipeline: 'true'
${{- platformLabels() }}
  annotations:
    agent-workloads.io/owner: ${{ values.owner }}
{%- if values.budget.runUsd or values.budget.runTokens or values.budget.monthUsd %}
    agent-workloads.io/budget: '${{ values.budget | dump }}'
{%- endif %}
{%- if values.system %}
    agent-workloads.io/system: ${{ values.system }}
{%- endif %}
{%- if values.external %}
    # Stops Backstage from generating a catalog entity for this object, because catalog-info.yaml already defines one.
    agent-workloads.io/catalog: external
{%- endif %}
    agent-workloads.io/title: Visual analysis
    agent-workloads.io/description: >-
      Reads competitors' websites, compares their prices with each other and with the last published run, and answers your objective after approval.
    agent-workloads.io/user-parameters: follow_links,max_pages,notify_threshold,use_model,analyze_site,max_text_characters,max_captures,min_captures,propose_cleanup
    agent-workloads.io/parameter-types: >-
      {"follow_links":"boolean","max_pages":"integer","notify_threshold":"number","use_model":"boolean","analyze_site":"boolean",
      "max_text_characters":"integer","max_captures":"integer","min_captures":"integer","propose_cleanup":"boolean"}
    agent-workloads.io/parameter-ranges: >-
      {"max_pages":{"minimum":1,"maximum":500},"notify_threshold":{"minimum":0},"max_text_characters":{"minimum":1000,"maximum":2000000},
      "max_captures":{"minimum":0,"maximum":30},"min_captures":{"minimum":0,"maximum":30}}
    # The values that the launch form in Backstage starts with. Schedules and API clients that omit these parameters
    # still get the defaults in spec.arguments.
    agent-workloads.io/preselected: '{"analyze_site":"true","max_text_characters":"200000"}'
    # The minimum approval requirements. Workloads can only make them stricter.
    agent-workloads.io/approval-floor: >-
      {"mode":"PolicyThenManual","threshold":"0.95","opaPolicy":"strict","approvers":${{ values.approvers | dump }},"allowSelfApproval":false}
spec:
  entrypoint: visual-analysis-dag
  serviceAccountName: agent-workloads-workflow
  # Steps get no Kubernetes API token. Only Argo's executor gets one, from the Secret
  # agent-workloads-workflow.service-account-token.
  automountServiceAccountToken: false
  executor:
    serviceAccountName: agent-workloads-workflow
${{- platformSpec() }}
  ttlStrategy:
    secondsAfterCompletion: 900
  securityContext:
    runAsNonRoot: true
${{- userIds() }}
    seccompProfile:
      type: RuntimeDefault
  volumes:
    - name: work
      emptyDir:
        sizeLimit: 1Gi
    - name: tmp
      emptyDir:
        sizeLimit: 512Mi
    - name: ca
      configMap:
        name: agent-workloads-ca
        optional: true
    # The backend passes data to steps in two ConfigMaps. <workflow>-request has the run's inputs, including which
    # earlier runs to compare prices with. <workflow>-approved lists the actions that were approved.
    - name: request
      configMap:
        name: '{{workflow.name}}-request'
        optional: true
    - name: approved
      projected:
        sources:
          - configMap:
              name: '{{workflow.name}}-request'
              optional: true
          - configMap:
              name: '{{workflow.name}}-approved'
              optional: true
  arguments:
    parameters:
      - name: job_id
        description: Stable name of the job across attempts.
      - name: target_urls
        description: Sites to look at, as a JSON array of 1 to 50 http(s) URLs.
      - name: objective
        description: What the agent should find out, as a JSON string.
      - name: revision_feedback
        description: What a reviewer asked to change, as a JSON string.
        value: '""'
      - name: prefix
        description: First part of the keys of all artifacts.
        value: runs
      - name: continues
        description: Uids of failed runs whose crawl this run uses. Set by the controller.
        value: ''
      - name: follow_links
        description: Also read the pages that the target URLs link to. Choose No to watch exactly these pages.
        value: 'true'
        enum: ['true', 'false']
      - name: max_pages
        description: Most pages to read, across all sites (1 to 500).
        value: '60'
      - name: notify_threshold
        description: Notify the owner when a price has changed by more than this percentage since the last published run.
        value: '0'
      - name: use_model
        description: Let the model read pages that gave no price and match product names. The run then needs approval.
        value: 'false'
        enum: ['false', 'true']
      - name: analyze_site
        description: Let the model answer the objective from the pages' text, and show how that text changed. Choose No to watch only prices.
        value: 'false'
        enum: ['false', 'true']
      - name: max_text_characters
        description: Most characters of page text to send to the model (1000 to 2000000). A token is about four characters of English.
        value: '24000'
      - name: max_captures
        description: Most pages to take screenshots of (0 to 30).
        value: '6'
      - name: min_captures
        description: The run fails with fewer screenshots than this (0 to 30).
        value: '1'
      - name: propose_cleanup
        description: Propose removing discontinued listings from the published prices. This can't be undone.
        value: 'false'
        enum: ['false', 'true']
      - name: model
        description: Name of the vision model at the model endpoint.
        value: ${{ values.modelName | dump }}
      - name: agent_image
        valueFrom:
          configMapKeyRef:
            name: agent-workloads-environment
            key: agent_image
      - name: browserless_url
        valueFrom:
          configMapKeyRef:
            name: agent-workloads-environment
            key: browserless_url
      - name: litellm_url
        valueFrom:
          configMapKeyRef:
            name: agent-workloads-environment
            key: litellm_url
      - name: postgres_dsn
        valueFrom:
          configMapKeyRef:
            name: agent-workloads-environment
            key: postgres_dsn
      - name: bucket
        valueFrom:
          configMapKeyRef:
            name: agent-workloads-environment
            key: bucket
      - name: allowed_hosts
        valueFrom:
          configMapKeyRef:
            name: agent-workloads-environment
            key: allowed_hosts
  templateDefaults:
    container:
      # Sets HTTPS_PROXY, NO_PROXY and related variables if the namespace is configured with an HTTP proxy.
      envFrom:
        - configMapRef:
            name: agent-workloads-proxy
            optional: true
        - secretRef:
            name: agent-workloads-proxy
            optional: true
  templates:
    - name: visual-analysis-dag
      dag:
        tasks:
          - name: scraper
            template: scraper
          - name: parallel-processing
            template: parallel-processing
            depends: scraper.Succeeded
            arguments:
              artifacts:
                - name: pages
                  from: '{{tasks.scraper.outputs.artifacts.pages}}'
          - name: model-reading
            template: model-reading
            depends: parallel-processing.Succeeded
            when: '{{workflow.parameters.use_model}} == true'
            arguments:
              artifacts:
                - name: pages
                  from: '{{tasks.scraper.outputs.artifacts.pages}}'
                - name: facts
                  from: '{{tasks.parallel-processing.outputs.artifacts.facts}}'
          - name: suspend-gate
            template: suspend-gate
            depends: model-reading.Succeeded || model-reading.Skipped
          - name: synthesis
            template: synthesis
            depends: suspend-gate.Succeeded
            arguments:
              artifacts:
                - name: pages
                  from: '{{tasks.scraper.outputs.artifacts.pages}}'
                - name: screenshots
                  from: '{{tasks.parallel-processing.outputs.artifacts.screenshots}}'
                - name: facts
                  from: '{{tasks.parallel-processing.outputs.artifacts.facts}}'
                - name: model-facts
                  from: '{{tasks.model-reading.outputs.artifacts.facts}}'
                  optional: true
    - name: parallel-processing
      inputs:
        artifacts:
          - name: pages
      outputs:
        artifacts:
          - name: screenshots
            from: '{{tasks.screenshot.outputs.artifacts.screenshots}}'
          - name: facts
            from: '{{tasks.dom.outputs.artifacts.facts}}'
      dag:
        tasks:
          - name: screenshot
            template: screenshot
            arguments:
              artifacts:
                - name: pages
                  from: '{{inputs.artifacts.pages}}'
          - name: dom
            template: dom
            arguments:
              artifacts:
                - name: pages
                  from: '{{inputs.artifacts.pages}}'
    # Waits for a decision. Don't set a duration, because Argo would then continue without an approval.
    - name: suspend-gate
      annotations: { agent-workloads.io/title: Approval }
      suspend: {}
    # Crawls the sites. It stores pages in S3 and its progress in PostgreSQL, so that a retry skips stored pages.
    - name: scraper
      annotations: { agent-workloads.io/title: Read the sites }
      metadata:
        labels:
          agent-workloads.io/step: scraper
          agent-workloads.io/reaches-internet: 'true'
      outputs:
        parameters:
          - name: pages_total
            valueFrom:
              path: /work/out/parameters/pages_total
          - name: pages_failed
            valueFrom:
              path: /work/out/parameters/pages_failed
        artifacts:
          - name: pages
            path: /work/out/pages.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/scraper/pages.json'
          - name: manifest
            path: /work/out/manifest.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/scraper/manifest.json'
      activeDeadlineSeconds: 900
      retryStrategy:
        limit: '3'
        retryPolicy: Always
        backoff:
          duration: 5s
          factor: '2'
          maxDuration: 30m
${{- patch() }}
      container:
        image: '{{workflow.parameters.agent_image}}'
        imagePullPolicy: IfNotPresent
        command: [node]
        args: [/app/main.js, scraper, --work, /work]
        env:
          - name: TERMINATION_LOG
            value: /dev/termination-log
          - name: CA_FILE
            value: /etc/agent-workloads-ca/ca.crt
          - name: NAMESPACE
            value: '{{workflow.namespace}}'
          - name: WORKLOAD_UID
            value: '{{workflow.labels.agent-workloads.io/workload-uid}}'
          - name: WORKFLOW_UID
            value: '{{workflow.uid}}'
          - name: PREFIX
            value: '{{workflow.parameters.prefix}}'
          - name: JOB_ID
            value: '{{workflow.parameters.job_id}}'
          - name: TARGET_URLS
            value: '{{workflow.parameters.target_urls}}'
          - name: MAX_PAGES
            value: '{{workflow.parameters.max_pages}}'
          - name: FOLLOW_LINKS
            value: '{{workflow.parameters.follow_links}}'
          - name: CONTINUES
            value: '{{workflow.parameters.continues}}'
          - name: ALLOWED_HOSTS
            value: '{{workflow.parameters.allowed_hosts}}'
          - name: BUCKET
            value: '{{workflow.parameters.bucket}}'
          - name: POSTGRES_DSN
            value: '{{workflow.parameters.postgres_dsn}}'
          - name: S3_ENDPOINT
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: s3_endpoint
          - name: S3_REGION
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: s3_region
${{- s3Credentials() }}
          - name: S3_CA_CERTIFICATES
            valueFrom:
              secretKeyRef:
                name: agent-workloads-s3
                key: cacert
                optional: true
          - name: POSTGRES_USER
            valueFrom:
              secretKeyRef:
                name: agent-workloads-postgres
                key: username
          - name: POSTGRES_PASSWORD
            valueFrom:
              secretKeyRef:
                name: agent-workloads-postgres
                key: password
          - name: POD_NAME
            valueFrom:
              fieldRef:
                fieldPath: metadata.name
        resources:
          requests:
            cpu: 500m
            memory: 512Mi
          limits:
            cpu: 2000m
            memory: 2Gi
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
          - name: work
            mountPath: /work
          - name: tmp
            mountPath: /tmp
          - name: ca
            mountPath: /etc/agent-workloads-ca
    # Takes screenshots of the pages in a remote browser. The browser fetches them through a proxy in this pod, which
    # checks each address, so the step needs POD_IP.
    - name: screenshot
      annotations: { agent-workloads.io/title: Take screenshots }
      metadata:
        labels:
          agent-workloads.io/step: screenshot
          agent-workloads.io/reaches-internet: 'true'
      inputs:
        artifacts:
          - name: pages
            path: /work/in/pages.json
      outputs:
        artifacts:
          - name: screenshots
            path: /work/out/screenshots
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/screenshot/screenshots'
          - name: manifest
            path: /work/out/manifest.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/screenshot/manifest.json'
      activeDeadlineSeconds: 600
      retryStrategy:
        limit: '3'
        retryPolicy: Always
        backoff:
          duration: 5s
          factor: '2'
          maxDuration: 30m
${{- patch() }}
      container:
        image: '{{workflow.parameters.agent_image}}'
        imagePullPolicy: IfNotPresent
        command: [node]
        args: [/app/main.js, screenshot, --work, /work]
        env:
          - name: TERMINATION_LOG
            value: /dev/termination-log
          - name: CA_FILE
            value: /etc/agent-workloads-ca/ca.crt
          - name: NAMESPACE
            value: '{{workflow.namespace}}'
          - name: WORKLOAD_UID
            value: '{{workflow.labels.agent-workloads.io/workload-uid}}'
          - name: WORKFLOW_UID
            value: '{{workflow.uid}}'
          - name: PREFIX
            value: '{{workflow.parameters.prefix}}'
          - name: JOB_ID
            value: '{{workflow.parameters.job_id}}'
          - name: MAX_CAPTURES
            value: '{{workflow.parameters.max_captures}}'
          - name: MIN_CAPTURES
            value: '{{workflow.parameters.min_captures}}'
          - name: ALLOWED_HOSTS
            value: '{{workflow.parameters.allowed_hosts}}'
          - name: BROWSERLESS_URL
            value: '{{workflow.parameters.browserless_url}}'
          - name: BROWSERLESS_TOKEN
            valueFrom:
              secretKeyRef:
                name: agent-workloads-browserless
                key: token
                optional: true
          - name: POD_IP
            valueFrom:
              fieldRef:
                fieldPath: status.podIP
        resources:
          requests:
            cpu: 500m
            memory: 512Mi
          limits:
            cpu: 2000m
            memory: 2Gi
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
          - name: work
            mountPath: /work
          - name: tmp
            mountPath: /tmp
          - name: ca
            mountPath: /etc/agent-workloads-ca
    # Extracts prices from the stored pages. The browser renders those whose scripts or styles may add or change a price.
    - name: dom
      annotations: { agent-workloads.io/title: Extract prices }
      metadata:
        labels:
          agent-workloads.io/step: dom
          agent-workloads.io/reaches-internet: 'true'
      inputs:
        artifacts:
          - name: pages
            path: /work/in/pages.json
      outputs:
        parameters:
          - name: pages_total
            valueFrom:
              path: /work/out/parameters/pages_total
          - name: pages_failed
            valueFrom:
              path: /work/out/parameters/pages_failed
        artifacts:
          # The actions that this step proposes for approval. Optional, because with use_model=true the later step
          # model-reading, which asks a language model, writes the proposal instead.
          - name: proposal
            path: /work/out/proposal.json
            optional: true
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/dom/proposal.json'
          # A Markdown table of products and prices that approvers see. Optional, because a run may find no products.
          - name: evidence
            path: /work/out/comparison.md
            optional: true
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/dom/comparison.md'
          # Screenshots that the last published run took of pages that have changed since, for a before-and-after
          # comparison.
          - name: earlier-screenshots
            path: /work/out/earlier-screenshots
            optional: true
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/dom/earlier-screenshots'
          - name: facts
            path: /work/out/facts.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/dom/facts.json'
          - name: manifest
            path: /work/out/manifest.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/dom/manifest.json'
      activeDeadlineSeconds: 600
      retryStrategy:
        limit: '3'
        retryPolicy: Always
        backoff:
          duration: 5s
          factor: '2'
          maxDuration: 30m
${{- patch() }}
      container:
        image: '{{workflow.parameters.agent_image}}'
        imagePullPolicy: IfNotPresent
        command: [node]
        args: [/app/main.js, dom, --work, /work]
        env:
          - name: TERMINATION_LOG
            value: /dev/termination-log
          - name: CA_FILE
            value: /etc/agent-workloads-ca/ca.crt
          - name: NAMESPACE
            value: '{{workflow.namespace}}'
          - name: WORKLOAD_UID
            value: '{{workflow.labels.agent-workloads.io/workload-uid}}'
          - name: WORKFLOW_UID
            value: '{{workflow.uid}}'
          - name: PREFIX
            value: '{{workflow.parameters.prefix}}'
          - name: JOB_ID
            value: '{{workflow.parameters.job_id}}'
          - name: STORES_EARLIER_SCREENSHOTS
            value: 'true'
          - name: PROPOSE_CLEANUP
            value: '{{workflow.parameters.propose_cleanup}}'
          - name: ANALYZE_SITE
            value: '{{workflow.parameters.analyze_site}}'
          - name: MAX_TEXT_CHARACTERS
            value: '{{workflow.parameters.max_text_characters}}'
          - name: MAX_CAPTURES
            value: '{{workflow.parameters.max_captures}}'
          - name: NOTIFY_THRESHOLD
            value: '{{workflow.parameters.notify_threshold}}'
          - name: AGENT_DIR
            value: /agent
          - name: USE_MODEL
            value: '{{workflow.parameters.use_model}}'
          - name: ALLOWED_HOSTS
            value: '{{workflow.parameters.allowed_hosts}}'
          - name: BROWSERLESS_URL
            value: '{{workflow.parameters.browserless_url}}'
          - name: BROWSERLESS_TOKEN
            valueFrom:
              secretKeyRef:
                name: agent-workloads-browserless
                key: token
                optional: true
          - name: POD_IP
            valueFrom:
              fieldRef:
                fieldPath: status.podIP
          - name: BUCKET
            value: '{{workflow.parameters.bucket}}'
          - name: S3_ENDPOINT
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: s3_endpoint
          - name: S3_REGION
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: s3_region
${{- s3Credentials() }}
          - name: S3_CA_CERTIFICATES
            valueFrom:
              secretKeyRef:
                name: agent-workloads-s3
                key: cacert
                optional: true
        resources:
          requests:
            cpu: 500m
            memory: 1Gi
          limits:
            cpu: 2000m
            memory: 2Gi
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
          - name: work
            mountPath: /work
          - name: tmp
            mountPath: /tmp
          - name: ca
            mountPath: /etc/agent-workloads-ca
          - name: request
            mountPath: /agent/in
    # Uses the model to read pages from which no product was extracted, and to match product names across shops.
    - name: model-reading
      annotations: { agent-workloads.io/title: Read missing prices }
      metadata:
        labels:
          agent-workloads.io/step: model-reading
          agent-workloads.io/reaches-model: 'true'
      inputs:
        artifacts:
          - name: pages
            path: /work/in/pages.json
          - name: facts
            path: /work/in/facts.json
      outputs:
        artifacts:
          - name: proposal
            path: /work/out/proposal.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/model-reading/proposal.json'
          # A Markdown table of products and prices that approvers see. Optional, because a run may find no products.
          - name: evidence
            path: /work/out/comparison.md
            optional: true
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/model-reading/comparison.md'
          - name: facts
            path: /work/out/facts.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/model-reading/facts.json'
          - name: manifest
            path: /work/out/manifest.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/model-reading/manifest.json'
          # The model usage (tokens and cost) of this step. The S3 key includes the pod's name, so that a retry doesn't
          # overwrite the usage of earlier attempts.
          - name: usage
            path: /work/out/usage.json
            optional: true
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/model-reading/{{pod.name}}/usage.json'
      activeDeadlineSeconds: 900
      retryStrategy:
        limit: '3'
        retryPolicy: Always
        backoff:
          duration: 5s
          factor: '2'
          maxDuration: 30m
${{- patch() }}
      container:
        image: '{{workflow.parameters.agent_image}}'
        imagePullPolicy: IfNotPresent
        command: [node]
        args: [/app/main.js, model-reading, --work, /work]
        env:
          - name: TERMINATION_LOG
            value: /dev/termination-log
          - name: CA_FILE
            value: /etc/agent-workloads-ca/ca.crt
          - name: NAMESPACE
            value: '{{workflow.namespace}}'
          - name: WORKLOAD_UID
            value: '{{workflow.labels.agent-workloads.io/workload-uid}}'
          - name: WORKFLOW_UID
            value: '{{workflow.uid}}'
          - name: PREFIX
            value: '{{workflow.parameters.prefix}}'
          - name: JOB_ID
            value: '{{workflow.parameters.job_id}}'
          - name: PROPOSE_CLEANUP
            value: '{{workflow.parameters.propose_cleanup}}'
          - name: ANALYZE_SITE
            value: '{{workflow.parameters.analyze_site}}'
          - name: MAX_TEXT_CHARACTERS
            value: '{{workflow.parameters.max_text_characters}}'
          - name: MAX_CAPTURES
            value: '{{workflow.parameters.max_captures}}'
          - name: NOTIFY_THRESHOLD
            value: '{{workflow.parameters.notify_threshold}}'
          - name: AGENT_DIR
            value: /agent
          - name: LITELLM_URL
            value: '{{workflow.parameters.litellm_url}}'
          - name: MODEL
            value: '{{workflow.parameters.model}}'
          - name: BUCKET
            value: '{{workflow.parameters.bucket}}'
          - name: S3_ENDPOINT
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: s3_endpoint
          - name: S3_REGION
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: s3_region
${{- s3Credentials() }}
          - name: S3_CA_CERTIFICATES
            valueFrom:
              secretKeyRef:
                name: agent-workloads-s3
                key: cacert
                optional: true
          - name: LITELLM_API_KEY
            valueFrom:
              secretKeyRef:
                name: agent-workloads-litellm
                key: api_key
        resources:
          requests:
            cpu: 500m
            memory: 512Mi
          limits:
            cpu: 2000m
            memory: 2Gi
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
          - name: work
            mountPath: /work
          - name: tmp
            mountPath: /tmp
          - name: ca
            mountPath: /etc/agent-workloads-ca
          - name: request
            mountPath: /agent/in
    # Runs the approved actions, and writes the report from the extracted prices (facts.json) and the screenshots.
    - name: synthesis
      annotations: { agent-workloads.io/title: Write the report }
      metadata:
        labels:
          agent-workloads.io/step: synthesis
          agent-workloads.io/reaches-model: 'true'
      inputs:
        artifacts:
          - name: pages
            path: /work/in/pages.json
          - name: screenshots
            path: /work/in/screenshots
          - name: facts
            path: /work/in/facts.json
          - name: model-facts
            path: /work/in/model-facts.json
            optional: true
      outputs:
        artifacts:
          - name: result
            path: /work/out/result.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/synthesis/result.json'
          - name: report
            path: /work/out/report.md
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/synthesis/report.md'
          - name: report-json
            path: /work/out/report.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/synthesis/report.json'
          # Files that the report links to: the price table as CSV, and a chart of the prices over the published runs.
          - name: attachments
            path: /work/out/attachments
            optional: true
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/synthesis/attachments'
          - name: manifest
            path: /work/out/manifest.json
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/synthesis/manifest.json'
          # The model usage (tokens and cost) of this step. The S3 key includes the pod's name, so that a retry doesn't
          # overwrite the usage of earlier attempts.
          - name: usage
            path: /work/out/usage.json
            optional: true
            archive:
              none: {}
            s3:
              key: '{{workflow.parameters.prefix}}/{{workflow.namespace}}/{{workflow.labels.agent-workloads.io/workload-uid}}/{{workflow.parameters.job_id}}/{{workflow.uid}}/synthesis/{{pod.name}}/usage.json'
      activeDeadlineSeconds: 900
      retryStrategy:
        limit: '3'
        retryPolicy: Always
        backoff:
          duration: 5s
          factor: '2'
          maxDuration: 30m
${{- patch() }}
      container:
        image: '{{workflow.parameters.agent_image}}'
        imagePullPolicy: IfNotPresent
        command: [node]
        args: [/app/main.js, synthesis, --work, /work]
        env:
          - name: TERMINATION_LOG
            value: /dev/termination-log
          - name: CA_FILE
            value: /etc/agent-workloads-ca/ca.crt
          - name: NAMESPACE
            value: '{{workflow.namespace}}'
          - name: WORKLOAD_UID
            value: '{{workflow.labels.agent-workloads.io/workload-uid}}'
          - name: WORKFLOW_UID
            value: '{{workflow.uid}}'
          - name: PREFIX
            value: '{{workflow.parameters.prefix}}'
          - name: JOB_ID
            value: '{{workflow.parameters.job_id}}'
          - name: OBJECTIVE
            value: '{{workflow.parameters.objective}}'
          - name: REVISION_FEEDBACK
            value: '{{workflow.parameters.revision_feedback}}'
          - name: LITELLM_URL
            value: '{{workflow.parameters.litellm_url}}'
          - name: MODEL
            value: '{{workflow.parameters.model}}'
          - name: USE_MODEL
            value: '{{workflow.parameters.use_model}}'
          - name: NOTIFY_THRESHOLD
            value: '{{workflow.parameters.notify_threshold}}'
          - name: STORES_ATTACHMENTS
            value: 'true'
          - name: BUCKET
            value: '{{workflow.parameters.bucket}}'
          - name: AGENT_DIR
            value: /agent
          - name: S3_ENDPOINT
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: s3_endpoint
          - name: S3_REGION
            valueFrom:
              configMapKeyRef:
                name: agent-workloads-environment
                key: s3_region
${{- s3Credentials() }}
          - name: S3_CA_CERTIFICATES
            valueFrom:
              secretKeyRef:
                name: agent-workloads-s3
                key: cacert
                optional: true
          - name: LITELLM_API_KEY
            valueFrom:
              secretKeyRef:
                name: agent-workloads-litellm
                key: api_key
        resources:
          requests:
            cpu: 500m
            memory: 512Mi
          limits:
            cpu: 2000m
            memory: 2Gi
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
          - name: work
            mountPath: /work
          - name: tmp
            mountPath: /tmp
          - name: ca
            mountPath: /etc/agent-workloads-ca
          - name: approved
            mountPath: /agent/in
{% endif -%}
