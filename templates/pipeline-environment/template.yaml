apiVersion: scaffolder.backstage.io/v1beta3
kind: Template
metadata:
  name: pipeline-environment
  title: Agent environment (step 1)
  description: A namespace where a team runs its agents. Create it before you add a pipeline.
  tags: [ai, agents, kubernetes, platform]
  annotations:
    # In your copy, set a new version whenever you change the manifests. What an earlier one wrote is then outdated.
    agent-workloads.io/template-version: '70f3c132'
spec:
  type: environment
  owner: group:default/platform
  presentation:
    buttonLabels: { createButtonText: Apply }
  parameters:
    - title: Settings
      required: [title, owner, cluster, namespace, s3, litellm, delivery]
      # AgentWorkloadForm groups the fields into collapsible sections. A Backstage app that hasn't registered this field
      # extension shows them as one flat form.
      ui:field: AgentWorkloadForm
      ui:options:
        heading: New environment
        changeHeading: Change environment
        basisField: basis
        fixedFields: [pipeline]
        argoNamespaceAfter: pipeline
        folds:
          - { title: Details, fields: [namespace, description, system, readerGroup] }
          - { title: Limits, fields: [cpu, memory, pods, storage, runUsd, runTokens, monthUsd] }
          - title: Git
            fields: [gitApiUrl, githubAppId, gitReadSecret, gitWriteSecret, gitNamespaces, commit*, branchPrefix, sign*, maxDiffKib, changeImage, codingAgent*]
          - { title: Services, fields: [s3*, bucket, postgres*, browserless*, litellm*, modelName, upstream*, opa, removeData] }
          - { title: Secrets, fields: [readSecrets] }
          - { title: Network, fields: [allowedHosts, proxyUrl, noProxy, serviceCidrs] }
          - { title: Delivery, fields: [delivery, repoUrl] }
      # Lists each dependent field, such as s3Endpoint, right after the choice that makes it appear in the form.
      ui:order:
        - title
        - owner
        - launchers
        - pipeline
        - approvers
        - cluster
        - namespace
        - description
        - system
        - readerGroup
        - cpu
        - memory
        - pods
        - storage
        - runUsd
        - runTokens
        - monthUsd
        - updateNetworkRules
        - gitProvider
        - allowedRepositories
        - gitApiUrl
        - githubAppId
        - gitReadSecret
        - gitWriteSecret
        - gitNamespaces
        - commitAuthorName
        - commitAuthorEmail
        - branchPrefix
        - signOff
        - signCommits
        - maxDiffKib
        - changeImage
        - codingAgentImage
        - codingAgentCommand
        - s3
        - s3Endpoint
        - s3Region
        - s3Secret
        - s3TemporaryKeys
        - s3OwnAuthority
        - s3Namespaces
        - s3Cidrs
        - s3Size
        - bucket
        - postgres
        - postgresDsn
        - postgresSecret
        - postgresNamespaces
        - postgresCidrs
        - postgresSize
        - browserless
        - browserlessUrl
        - browserlessSecret
        - browserlessNamespaces
        - browserlessCidrs
        - litellm
        - litellmUrl
        - modelName
        - litellmSecret
        - litellmNamespaces
        - litellmCidrs
        - upstreamModel
        - upstreamUrl
        - upstreamSecret
        - opa
        - removeData
        - readSecrets
        - allowedHosts
        - proxyUrl
        - noProxy
        - serviceCidrs
        - delivery
        - repoUrl
        - platformValues
        - teamValues
        - unattended
        - review
        - '*'
        - basis
        - summary
      properties:
        # `basis` and `summary` are declared first, because the review page follows this order and should start with the
        # summary of what changes. ui:order puts them last in the form itself.
        basis:
          title: What changes
          type: string
          ui:field: AgentWorkloadChanges
          ui:options: &changes
            ignoredFields: [basis, summary, review, removeData, delivery, repoUrl, platformValues, teamValues, unattended]
            dataFields: [bucket, s3, s3Endpoint, postgres, postgresDsn]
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
            launchers: { title: Launchers }
            system: { title: System }
        title:
          title: Title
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
          type: string
          ui:field: AgentWorkloadEntityPicker
          ui:options:
            catalogFilter:
              kind: Group
        launchers:
          title: Launchers
          description: Who else may launch here.
          type: array
          maxItems: 50
          items: { type: string }
          ui:field: AgentWorkloadEntityPicker
          ui:options:
            everybody: true
            catalogFilter:
              kind: [Group, User]
        system:
          title: System
          description: The catalog system that the environment belongs to.
          type: string
          ui:field: AgentWorkloadEntityPicker
          ui:options:
            catalogFilter:
              kind: System
        readerGroup:
          title: Kubernetes group with read access
          ui:backstage: { review: { name: Kubernetes group } }
          description: Its members can read workloads, Workflows, pods and logs with kubectl, but no Secrets.
          type: string
          maxLength: 253
          pattern: '^((?!system:)\S(.*\S)?)?$'
          errorMessage: { pattern: 'Enter the group''s name without spaces around it. Groups that start with system: aren''t allowed.' }
        pipeline:
          title: What will run here?
          type: string
          default: visual-analysis-template
          enum: [visual-analysis-template, change-component, none]
          enumNames: [Visual analysis, Change a component, Our own agents]
          ui:widget: radio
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
          # This custom field displays its own validation errors, so the form must not show them a second time.
          ui:hideError: true
        cpu:
          title: CPU limit
          description: A run of an included pipeline needs up to 5 CPUs. Each installed service needs 1 to 2.
          type: string
          default: '16'
          pattern: '^(?=.*[1-9])[0-9]+(\.[0-9]+)?m?$'
          errorMessage: { pattern: 'Enter a number of CPUs, e.g. 8 or 0.5.' }
        memory:
          title: Memory limit
          type: string
          description: A run of an included pipeline needs up to 5 Gi. Each installed service needs up to 2 Gi.
          default: 24Gi
          # A size without a unit is in bytes, so the pattern accepts one only from nine digits. This catches "24" for
          # "24Gi".
          pattern: '^(?=.*[1-9])([0-9]+(\.[0-9]+)?(k|Ki|M|Mi|G|Gi|T|Ti)|[0-9]{9,}(\.[0-9]+)?)$'
          errorMessage: &sizeProblem { pattern: 'Enter a size with its unit, without a space, e.g. 24Gi.' }
        pods:
          title: Pod limit
          type: integer
          default: 40
          minimum: 5
          maximum: 1000
        storage:
          title: Storage limit (all volumes)
          ui:backstage: { review: { name: Storage limit } }
          type: string
          default: 20Gi
          pattern: '^(0|[0-9]+(\.[0-9]+)?(k|Ki|M|Mi|G|Gi|T|Ti)|[0-9]{9,}(\.[0-9]+)?)$'
          errorMessage: *sizeProblem
        s3:
          title: S3 storage for files
          ui:backstage: { review: { name: S3 storage } }
          type: string
          default: shared
          enum: [shared, bring, versitygw, install]
          enumNames: [Shared by the platform, Use my own S3 storage, Install Versity S3 Gateway, MinIO (existing environments only)]
          ui:enumDisabled: [install]
          ui:widget: radio
          ui:field: AgentWorkloadServicePicker
          ui:options: { basisField: basis }
        bucket:
          title: Bucket
          description: Created if it doesn't exist. Defaults to the namespace followed by -artifacts.
          type: string
          ui:field: AgentWorkloadEnvironmentValue
          maxLength: 63
          pattern: '^([a-z0-9][-a-z0-9.]{1,61}[a-z0-9])?$'
          errorMessage: { pattern: 'Enter 3 to 63 lowercase letters, digits, dots and hyphens, e.g. team-files.' }
        readSecrets:
          title: Secrets for reading
          description: Any pipeline here can use these Kubernetes Secrets before anybody approves, so their tokens must not be able to act. Enter names, never tokens.
          type: array
          items:
            title: Secret name
            type: string
            pattern: '^(?!agent-workloads-)[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$'
            errorMessage: { pattern: 'Use lowercase letters, digits, dots and dashes, e.g. tracker-read. Names that start with agent-workloads- are reserved.' }
        allowedHosts:
          title: Private hosts that steps may reach
          ui:backstage: { review: { name: Private hosts } }
          description: Comma-separated, as host:port. Leave empty for the platform's default.
          type: string
          ui:field: AgentWorkloadEnvironmentValue
          maxLength: 2000
          pattern: '^[\s,]*(([-a-zA-Z0-9.]+|\[[0-9a-fA-F:.]+\]):[1-9][0-9]{0,4}([\s,]+|$))*$'
          errorMessage: { pattern: 'Enter each host with its port and without https://, e.g. crm.example:443.' }
        proxyUrl:
          title: Outbound proxy
          description: Needed if your network reaches the internet only through a proxy. Leave empty for the platform's default.
          type: string
          ui:field: AgentWorkloadEnvironmentValue
          maxLength: 2000
          pattern: '^(https?://\S+)?$'
          errorMessage: &urlProblem { pattern: 'Enter a URL that starts with http:// or https://.' }
        noProxy:
          title: Hosts that bypass the proxy
          ui:backstage: { review: { name: No proxy for } }
          description: 'Comma-separated hosts, domains with a leading dot, and CIDR ranges. Only saved if there is a proxy.'
          type: string
          ui:field: AgentWorkloadEnvironmentValue
          maxLength: 2000
        serviceCidrs:
          title: Private IP ranges that steps may connect to
          ui:backstage: { review: { name: Private IP ranges } }
          description: Needed if the proxy, the Git server or one of your own services has a private IP address outside this cluster. They add to the platform's ranges.
          type: array
          maxItems: 20
          items: &cidrItem
            type: string
            title: CIDR range
            pattern: '^([0-9]{1,3}(\.[0-9]{1,3}){3}\/[0-9]{1,2}|[0-9a-f:]+\/[0-9]{1,3})$'
            errorMessage: { pattern: 'Enter a range, e.g. 10.1.2.0/24, or 10.1.2.3/32 for one address.' }
        delivery:
          title: Delivery
          type: string
          default: apply
          enum: [apply, repository, pullRequest, show]
          enumNames:
            - Apply the environment now
            - Apply the environment now, and save its manifests in a new repository
            - Open a pull request for your GitOps tool to apply
            - Show the manifests, to apply them with kubectl
          ui:widget: radio
        # The answers to the questions that "Change" and "Update all" ask about values of unknown origin.
        platformValues: &valueIds { type: array, items: { type: string }, ui:widget: hidden, ui:backstage: { review: { show: false } } }
        teamValues: *valueIds
        # "Update all" sets this. The task then refuses whatever needs a review, and fails if the trial run does.
        unattended: { type: boolean, ui:widget: hidden, ui:backstage: { review: { show: false } } }
        draft: { type: 'null', ui:field: AgentWorkloadDraft, ui:backstage: { review: { show: false } } }
      # When a user changes a choice, the form keeps the values of fields that no longer apply. They have no effect, so
      # this pattern hides them on the review page.
      patternProperties:
        '^((s3|postgres|browserless|litellm|upstream|model|repo|remove|git|github|commit|branch|sign|max|change|coding|run|month)[A-Z]|(approvers|postgres|browserless|opa|allowedRepositories|networkRules)$)': { ui:backstage: { review: { show: false } } }
      # Backstage's review page finds field titles in only one `oneOf` per `dependencies` object. So each choice has its
      # own `dependencies` under allOf below, and this one only lists the choices' names.
      dependencies: { s3: [], postgres: [], browserless: [], litellm: [], pipeline: [], networkRules: [], basis: [], delivery: [] }
      allOf:
        # The form "Change this environment" sets networkRules to legacy if the environment has the NetworkPolicies of
        # an earlier release. The user is then offered the new ones.
        - dependencies:
            networkRules:
              oneOf:
                - properties:
                    networkRules: { enum: [legacy] }
                    updateNetworkRules:
                      title: Use the new network rules
                      ui:backstage: { review: { name: New network rules } }
                      description: With the new network rules, steps without internet access reach only DNS, the API server and this environment's services. A step that relied on open HTTPS needs internet access.
                      type: boolean
                      enum: [true, false]
                      enumNames: ['Yes', 'No']
                      default: false
        - dependencies:
            s3:
              oneOf:
                - properties:
                    s3: { enum: [shared] }
                - required: [s3Endpoint]
                  properties:
                    s3: { enum: [bring] }
                    s3Endpoint: { title: S3 endpoint URL, type: string, pattern: '^https?://\S+$', errorMessage: *urlProblem }
                    s3Region: { title: Region, type: string, default: us-east-1, pattern: '^[-a-z0-9]+$', errorMessage: { pattern: 'Enter lowercase letters, digits and hyphens, e.g. eu-central-1.' } }
                    s3Secret:
                      title: S3 credentials
                      description: 'Enter existing if you create the Secret agent-workloads-s3 yourself, with the keys accesskey and secretkey. Enter config:NAME to use agentWorkloads.provisioning.secrets.NAME.'
                      type: string
                      default: existing
                      pattern: &secretPattern '^(existing|config:[a-z0-9]([-a-z0-9]*[a-z0-9])?)$'
                      errorMessage: &secretProblem { pattern: 'Enter existing, or config: and a name, e.g. config:shared-store.' }
                    s3TemporaryKeys:
                      title: The credentials are temporary
                      ui:backstage: { review: { name: Temporary S3 keys } }
                      description: The Secret agent-workloads-s3 then also needs the key sessiontoken.
                      type: boolean
                      # enumNames makes the form's review page show "Yes" or "No". Without it, false appears as a red
                      # cross.
                      enum: [true, false]
                      enumNames: ['Yes', 'No']
                    s3OwnAuthority:
                      title: The endpoint uses a private certificate authority
                      ui:backstage: { review: { name: Private CA for S3 } }
                      description: The Secret agent-workloads-s3 then also needs the key cacert, with the CA certificate.
                      type: boolean
                      enum: [true, false]
                      enumNames: ['Yes', 'No']
                    s3Cidrs:
                      title: IP ranges of the S3 server
                      ui:backstage: { review: { name: S3 IPs } }
                      description: &cidrsHelp Only if the service runs outside this cluster. Without them, its port stays open to all public addresses.
                      type: array
                      maxItems: 50
                      items: *cidrItem
                    s3Namespaces:
                      title: Namespaces of the S3 server
                      ui:backstage: { review: { name: S3 namespaces } }
                      description: &namespacesHelp Only if the service runs in this cluster. The network policies then allow access to it.
                      type: array
                      maxItems: 10
                      items: &namespaceItem { title: Namespace, type: string, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$', errorMessage: { pattern: 'Enter the name of a namespace, e.g. shared-services.' } }
                - properties:
                    s3: { enum: [versitygw, install] }
                    s3Size: { title: S3 volume size, type: string, default: 10Gi, pattern: '^[0-9]+(M|Mi|G|Gi|T|Ti)$', errorMessage: *sizeProblem }
        # Each `oneOf` branch repeats its `enumNames`, because the review page prefers the branch's `enum` to the
        # field's, and would otherwise show the label of the wrong option.
        - dependencies:
            postgres:
              oneOf:
                - properties:
                    postgres: { enum: [shared, none], enumNames: [Shared by the platform, No database] }
                - required: [postgresDsn]
                  properties:
                    postgres: { enum: [bring], enumNames: [Use my own database] }
                    postgresDsn: { title: 'Database DSN (without user and password)', ui:backstage: { review: { name: Database DSN } }, type: string, pattern: '^postgres(ql)?://[^@\s]+$', errorMessage: { pattern: 'Enter the DSN without user and password, e.g. postgresql://db.example:5432/checkpoints.' } }
                    postgresSecret:
                      title: Database credentials
                      description: 'Enter existing if you create the Secret agent-workloads-postgres yourself, with the keys username and password. Enter config:NAME to use agentWorkloads.provisioning.secrets.NAME.'
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
                    postgresCidrs:
                      title: IP ranges of the database
                      ui:backstage: { review: { name: Database IPs } }
                      description: *cidrsHelp
                      type: array
                      maxItems: 50
                      items: *cidrItem
                    postgresNamespaces:
                      title: Namespaces of the database
                      ui:backstage: { review: { name: Database runs in } }
                      description: *namespacesHelp
                      type: array
                      maxItems: 10
                      items: *namespaceItem
                - properties:
                    postgres: { enum: [install], enumNames: [Install PostgreSQL with PgBouncer] }
                    postgresSize: { title: Database volume size, type: string, default: 5Gi, pattern: '^[0-9]+(M|Mi|G|Gi|T|Ti)$', errorMessage: *sizeProblem }
        - dependencies:
            browserless:
              oneOf:
                - properties:
                    browserless: { enum: [shared, none], enumNames: [Shared by the platform, No browser] }
                - required: [browserlessUrl]
                  properties:
                    browserless: { enum: [bring], enumNames: [Use my own browser] }
                    browserlessUrl: { title: Browser URL (CDP), type: string, pattern: '^(wss?|https?)://\S+$', errorMessage: { pattern: 'Enter a URL that starts with ws://, wss://, http:// or https://.' } }
                    browserlessSecret:
                      title: Browser token
                      description: 'Enter existing if you create the Secret agent-workloads-browserless yourself, with the key token. Enter config:NAME to use agentWorkloads.provisioning.secrets.NAME.'
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
                    browserlessCidrs:
                      title: IP ranges of the browser
                      ui:backstage: { review: { name: Browser IPs } }
                      description: *cidrsHelp
                      type: array
                      maxItems: 50
                      items: *cidrItem
                    browserlessNamespaces:
                      title: Namespaces of the browser
                      ui:backstage: { review: { name: Browser runs in } }
                      description: *namespacesHelp
                      type: array
                      maxItems: 10
                      items: *namespaceItem
                - properties:
                    browserless: { enum: [install], enumNames: [Install Browserless] }
        - dependencies:
            litellm:
              oneOf:
                - properties:
                    litellm: { enum: [shared], enumNames: [Shared by the platform] }
                - required: [litellmUrl]
                  properties:
                    litellm: { enum: [bring], enumNames: [Use my own OpenAI-compatible endpoint] }
                    litellmUrl: { title: Model endpoint URL, type: string, pattern: '^https?://\S+$', errorMessage: *urlProblem }
                    modelName: { title: Model name, description: Visual analysis needs a vision model., type: string, default: agent-vision, maxLength: 100 }
                    litellmSecret:
                      title: Endpoint API key
                      description: 'Enter existing if you create the Secret agent-workloads-litellm yourself, with the key api_key. Enter config:NAME to use agentWorkloads.provisioning.secrets.NAME.'
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
                    litellmCidrs:
                      title: IP ranges of the model endpoint
                      ui:backstage: { review: { name: Model IPs } }
                      description: *cidrsHelp
                      type: array
                      maxItems: 50
                      items: *cidrItem
                    litellmNamespaces:
                      title: Namespaces of the model endpoint
                      ui:backstage: { review: { name: Model runs in } }
                      description: *namespacesHelp
                      type: array
                      maxItems: 10
                      items: *namespaceItem
                - required: [upstreamModel]
                  properties:
                    litellm: { enum: [install], enumNames: [Install LiteLLM] }
                    upstreamModel: { title: Model name in LiteLLM, ui:backstage: { review: { name: LiteLLM model } }, description: 'For example openai/gpt-5-vision.', type: string, maxLength: 200, pattern: '^\S+$', errorMessage: { pattern: 'Enter the name without spaces.' } }
                    upstreamUrl: { title: Model URL, description: 'Defaults to the URL of the provider.', type: string, pattern: '^(https?://\S+)?$', errorMessage: *urlProblem }
                    upstreamSecret:
                      title: Model API key
                      description: 'Enter existing if you create the Secret agent-workloads-litellm-upstream yourself, with the key api_key. Enter config:NAME to use agentWorkloads.provisioning.secrets.NAME.'
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
                - properties:
                    litellm: { enum: [none], enumNames: [No model] }
        - dependencies:
            pipeline:
              oneOf:
                - required: [postgres, browserless]
                  properties:
                    pipeline: { enum: [visual-analysis-template] }
                    postgres:
                      title: PostgreSQL for checkpoints
                      ui:backstage: { review: { name: PostgreSQL } }
                      type: string
                      default: shared
                      enum: [shared, bring, install]
                      enumNames: [Shared by the platform, Use my own database, Install PostgreSQL with PgBouncer]
                      ui:widget: radio
                      ui:field: AgentWorkloadServicePicker
                      ui:options: { basisField: basis }
                    browserless:
                      title: Browser for screenshots
                      ui:backstage: { review: { name: Browser } }
                      type: string
                      default: shared
                      enum: [shared, bring, install]
                      enumNames: [Shared by the platform, Use my own browser, Install Browserless]
                      ui:widget: radio
                      ui:field: AgentWorkloadServicePicker
                      ui:options: { basisField: basis }
                    litellm:
                      title: Model for reports
                      type: string
                      default: shared
                      enum: [shared, bring, install]
                      enumNames: [Shared by the platform, Use my own OpenAI-compatible endpoint, Install LiteLLM]
                      ui:widget: radio
                      ui:field: AgentWorkloadServicePicker
                      ui:options: { basisField: basis }
                    opa: &opa
                      title: Policy at the gate
                      type: string
                      default: portal
                      enum: [portal, install]
                      enumNames: [Use the built-in policy engine, Install OPA with the same policy (an administrator must add it to app-config.yaml)]
                      ui:widget: radio
                      ui:field: AgentWorkloadServicePicker
                      ui:options: { basisField: basis }
                - required: [gitProvider, allowedRepositories]
                  properties:
                    pipeline: { enum: [change-component] }
                    # The change-component pipeline needs no database or browser. A picker without options renders
                    # nothing, and clears any value that the user chose while another pipeline was selected.
                    postgres: &unused { type: string, ui:field: AgentWorkloadServicePicker, ui:backstage: { review: { show: false } } }
                    browserless: *unused
                    gitProvider:
                      title: Git provider
                      type: string
                      default: github
                      enum: [github, gitlab, gitea, git]
                      enumNames: [GitHub, GitLab, Gitea, Other (push only)]
                      ui:widget: radio
                    allowedRepositories:
                      title: Allowed repositories
                      description: Comma-separated repository or organization URLs. Launchers can read them, but can't add pipelines.
                      type: string
                      maxLength: 2000
                      pattern: '^[\s,]*((https?|file)://[^\s,@]+([\s,]+|$))+$'
                      errorMessage: { pattern: 'Enter URLs without credentials, e.g. https://github.com/acme.' }
                    gitApiUrl:
                      title: Git API URL
                      description: Defaults to the provider's usual API URL for the repository's host.
                      type: string
                      pattern: '^(https?://\S+)?$'
                      errorMessage: *urlProblem
                    githubAppId:
                      title: GitHub App ID
                      description: Use a GitHub App instead of two tokens. Its private key goes into the Secret for pull requests.
                      type: string
                      pattern: '^[\w.]{0,40}$'
                      errorMessage: { pattern: 'Enter the App ID or client ID from the App''s settings.' }
                    commitAuthorName:
                      title: Commit author
                      type: string
                      default: Agent Workloads
                      maxLength: 100
                    commitAuthorEmail:
                      title: Commit email
                      description: For verified commits, use an address of the user account that has the signing key. A GitHub App can't have one.
                      type: string
                      default: agent-workloads@noreply.invalid
                      maxLength: 254
                    branchPrefix:
                      title: Branch prefix
                      type: string
                      default: agent-workloads/
                      pattern: '^((\w[-\w]*/)*\w[-\w]*[-_/])?$'
                      maxLength: 60
                      errorMessage: { pattern: 'Use letters, digits and hyphens, and end with a slash or a hyphen, e.g. bot/.' }
                    signOff:
                      title: Add Signed-off-by to commits
                      ui:backstage: { review: { name: Signed-off-by } }
                      type: boolean
                    signCommits:
                      title: Sign commits with an SSH key
                      ui:backstage: { review: { name: Sign commits } }
                      description: Store the key as ssh-privatekey in the Secret agent-workloads-git-signing.
                      type: boolean
                    maxDiffKib:
                      title: Largest diff (KiB)
                      description: Up to 2048. Lockfiles and generated files don't count.
                      type: integer
                      default: 512
                      minimum: 1
                      maximum: 2048
                    gitReadSecret:
                      title: Source of the read-only Git token
                      ui:backstage: { review: { name: Git token to read } }
                      description: 'Enter existing if you create the Secret agent-workloads-git-read yourself, with the key token. Enter config:NAME to use agentWorkloads.provisioning.secrets.NAME.'
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
                    gitWriteSecret:
                      title: Source of the Git token for pull requests
                      ui:backstage: { review: { name: Git token to write } }
                      description: 'Enter existing if you create the Secret agent-workloads-git-write yourself, with the key token (private-key for a GitHub App). Enter config:NAME to use agentWorkloads.provisioning.secrets.NAME.'
                      type: string
                      default: existing
                      pattern: *secretPattern
                      errorMessage: *secretProblem
                    gitNamespaces:
                      title: Namespaces of the Git server
                      ui:backstage: { review: { name: Git namespaces } }
                      description: *namespacesHelp
                      type: array
                      maxItems: 10
                      items: *namespaceItem
                    changeImage:
                      title: Image of the steps
                      description: Your build of change-steps, with a tag or digest. Leave empty for the platform's default.
                      type: string
                      ui:field: AgentWorkloadEnvironmentValue
                      maxLength: 500
                    codingAgentImage:
                      title: Image for commands and the coding agent
                      ui:backstage: { review: { name: Agent image } }
                      description: Build it from the image of the steps, and add the tools that changes need. Defaults to the image of the steps.
                      type: string
                      maxLength: 500
                    codingAgentCommand:
                      title: Coding agent command
                      description: A shell command that gets the variables PROMPT and PROMPT_FILE. Without it, every launch needs a command.
                      ui:widget: textarea
                      type: string
                      maxLength: 2000
                    litellm:
                      title: Model for the coding agent
                      ui:backstage: { review: { name: Model } }
                      type: string
                      default: none
                      enum: [none, shared, bring, install]
                      enumNames: [No model, Shared by the platform, Use my own OpenAI-compatible endpoint, Install LiteLLM]
                      ui:widget: radio
                      ui:field: AgentWorkloadServicePicker
                      ui:options: { basisField: basis }
                - required: [postgres, browserless]
                  properties:
                    pipeline: { enum: [none] }
                    postgres:
                      title: PostgreSQL
                      type: string
                      default: none
                      enum: [none, shared, bring, install]
                      enumNames: [No database, Shared by the platform, Use my own database, Install PostgreSQL with PgBouncer]
                      ui:widget: radio
                      ui:field: AgentWorkloadServicePicker
                      ui:options: { basisField: basis }
                    browserless:
                      title: Browser
                      type: string
                      default: none
                      enum: [none, shared, bring, install]
                      enumNames: [No browser, Shared by the platform, Use my own browser, Install Browserless]
                      ui:widget: radio
                      ui:field: AgentWorkloadServicePicker
                      ui:options: { basisField: basis }
                    litellm:
                      title: Model
                      type: string
                      default: none
                      enum: [none, shared, bring, install]
                      enumNames: [No model, Shared by the platform, Use my own OpenAI-compatible endpoint, Install LiteLLM]
                      ui:widget: radio
                      ui:field: AgentWorkloadServicePicker
                      ui:options: { basisField: basis }
                    opa: *opa
        - dependencies:
            pipeline:
              oneOf:
                - properties:
                    pipeline: { enum: [visual-analysis-template] }
                    approvers:
                      title: Approvers
                      description: They decide what the policy doesn't auto-approve. Leave empty for the platform's default approvers.
                      type: string
                      ui:field: AgentWorkloadEntityPicker
                      ui:options:
                        defaultApprovers: true
                        catalogFilter:
                          kind: Group
                - properties:
                    pipeline: { enum: [change-component, none] }
        - dependencies:
            pipeline:
              oneOf:
                - properties:
                    pipeline: { enum: [visual-analysis-template, change-component] }
                    runUsd:
                      title: Cost limit per run (USD)
                      ui:backstage: { review: { name: USD per run } }
                      description: At the limit, the pipeline stops calling the model and asks for approval of what it has. Leave empty for no limit.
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
                - properties:
                    pipeline: { enum: [none] }
        - dependencies:
            basis:
              oneOf:
                - properties:
                    basis: { enum: [new, taken, unreadable, ''] }
                - properties:
                    basis: { pattern: '^([0-9a-f]{8}|unconfirmed)$' }
                    removeData:
                      title: Delete the data of installed services that are no longer used
                      ui:backstage: { review: { name: Delete unused data } }
                      description: By default, a replaced S3 server or database keeps running, so that you can copy its data first.
                      type: boolean
                      enum: [true, false]
                      enumNames: ['Yes', 'No']
                      default: false
        - dependencies:
            delivery:
              oneOf:
                - properties:
                    delivery: { enum: [apply, show] }
                - required: [repoUrl]
                  properties:
                    delivery: { enum: [repository] }
                    repoUrl: &repository { title: Repository, type: string, ui:field: AgentWorkloadRepository }
                - properties:
                    delivery: { enum: [pullRequest] }
                    repoUrl: *repository
        # Only the visual-analysis pipeline has an Approvers field. For the other options, the description of the
        # pipeline field says who approves.
        - if: { properties: { pipeline: { const: visual-analysis-template } } }
          then: { properties: { pipeline: { description: You can't change this later. } } }
          else:
            if: { properties: { pipeline: { const: none } } }
            then: { properties: { pipeline: { description: You can't change this later. Each pipeline names its approvers. } } }
            else: { properties: { pipeline: { description: You can't change this later. The component's owner approves. } } }
        # Keeps the form's review page short, by hiding the fields of collapsed sections while they have their defaults.
        - if: { properties: { cpu: { const: '16' }, memory: { const: 24Gi }, pods: { const: 40 }, storage: { const: 20Gi } } }
          then: { properties: { cpu: &notInReview { ui:backstage: { review: { show: false } } }, memory: *notInReview, pods: *notInReview, storage: *notInReview } }
        - if:
            properties: { s3: { const: shared }, opa: { const: portal } }
            anyOf:
              - properties: { pipeline: { const: visual-analysis-template }, postgres: { const: shared }, browserless: { const: shared }, litellm: { const: shared } }
              - properties: { pipeline: { const: none }, postgres: { const: none }, browserless: { const: none }, litellm: { const: none } }
          then: { properties: { s3: *notInReview, postgres: *notInReview, browserless: *notInReview, litellm: *notInReview, opa: *notInReview } }
        - if:
            properties:
              pipeline: { const: change-component }
              commitAuthorName: { const: Agent Workloads }
              commitAuthorEmail: { const: agent-workloads@noreply.invalid }
              branchPrefix: { const: agent-workloads/ }
              maxDiffKib: { const: 512 }
              gitReadSecret: { const: existing }
              gitWriteSecret: { const: existing }
              gitNamespaces: { maxItems: 0 }
          then: { properties: { commitAuthorName: *notInReview, commitAuthorEmail: *notInReview, branchPrefix: *notInReview, maxDiffKib: *notInReview, gitReadSecret: *notInReview, gitWriteSecret: *notInReview, gitNamespaces: *notInReview } }
        - if: { properties: { pipeline: { const: change-component }, s3: { const: shared }, litellm: { const: none } } }
          then: { properties: { s3: *notInReview, litellm: *notInReview } }
        - if: { properties: { delivery: { const: apply } } }
          then: { properties: { delivery: *notInReview } }
        - if: { properties: { serviceCidrs: { maxItems: 0 } } }
          then: { properties: { serviceCidrs: *notInReview } }
        - if: { properties: { launchers: { maxItems: 0 } } }
          then: { properties: { launchers: *notInReview } }
        - if: { properties: { readSecrets: { maxItems: 0 } } }
          then: { properties: { readSecrets: *notInReview } }
        - if: { properties: { pipeline: { const: visual-analysis-template } } }
          then: { properties: { review: { properties: { approvers: { title: Approvers } } } } }
        - if: { properties: { pipeline: { const: change-component } } }
          then: { properties: { review: { properties: { codingAgentCommand: { title: Coding agent command } } } } }
        # Hides the answers that `review` repeats.
        - if: { required: [review], properties: { review: { required: [owner] } } }
          then: { properties: { owner: *notInReview } }
        - if: { required: [review], properties: { review: { required: [launchers] } } }
          then: { properties: { launchers: *notInReview } }
        - if: { required: [review], properties: { review: { required: [system] } } }
          then: { properties: { system: *notInReview } }
        - if: { required: [review], properties: { pipeline: { const: visual-analysis-template }, review: { required: [approvers] } } }
          then: { properties: { approvers: *notInReview } }
        - if: { required: [review], properties: { pipeline: { const: change-component }, review: { required: [codingAgentCommand] } } }
          then: { properties: { codingAgentCommand: *notInReview } }
  steps:
    - id: values
      name: Check the values
      action: agent-workload:environment:values
      input:
        cluster: ${{ parameters.cluster }}
        basis: ${{ parameters.basis or "" }}
        platformValues: ${{ parameters.platformValues }}
        teamValues: ${{ parameters.teamValues }}
        unattended: ${{ parameters.unattended }}
        repoUrl: ${{ parameters.repoUrl if parameters.delivery == "repository" else "" }}
        readSecrets: ${{ parameters.readSecrets }}
        services:
          s3: ${{ "install" if parameters.s3 == "versitygw" else parameters.s3 }}
          postgres: ${{ "bring" if parameters.pipeline == "change-component" else parameters.postgres }}
          browserless: ${{ "bring" if parameters.pipeline == "change-component" else parameters.browserless }}
          litellm: ${{ parameters.litellm }}
        values:
          namespace: ${{ parameters.namespace }}
          title: ${{ parameters.title }}
          description: ${{ parameters.description }}
          owner: ${{ parameters.owner }}
          launchers: ${{ parameters.launchers }}
          system: ${{ parameters.system }}
          readerGroup: ${{ parameters.readerGroup }}
          approvers: ${{ [parameters.approvers] if parameters.approvers else [] }}
          pipeline: ${{ parameters.pipeline }}
          gitProvider: ${{ parameters.gitProvider }}
          gitApiUrl: ${{ parameters.gitApiUrl }}
          commitAuthorName: ${{ parameters.commitAuthorName }}
          commitAuthorEmail: ${{ parameters.commitAuthorEmail }}
          branchPrefix: ${{ parameters.branchPrefix }}
          signOff: ${{ parameters.signOff }}
          signCommits: ${{ parameters.signCommits }}
          githubAppId: ${{ parameters.githubAppId }}
          maxDiffKib: ${{ parameters.maxDiffKib }}
          allowedRepositories: ${{ parameters.allowedRepositories }}
          changeImage: ${{ parameters.changeImage }}
          codingAgentImage: ${{ parameters.codingAgentImage }}
          codingAgentCommand: ${{ parameters.codingAgentCommand }}
          external: ${{ parameters.delivery == "repository" or (parameters.delivery == "pullRequest" and not parameters.unattended) }}
          bucket: ${{ parameters.bucket or (parameters.namespace + "-artifacts") }}
          s3Endpoint: ${{ parameters.s3Endpoint }}
          s3Region: ${{ parameters.s3Region if parameters.s3 == "bring" else "" }}
          s3TemporaryKeys: ${{ parameters.s3TemporaryKeys if parameters.s3 == "bring" else false }}
          s3OwnAuthority: ${{ parameters.s3OwnAuthority if parameters.s3 == "bring" else false }}
          s3Server: ${{ "versitygw" if parameters.s3 == "versitygw" else ("minio" if parameters.s3 == "install" else "") }}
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
          networkRules: ${{ "strict" if parameters.updateNetworkRules else "" }}
          serviceCidrs: ${{ parameters.serviceCidrs }}
          s3Cidrs: ${{ parameters.s3 == "bring" and parameters.s3Cidrs or [] }}
          postgresCidrs: ${{ parameters.postgres == "bring" and parameters.postgresCidrs or [] }}
          browserlessCidrs: ${{ parameters.browserless == "bring" and parameters.browserlessCidrs or [] }}
          litellmCidrs: ${{ parameters.litellm == "bring" and parameters.litellmCidrs or [] }}
          serviceNamespaces: ${{ (parameters.s3 == "bring" and parameters.s3Namespaces or []).concat(parameters.postgres == "bring" and parameters.postgresNamespaces or [], parameters.browserless == "bring" and parameters.browserlessNamespaces or [], parameters.litellm == "bring" and parameters.litellmNamespaces or [], parameters.pipeline == "change-component" and parameters.gitNamespaces or []) }}
          secrets:
            s3: ${{ parameters.s3Secret if parameters.s3 == "bring" else "" }}
            postgres: ${{ parameters.postgresSecret if parameters.postgres == "bring" else "" }}
            browserless: ${{ parameters.browserlessSecret if parameters.browserless == "bring" else "" }}
            litellm: ${{ parameters.litellmSecret if parameters.litellm == "bring" else "" }}
            litellmUpstream: ${{ parameters.upstreamSecret }}
            gitRead: ${{ parameters.gitReadSecret }}
            gitWrite: ${{ parameters.gitWriteSecret }}
          budget:
            runUsd: ${{ parameters.runUsd }}
            runTokens: ${{ parameters.runTokens }}
            monthUsd: ${{ parameters.monthUsd }}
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
      name: Apply the manifests and wait until they are ready
      if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
      action: kubernetes:apply
      input:
        cluster: ${{ parameters.cluster }}
        path: environment
        basis: ${{ steps.values.output.basis }}
        unattended: ${{ parameters.unattended }}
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
        keepEmptySecrets: ${{ steps.values.output.emptySecrets }}
    - id: publish
      name: Publish the manifests on GitHub
      if: ${{ steps.values.output.publishTo == "github" }}
      action: publish:github
      input:
        repoUrl: ${{ parameters.repoUrl }}
        sourcePath: environment
        description: ${{ parameters.title }}
        defaultBranch: main
        gitCommitMessage: Pipeline environment ${{ parameters.namespace }}
    - id: publishGitlab
      name: Publish the manifests on GitLab
      if: ${{ steps.values.output.publishTo == "gitlab" }}
      action: publish:gitlab
      input:
        repoUrl: ${{ parameters.repoUrl }}
        sourcePath: environment
        defaultBranch: main
        gitCommitMessage: Pipeline environment ${{ parameters.namespace }}
    - id: register
      name: Register environment and pipeline in the catalog
      if: ${{ parameters.delivery == "repository" }}
      action: catalog:register
      input:
        repoContentsUrl: ${{ steps.publish.output.repoContentsUrl or steps.publishGitlab.output.repoContentsUrl }}
        catalogInfoPath: /catalog-info.yaml
    - id: git
      name: Compare the manifests with Git
      if: ${{ parameters.delivery == "pullRequest" }}
      action: agent-workload:pull-request:prepare
      input:
        cluster: ${{ parameters.cluster }}
        namespace: ${{ parameters.namespace }}
        path: environment
        repoUrl: ${{ parameters.repoUrl }}
        basis: ${{ parameters.basis }}
        unattended: ${{ parameters.unattended }}
        removeData: ${{ parameters.removeData }}
    - id: pullRequest
      name: Open a pull request
      if: ${{ steps.git.output.publishTo == "github" }}
      action: publish:github:pull-request
      input:
        repoUrl: ${{ steps.git.output.repoUrl }}
        branchName: ${{ steps.git.output.branchName }}
        targetBranchName: ${{ steps.git.output.targetBranchName }}
        sourcePath: ${{ steps.git.output.sourcePath }}
        targetPath: ${{ steps.git.output.targetPath }}
        title: Pipeline environment ${{ parameters.namespace }} in ${{ parameters.cluster }}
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
        title: Pipeline environment ${{ parameters.namespace }} in ${{ parameters.cluster }}
        description: ${{ steps.git.output.description }}
        removeSourceBranch: true
    - id: trial
      name: Test the environment
      if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
      action: agent-workload:environment:test
      input:
        cluster: ${{ parameters.cluster }}
        namespace: ${{ parameters.namespace }}
        mustPass: ${{ parameters.unattended }}
  output:
    # "Update all" and the download page read these.
    problems: ${{ steps.apply.output.lacking }}
    pullRequestUrl: ${{ steps.pullRequest.output.remoteUrl or steps.mergeRequest.output.mergeRequestUrl }}
    manifest: ${{ steps.show.output.manifest }}
    links:
      - title: Add a pipeline
        icon: scaffolder
        if: ${{ parameters.pipeline == "none" and steps.trial.output.mayAddPipeline == true }}
        url: '/create/templates/default/new-pipeline?formData=${{ { cluster: parameters.cluster, namespace: parameters.namespace, owner: parameters.owner } | dump | urlencode }}'
      - title: Launch a run
        icon: dashboard
        if: ${{ parameters.pipeline != "none" and steps.trial.output.mayLaunch == true }}
        url: /agent-workloads/launch?pipeline=${{ parameters.cluster }}/${{ parameters.namespace }}/WorkflowTemplate/${{ steps.values.output.values.pipeline }}
      - title: Open the environment
        icon: catalog
        if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
        url: /catalog/default/resource/${{ steps.values.output.values.environmentEntity }}
      - title: View runs
        icon: dashboard
        if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
        url: /agent-workloads?cluster=${{ parameters.cluster }}&namespace=${{ parameters.namespace }}
      - title: Open the pipeline
        icon: catalog
        if: ${{ parameters.pipeline != "none" and (parameters.delivery == "apply" or parameters.delivery == "repository") }}
        url: /catalog/default/resource/${{ steps.values.output.values.pipelineEntity }}
      - title: Open the repository
        icon: github
        if: ${{ parameters.delivery == "repository" }}
        url: ${{ steps.publish.output.remoteUrl or steps.publishGitlab.output.remoteUrl }}
      - title: Open the pull request
        icon: github
        if: ${{ parameters.delivery == "pullRequest" and steps.git.output.publishTo != "none" }}
        url: ${{ steps.pullRequest.output.remoteUrl or steps.mergeRequest.output.mergeRequestUrl }}
      - title: Download the manifests
        icon: docs
        if: ${{ parameters.delivery == "show" }}
        url: /agent-workloads/manifests/${{ context.task.id }}
    text:
      - title: Next steps
        default: true
        if: ${{ parameters.delivery == "apply" or parameters.delivery == "repository" }}
        content: |
          ${{ steps.trial.output.report }}

          Namespace **${{ parameters.namespace }}** in cluster **${{ parameters.cluster }}** is set up. It appears in the catalog in a few seconds.
          {% if parameters.pipeline == "none" and not steps.trial.output.mayAddPipeline %}
          You can't add pipelines here. Ask the environment's owner, **${{ steps.trial.output.environmentOwner }}**.
          {% elif parameters.pipeline != "none" and not steps.trial.output.mayLaunch %}
          You can't launch runs here. Ask the environment's owner, **${{ steps.trial.output.environmentOwner }}**.
          {% elif parameters.pipeline == "none" %}
          To run your agent here, select **Add a pipeline**.
          {% endif %}
          {% for warning in steps.values.output.undecided %}
          - **Warning:** ${{ warning }}.
          {%- endfor %}
          {%- for note in steps.apply.output.kept %}
          - ${{ note }}.
          {%- endfor %}
          {% if steps.apply.output.lacking.length %}
          **Before runs can work:**
          {% for each in steps.apply.output.lacking %}
          - ${{ each.reason }}

            ````sh
            ${{ each.command }}
            ````
          {% endfor %}{% endif %}
      - title: Next steps
        default: true
        if: ${{ parameters.delivery == "pullRequest" }}
        content: |
          {% if steps.git.output.proposedUrl -%}
          This update is [already proposed](${{ steps.git.output.proposedUrl }}), so no pull request was opened.
          {%- elif steps.git.output.publishTo == "none" -%}
          The repository already has these manifests, so no pull request was opened.
          {%- else -%}
          Nothing has been applied yet. Merge the pull request, and create the Secrets that it lists. Wait until your GitOps tool has applied
          the folder `${{ steps.git.output.targetPath or "/" }}`. If the environment is new, register its `catalog-info.yaml` in the catalog. Then select **Test** next to it under **Pipelines**.
          {%- endif %}
          {% for warning in steps.values.output.warnings %}
          - **Warning:** ${{ warning }}.
          {%- endfor %}
      - title: The manifests
        default: true
        if: ${{ parameters.delivery == "show" }}
        content: |
          Nothing has been applied yet. Download the manifests, and apply them with `kubectl apply --server-side -f`.
          Create these Secrets in the namespace, unless they exist, and then select **Test** next to the environment under **Pipelines**:

          ${{ steps.show.output.secrets }}
          {% for warning in steps.values.output.warnings %}
          - **Warning:** ${{ warning }}.
          {%- endfor %}

          ````yaml
          ${{ steps.show.output.manifest }}
          ````
