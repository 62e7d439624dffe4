apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: pipeline-environment
  title: Set up a pipeline environment
  description: Creates or changes a namespace in which a team can run pipelines. It has limits, network rules, services and a first pipeline.
  tags: [ai, agents, kubernetes, platform]
spec:
  type: environment
  owner: group:default/platform
  parameters:
    - title: Name and owner
      required: [title, owner]
      properties:
        title:
          title: Title
          description: Enter a name for people.
          type: string
          minLength: 1
          maxLength: 100
          pattern: '\S'
          errorMessage: { pattern: Enter a title that has more than spaces. }
          ui:autofocus: true
        description:
          title: Description
          type: string
          maxLength: 500
        owner:
          title: Owner
          description: Choose the team that runs pipelines here.
          type: string
          ui:field: AgentWorkloadEntityPicker
          ui:options:
            catalogFilter:
              kind: Group
        system:
          title: System
          description: Choose the system in the catalog that the environment belongs to.
          type: string
          ui:field: AgentWorkloadEntityPicker
          ui:options:
            catalogFilter:
              kind: System
        approvers:
          title: Who decides if the policy asks for people
          description: Choose a group. In the first pipeline, the policy approves alone what is safe and certain. A launch can only make the rules stricter.
          type: string
          default: group:default/approvers
          ui:field: AgentWorkloadEntityPicker
          ui:options:
            catalogFilter:
              kind: Group
        draft: &draft { type: 'null', ui:field: AgentWorkloadDraft, ui:backstage: { review: { show: false } } }
    - title: Namespace and limits
      required: [cluster, namespace]
      properties:
        cluster:
          title: Cluster
          type: string
          ui:field: AgentWorkloadClusterPicker
          ui:options: { basisField: basis }
        namespace:
          title: Namespace
          type: string
          minLength: 1
          maxLength: 40
          pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
          ui:field: AgentWorkloadNamespaceName
          ui:options: { basisField: basis }
          # The field shows its errors itself.
          ui:hideError: true
        cpu:
          title: Limit of CPUs
          description: A run needs up to 5 CPUs. Each installed service needs 1 to 2. If this is empty, the limit is 16.
          type: string
          default: '16'
          pattern: '^(?=.*[1-9])[0-9]+(\.[0-9]+)?m?$'
          errorMessage: { pattern: 'Enter a number of CPUs, e.g. 8 or 0.5.' }
        memory:
          title: Limit of memory
          type: string
          description: A run needs up to 5 Gi. Each installed service needs up to 2 Gi. If this is empty, the limit is 24Gi.
          default: 24Gi
          # A large number without a unit is in bytes.
          pattern: '^(?=.*[1-9])([0-9]+(\.[0-9]+)?(k|Ki|M|Mi|G|Gi|T|Ti)|[0-9]{9,}(\.[0-9]+)?)$'
          errorMessage: &sizeProblem { pattern: 'Enter a size with its unit, without a space, e.g. 24Gi.' }
        pods:
          title: Limit of pods
          description: If this is empty, the limit is 40.
          type: integer
          default: 40
          minimum: 5
          maximum: 1000
        storage:
          title: Limit of storage in all volumes
          description: If this is empty, the limit is 20Gi.
          type: string
          default: 20Gi
          pattern: '^[0-9]+(\.[0-9]+)?(k|Ki|M|Mi|G|Gi|T|Ti)?$'
          errorMessage: *sizeProblem
        draft: *draft
    - title: Services
      description: Runs need these services. You can share those of the platform, use your own, or install new ones in the namespace.
      required: [s3, postgres, browserless, litellm]
      # What a choice asks for stands right below it.
      ui:order:
        - s3
        - s3Endpoint
        - s3Region
        - s3Secret
        - s3TemporaryKeys
        - s3OwnAuthority
        - s3Namespaces
        - s3Size
        - bucket
        - postgres
        - postgresDsn
        - postgresSecret
        - postgresNamespaces
        - postgresSize
        - browserless
        - browserlessUrl
        - browserlessSecret
        - browserlessNamespaces
        - litellm
        - litellmUrl
        - modelName
        - litellmSecret
        - litellmNamespaces
        - upstreamModel
        - upstreamUrl
        - upstreamSecret
        - opa
        - allowedHosts
        - proxyUrl
        - noProxy
        - serviceCidrs
        - '*'
      properties:
        s3:
          title: Object store for artifacts
          type: string
          default: shared
          enum: [shared, bring, versitygw, install]
          enumNames: [Shared by the platform, Use my own S3 store, Install Versity S3 Gateway, 'MinIO, only for environments that have it']
          ui:widget: radio
        bucket:
          title: Bucket
          description: The portal creates the bucket if it does not exist. If this is empty, the name is the namespace and -artifacts.
          type: string
          maxLength: 63
          pattern: '^([a-z0-9][-a-z0-9.]{1,61}[a-z0-9])?$'
          errorMessage: { pattern: 'Enter 3 to 63 lower-case letters, digits, dots and hyphens, e.g. team-files.' }
        postgres:
          title: PostgreSQL for checkpoints
          type: string
          default: shared
          enum: [shared, bring, install]
          enumNames: [Shared by the platform, Use my own database, Install PostgreSQL with PgBouncer]
          ui:widget: radio
        browserless:
          title: Browser for screenshots
          type: string
          default: shared
          enum: [shared, bring, install]
          enumNames: [Shared by the platform, Use my own browser, Install Browserless]
          ui:widget: radio
        litellm:
          title: Model for reports
          type: string
          default: shared
          enum: [shared, bring, install]
          enumNames: [Shared by the platform, Use my own OpenAI-compatible endpoint, Install LiteLLM]
          ui:widget: radio
        opa:
          title: Policy at the gate
          type: string
          default: portal
          enum: [portal, install]
          enumNames: [Use the policy engine of the portal, Install OPA with the portal's policy. An administrator must then add it to the portal's config.]
          ui:widget: radio
        allowedHosts:
          title: Private hosts that steps may reach
          description: "Enter each host as host:port, with commas between them. If this is empty, the portal's config decides."
          type: string
          maxLength: 2000
          pattern: '^[\s,]*(([-a-zA-Z0-9.]+|\[[0-9a-fA-F:.]+\]):[1-9][0-9]{0,4}([\s,]+|$))*$'
          errorMessage: { pattern: 'Enter each host with its port and without https://, e.g. crm.example:443.' }
        proxyUrl:
          title: Proxy to the internet
          description: "Fill this in if your network reaches public addresses only through a proxy. If this is empty, the portal's config decides."
          type: string
          maxLength: 2000
          pattern: '^(https?://\S+)?$'
          errorMessage: &urlProblem { pattern: 'Enter an address that starts with http:// or https://.' }
        noProxy:
          title: Hosts that steps reach without the proxy
          description: 'Enter hosts, domains that start with a dot, and address ranges, with commas between them. Without a proxy, the environment does not keep this list.'
          type: string
          maxLength: 2000
        serviceCidrs:
          title: Private addresses that steps may connect to
          description: Fill this in if the proxy, or a service of your own, has a private address outside this cluster.
          type: array
          maxItems: 20
          items:
            type: string
            title: Address range
            pattern: '^([0-9]{1,3}(\.[0-9]{1,3}){3}\/[0-9]{1,2}|[0-9a-f:]+\/[0-9]{1,3})$'
            errorMessage: { pattern: 'Enter a range, e.g. 10.1.2.0/24, or 10.1.2.3/32 for one address.' }
        draft: *draft
      # Backstage's review finds the titles of only one `oneOf` in a list of dependencies. So each choice has a list of its
      # own, and this one only names the choices.
      dependencies: { s3: [], postgres: [], browserless: [], litellm: [] }
      allOf:
        - dependencies:
            s3:
              oneOf:
                - properties:
                    s3: { enum: [shared] }
                - required: [s3Endpoint]
                  properties:
                    s3: { enum: [bring] }
                    s3Endpoint: { title: Address of the store, type: string, pattern: '^https?://\S+$', errorMessage: *urlProblem }
                    s3Region: { title: Region, type: string, default: us-east-1, pattern: '^[-a-z0-9]+$', errorMessage: { pattern: 'Enter lower-case letters, digits and hyphens, e.g. eu-central-1.' } }
                    s3Secret:
                      title: Keys of the store
                      description: &secretHelp 'Enter existing if you create the Secret yourself. Enter config:NAME to use a value from agentWorkloads.provisioning.secrets in the config of the portal.'
                      type: string
                      default: existing
                      pattern: &secretPattern '^(existing|config:[a-z0-9]([-a-z0-9]*[a-z0-9])?)$'
                      errorMessage: &secretProblem { pattern: 'Enter existing, or config: and a name, e.g. config:shared-store.' }
                    s3TemporaryKeys:
                      title: The keys are temporary
                      description: The Secret agent-workloads-s3 then also needs the key sessiontoken.
                      type: boolean
                    s3OwnAuthority:
                      title: The store has a certificate of your company's authority
                      description: The Secret agent-workloads-s3 then also needs the key cacert, with the certificate of the authority.
                      type: boolean
                    s3Namespaces:
                      title: Namespaces in which the store runs
                      description: &namespacesHelp Fill this in only if the service runs in this cluster. The network rules then allow access.
                      type: array
                      maxItems: 10
                      items: &namespaceItem { type: string, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', errorMessage: { pattern: 'Enter the name of a namespace, e.g. shared-services.' } }
                - properties:
                    s3: { enum: [versitygw, install] }
                    s3Size: { title: Size of the store's volume, type: string, default: 10Gi, pattern: '^[0-9]+(M|Mi|G|Gi|T|Ti)$', errorMessage: *sizeProblem }
        - dependencies:
            postgres:
              oneOf:
                - properties:
                    postgres: { enum: [shared] }
                - required: [postgresDsn]
                  properties:
                    postgres: { enum: [bring] }
                    postgresDsn: { title: 'Address of the database (DSN without user and password)', type: string, pattern: '^postgres(ql)?://[^@\s]+$', errorMessage: { pattern: 'Enter the address without user and password, e.g. postgresql://db.example:5432/checkpoints.' } }
                    postgresSecret:
                      title: User and password of the database
                      description: *secretHelp
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
                    postgresNamespaces:
                      title: Namespaces in which the database runs
                      description: *namespacesHelp
                      type: array
                      maxItems: 10
                      items: *namespaceItem
                - properties:
                    postgres: { enum: [install] }
                    postgresSize: { title: Size of the database's volume, type: string, default: 5Gi, pattern: '^[0-9]+(M|Mi|G|Gi|T|Ti)$', errorMessage: *sizeProblem }
        - dependencies:
            browserless:
              oneOf:
                - properties:
                    browserless: { enum: [shared] }
                - required: [browserlessUrl]
                  properties:
                    browserless: { enum: [bring] }
                    browserlessUrl: { title: Address of the browser (CDP), type: string, pattern: '^(wss?|https?)://\S+$', errorMessage: { pattern: 'Enter an address that starts with ws://, wss://, http:// or https://.' } }
                    browserlessSecret:
                      title: Token of the browser
                      description: *secretHelp
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
                    browserlessNamespaces:
                      title: Namespaces in which the browser runs
                      description: *namespacesHelp
                      type: array
                      maxItems: 10
                      items: *namespaceItem
                - properties:
                    browserless: { enum: [install] }
        - dependencies:
            litellm:
              oneOf:
                - properties:
                    litellm: { enum: [shared] }
                - required: [litellmUrl]
                  properties:
                    litellm: { enum: [bring] }
                    litellmUrl: { title: Address of the endpoint, type: string, pattern: '^https?://\S+$', errorMessage: *urlProblem }
                    modelName: { title: Name of the vision model, type: string, default: agent-vision, maxLength: 100 }
                    litellmSecret:
                      title: Key of the endpoint
                      description: *secretHelp
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
                    litellmNamespaces:
                      title: Namespaces in which the endpoint runs
                      description: *namespacesHelp
                      type: array
                      maxItems: 10
                      items: *namespaceItem
                - required: [upstreamModel]
                  properties:
                    litellm: { enum: [install] }
                    upstreamModel: { title: Name of the model in LiteLLM, description: 'For example openai/gpt-5-vision.', type: string, maxLength: 200, pattern: '^\S+$', errorMessage: { pattern: 'Enter the name without spaces.' } }
                    upstreamUrl: { title: Address of the model, description: 'If this is empty, LiteLLM uses the address of the provider.', type: string, pattern: '^(https?://\S+)?$', errorMessage: *urlProblem }
                    upstreamSecret:
                      title: Key of the model
                      description: *secretHelp
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
    - title: Apply or publish
      required: [delivery]
      properties:
        basis:
          title: What changes
          type: string
          ui:field: AgentWorkloadChanges
          ui:options:
            ignoredFields: [removeData, delivery, repoUrl]
            dataFields: [bucket, s3, s3Endpoint, postgres, postgresDsn]
          ui:backstage: { review: { show: false } }
        delivery:
          title: Delivery
          type: string
          default: apply
          enum: [apply, repository, pullRequest, show]
          enumNames:
            - Apply the environment now
            - Apply the environment now, and save its manifests in a new repository
            - Only open a pull request. Your GitOps tool applies the environment.
            - Only show the manifests. You apply them with kubectl.
          ui:widget: radio
        draft: *draft
      # The form keeps the answers to a choice that people took back. They have no effect, so the review hides them.
      patternProperties:
        '^(s3|postgres|browserless|litellm|upstream|model|repo|remove)[A-Z]': { ui:backstage: { review: { show: false } } }
      dependencies:
        basis:
          oneOf:
            - properties:
                basis: { enum: [new, unreadable, ''] }
            - properties:
                basis: { pattern: '^([0-9a-f]{8}|unconfirmed)$' }
                removeData:
                  title: Delete the files and checkpoints of installed services that the environment does not use any more
                  description: An installed object store or database that you replace goes on running, so you can copy its files first.
                  type: boolean
                  default: false
        delivery:
          oneOf:
            - properties:
                delivery: { enum: [apply, show] }
            - required: [repoUrl]
              properties:
                delivery: { enum: [repository] }
                repoUrl: &repository
                  title: Repository
                  type: string
                  ui:field: RepoUrlPicker
                  ui:options:
                    allowedHosts: [github.com]
            - required: [repoUrl]
              properties:
                delivery: { enum: [pullRequest] }
                repoUrl: *repository
  steps:
    - id: values
      name: Check the values
      action: agent-workload:environment:values
      input:
        cluster: ${{ parameters.cluster }}
        basis: ${{ parameters.basis or "" }}
        services:
          s3: ${{ "install" if parameters.s3 == "versitygw" else parameters.s3 }}
          postgres: ${{ parameters.postgres }}
          browserless: ${{ parameters.browserless }}
          litellm: ${{ parameters.litellm }}
        values:
          namespace: ${{ parameters.namespace }}
          title: ${{ parameters.title }}
          description: ${{ parameters.description }}
          owner: ${{ parameters.owner }}
          system: ${{ parameters.system }}
          approvers: ['${{ parameters.approvers or "group:default/approvers" }}']
          external: ${{ parameters.delivery == "repository" or parameters.delivery == "pullRequest" }}
          bucket: ${{ parameters.bucket or (parameters.namespace + "-artifacts") }}
          s3Endpoint: ${{ parameters.s3Endpoint }}
          s3Region: ${{ parameters.s3Region if parameters.s3 == "bring" else "" }}
          s3TemporaryKeys: ${{ parameters.s3TemporaryKeys if parameters.s3 == "bring" else false }}
          s3OwnAuthority: ${{ parameters.s3OwnAuthority if parameters.s3 == "bring" else false }}
          s3Server: ${{ "versitygw" if parameters.s3 == "versitygw" else "" }}
          postgresDsn: ${{ parameters.postgresDsn }}
          browserlessUrl: ${{ parameters.browserlessUrl }}
          litellmUrl: ${{ parameters.litellmUrl }}
          modelName: ${{ parameters.modelName if parameters.litellm != "shared" else "" }}
          litellmModels:
            - name: ${{ parameters.litellm != "shared" and parameters.modelName or "agent-vision" }}
              model: ${{ parameters.upstreamModel }}
              apiBase: ${{ parameters.upstreamUrl }}
          installOpa: ${{ parameters.opa == "install" }}
          allowedHosts: ${{ parameters.allowedHosts }}
          proxyUrl: ${{ parameters.proxyUrl }}
          noProxy: ${{ parameters.noProxy }}
          serviceCidrs: ${{ parameters.serviceCidrs }}
          serviceNamespaces: ${{ (parameters.s3 == "bring" and parameters.s3Namespaces or []).concat(parameters.postgres == "bring" and parameters.postgresNamespaces or [], parameters.browserless == "bring" and parameters.browserlessNamespaces or [], parameters.litellm == "bring" and parameters.litellmNamespaces or []) }}
          secrets:
            s3: ${{ parameters.s3Secret if parameters.s3 == "bring" else "" }}
            postgres: ${{ parameters.postgresSecret if parameters.postgres == "bring" else "" }}
            browserless: ${{ parameters.browserlessSecret if parameters.browserless == "bring" else "" }}
            litellm: ${{ parameters.litellmSecret if parameters.litellm == "bring" else "" }}
            litellmUpstream: ${{ parameters.upstreamSecret }}
          quota:
            cpu: ${{ parameters.cpu }}
            memory: ${{ parameters.memory }}
            pods: ${{ parameters.pods }}
            storage: ${{ parameters.storage }}
          storage:
            s3: ${{ parameters.s3Size }}
            postgres: ${{ parameters.postgresSize }}
    - id: render
      name: Write the manifests
      action: fetch:template
      input:
        url: ./skeleton
        targetPath: environment
        values: ${{ steps.values.output.values }}
    - id: apply
      name: Apply the manifests and wait until all is ready
      if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
      action: kubernetes:apply
      input:
        cluster: ${{ parameters.cluster }}
        path: environment
        basis: ${{ steps.values.output.basis }}
        prune:
          labelSelector: app.kubernetes.io/part-of=agent-workloads
          data: ${{ "delete" if parameters.removeData else "keep" }}
        wait:
          timeout: 900
    - id: show
      name: Show the manifests
      if: ${{ parameters.delivery == "show" }}
      action: kubernetes:manifests:show
      input:
        path: environment
    - id: publish
      name: Publish the manifests
      if: ${{ parameters.delivery == "repository" }}
      action: publish:github
      input:
        repoUrl: ${{ parameters.repoUrl }}
        sourcePath: environment
        description: ${{ parameters.title }}
        defaultBranch: main
        gitCommitMessage: Pipeline environment ${{ parameters.namespace }}
    - id: register
      name: Register environment and pipeline in the catalog
      if: ${{ parameters.delivery == "repository" }}
      action: catalog:register
      input:
        repoContentsUrl: ${{ steps.publish.output.repoContentsUrl }}
        catalogInfoPath: /catalog-info.yaml
    - id: pullRequest
      name: Open a pull request
      if: ${{ parameters.delivery == "pullRequest" }}
      action: publish:github:pull-request
      input:
        repoUrl: ${{ parameters.repoUrl }}
        sourcePath: environment
        targetPath: environments/${{ parameters.cluster }}/${{ parameters.namespace }}
        branchName: environment-${{ parameters.cluster }}-${{ parameters.namespace }}
        title: Pipeline environment ${{ parameters.namespace }}
        description: ${{ parameters.description or parameters.title }}
  output:
    links:
      - title: The environment in the catalog
        icon: catalog
        if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
        url: /catalog/default/resource/${{ steps.values.output.values.environmentEntity }}
      - title: Workloads of the environment
        icon: dashboard
        if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
        url: /agent-workloads?cluster=${{ parameters.cluster }}&namespace=${{ parameters.namespace }}
      - title: Launch a first workload
        icon: dashboard
        if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
        url: /agent-workloads/launch?pipeline=${{ parameters.cluster }}%2F${{ parameters.namespace }}%2FWorkflowTemplate%2Fvisual-analysis-template
      - title: The pipeline in the catalog
        icon: catalog
        if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
        url: /catalog/default/resource/${{ steps.values.output.values.pipelineEntity }}
      - title: The repository
        icon: github
        if: ${{ parameters.delivery == "repository" }}
        url: ${{ steps.publish.output.remoteUrl }}
      - title: The pull request
        icon: github
        if: ${{ parameters.delivery == "pullRequest" }}
        url: ${{ steps.pullRequest.output.remoteUrl }}
    text:
      - title: What happens now
        default: true
        if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
        content: |
          Namespace **${{ parameters.namespace }}** in cluster **${{ parameters.cluster }}** is set up. You can see it in the catalog in a few seconds.
          To remove it, use the template "Remove a pipeline environment".
          {% if steps.apply.output.lacking.length %}
          **Runs can't work there yet:**
          {% for each in steps.apply.output.lacking %}
          - ${{ each.reason }}

            ````sh
            ${{ each.command }}
            ````
          {% endfor %}{% endif %}
      - title: What happens now
        default: true
        if: ${{ parameters.delivery == "pullRequest" }}
        content: |
          The portal has not applied anything. Merge the pull request, and create the Secrets that its README lists. Wait until your GitOps tool has applied
          the environment. Then register its `catalog-info.yaml` in the catalog.
      - title: The manifests
        default: true
        if: ${{ parameters.delivery == "show" }}
        content: |
          The portal has not applied anything. Save this text as `environment.yaml`, and apply it with `kubectl apply --server-side -f environment.yaml`.

          ````yaml
          ${{ steps.show.output.manifest }}
          ````
