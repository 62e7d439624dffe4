apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: new-pipeline
  title: Agent pipeline (step 2)
  description: Run your own agent behind an approval gate, in an existing agent environment.
  tags: [ai, agents, pipeline]
  annotations:
    # In your copy, set a new version whenever you change the manifests. What an earlier one wrote is then outdated.
    agent-workloads.io/template-version: '5efcd031'
spec:
  type: pipeline
  owner: group:default/platform
  presentation:
    buttonLabels: { createButtonText: Apply }
  parameters:
    - title: Settings
      required: [name, title, owner, cluster, namespace, propose, act, mode, requiredApprovals, delivery]
      # AgentWorkloadForm groups the fields into collapsible sections. A Backstage app that hasn't registered this field
      # extension shows them as one flat form.
      ui:field: AgentWorkloadForm
      ui:options:
        heading: New pipeline
        changeHeading: Change pipeline
        basisField: basis
        pipelineField: name
        folds:
          - { title: Details, fields: [name, description, owner] }
          - { title: Steps, fields: [propose.secret, propose.model, propose.internet, act.image, act.secret, act.internet] }
          - { title: Parameters, fields: [parameters] }
          - { title: Approval, fields: [mode, approvers, requiredApprovals] }
          - { title: Budget, fields: [runUsd, runTokens, monthUsd] }
          - { title: Delivery, fields: [delivery, repoUrl] }
      ui:order: [title, '*', basis, summary]
      properties:
        # `basis` and `summary` are declared first, because the review page follows this order and should start with the
        # summary of what changes. ui:order puts them last in the form itself.
        basis:
          title: What changes
          type: string
          ui:field: AgentWorkloadChanges
          ui:options: &changes
            pipelineField: name
            ignoredFields: [basis, summary, review, delivery, repoUrl, unattended]
          ui:backstage: { review: { show: false } }
        summary:
          title: What changes
          type: array
          items: { type: string }
          ui:field: AgentWorkloadSummary
          ui:widget: hidden
          ui:options: *changes
          # A row without a name takes the review's full width. Names never wrap, so long titles get short ones for phones.
          ui:backstage: { review: { name: '' } }
        # Repeats answers for the review page, which would show IDs instead of titles, and run the lines of a text together.
        review:
          type: object
          ui:field: AgentWorkloadSummary
          ui:widget: hidden
          properties:
            owner: { title: Owner }
            namespace: { title: Environment }
            approvers: { title: Approvers }
            propose.command: { title: Command }
            act.command: { title: Runs after gate }
        name:
          title: Name
          description: Use lowercase letters, digits and dashes. Start with a letter.
          type: string
          pattern: '^[a-z]([-a-z0-9]{0,38}[a-z0-9])?$'
          ui:field: AgentWorkloadPipelineName
          ui:options: { basisField: basis }
        title:
          title: Title
          type: string
          minLength: 1
          maxLength: 80
          pattern: '\S'
          errorMessage: { pattern: Enter a title that has more than spaces. }
          ui:autofocus: true
        description:
          title: Description
          description: What the agent does, in one sentence.
          type: string
          maxLength: 500
        owner:
          title: Owner
          description: The team that owns the pipeline.
          type: string
          ui:field: AgentWorkloadEntityPicker
          ui:options:
            ownGroup: true
            catalogFilter: { kind: Group }
        cluster:
          title: Cluster
          type: string
          # Cluster and namespace are written into the generated files, so both need a pattern: a request to the
          # scaffolder API bypasses the pickers and could contain any text.
          pattern: &label '^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'
          ui:field: AgentWorkloadClusterPicker
        namespace:
          title: Environment
          type: string
          pattern: *label
          ui:field: AgentWorkloadEnvironmentPicker
          ui:options: { requires: mayAddPipeline }
          ui:description: ''
        propose:
          title: Step that proposes actions
          type: object
          required: [image, command]
          properties:
            image:
              title: Image
              description: For example `ghcr.io/acme/my-agent:1.0`.
              type: string
              maxLength: 255
              pattern: &image '^[a-z0-9][-a-z0-9._/:@]*(:[-A-Za-z0-9._]+|@sha256:[0-9a-f]{64})$'
              errorMessage: { pattern: &imageProblem 'Enter an image with a tag, e.g. python:3.15-slim.' }
            command:
              title: Command
              description: A shell command that proposes actions in `$AGENT_DIR/out/proposal.json`.
              type: string
              minLength: 1
              maxLength: 8000
              pattern: &noTags '^((?!\{\{)[\s\S])*$'
              errorMessage: { pattern: &tagsProblem 'Remove {{. Argo would treat it as a template expression.' }
              ui:widget: textarea
              ui:options: { rows: 2 }
            secret:
              title: Secret for reading
              description: Its keys become environment variables before anybody approves, so its token must not be able to act. To reach its service, also allow internet access.
              type: string
              # The environment also allows the Secrets of its services and of Git before a gate, so the linter would
              # accept them.
              pattern: '^(?!agent-workloads-)[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$'
              errorMessage: { pattern: 'Choose one of the environment''s Secrets for reading. Names that start with agent-workloads- are reserved.' }
              ui:field: AgentWorkloadSecretPicker
            model:
              title: Allow access to the environment's model
              ui:backstage: { review: { name: Model access } }
              description: Sets OPENAI_BASE_URL and OPENAI_API_KEY.
              type: boolean
              # enumNames makes the form's review page show "Yes" or "No". Without it, false appears as a red cross.
              enum: [true, false]
              enumNames: ['Yes', 'No']
              default: false
            internet:
              title: Allow internet access
              ui:backstage: { review: { name: Internet access } }
              type: boolean
              enum: [true, false]
              enumNames: ['Yes', 'No']
              default: false
          # Only the form of an existing pipeline sets this, to keep what its command does.
          if: &expands { required: [expandVariables] }
          then: &expansion
            properties:
              expandVariables:
                title: Let Kubernetes replace $(NAME) and $$ in this command
                ui:backstage: { review: { show: false } }
                description: The pipeline works this way now. Clear this to pass the command to the shell as typed.
                type: boolean
        act:
          title: Step that carries out approved actions
          type: object
          required: [command]
          properties:
            image:
              title: Image after the gate
              ui:backstage: { review: { name: Image after gate } }
              description: Defaults to the same image.
              type: string
              maxLength: 255
              pattern: *image
              errorMessage: { pattern: *imageProblem }
            command:
              title: Command after the gate
              ui:backstage: { review: { name: Runs after gate } }
              description: Carries out the actions in `$AGENT_DIR/in/approved.json`. It isn't retried.
              type: string
              minLength: 1
              maxLength: 8000
              pattern: *noTags
              errorMessage: { pattern: *tagsProblem }
              ui:widget: textarea
              ui:options: { rows: 2 }
            secret:
              title: Secret after the gate
              ui:backstage: { review: { name: Secret after gate } }
              description: A Secret in the environment. Its keys become environment variables, only after the gate.
              type: string
              pattern: '^(?!agent-workloads-litellm-master$)[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$'
              errorMessage: { pattern: 'Use lowercase letters, digits, dots and dashes, e.g. crm-login. No step may read agent-workloads-litellm-master.' }
            internet:
              title: Allow internet access after the gate
              ui:backstage: { review: { name: Internet after gate } }
              type: boolean
              enum: [true, false]
              enumNames: ['Yes', 'No']
              default: true
          if: *expands
          then: *expansion
        parameters:
          title: Launch parameters
          description: Asked on the launch page. The values are under `parameters` in `$AGENT_DIR/in/request.json`.
          type: array
          maxItems: 20
          ui:field: AgentWorkloadNamedList
          items:
            title: Parameter
            type: object
            required: [name, type]
            properties:
              name:
                title: Name
                type: string
                # The pattern refuses reserved parameter names, such as job_id, whose values the backend or the
                # environment supplies.
                pattern: '^(?!(agent_image|browserless_url|litellm_url|postgres_dsn|bucket|allowed_hosts|job_id|target_urls|objective|revision_feedback|prefix|continues)$)[a-z][a-z0-9_]{0,39}$'
                errorMessage: { pattern: 'Use lowercase letters, digits and underscores. Some names are reserved, e.g. job_id.' }
              type:
                title: Type
                type: string
                default: text
                enum: [text, number, choice, yesNo]
                enumNames: [Text, Number, Choice, Yes or no]
            # Each parameter type has a separate field for its default, so that switching the type, say from text to
            # number, can't leave an invalid default behind.
            dependencies:
              type:
                oneOf:
                  - properties:
                      type: { enum: [text] }
                      text:
                        title: Default
                        description: Without one, the parameter is required unless it can be left empty.
                        type: string
                        maxLength: 1000
                        pattern: *noTags
                        errorMessage: { pattern: *tagsProblem }
                      optional: { title: Can be left empty, type: boolean }
                  - properties:
                      type: { enum: [number] }
                      number:
                        title: Default
                        description: Leave empty to make the parameter required.
                        type: number
                  - required: [choices]
                    properties:
                      type: { enum: [choice] }
                      choices:
                        title: Choices
                        description: One per line. The first is the default.
                        type: string
                        maxLength: 1000
                        # Refuses a single line with commas, which could be several choices or one, such as "0,5 %".
                        pattern: '^(?!\s*[^\s,][^\n,]*,[^\n]*\s*$)(?=[\s\S]*[^\s,])((?!\{\{)[\s\S])*$'
                        errorMessage: { pattern: 'Enter one choice per line, without {{.' }
                        ui:widget: textarea
                        ui:options: { rows: 3 }
                  - properties:
                      type: { enum: [yesNo], ui:backstage: { review: { mask: yes or no } } }
                      yes:
                        title: Default to yes
                        type: boolean
                        default: false
        mode:
          title: Approval mode
          type: string
          default: Manual
          enum: [Manual, PolicyThenManual]
          enumNames:
            - Every run needs approval
            - The policy auto-approves low-risk runs, and the rest need approval
          ui:widget: radio
        approvers:
          title: Approvers
          description: Users and groups. Nobody can approve their own run.
          type: array
          minItems: 1
          maxItems: 16
          uniqueItems: true
          ui:field: AgentWorkloadEntityPicker
          ui:options:
            defaultApprovers: true
            catalogFilter: { kind: [Group, User] }
          items:
            type: string
            pattern: '^(user|group):[a-zA-Z0-9][-a-zA-Z0-9_.]*\/[a-zA-Z0-9][-a-zA-Z0-9_.]*$'
        requiredApprovals:
          title: Required approvals
          description: Runs that the policy auto-approves need none. To always require them, select “Every run needs approval”.
          type: integer
          default: 1
          minimum: 1
          maximum: 10
        runUsd:
          title: Cost limit per run (USD)
          ui:backstage: { review: { name: USD per run } }
          description: Your agent must keep to the `budget` in `request.json`, and report its usage. Leave empty for no limit.
          type: number
          exclusiveMinimum: 0
        runTokens:
          title: Token limit per run
          description: For a model without a known price, set only this limit.
          type: integer
          minimum: 1
        monthUsd:
          title: Monthly budget (USD)
          description: When it's used up, new runs wait and the owner is asked for more.
          type: number
          exclusiveMinimum: 0
        delivery:
          title: Delivery
          type: string
          default: apply
          enum: [apply, pullRequest]
          enumNames:
            - Apply the pipeline now
            - Open a pull request for your GitOps tool to apply
          ui:widget: radio
        # "Update all" sets this. The task then refuses to overwrite anything that the form doesn't show.
        unattended: { type: boolean, ui:widget: hidden, ui:backstage: { review: { show: false } } }
        draft: { type: 'null', ui:field: AgentWorkloadDraft, ui:backstage: { review: { show: false } } }
      dependencies:
        # A client that omits `approvers` gets the platform's default. "Update all" must not set that unnoticed.
        unattended: [approvers]
        delivery:
          oneOf:
            - properties:
                delivery: { enum: [apply] }
            - properties:
                delivery: { enum: [pullRequest] }
                repoUrl: { title: Repository, type: string, ui:field: AgentWorkloadRepository }
      # Keeps the form's review page short, by hiding the fields of collapsed sections while they have their defaults.
      allOf:
        - if: { properties: { propose: { properties: { model: { const: false }, internet: { const: false } } } } }
          then: { properties: { propose: { properties: { model: &notInReview { ui:backstage: { review: { show: false } } }, internet: *notInReview } } } }
        # The summary describes the parameters that are new or differ.
        - if: { anyOf: [{ properties: { parameters: { maxItems: 0 } } }, { required: [summary], properties: { summary: { minItems: 1 } } }] }
          then: { properties: { parameters: *notInReview } }
        - if: { properties: { mode: { const: Manual }, requiredApprovals: { const: 1 }, delivery: { const: apply } } }
          then: { properties: { mode: *notInReview, requiredApprovals: *notInReview, delivery: *notInReview } }
        # Hides the answers that `review` repeats.
        - if: { required: [review], properties: { review: { required: [owner] } } }
          then: { properties: { owner: *notInReview } }
        - if: { required: [review], properties: { review: { required: [namespace] } } }
          then: { properties: { namespace: *notInReview } }
        - if: { required: [review], properties: { review: { required: [approvers] } } }
          then: { properties: { approvers: *notInReview } }
        - if: { required: [review], properties: { review: { required: [propose.command] } } }
          then: { properties: { propose: { properties: { command: *notInReview } } } }
        - if: { required: [review], properties: { review: { required: [act.command] } } }
          then: { properties: { act: { properties: { command: *notInReview } } } }
  steps:
    - id: values
      name: Read the platform's rules
      action: agent-workload:pipeline:values
      input:
        cluster: ${{ parameters.cluster }}
        namespace: ${{ parameters.namespace }}
        owner: ${{ parameters.owner }}
        parameters: ${{ parameters.parameters }}
    - id: render
      name: Write the pipeline
      action: fetch:template
      input:
        url: ./skeleton
        targetPath: pipelines/${{ parameters.name }}
        trimBlocks: true
        lstripBlocks: true
        values:
          name: ${{ parameters.name }}
          title: ${{ parameters.title }}
          description: ${{ parameters.description }}
          owner: ${{ parameters.owner }}
          namespace: ${{ parameters.namespace }}
          propose: ${{ parameters.propose }}
          act: ${{ parameters.act }}
          parameters: ${{ parameters.parameters }}
          mode: ${{ parameters.mode }}
          approvers: ${{ parameters.approvers or steps.values.output.defaultApprovers }}
          requiredApprovals: ${{ parameters.requiredApprovals }}
          runUsd: ${{ parameters.runUsd }}
          runTokens: ${{ parameters.runTokens }}
          monthUsd: ${{ parameters.monthUsd }}
          platform: ${{ steps.values.output.platform }}
    - id: record
      name: Record the template's version
      action: agent-workload:pipeline:record
      input:
        path: pipelines/${{ parameters.name }}/pipeline.yaml
    - id: apply
      name: Check and apply the pipeline
      if: ${{ parameters.delivery == 'apply' }}
      action: argo:workflow-template:apply
      input:
        cluster: ${{ parameters.cluster }}
        namespace: ${{ parameters.namespace }}
        path: pipelines/${{ parameters.name }}/pipeline.yaml
        basis: ${{ parameters.basis }}
        unattended: ${{ parameters.unattended }}
        owner: ${{ parameters.owner }}
    - id: git
      name: Compare the pipeline with Git
      if: ${{ parameters.delivery == 'pullRequest' }}
      action: agent-workload:pull-request:prepare
      input:
        cluster: ${{ parameters.cluster }}
        namespace: ${{ parameters.namespace }}
        pipeline: ${{ parameters.name }}
        path: pipelines/${{ parameters.name }}
        repoUrl: ${{ parameters.repoUrl }}
        basis: ${{ parameters.basis }}
        unattended: ${{ parameters.unattended }}
    - id: publish
      name: Open a pull request
      if: ${{ steps.git.output.publishTo == "github" }}
      action: publish:github:pull-request
      input:
        repoUrl: ${{ steps.git.output.repoUrl }}
        branchName: ${{ steps.git.output.branchName }}
        targetBranchName: ${{ steps.git.output.targetBranchName }}
        sourcePath: ${{ steps.git.output.sourcePath }}
        targetPath: ${{ steps.git.output.targetPath }}
        title: Pipeline ${{ parameters.name }} in ${{ parameters.cluster }}/${{ parameters.namespace }}
        description: ${{ steps.git.output.description }}
        filesToDelete: ${{ steps.git.output.filesToDelete }}
    - id: mergeRequest
      name: Open a merge request
      if: ${{ steps.git.output.publishTo == "gitlab" }}
      action: publish:gitlab:merge-request
      input:
        repoUrl: ${{ steps.git.output.repoUrl }}
        branchName: ${{ steps.git.output.branchName }}
        targetBranchName: ${{ steps.git.output.targetBranchName }}
        sourcePath: ${{ steps.git.output.sourcePath }}
        targetPath: ${{ steps.git.output.targetPath }}
        title: Pipeline ${{ parameters.name }} in ${{ parameters.cluster }}/${{ parameters.namespace }}
        description: ${{ steps.git.output.description }}
        removeSourceBranch: true
  output:
    # "Update all" and the download page read these two.
    pullRequestUrl: ${{ steps.publish.output.remoteUrl or steps.mergeRequest.output.mergeRequestUrl }}
    manifest: ${{ steps.apply.output.manifest }}
    links:
      - title: Launch a run
        icon: dashboard
        if: ${{ parameters.delivery == 'apply' and steps.apply.output.mayLaunch and steps.apply.output.ready }}
        url: ${{ steps.apply.output.url }}
      - title: Change the pipeline
        icon: edit
        if: ${{ parameters.delivery == 'apply' and steps.apply.output.managers == '' }}
        url: /agent-workloads/change?cluster=${{ parameters.cluster }}&namespace=${{ parameters.namespace }}&pipeline=${{ parameters.name }}
      # The first link is the page's main button.
      - title: Launch a run
        icon: dashboard
        if: ${{ parameters.delivery == 'apply' and steps.apply.output.mayLaunch and not steps.apply.output.ready }}
        url: ${{ steps.apply.output.url }}
      - title: Open the pull request
        icon: github
        if: ${{ parameters.delivery == 'pullRequest' and steps.git.output.publishTo != 'none' }}
        url: ${{ steps.publish.output.remoteUrl or steps.mergeRequest.output.mergeRequestUrl }}
      - title: Download the manifest
        icon: docs
        if: ${{ parameters.delivery == 'apply' }}
        url: /agent-workloads/manifests/${{ context.task.id }}
    text:
      - title: Next steps
        default: true
        if: ${{ parameters.delivery == 'apply' and steps.apply.output.managers == '' }}
        content: |
          **${{ parameters.name }}** ${{ "is ready." if steps.apply.output.ready else "was saved, but its runs can't work yet." }}
          {% if not steps.apply.output.ready %}
          Fix this first:
          {% elif steps.apply.output.mayLaunch %}
          To try it, select **Launch a run**.
          {% else %}
          You can't launch runs here. Ask the environment's owner, **${{ steps.apply.output.environmentOwner }}**.
          {% endif %}
          {% for problem in steps.apply.output.problems %}
          - ${{ problem.message }}
          {%- endfor %}
      - title: Manifest
        if: ${{ parameters.delivery == 'apply' and steps.apply.output.managers == '' }}
        content: |
          ````yaml
          ${{ steps.apply.output.manifest }}
          ````
      - title: Updated manifest
        default: true
        if: ${{ parameters.delivery == 'apply' and steps.apply.output.managers != '' }}
        content: |
          ${{ steps.apply.output.managers }} manages **${{ parameters.name }}**, so nothing was changed. Apply this manifest there, for example by committing it to your GitOps repository.

          ````yaml
          ${{ steps.apply.output.manifest }}
          ````
      - title: Next steps
        default: true
        if: ${{ parameters.delivery == 'pullRequest' }}
        content: |
          {% if steps.git.output.proposedUrl -%}
          This update is [already proposed](${{ steps.git.output.proposedUrl }}), so no pull request was opened.
          {%- elif steps.git.output.publishTo == 'none' -%}
          The repository already has this pipeline, so no pull request was opened.
          {%- else -%}
          Nothing has been applied yet. The pull request writes the file `${{ steps.git.output.targetPath + "/" if steps.git.output.targetPath else "" }}pipelines/${{ parameters.name }}/pipeline.yaml`. Merge it, and wait until your GitOps tool has applied it.
          {%- endif %}
