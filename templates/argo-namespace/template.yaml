apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: argo-namespace
  title: Argo namespace
  description: A namespace where a team runs its own Argo workflows, with launches and approvals in Backstage.
  tags: [argo, kubernetes, platform]
spec:
  type: environment
  owner: group:default/platform
  parameters:
    - title: Settings
      required: [title, owner, cluster, namespace, delivery]
      ui:field: AgentWorkloadForm
      ui:options:
        heading: New Argo namespace
        folds:
          - { title: Delivery, fields: [delivery, repoUrl] }
      ui:order: [title, owner, group, cluster, namespace, delivery, '*']
      properties:
        title:
          title: Title
          type: string
          minLength: 1
          maxLength: 100
          pattern: '\S'
          errorMessage: { pattern: Enter a title that has more than spaces. }
          ui:autofocus: true
        owner:
          title: Owner
          type: string
          ui:field: AgentWorkloadEntityPicker
          ui:options:
            catalogFilter:
              kind: Group
        group:
          title: Kubernetes group
          description: Its members can manage the namespace's templates, Workflows and Secrets with kubectl.
          type: string
          maxLength: 253
          pattern: '^((?!system:)\S(.*\S)?)?$'
          errorMessage: { pattern: 'Enter the group''s name without spaces around it. Groups that start with system: aren''t allowed.' }
        cluster:
          title: Cluster
          type: string
          ui:field: AgentWorkloadClusterPicker
        namespace:
          title: Namespace
          type: string
          minLength: 1
          maxLength: 63
          pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
          ui:field: AgentWorkloadArgoNamespaceName
        delivery:
          title: Delivery
          type: string
          default: apply
          enum: [pullRequest, show, apply]
          enumNames:
            - Open a pull request for your GitOps tool to apply
            - Show the manifests, to apply them with kubectl
            - Create the namespace now
          ui:widget: radio
          ui:field: AgentWorkloadArgoNamespaceDelivery
        # Repeats answers for the review page, which would show IDs instead of titles, and run the lines of a text together.
        review:
          type: object
          ui:field: AgentWorkloadSummary
          ui:widget: hidden
          properties:
            owner: { title: Owner }
      allOf:
        - if: { required: [review], properties: { review: { required: [owner] } } }
          then: { properties: { owner: { ui:backstage: { review: { show: false } } } } }
      dependencies:
        delivery:
          oneOf:
            - properties:
                delivery: { enum: [show, apply] }
            - properties:
                delivery: { enum: [pullRequest] }
                repoUrl: { title: Repository, type: string, ui:field: AgentWorkloadRepository }
  steps:
    - id: prepare
      name: Write the manifests
      if: ${{ parameters.delivery != "apply" }}
      action: agent-workload:argo-namespace:prepare
      input:
        cluster: ${{ parameters.cluster }}
        namespace: ${{ parameters.namespace }}
        title: ${{ parameters.title }}
        owner: ${{ parameters.owner }}
        group: ${{ parameters.group }}
        pullRequest: ${{ parameters.delivery == "pullRequest" }}
        repoUrl: ${{ parameters.repoUrl }}
    - id: pullRequest
      name: Open a pull request
      if: ${{ steps.prepare.output.publishTo == "github" }}
      action: publish:github:pull-request
      input:
        repoUrl: ${{ steps.prepare.output.repoUrl }}
        branchName: ${{ steps.prepare.output.branchName }}
        targetBranchName: ${{ steps.prepare.output.targetBranchName }}
        sourcePath: ${{ steps.prepare.output.sourcePath }}
        title: Argo namespace ${{ parameters.namespace }} in ${{ parameters.cluster }}
        description: ${{ steps.prepare.output.description }}
    - id: mergeRequest
      name: Open a merge request
      if: ${{ steps.prepare.output.publishTo == "gitlab" }}
      action: publish:gitlab:merge-request
      input:
        repoUrl: ${{ steps.prepare.output.repoUrl }}
        branchName: ${{ steps.prepare.output.branchName }}
        targetBranchName: ${{ steps.prepare.output.targetBranchName }}
        sourcePath: ${{ steps.prepare.output.sourcePath }}
        title: Argo namespace ${{ parameters.namespace }} in ${{ parameters.cluster }}
        description: ${{ steps.prepare.output.description }}
        # Every file is new, so the action need not list the whole repository.
        commitAction: create
        removeSourceBranch: true
    - id: apply
      name: Create the namespace and wait until it is connected
      if: ${{ parameters.delivery == "apply" }}
      action: agent-workload:argo-namespace:apply
      input:
        cluster: ${{ parameters.cluster }}
        namespace: ${{ parameters.namespace }}
        title: ${{ parameters.title }}
        owner: ${{ parameters.owner }}
        group: ${{ parameters.group }}
  output:
    # The download page reads this.
    manifest: ${{ steps.prepare.output.manifest }}
    links:
      - title: Launch the example
        icon: dashboard
        if: ${{ true if steps.apply.output.example else false }}
        url: /agent-workloads/launch?pipeline=${{ parameters.cluster }}/${{ parameters.namespace }}/WorkflowTemplate/${{ steps.apply.output.example }}
      - title: View runs
        icon: dashboard
        if: ${{ parameters.delivery == "apply" }}
        url: /agent-workloads?cluster=${{ parameters.cluster }}&namespace=${{ parameters.namespace }}
      - title: Open the pull request
        icon: github
        if: ${{ parameters.delivery == "pullRequest" and steps.prepare.output.publishTo != "none" }}
        url: ${{ steps.pullRequest.output.remoteUrl or steps.mergeRequest.output.mergeRequestUrl }}
      - title: Download the manifests
        icon: docs
        if: ${{ parameters.delivery == "show" }}
        url: /agent-workloads/manifests/${{ context.task.id }}
    text:
      - title: Next steps
        default: true
        if: ${{ parameters.delivery == "apply" }}
        content: |
          The namespace **${{ parameters.namespace }}** is connected, and now belongs to its team. Add your own WorkflowTemplates with
          `kubectl apply -n ${{ parameters.namespace }} -f FILE`.
          {% if not steps.apply.output.example %}
          You can't launch its example from Backstage. The namespace's pattern in app-config says under `templates` what can be launched, and by whom.
          {% endif %}
          {% if steps.apply.output.warning %}
          **Warning:** ${{ steps.apply.output.warning }}
          {% endif %}
      - title: Next steps
        default: true
        if: ${{ parameters.delivery == "pullRequest" }}
        content: |
          {% if steps.prepare.output.publishTo == "none" -%}
          The repository already has these manifests, so no pull request was opened.
          {%- else -%}
          Nothing has been applied yet. Merge the pull request.
          {%- endif %} Backstage connects the namespace as soon as your GitOps tool has applied the folder `${{ steps.prepare.output.folder }}`.
      - title: The manifests
        default: true
        if: ${{ parameters.delivery == "show" }}
        content: |
          Nothing has been applied yet. Download the manifests, and apply them with `kubectl apply -f`. Backstage then connects the namespace.

          ````yaml
          ${{ steps.prepare.output.manifest }}
          ````
