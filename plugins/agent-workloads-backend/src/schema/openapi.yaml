openapi: 3.0.3
info:
  title: agent-workloads
  version: '1'
  description: |
    Launch agent workloads, follow their runs, and request or give approvals. The routes are served by the Backstage
    backend under `/api/agent-workloads`.

    A **workload** is a task that runs a **pipeline** (an Argo WorkflowTemplate) in an **environment** (a prepared
    Kubernetes namespace). Each execution is an **attempt**, also called a run. At a **gate**, the run waits until a
    **policy** or approvers decide on the agent's **proposal**, which is a list of **actions**.

    An operation needs the permission that it names, and a role in the namespace: its owner, a launcher, an approver
    of the run, an operator or an administrator. Others see only the titles, states and steps of connected
    namespaces. A service has the roles that list its token's subject.

    Users, groups and components are identified by Backstage entity refs, such as `user:default/ada`.

    A user's write can have a unique `Write-Id` header. For an hour, the same request with the same ID gets the first
    response again. The pages use that after a lost response.

    A JSON body can have 2 MB, 64 nested levels, and names of 512 characters.

    If the database or a Kubernetes API hangs, a request gets 503 within 15 seconds, and the message names that service.
    For a write, the error's name is `OutcomeUnknownError`, because it may still take effect.
  license: { name: Apache-2.0, url: 'http://www.apache.org/licenses/LICENSE-2.0.html' }
servers: [{ url: / }]
security: [{ BackstageToken: [] }]
tags:
  - name: Approval requests
    description: Ask for approval from a script, a CI job or an agent that runs elsewhere, and get the decision.
  - name: Workloads
    description: Launch, list, rerun, stop and delete workloads.
  - name: Attempts
    description: Read the steps, logs, artifacts and results of one execution of a workload.
  - name: Gates
    description: Review and decide the steps at which runs wait for approval, and get signed records of the decisions.
  - name: Schedules
    description: Launch workloads repeatedly on a cron schedule.
  - name: Batches
    description: Run one pipeline for many catalog entities.
  - name: Pull requests
    description: Track the pull requests that runs have opened.
  - name: Pipelines
    description: List, check and remove the Argo templates that workloads run.
  - name: Policies
    description: Edit and test a pipeline's Rego policy and its auto-approval rules.
  - name: Environments
    description: Inspect, test and remove the namespaces in which workloads run.
  - name: Manifests
    description: Apply the Kubernetes objects of environments and pipelines.
  - name: Emergency stops
    description: Halt runs and put approvals on hold during an incident.
  - name: Insights
    description: Get statistics on runs, decisions and cost.
  - name: Setup
    description: Check the health of the installation and its clusters.
paths:
  /clusters:
    get:
      operationId: listClusters
      tags: [Setup]
      summary: List clusters
      description: Returns the configured clusters with the health of the backend's connection to each, and the health of the policy engine.
      parameters:
        - { name: summary, in: query, allowReserved: true, description: "If true, the response stays small however many namespaces are connected. `namespaces` is then empty. `problems` and `skippedRuns` name five namespaces of each pattern, and one more entry, with the pattern as its `namespace`, stands for the rest.", schema: { type: boolean, default: false } }
      responses:
        '200':
          description: "The configured clusters with their health, and the health of the policy engine."
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, description: The clusters that are configured in app-config., items: { $ref: '#/components/schemas/Cluster' } }
                  policy: { $ref: '#/components/schemas/PolicyEngine' }
        default: { $ref: '#/components/responses/Error' }
  /setup:
    get:
      operationId: getSetup
      tags: [Setup]
      summary: Check the installation
      description: Runs the checks of the Setup page, and says how to fix those that fail. Callers who may not view all namespaces of a cluster learn only whether it works.
      responses:
        '200':
          description: "The result of each installation check, grouped by cluster."
          content: { application/json: { schema: { $ref: '#/components/schemas/SetupReport' } } }
        default: { $ref: '#/components/responses/Error' }
  /health:
    get:
      operationId: getHealth
      tags: [Setup]
      summary: Check the backend's health
      description: A health check for monitoring, which needs no credentials. Returns 503 if a cluster or the policy engine is unavailable, or if this replica's check of jobs has failed for five minutes.
      security: []
      responses:
        '200': &health
          description: The result of the health check.
          content:
            application/json:
              schema:
                type: object
                required: [healthy]
                properties:
                  healthy: { type: boolean, description: True if all clusters and the policy engine are reachable. }
        '503': *health
        default: { $ref: '#/components/responses/Error' }
  /pipelines:
    get:
      operationId: listPipelines
      tags: [Pipelines]
      summary: List pipelines
      description: Returns the pipelines in the namespaces that the caller may view, with the parameters that can be set at launch. With many namespaces, use the filters or `limit`.
      parameters:
        - { name: cluster, in: query, allowReserved: true, description: Returns only results from the cluster with this name., schema: { type: string, maxLength: 63 } }
        - { name: namespace, in: query, allowReserved: true, description: Returns only results from this Kubernetes namespace., schema: { type: string, maxLength: 63 } }
        - { name: name, in: query, allowReserved: true, description: "Returns only pipelines with this Kubernetes resource name.", schema: { type: string, maxLength: 253 } }
        - { name: text, in: query, allowReserved: true, description: "Returns only pipelines that have each of these words in their title, name, description, owner, namespace or cluster, or in their environment's title. Case and accents are ignored.", schema: { type: string, maxLength: 200 } }
        - { name: kubernetesId, in: query, allowReserved: true, description: "Returns only pipelines with this `kubernetesId`.", schema: { type: string, maxLength: 253 } }
        - { name: connected, in: query, allowReserved: true, description: "If true, returns only the pipelines of connected namespaces. If false, returns only the others.", schema: { type: boolean } }
        - { name: environments, in: query, allowReserved: true, description: "Returns only the pipelines of up to 30 environments, given as `cluster/namespace` and separated by commas. With `limit`, they come in this order.", schema: { type: string, maxLength: 4000, pattern: '^[^/,]+/[^/,]+(,[^/,]+/[^/,]+){0,29}$' } }
        - { name: outsideEnvironments, in: query, allowReserved: true, description: "If true, returns only the pipelines of namespaces that aren't environments, after those of `environments` if that is set.", schema: { type: boolean } }
        - { name: mayLaunch, in: query, allowReserved: true, description: "If true, returns only pipelines that aren't `forPrograms`, and for which the caller has the permission to launch and is among the `launchers`. They can still have other `problems`.", schema: { type: boolean } }
        - { name: mayStop, in: query, allowReserved: true, description: 'If `pipeline`, returns only pipelines for which the caller may start an emergency stop. If `namespace`, returns only those whose whole namespace the caller may stop.', schema: { type: string, enum: [pipeline, namespace] } }
        - { name: hasTarget, in: query, allowReserved: true, description: "If true, returns only pipelines with a `targetParameter`.", schema: { type: boolean } }
        - { name: catalogEntities, in: query, allowReserved: true, description: "If true, leaves out the connected namespaces whose `catalogEntities` is off.", schema: { type: boolean } }
        - { name: limit, in: query, allowReserved: true, description: "The maximum number of pipelines. They are then sorted by namespace and title, except that a namespace or pipeline whose name is a word of `text` comes first. `incomplete` then names five namespaces of each pattern, and one more entry, with the pattern as its `namespace`, stands for the rest. Default: all pipelines.", schema: { type: integer, minimum: 1, maximum: 100 } }
        - { name: offset, in: query, allowReserved: true, description: "How many pipelines to skip. Used only with `limit`. Default: 0.", schema: { type: integer, minimum: 0 } }
      responses:
        '200':
          description: The pipelines that the caller may view.
          content:
            application/json:
              schema:
                type: object
                required: [items, incomplete]
                properties:
                  items: { type: array, description: The pipelines that match the filters., items: { $ref: '#/components/schemas/Pipeline' } }
                  total: { type: integer, description: How many pipelines match the filters. Present only with `limit`. }
                  incomplete: { type: array, description: "The clusters and namespaces that the backend can't read at the moment, so their data may be missing or outdated.", items: { $ref: '#/components/schemas/Gap' } }
        default: { $ref: '#/components/responses/Error' }
  /pipelines/activity:
    get:
      operationId: listPipelineActivity
      tags: [Pipelines]
      summary: List recent runs of pipelines
      description: Returns the unfinished runs and latest results of the given pipelines, including archived runs. Counts only runs that the caller may read.
      parameters:
        - { name: pipelines, in: query, required: true, allowReserved: true, description: 'Up to 30 pipelines as `cluster/namespace/name`, separated by commas.', schema: { type: string, maxLength: 12000, pattern: '^[^/,]+/[^/,]+/[^/,]+(,[^/,]+/[^/,]+/[^/,]+){0,29}$' } }
      responses:
        '200':
          description: The unfinished runs and the latest results of each requested pipeline that has any.
          content: { application/json: { schema: { $ref: '#/components/schemas/PipelineActivityList' } } }
        default: { $ref: '#/components/responses/Error' }

  /pipelines/{cluster}/{namespace}/{name}/policy:
    parameters:
      - &cluster { name: cluster, in: path, required: true, description: 'The name of the cluster, as configured in app-config.', schema: { type: string, maxLength: 63 } }
      - &namespace { name: namespace, in: path, required: true, description: The name of the Kubernetes namespace. It is usually an environment (a namespace prepared for agent runs) or listed in `agentWorkloads.connectedNamespaces`., schema: { type: string, maxLength: 63 } }
      - &pipelineName { name: name, in: path, required: true, description: The Kubernetes resource name of the pipeline., schema: { type: string, maxLength: 240 } }
    get:
      operationId: getPolicy
      tags: [Policies]
      summary: Get a pipeline's policy
      description: "Returns the pipeline's own Rego policy, with its tests and recent changes. The platform policy, which administrators set for all pipelines, always applies in addition."
      responses:
        '200':
          description: "The pipeline's Rego policy, its tests and its recent changes."
          content: { application/json: { schema: { $ref: '#/components/schemas/PipelinePolicy' } } }
        default: { $ref: '#/components/responses/Error' }
    put:
      operationId: putPolicy
      tags: [Policies]
      summary: Save a pipeline's policy
      description: Validates and saves the pipeline's policy. The new policy also applies to gates that are already waiting, except for its auto-approval rules. After any change to `text`, these rules apply only to gates that open later, and never to the caller's own runs. Returns 400 if one of its tests fails. Requires `agentworkload.pipeline.govern`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - { $ref: '#/components/schemas/PolicyDraft' }
                - type: object
                  required: [version]
                  properties:
                    version: { type: string, maxLength: 128, description: The `version` of the policy that you edited. The call returns 409 if the policy has changed since. }
                    replaces: { type: string, maxLength: 253, description: 'The name of a deleted or renamed pipeline whose policy is still stored, from `leftOvers` in the response of `getPolicy`. Saving deletes that old policy, so copy its Rego into `text` and `tests` if you want to keep using it.' }
      responses:
        '200':
          description: The policy was saved. The body has it as it is now stored.
          content: { application/json: { schema: { $ref: '#/components/schemas/PipelinePolicy' } } }
        default: { $ref: '#/components/responses/Error' }
  /pipelines/{cluster}/{namespace}/{name}/policy/confirmations:
    parameters: [*cluster, *namespace, *pipelineName]
    post:
      operationId: confirmPolicy
      tags: [Policies]
      summary: Confirm a policy after an upgrade
      description: "Confirms that a policy written for the Rego engine of releases up to 0.2.0 is still correct with OPA, so that it can auto-approve again. `getPolicy` returns `upgradeReview` for a policy that needs this. A policy that doesn't compile must be corrected instead."
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [version]
              properties:
                version: { type: string, maxLength: 128, description: The `version` of the policy that you reviewed. The call returns 409 if the policy has changed since. }
      responses:
        '200':
          description: The confirmation was recorded. The body has the pipeline's policy.
          content: { application/json: { schema: { $ref: '#/components/schemas/PipelinePolicy' } } }
        default: { $ref: '#/components/responses/Error' }
  /pipelines/{cluster}/{namespace}/{name}:
    parameters: [*cluster, *namespace, *pipelineName]
    delete:
      operationId: deletePipeline
      tags: [Pipelines]
      summary: Remove a pipeline
      description: Removes a pipeline with its schedules and auto-approval rules. Its history, denials, limits and emergency stops stay. Returns 409 if something prevents it, such as unfinished runs. A dry run lists the reasons in `problems` instead. Safe to repeat.
      parameters:
        - { name: dryRun, in: query, allowReserved: true, description: 'If true, reports what would be removed and what prevents the removal, without removing anything.', schema: { type: boolean, default: false } }
        - { name: uid, in: query, allowReserved: true, description: "The pipeline's `uid`, as returned by a dry run. Prevents removing a newer pipeline with the same name.", schema: { type: string, maxLength: 64 } }
      responses:
        '200':
          description: "The pipeline was removed, or with a dry run, what its removal would affect."
          content: { application/json: { schema: { $ref: '#/components/schemas/PipelineRemoval' } } }
        default: { $ref: '#/components/responses/Error' }
  /pipelines/{cluster}/{namespace}/{name}/form:
    parameters: [*cluster, *namespace, *pipelineName]
    get:
      operationId: getPipelineForm
      tags: [Pipelines]
      summary: Get the form values of a pipeline
      description: Returns the values with which the software template "New pipeline" would recreate this pipeline, to prefill the form for editing it. Submitting that form overwrites the customizations in `notInForm`. Requires `agentworkload.pipeline.apply` in its namespace.
      responses:
        '200':
          description: The values with which to prefill the form that changes this pipeline.
          content: { application/json: { schema: { $ref: '#/components/schemas/TemplateForm' } } }
        default: { $ref: '#/components/responses/Error' }
  /pipelines/{cluster}/{namespace}/{name}/form/previews:
    parameters: [*cluster, *namespace, *pipelineName]
    post:
      operationId: previewPipelineChange
      tags: [Pipelines]
      summary: Preview a change of a pipeline
      description: Returns the runs and schedules that are affected if the pipeline's edit form is submitted with these values. Changes nothing. Requires `agentworkload.pipeline.apply` in its namespace.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [answers]
              properties:
                answers: { type: object, additionalProperties: true, description: "The edited `answers` of the pipeline's form. Only `parameters`, `mode`, `approvers` and `requiredApprovals` are read." }
      responses:
        '200':
          description: The runs and schedules that the change affects.
          content: { application/json: { schema: { $ref: '#/components/schemas/PipelineChangePreview' } } }
        default: { $ref: '#/components/responses/Error' }
  /pipelines/{cluster}/{namespace}/{name}/containers:
    parameters: [*cluster, *namespace, *pipelineName]
    get:
      operationId: listPipelineContainers
      tags: [Pipelines]
      summary: List a pipeline's images and commands
      description: Returns the main containers of the steps that the pipeline can run, including steps from other templates. Requires `agentworkload.environment.read` in its namespace.
      responses:
        '200':
          description: The images and commands of the pipeline's steps.
          content: { application/json: { schema: { $ref: '#/components/schemas/PipelineContainerList' } } }
        default: { $ref: '#/components/responses/Error' }
  /pipelines/{cluster}/{namespace}/{name}/rules:
    parameters: [*cluster, *namespace, *pipelineName]
    get:
      operationId: getRules
      tags: [Policies]
      summary: List a pipeline's rules
      description: Returns the policy rules, auto-approval rules and daily limits of the pipeline's gates. Paused and expired auto-approval rules are included, so check their `state`.
      responses: &rules
        '200':
          description: "The pipeline's current policy rules, auto-approval rules and daily auto-approval limits."
          content: { application/json: { schema: { $ref: '#/components/schemas/PipelineRules' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: takeOffer
      tags: [Policies]
      summary: Add an auto-approval rule
      description: "Adds an auto-approval rule that `getOffer` or `previewRule` drafted to the pipeline's policy, in place of the rule in the draft's `replaces`, if any. If the caller lacks `agentworkload.pipeline.govern`, it creates an approval request instead, and the rule is added once that is approved."
      requestBody:
        description: "Identifies the drafted auto-approval rule to add. Send the same gate, `actionId` and `choices` as when you drafted it, together with the draft's `id`."
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [workflowUid, nodeId, id]
              properties:
                workflowUid: { type: string, maxLength: 64, description: The Kubernetes UID of the Argo Workflow that the gate belongs to. }
                nodeId: { type: string, maxLength: 253, description: 'The Argo node ID of the gate, which identifies it within its run.' }
                id: { type: string, maxLength: 80, description: 'The `id` of the drafted auto-approval rule, as returned by `getOffer` or `previewRule`. The call returns 409 if newer decisions or a policy change have altered the draft.' }
                actionId: { type: string, maxLength: 1024, description: The `actionId` that you sent to `previewRule` to draft the auto-approval rule. Omit it to add the rule that `getOffer` suggested. }
                choices: { $ref: '#/components/schemas/RuleChoices' }
      responses:
        '200':
          description: "The auto-approval rule was added, or an approval request for adding it was created."
          content:
            application/json:
              schema:
                type: object
                properties:
                  request: { allOf: [{ $ref: '#/components/schemas/AskedApproval' }], description: 'The approval request that asks for the auto-approval rule to be added, created because the caller may not change the policy. Absent if the rule was added directly.' }
        default: { $ref: '#/components/responses/Error' }
  /pipelines/{cluster}/{namespace}/{name}/rules/changes:
    parameters: [*cluster, *namespace, *pipelineName]
    post:
      operationId: changeRule
      tags: [Policies]
      summary: Change an auto-approval rule
      description: "Changes one of the pipeline's auto-approval rules: extends its expiry date, deletes it, reactivates it after a pause, or marks it as reviewed. Returns the pipeline's updated rules."
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [rule, change]
              properties:
                rule: { type: string, maxLength: 48, description: The name of the auto-approval rule to change. }
                change: { type: string, enum: [renew, remove, resume, keep], description: 'What to do with the auto-approval rule. `renew` moves its expiry date to 90 days from now. `remove` deletes it with its tests. `resume` reactivates it after it was paused because approvers disagreed with it too often. `keep` clears its `needsReview` flag without changing its text. After `renew`, `resume` or `keep`, the rule applies only to gates that open later, and never to runs that you requested.' }
      responses: *rules
  /pipelines/{cluster}/{namespace}/{name}/rules/offer:
    parameters: [*cluster, *namespace, *pipelineName]
    get:
      operationId: getOffer
      tags: [Policies]
      summary: Get the rule suggested for a gate
      description: "Suggests an auto-approval rule that would approve future actions like those that the caller approved at the given gate. Only users who approved that gate get a suggestion, and only after such actions were approved at 10 or more gates. To add it to the pipeline's policy, call `takeOffer`."
      parameters:
        - { name: workflowUid, in: query, required: true, description: The Kubernetes UID of the Argo Workflow that the gate belongs to., schema: { type: string, maxLength: 64 } }
        - { name: nodeId, in: query, required: true, description: 'The Argo node ID of the gate, which identifies it within its run.', schema: { type: string, maxLength: 253 } }
      responses:
        '200':
          description: "The suggested auto-approval rule, if there is one for this gate and caller."
          content:
            application/json:
              schema:
                type: object
                required: [isKnown]
                properties:
                  isKnown: { type: boolean, description: 'True if the backend has recorded how the gate ended, which it needs to suggest an auto-approval rule. Recording can take a moment after the decision, so retry if this is false. It is also false if the caller may not read the gate.' }
                  offer: { $ref: '#/components/schemas/RuleOffer' }
                  actionIds: { type: array, description: "The IDs of the gate's approved actions from which the caller can draft an auto-approval rule. Pass one as `actionId` to `previewRule`.", items: { type: string } }
        default: { $ref: '#/components/responses/Error' }

  /pipelines/{cluster}/{namespace}/{name}/rules/previews:
    parameters: [*cluster, *namespace, *pipelineName]
    post:
      operationId: previewRule
      tags: [Policies]
      summary: Preview an auto-approval rule
      description: Drafts an auto-approval rule from an action that approvers decided, and reports what it would have approved in the last 90 days. Saves nothing. The caller must have decided that gate, or have `agentworkload.pipeline.govern`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [workflowUid, nodeId, actionId]
              properties:
                workflowUid: { type: string, maxLength: 64, description: The Kubernetes UID of the Argo Workflow that the gate belongs to. }
                nodeId: { type: string, maxLength: 253, description: 'The Argo node ID of the gate, which identifies it within its run.' }
                actionId: { type: string, maxLength: 1024, description: The ID of the proposed action to use as the example. The drafted auto-approval rule approves actions like this one. }
                choices: { $ref: '#/components/schemas/RuleChoices' }
      responses:
        '200':
          description: "The drafted auto-approval rule, and what it would have approved at past gates."
          content: { application/json: { schema: { $ref: '#/components/schemas/RuleOffer' } } }
        default: { $ref: '#/components/responses/Error' }

  /pipelines/{cluster}/{namespace}/{name}/rules/suggestions:
    parameters: [*cluster, *namespace, *pipelineName]
    get:
      operationId: listRuleSuggestions
      tags: [Policies]
      summary: List suggested auto-approval rules
      description: Lists the kinds of action that approvers decided most often, and says for each whether an auto-approval rule is suggested, or why not.
      responses:
        '200':
          description: "The most frequent kinds of action, each with its suggested auto-approval rule or the reason why it has none."
          content: { application/json: { schema: { $ref: '#/components/schemas/RuleSuggestions' } } }
        default: { $ref: '#/components/responses/Error' }
  /pipelines/{cluster}/{namespace}/{name}/policy/trials:
    parameters: [*cluster, *namespace, *pipelineName]
    post:
      operationId: tryPolicy
      tags: [Policies]
      summary: Test a draft policy
      description: Runs the tests of a draft policy, and evaluates it against past gates and an optional sample proposal. Saves nothing. Requires `agentworkload.pipeline.govern`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - { $ref: '#/components/schemas/PolicyDraft' }
                - type: object
                  properties:
                    proposal: { type: string, maxLength: 262144, description: "A sample proposal to evaluate with the draft policy, as the JSON text that an agent would write to `proposal.json`. Other policy input, such as the requester, is copied from the pipeline's most recently ended gate, so the pipeline must have one." }
                    gates: { type: integer, minimum: 0, maximum: 10000, description: "How many of the pipeline's most recent gates to evaluate with the draft. Default: 200." }
      responses:
        '200':
          description: "The results of the draft policy's tests, and what it would have decided at past gates."
          content: { application/json: { schema: { $ref: '#/components/schemas/PolicyTrial' } } }
        default: { $ref: '#/components/responses/Error' }
  /gates/decided:
    get:
      operationId: listDecidedGates
      tags: [Gates]
      summary: List closed gates
      description: Returns gates that were approved, answered or rejected, or that expired, newest first.
      parameters:
        - { name: cursor, in: query, allowReserved: true, description: The `nextCursor` of the previous page. Omit it to get the first page., schema: { type: string, maxLength: 512 } }
        - { name: cluster, in: query, allowReserved: true, description: Returns only results from the cluster with this name., schema: { type: string, maxLength: 63 } }
        - { name: namespace, in: query, allowReserved: true, description: Returns only results from this Kubernetes namespace., schema: { type: string, maxLength: 63 } }
        - { name: pipeline, in: query, allowReserved: true, description: Returns only results for the pipeline with this name., schema: { type: string, maxLength: 253 } }
        - { name: by, in: query, allowReserved: true, description: "Returns only the gates that the user with this entity ref decided, or with `policy` the automatic decisions.", schema: { type: string, maxLength: 512 } }
        - { name: shown, in: query, allowReserved: true, explode: true, description: "Returns only gates with one of these outcomes, as the UI displays them: their `standing`, or else their `outcome`.", schema: { type: array, maxItems: 12, items: { $ref: '#/components/schemas/ShownGateState' } } }
        - { name: q, in: query, allowReserved: true, description: "Returns only the gates that match this text by their name, values, answers or people, or whose attempt does, as in `GET /workloads`. One request filters at most 1,000 gates, so a page can be empty and still have a `nextCursor`.", schema: { type: string, maxLength: 200 } }
        - { name: withRuns, in: query, allowReserved: true, description: 'If true, each gate has its `run` and its `parameters`.', schema: { type: boolean } }
      responses:
        '200':
          description: "The decided or expired gates that the caller may read, newest first. Cancelled gates are not listed."
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, description: 'One page of closed gates, newest first.', items: { $ref: '#/components/schemas/DecidedGate' } }
                  nextCursor: { type: string, description: Pass this value as `cursor` to get the next page. Absent on the last page. }
        default: { $ref: '#/components/responses/Error' }
  /gates/previews:
    get:
      operationId: listGatePreviews
      tags: [Gates]
      summary: Preview the waiting gates of workloads
      description: Returns what a list needs to show the waiting gates of several workloads, with the same permissions as `getGate`. A workload that can't be read within five seconds has a `problem`, and doesn't affect the others.
      parameters:
        - { name: workloads, in: query, required: true, allowReserved: true, description: 'Up to 25 workloads as `cluster/namespace/name`, separated by commas.', schema: { type: string, maxLength: 10000, pattern: '^[^/,]+/[^/,]+/[^/,]+(,[^/,]+/[^/,]+/[^/,]+){0,24}$' } }
        - { name: summary, in: query, allowReserved: true, description: "If true, a gate that would run more than three actions has `totals` instead of its `actions`, and `newerRuns` has no names or values.", schema: { type: boolean, default: false } }
      responses:
        '200':
          description: The waiting gates of each requested workload.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, description: 'One item for each requested workload, in the same order.', items: { $ref: '#/components/schemas/GatePreview' } }
        default: { $ref: '#/components/responses/Error' }
  /gates/report:
    get:
      operationId: getGateReport
      tags: [Insights]
      summary: Get gate statistics
      description: Returns the outcomes and decision times of gates in the environments that the caller may view. Reads at most the newest 10,000 gates of all environments.
      parameters:
        - { name: days, in: query, allowReserved: true, description: How many days back the report reaches., schema: { type: integer, minimum: 1, maximum: 365, default: 30 } }
      responses:
        '200':
          description: "Statistics on how gates ended, and how long the decisions took."
          content: { application/json: { schema: { $ref: '#/components/schemas/GateReport' } } }
        default: { $ref: '#/components/responses/Error' }
  /insights:
    get:
      operationId: getInsights
      tags: [Insights]
      summary: Get a weekly summary
      description: Returns the runs, model cost and gate outcomes of a seven-day period. Counts only workloads that the caller may read.
      parameters:
        - { name: weeksAgo, in: query, allowReserved: true, description: 'Which week to report. 0 is the seven days that end today, 1 the seven days before those, and so on.', schema: { type: integer, minimum: 0, maximum: 999, default: 0 } }
      responses:
        '200':
          description: "The runs, model cost and gate outcomes of the seven days."
          content: { application/json: { schema: { $ref: '#/components/schemas/Insights' } } }
        default: { $ref: '#/components/responses/Error' }
  /clusters/{cluster}/argo-namespaces/plan:
    parameters: [*cluster]
    post:
      operationId: planArgoNamespace
      tags: [Manifests]
      summary: Preview an Argo namespace
      description: Returns the manifests of a new namespace for a team's Argo workflows. Its name must fit a pattern in `connectedNamespaces`, and must not be taken. Changes nothing, and needs no provisioner.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ArgoNamespaceRequest' } } } }
      responses:
        '200':
          description: The manifests, and whether the caller can apply them.
          content: { application/json: { schema: { $ref: '#/components/schemas/ArgoNamespacePlan' } } }
        default: { $ref: '#/components/responses/Error' }
  /clusters/{cluster}/argo-namespaces:
    parameters: [*cluster]
    post:
      operationId: createArgoNamespace
      tags: [Manifests]
      summary: Create an Argo namespace
      description: Applies the manifests of the preview, and waits up to 30 seconds until the namespace is connected. After a failure, the same request finishes the namespace. The name of a finished one is refused with 409.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ArgoNamespaceRequest' } } } }
      responses:
        '200':
          description: The namespace is finished, and the provisioner has no access to it.
          content: { application/json: { schema: { $ref: '#/components/schemas/ArgoNamespaceResult' } } }
        default: { $ref: '#/components/responses/Error' }
  /clusters/{cluster}/manifests/plan:
    parameters: [*cluster]
    post:
      operationId: planManifests
      tags: [Manifests]
      summary: Preview applying manifests
      description: Reports what applying the manifests would do, using a Kubernetes server-side dry run. Objects in a namespace that doesn't exist yet get no dry run, and are reported as `created`. Changes nothing. Requires permission to apply in every affected namespace.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ManifestRequest' } } } }
      responses:
        '200':
          description: What applying would do to each object. Nothing was changed.
          content: { application/json: { schema: { $ref: '#/components/schemas/ManifestResult' } } }
        default: { $ref: '#/components/responses/Error' }
  /clusters/{cluster}/manifests/apply:
    parameters: [*cluster]
    post:
      operationId: applyManifests
      tags: [Manifests]
      summary: Apply manifests
      description: Checks all manifests with a dry run, then applies them with server-side apply, ordered by kind. For a new environment, the Namespace and its RoleBindings are applied before the rest can be checked. Stops at the first failure without rolling back, and reports the outcome for each object. Safe to repeat.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ManifestRequest' } } } }
      responses:
        '200':
          description: "The outcome for each object. Check it, because a failure partway through also returns this status."
          content: { application/json: { schema: { $ref: '#/components/schemas/ManifestResult' } } }
        default: { $ref: '#/components/responses/Error' }
  /clusters/{cluster}/manifests/status:
    parameters: [*cluster]
    post:
      operationId: readManifestStatus
      tags: [Manifests]
      summary: Check whether objects are ready
      description: Returns the readiness of Kubernetes objects, such as whether a Deployment is available. Poll it after applying manifests.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [objects]
              properties:
                objects: { type: array, maxItems: 200, description: The Kubernetes objects to check., items: { $ref: '#/components/schemas/ObjectKey' } }
      responses:
        '200':
          description: Whether each of the requested objects is ready.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, description: The readiness of each requested object., items: { $ref: '#/components/schemas/ObjectReadiness' } }
        default: { $ref: '#/components/responses/Error' }
  /clusters/{cluster}/pipelines/lint:
    parameters: [*cluster]
    post:
      operationId: lintPipeline
      tags: [Pipelines]
      summary: Lint a pipeline
      description: Checks a WorkflowTemplate for problems that Argo or the backend would have with it. Does not apply it.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [manifest]
              properties:
                manifest: { type: object, additionalProperties: true, description: The complete WorkflowTemplate to check. }
                namespace: { type: string, maxLength: 63, description: The namespace in which the pipeline would be applied. Objects that it refers to are looked up there. Requires `agentworkload.pipeline.apply` in it. }
      responses:
        '200':
          description: "The errors and warnings that were found in the WorkflowTemplate, if any."
          content:
            application/json:
              schema:
                type: object
                required: [problems]
                properties:
                  problems: { type: array, description: The errors and warnings that the linter found., items: { $ref: '#/components/schemas/LintProblem' } }
        default: { $ref: '#/components/responses/Error' }
  /environments:
    get:
      operationId: listEnvironments
      tags: [Environments]
      summary: List environments
      description: Returns the environments that the caller may view. With many environments, use the filters or `limit`.
      parameters:
        - { name: cluster, in: query, allowReserved: true, description: Returns only results from the cluster with this name., schema: { type: string, maxLength: 63 } }
        - { name: namespace, in: query, allowReserved: true, description: Returns only results from this Kubernetes namespace., schema: { type: string, maxLength: 63 } }
        - { name: text, in: query, allowReserved: true, description: "Returns only environments that have each of these words in their title, namespace or cluster, or a pipeline that `GET /pipelines` finds with this `text`. Case and accents are ignored.", schema: { type: string, maxLength: 200 } }
        - { name: mayLaunch, in: query, allowReserved: true, description: "If true, returns only environments in which the caller may launch.", schema: { type: boolean } }
        - { name: mayStop, in: query, allowReserved: true, description: 'If true, returns only environments for which the caller may start an emergency stop.', schema: { type: boolean } }
        - { name: outdated, in: query, allowReserved: true, description: "If true, returns only environments with `outdated` or `outdatedPipelines`.", schema: { type: boolean } }
        - { name: limit, in: query, allowReserved: true, description: "The maximum number of environments. They are then sorted by title. Default: all environments.", schema: { type: integer, minimum: 1, maximum: 100 } }
        - { name: offset, in: query, allowReserved: true, description: "How many environments to skip. Used only with `limit`. Default: 0.", schema: { type: integer, minimum: 0 } }
      responses:
        '200':
          description: The environments that the caller may view.
          content:
            application/json:
              schema:
                type: object
                required: [items, incomplete]
                properties:
                  items: { type: array, description: The environments that the caller may view., items: { $ref: '#/components/schemas/Environment' } }
                  total: { type: integer, description: How many environments match the filters. Present only with `limit`. }
                  updates:
                    type: object
                    description: What is outdated in the environments that match the filters, on all pages. Present only with `outdated=true`.
                    required: [count, mayUpdate]
                    properties:
                      count: { type: integer, description: The number of outdated environments and pipelines. }
                      mayUpdate: { type: boolean, description: Whether the caller may change one of these environments. }
                  mayCreate: { type: boolean, description: False if the caller may not create an environment in any namespace. }
                  createRefusal: { type: string, description: 'Why the caller may not create an environment, and whom to ask. Set if `mayCreate` is false.' }
                  incomplete: { type: array, description: "The clusters and namespaces that the backend can't read at the moment, so their data may be missing or outdated.", items: { $ref: '#/components/schemas/Gap' } }
        default: { $ref: '#/components/responses/Error' }
  /environments/{cluster}/{namespace}:
    parameters: [*cluster, *namespace]
    get:
      operationId: getEnvironment
      tags: [Environments]
      summary: Get an environment
      description: Returns an environment's current state in the cluster. `form` is included only for callers who may change the environment.
      parameters:
        - { name: platformValues, in: query, description: "The IDs of those entries in `form.questions` whose values came from the platform. `form` then follows the platform's current values for them.", schema: { type: array, maxItems: 150, items: { type: string, maxLength: 8 } } }
      responses:
        '200':
          description: "The environment with its quotas, health checks and contents."
          content: { application/json: { schema: { $ref: '#/components/schemas/EnvironmentDetail' } } }
        default: { $ref: '#/components/responses/Error' }
    delete:
      operationId: deleteEnvironment
      tags: [Environments]
      summary: Remove an environment
      description: 'Removes an environment and everything in its namespace. Its runs are first stopped and archived, and get up to 2 minutes for their exit handlers and logs. Logs and artifacts are lost if the bucket is in the namespace (see `dataLoss` in a dry run). Returns immediately: repeat the call until `state` is `Removed`.'
      parameters:
        - { name: dryRun, in: query, allowReserved: true, description: 'If true, reports what would be removed, without removing anything.', schema: { type: boolean, default: false } }
      responses:
        '200':
          description: "The progress of the removal, or with a dry run, what would be deleted."
          content: { application/json: { schema: { $ref: '#/components/schemas/EnvironmentRemoval' } } }
        default: { $ref: '#/components/responses/Error' }
  /environments/{cluster}/{namespace}/prepare:
    parameters: [*cluster, *namespace]
    post:
      operationId: prepareEnvironment
      tags: [Environments]
      summary: Prepare an environment's storage again
      description: Reruns the Kubernetes Job that checks and prepares the environment's S3 bucket and database. Does not wait for the Job to finish.
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /environments/{cluster}/{namespace}/network-preview:
    parameters: [*cluster, *namespace]
    post:
      operationId: previewEnvironmentNetwork
      tags: [Environments]
      summary: Preview network rules
      description: Checks the values of a new or existing environment before you apply them. Warns about service endpoints that its NetworkPolicies would block or leave open to the internet, and says which set of policies it would get. Changes nothing, and contacts none of the endpoints.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [values]
              additionalProperties: false
              properties:
                values: { type: object, additionalProperties: true, description: "The settings of the environment to preview, such as `allowedHosts` or `proxyUrl`, named as in the values of the `pipeline-environment` software template. Omitted settings default to the cluster's values in `agentWorkloads.provisioning.sharedServices`." }
      responses:
        '200':
          description: "The network settings that the environment would get, with warnings about them."
          content: { application/json: { schema: { $ref: '#/components/schemas/NetworkPreview' } } }
        default: { $ref: '#/components/responses/Error' }
  /environments/{cluster}/{namespace}/trial:
    parameters: [*cluster, *namespace]
    get:
      operationId: getEnvironmentTrial
      tags: [Environments]
      summary: Get the latest trial run
      description: "Returns the result of the environment's latest trial run, a small Workflow that tests its services and network isolation, together with checks of its current NetworkPolicies."
      responses:
        '200':
          description: The state and results of the environment's latest trial run.
          content: { application/json: { schema: { $ref: '#/components/schemas/EnvironmentTrial' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: startEnvironmentTrial
      tags: [Environments]
      summary: Start a trial run
      description: Starts a trial run (a small Workflow) that tests the environment's services and network isolation, replacing one that is still running. Returns immediately, so poll while `state` is `Running`. Returns 409 during an emergency stop.
      responses:
        '200':
          description: "The state of the trial run that was started. Poll `getEnvironmentTrial` for its results."
          content: { application/json: { schema: { $ref: '#/components/schemas/EnvironmentTrial' } } }
        default: { $ref: '#/components/responses/Error' }
  /workloads:
    get:
      operationId: listWorkloads
      tags: [Workloads]
      summary: List workloads
      description: Returns the workloads that are in the clusters, or with `archived=true` the finished ones in the archive. Includes only those that the caller may read.
      parameters:
        - { name: cluster, in: query, allowReserved: true, description: Returns only results from the cluster with this name., schema: { type: string, maxLength: 63 } }
        - { name: namespace, in: query, allowReserved: true, description: Returns only results from this Kubernetes namespace., schema: { type: string, maxLength: 63 } }
        - { name: state, in: query, allowReserved: true, explode: true, description: Returns only workloads in one of these states., schema: { type: array, maxItems: 6, items: { $ref: '#/components/schemas/WorkloadState' } } }
        - { name: phase, in: query, allowReserved: true, explode: true, description: 'Returns only workloads in one of these phases. Unlike in the `state` filter, `Failed` includes rejected runs.', schema: { type: array, maxItems: 5, items: { $ref: '#/components/schemas/Phase' } } }
        - { name: shown, in: query, allowReserved: true, explode: true, description: 'Returns only workloads with one of these statuses, as the UI displays them. They are more detailed than those of the `state` filter, and include `Retrying`, `Blocked` and `Stopped`.', schema: { type: array, maxItems: 11, items: { $ref: '#/components/schemas/ShownState' } } }
        - { name: wait, in: query, allowReserved: true, description: 'Returns only workloads that Argo holds back in this way, as in their `wait.state`. `None` leaves out both kinds.', schema: { type: string, enum: [None, Queued, Paused] } }
        - { name: owner, in: query, allowReserved: true, description: Returns only workloads owned by the user or group with this entity ref., schema: { type: string, maxLength: 253 } }
        - { name: requester, in: query, allowReserved: true, description: Returns only workloads whose latest attempt was started by the user with this entity ref., schema: { type: string, maxLength: 253 } }
        - { name: pipeline, in: query, allowReserved: true, description: Returns only results for the pipeline with this name., schema: { type: string, maxLength: 253 } }
        - { name: schedule, in: query, allowReserved: true, description: Returns only workloads launched by the schedule with this name. Use it with `cluster` and `namespace`., schema: { type: string, maxLength: 63 } }
        - { name: cronWorkflow, in: query, allowReserved: true, description: Returns only runs started by the Argo CronWorkflow with this name. Use it with `cluster` and `namespace`., schema: { type: string, maxLength: 63 } }
        - { name: gateless, in: query, allowReserved: true, description: 'If true, returns only runs that started outside Backstage and have reached no gate. If false, leaves them out.', schema: { type: boolean } }
        - { name: kubernetesId, in: query, allowReserved: true, description: 'Returns only workloads whose Argo Workflow has this value in the label `backstage.io/kubernetes-id`. To find all runs that have ended, use it with `archived`.', schema: { type: string, maxLength: 253 } }
        - { name: target, in: query, allowReserved: true, description: Returns only workloads that work on the catalog entity with this ref., schema: { type: string, maxLength: 253 } }
        - { name: createdSince, in: query, allowReserved: true, description: Returns only workloads created at or after this time., schema: { type: string, format: date-time } }
        - { name: createdUntil, in: query, allowReserved: true, description: Returns only workloads created at or before this time., schema: { type: string, format: date-time } }
        - { name: sinceCreation, in: query, description: 'Leaves out the runs of a deleted schedule, CronWorkflow, pipeline or environment that had the name in this query. It needs `cluster` and `namespace`.', schema: { type: boolean } }
        - { name: beganSince, in: query, allowReserved: true, description: Returns only workloads whose `beganAt` is at or after this time., schema: { type: string, format: date-time } }
        - { name: beganUntil, in: query, allowReserved: true, description: Returns only workloads whose `beganAt` is at or before this time., schema: { type: string, format: date-time } }
        - { name: finishedSince, in: query, allowReserved: true, description: Returns only workloads that have finished since this time., schema: { type: string, format: date-time } }
        - { name: mine, in: query, allowReserved: true, description: 'If true, returns only workloads whose latest attempt the caller started, or that the caller or one of their groups owns.', schema: { type: boolean } }
        - { name: startedByMe, in: query, allowReserved: true, description: "If true, returns only workloads whose latest attempt the caller started, and runs that they submitted in Argo, according to its labels.", schema: { type: boolean } }
        - { name: waitingForMe, in: query, allowReserved: true, description: "If true, returns only workloads with a waiting gate that the caller can decide. If false, only those with a waiting gate that the caller can't decide.", schema: { type: boolean } }
        - { name: q, in: query, allowReserved: true, description: "Returns only workloads of which one attempt matches every word: their name, objective, pipeline or scheduled time contains it, or they have an Argo Workflow or a pod with this name. With `waitingForMe`, a word also matches a waiting gate's name or values, the requester or the target. The eighth word and all after it count as one phrase. The scheduled time is in the run's `timeZone`, such as `2027-01-06 02:00 Europe/Berlin`. `workflow/NAME` finds the run of exactly that Workflow. With the permission `agentworkload.artifact.read`, it also searches the Workflow's title, and the parameter values of up to 200 characters in which nothing is masked. `name=value` and `name: value` match that parameter with that whole value or its first words. Right after an upgrade, a search can answer 503 until the backend has indexed the attempts that version 0.7 or earlier archived.", schema: { type: string, maxLength: 200 } }
        - { name: withParameters, in: query, allowReserved: true, description: 'If true, the workloads of connected namespaces have their `parameters`.', schema: { type: boolean } }
        - { name: sort, in: query, allowReserved: true, description: 'The field to sort by. A leading `-` sorts in descending order. With `-began`, the workload whose latest attempt began last comes first.', schema: { type: string, enum: [created, -created, began, -began, name, -name, owner, -owner, pipeline, -pipeline, state, -state, deadline, -deadline], default: -created } }
        - { name: cursor, in: query, allowReserved: true, description: The `nextCursor` of the previous page. Omit it to get the first page., schema: { type: string, maxLength: 1024 } }
        - { name: limit, in: query, allowReserved: true, description: The maximum number of items on a page., schema: { type: integer, minimum: 1, maximum: 100, default: 25 } }
        - { name: archived, in: query, allowReserved: true, description: 'If true, lists the archived workloads whose latest attempt has finished, including deleted ones, instead of the workloads in the clusters.', schema: { type: boolean, default: false } }
        - { name: groupBatches, in: query, allowReserved: true, description: 'If true, lists only one workload of each batch (a set of workloads that run one pipeline for many catalog entities), so that a UI can show the batch as one row. `batches` and `total` in the response still count all workloads.', schema: { type: boolean } }
        - { name: groupCronWorkflows, in: query, allowReserved: true, description: 'If true, lists only the newest matching run of each Argo CronWorkflow, with `cronRuns`. Runs that wait at a gate are still listed one by one, and `total` and `counts` still count all workloads. Ignored with `archived`.', schema: { type: boolean } }
        - { name: maxTotal, in: query, allowReserved: true, description: 'With `archived`, stops counting the matches at this number, which keeps the request fast in a large archive. Paging still reaches every match. By default, `total` is exact.', schema: { type: integer, minimum: 1, maximum: 1000000 } }
      responses:
        '200':
          description: "One page of the matching workloads, with totals."
          content:
            application/json:
              schema: { $ref: '#/components/schemas/WorkloadPage' }
              example:
                items:
                  - cluster: production
                    namespace: research
                    name: price-check-4d7a1
                    uid: 0c6f8d14-2b7e-4a95-b3c1-6e9f2a7d5081
                    objective: Compare the prices of the plans
                    requester: user:default/ada
                    pipeline:
                      name: price-check
                      kind: WorkflowTemplate
                    phase: Running
                    state: Running
                    attempt: 1
                    createdAt: '2026-12-01T09:00:00Z'
                    beganAt: '2026-12-01T09:00:00Z'
                    gates: []
                    archived: false
                total: 1
                counts:
                  waitingForMe: 0
                  waiting: 0
                  running: 1
                  failed24h: 0
                  failures24h: 0
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: createWorkload
      tags: [Workloads]
      summary: Launch a workload
      description: Creates an `AgentWorkload` that runs a pipeline, with the caller as its requester. Requires a user with `agentworkload.create` in the namespace, who is among the pipeline's `launchers`. A service can launch a connected template whose entry in app-config lists it, and its run has no known requester.
      parameters:
        - { name: Idempotency-Key, in: header, description: 'A unique value, such as a UUID, that makes the call safe to retry. The same user and key get the original workload, also after the cleanup has removed it, until somebody deletes it or the archive is pruned. Without a key, every call launches a new one.', schema: { type: string, minLength: 8, maxLength: 128 } }
        - { name: dryRun, in: query, allowReserved: true, description: 'If true, runs the checks of the backend and of Kubernetes, and returns a preview without creating anything. Failed checks are listed in `problems`, with status 200.', schema: { type: boolean, default: false } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/WorkloadLaunch' }
            example:
              cluster: production
              namespace: research
              pipeline:
                name: price-check
              objective: Compare the prices of the plans
              targetUrls:
                - https://example.com/pricing
              approval:
                mode: Manual
                approvers:
                  - group:default/approvers
              timeouts:
                suspendGate: 86400
      responses:
        '200':
          description: The result of a dry run. Nothing was created.
          content: { application/json: { schema: { $ref: '#/components/schemas/LaunchPreview' } } }
        '201':
          description: The workload that this call created, or an earlier call with the same idempotency key.
          content: { application/json: { schema: { $ref: '#/components/schemas/WorkloadDetail' } } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/by-entity:
    get:
      operationId: listEntityWorkloads
      tags: [Workloads]
      summary: List the latest workloads of a catalog entity
      description: Returns the workloads that the entity owns, requested or is the target of, those with its label, and those of its environments and pipelines. Workloads that wait for the caller come first, then other waiting ones, then the newest. Includes only what the caller may read.
      parameters:
        - { name: entityRef, in: query, required: true, allowReserved: true, description: 'The full ref of the entity, such as `component:default/shop`.', schema: { type: string, minLength: 1, maxLength: 1000 } }
        - { name: kubernetesId, in: query, allowReserved: true, description: "Adds the workloads whose Argo Workflow has this value in the label `backstage.io/kubernetes-id`.", schema: { type: string, maxLength: 1000 } }
        - { name: kubernetesNamespace, in: query, allowReserved: true, description: "Limits `kubernetesId` to this namespace.", schema: { type: string, maxLength: 1000 } }
        - { name: cluster, in: query, allowReserved: true, description: "For the entity of an environment or pipeline, its cluster. With `namespace`, it replaces the search by `entityRef`.", schema: { type: string, maxLength: 63 } }
        - { name: namespace, in: query, allowReserved: true, description: "For the entity of an environment or pipeline, its namespace.", schema: { type: string, maxLength: 63 } }
        - { name: pipeline, in: query, allowReserved: true, description: "For the entity of a pipeline, the name of its template.", schema: { type: string, maxLength: 253 } }
        - { name: limit, in: query, allowReserved: true, description: "The maximum number of workloads. Default: 5.", schema: { type: integer, minimum: 1, maximum: 50 } }
      responses:
        '200':
          description: The entity's latest workloads, and what the caller can launch for it.
          content: { application/json: { schema: { $ref: '#/components/schemas/EntityWorkloads' } } }
        default: { $ref: '#/components/responses/Error' }

  /workloads/filters:
    get:
      operationId: listWorkloadFilters
      tags: [Workloads]
      summary: List filter values
      description: Returns the clusters, namespaces, owners and pipelines of all workloads that the caller may read, for use as list filters.
      parameters:
        - { name: archived, in: query, allowReserved: true, description: 'If true, takes the values from the archive instead of the workloads in the clusters.', schema: { type: boolean, default: false } }
        - { name: text, in: query, allowReserved: true, description: "Returns only values that contain each of these words. A pipeline's title counts too, and an exact match comes first. Case and accents are ignored.", schema: { type: string, maxLength: 200 } }
        - { name: limit, in: query, allowReserved: true, description: "The maximum number of values in each list.", schema: { type: integer, minimum: 1, maximum: 500, default: 500 } }
      responses:
        '200':
          description: "The clusters, namespaces, owners and pipelines by which the list of workloads can be filtered."
          content: { application/json: { schema: { $ref: '#/components/schemas/WorkloadFilters' } } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}:
    parameters:
      - *cluster
      - *namespace
      - &workloadName { name: name, in: path, required: true, description: The Kubernetes resource name of the workload., schema: { type: string, maxLength: 253 } }
      - &workloadUid { name: uid, in: query, allowReserved: true, description: 'The UID of the workload, to select it among workloads that have had the same name. Default: the newest one with this name.', schema: { type: string, maxLength: 64 } }
    get:
      operationId: getWorkload
      tags: [Workloads]
      summary: Get a workload
      description: Returns a workload from its cluster. If it was deleted, returns its latest attempt from the archive.
      parameters:
        - { name: attempt, in: query, allowReserved: true, description: 'The number of an earlier attempt to return, with the spec and gates that it had. Default: the latest attempt.', schema: { type: integer, minimum: 1, maximum: 1001 } }
      responses:
        '200':
          description: "The workload with its spec, conditions, attempts and gates."
          content: { application/json: { schema: { $ref: '#/components/schemas/WorkloadDetail' } } }
        default: { $ref: '#/components/responses/Error' }
    delete:
      operationId: deleteWorkload
      tags: [Workloads]
      summary: Delete a workload
      description: Deletes a workload from its cluster, which terminates its run, unless the run started outside Backstage. The workload stays for up to 2 minutes, until Argo has stored the logs of its running steps. Its attempts stay in the archive, and their `dataLoss` says beforehand which logs and files don't. For a request, this revokes the approval, even if the workload has already been removed from the cluster.
      parameters:
        - { name: uid, in: query, allowReserved: true, required: true, description: The UID of the workload to delete. Prevents deleting a newer workload with the same name., schema: { type: string, maxLength: 64 } }
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/run-again:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid]
    get:
      operationId: previewRunAgain
      tags: [Workloads]
      summary: Preview a rerun
      description: Says what to check before the caller runs a workload again with the same values. It needs the same permission as `runAgain`, and changes nothing. The workload's `controls.refusals` says whether it can run again.
      responses:
        '200':
          description: What to check before the rerun.
          content: { application/json: { schema: { $ref: '#/components/schemas/RunAgainPreview' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: runAgain
      tags: [Workloads]
      summary: Run a workload again
      description: Starts a new attempt, with the caller as its requester. Its gates need new approvals. Unless a value changes, those who chose the values still can't approve it. Repeating the same request does not start a further attempt. For a failed outside run, one of the namespace's `operators` gets a new run with the same values instead, as from `argo resubmit`. Returns 409 for approval requests, for outside runs in a namespace without `operators`, and while the current attempt can still continue.
      parameters:
        - { name: Idempotency-Key, in: header, description: 'Only for an outside run. The same user and key get the original run. Without a key, each failed attempt can run again only once.', schema: { type: string, minLength: 8, maxLength: 128 } }
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/RunAgainRequest' } } } }
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/retry:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid]
    get:
      operationId: previewRetry
      tags: [Workloads]
      summary: Preview a retry
      description: Says what a retry by the caller would run and who would have to approve it, or why it would be refused. It needs the same permission as `retryRun`, and changes nothing.
      responses:
        '200':
          description: What a retry would do.
          content: { application/json: { schema: { $ref: '#/components/schemas/RetryPreview' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: retryRun
      tags: [Workloads]
      summary: Retry a run from its failed steps
      description: Resets the failed steps of a run that Backstage launched in a connected namespace. The same Workflow continues as the next attempt, with the caller as its requester. Whoever chose the run's values still can't approve it. It first waits at a start gate if any of its gates was approved or answered, or if a `beforeStart` rule matches. Repeating the same request does not start a further attempt. One of the namespace's `operators` can also retry a failed outside run, unless it has reached a gate or would need an approval before its start. Returns 409 if the run can't be retried.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/RetryRequest' } } } }
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/stop:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid]
    post:
      operationId: stopRun
      tags: [Workloads]
      summary: Stop a workload
      description: Stops the running attempt. Its gates can no longer be approved.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/StopRequest' }
            example:
              attempt: 1
              strategy: Stop
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/attempts/{attempt}:
    parameters:
      - *cluster
      - *namespace
      - *workloadName
      - *workloadUid
      - &attempt { name: attempt, in: path, required: true, description: "The number of the workload's attempt, starting at 1. Each rerun is a new attempt.", schema: { type: integer, minimum: 1, maximum: 1001 } }
    get:
      operationId: getAttempt
      tags: [Attempts]
      summary: Get an attempt's steps
      description: Returns the graph of the attempt's steps, including those that haven't started. It comes from the archive once Argo has removed the Workflow.
      responses:
        '200':
          description: "The attempt, with the graph of its steps."
          content: { application/json: { schema: { $ref: '#/components/schemas/Attempt' } } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/artifacts:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid, *attempt]
    get:
      operationId: listArtifacts
      tags: [Attempts]
      summary: List artifacts
      description: Lists the files that the attempt's steps stored. Each `.tgz` archive is followed by the files in it. A request unpacks archives from the last step backwards, until it has reached 40 archives, 32 MiB or 1,000 files.
      parameters:
        - { name: nodeId, in: query, allowReserved: true, description: Lists only the files of the step with this Argo node ID., schema: { type: string, maxLength: 253 } }
        - { name: artifact, in: query, allowReserved: true, description: Lists only the files of the output artifacts with this name., schema: { type: string, maxLength: 253 } }
        - { name: unpack, in: query, allowReserved: true, description: 'If false, lists archives without the files in them, which is faster.', schema: { type: boolean, default: true } }
      responses:
        '200':
          description: "The files that the attempt's steps stored, without their content."
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, description: The stored files of all steps., items: { $ref: '#/components/schemas/Artifact' } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/nodes/{nodeId}/artifacts/{artifact}:
    parameters:
      - *cluster
      - *namespace
      - *workloadName
      - *workloadUid
      - *attempt
      - { name: nodeId, in: path, required: true, description: 'The Argo node ID of the step, which identifies it within its run.', schema: { type: string, maxLength: 253 } }
      - { name: artifact, in: path, required: true, description: The name of the step's output artifact in Argo., schema: { type: string, maxLength: 253 } }
    get:
      operationId: readArtifact
      tags: [Attempts]
      summary: Download an artifact
      description: Streams one file that a step stored. Supports the `Range` header. HTML is served as plain text, so that browsers don't run it.
      parameters:
        - { name: file, in: query, allowReserved: true, description: 'The path of a file inside a directory artifact or an archive, as in `file` in the list of artifacts.', schema: { type: string, maxLength: 512 } }
        - { name: download, in: query, allowReserved: true, description: 'If true, tells the browser to save the response as a file instead of displaying it.', schema: { type: boolean, default: false } }
        - { name: masked, in: query, allowReserved: true, description: "If true, masks the secrets in a text as in the run's logs. Fails for files above 8 MiB, and for those with secrets that aren't UTF-8. Otherwise the file is exact.", schema: { type: boolean, default: false } }
      responses:
        '200': { description: The whole content of the file., content: { '*/*': { schema: { type: string, format: binary } } } }
        '206': { description: The part of the file that the `Range` header selects., content: { '*/*': { schema: { type: string, format: binary } } } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/gates/{nodeId}:
    parameters:
      - *cluster
      - *namespace
      - *workloadName
      - *workloadUid
      - *attempt
      - &gateNodeId { name: nodeId, in: path, required: true, description: 'The Argo node ID of the gate, which identifies it within its run.', schema: { type: string, maxLength: 253 } }
    get:
      operationId: getGate
      tags: [Gates]
      summary: Get a gate
      description: "Returns what an approver needs to decide: the proposal, the policy's verdict on each action, what earlier attempts did, and what an approval would run. Requires `agentworkload.read` and `agentworkload.artifact.read`."
      responses:
        '200':
          description: "The gate with its proposal, the policy's verdicts and the decisions so far."
          content: { application/json: { schema: { $ref: '#/components/schemas/GateDossier' } } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/gates/{nodeId}/attestation:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid, *attempt, *gateNodeId]
    get:
      operationId: getAttestation
      tags: [Gates]
      summary: Get a gate's signed record
      description: Returns signed proof of what happened at a decided or cancelled gate, as a Sigstore bundle. Returns 409 if the gate is still waiting, or if the backend can't prove what the approvers saw and decided. Returns 503 if signing isn't configured.
      responses:
        '200':
          description: "The gate's signed record, as a Sigstore bundle."
          content: { application/json: { schema: { $ref: '#/components/schemas/SignedRecord' } } }
        default: { $ref: '#/components/responses/Error' }
  /signing-keys:
    get:
      operationId: listSigningKeys
      tags: [Gates]
      summary: List signing keys
      description: Returns the public keys that verify the signed records of gates. The list is empty if signing isn't configured.
      responses:
        '200':
          description: The public keys that verify signed records.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, description: 'The public keys, starting with the current one.', items: { $ref: '#/components/schemas/SigningKey' } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/events:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid, *attempt]
    get:
      operationId: listEvents
      tags: [Attempts]
      summary: List Kubernetes events
      description: Returns the events that Kubernetes and Argo reported for the attempt. Clusters usually delete events after an hour.
      responses:
        '200':
          description: The Kubernetes events of the attempt that the cluster still has.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, maxItems: 500, description: "The attempt's events, newest first.", items: { $ref: '#/components/schemas/RunEvent' } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/nodes/{nodeId}/log:
    parameters:
      - *cluster
      - *namespace
      - *workloadName
      - *workloadUid
      - *attempt
      - { name: nodeId, in: path, required: true, description: "The Argo node ID of a step, or of one of its tries. A retried step's ID selects its last try.", schema: { type: string, maxLength: 253 } }
    get:
      operationId: readLog
      tags: [Attempts]
      summary: Stream a step's log
      description: Streams a step's log from its pod, or from Argo's log archive. Known secrets and common token formats are masked, and very long lines are truncated. Lines that start with `[portal:` are notes added by the backend. Without `follow`, the response is compressed if the client accepts that.
      parameters:
        - { name: container, in: query, allowReserved: true, description: The container of the step's pod whose log to read., schema: { type: string, maxLength: 63, default: main } }
        - { name: follow, in: query, allowReserved: true, description: 'If true, keeps streaming new lines until the step ends. The connection is closed after 10 minutes without output.', schema: { type: boolean, default: false } }
        - { name: tail, in: query, allowReserved: true, description: 'Returns only this many lines from the end of the log, and at most 8 MiB of an archived log.', schema: { type: integer, minimum: 1, maximum: 100000 } }
        - { name: shorten, in: query, allowReserved: true, description: 'If true, returns only the last 4 MiB of an archived log over 20 MB, after a line that starts with `[portal: earlier lines are left out`. Ignored with `tail`.', schema: { type: boolean, default: false } }
        - { name: download, in: query, allowReserved: true, description: 'If true, tells the browser to save the response as a file instead of displaying it.', schema: { type: boolean, default: false } }
      responses:
        '200': { description: The log as plain text., content: { text/plain: { schema: { type: string } } } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/proposals/{digest}:
    parameters:
      - *cluster
      - *namespace
      - *workloadName
      - *workloadUid
      - *attempt
      - { name: digest, in: path, required: true, description: The `proposalDigest` of the gate whose proposal to return., schema: { type: string, pattern: "^sha256:[0-9a-f]{64}$" } }
    get:
      operationId: getProposal
      tags: [Gates]
      summary: Get a proposal
      description: Returns the actions that the agent proposed at a gate. The content is checked against the digest, so it is the same as when the gate opened.
      responses:
        '200':
          description: "The proposal, as it was when the gate opened."
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Proposal' }
              example:
                summary: One order was charged twice.
                confidence: 0.97
                actions:
                  - id: refund-1
                    title: Refund order 1042
                    kind: refund
                    parameters:
                      order: 1042
                      amount: 19.5
                      currency: EUR
                    destructive: true
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/results:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid, *attempt]
    get:
      operationId: listResults
      tags: [Attempts]
      summary: List the results of actions
      description: Returns which actions the attempt's steps report as done or failed, and the results of the actions that the backend ran itself.
      responses:
        '200':
          description: The actions that the attempt's steps report as done or failed.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, description: The results that steps reported and those of the actions that the backend ran., items: { $ref: '#/components/schemas/StepResult' } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/decisions:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid, *gateNodeId]
    post:
      operationId: decideGate
      tags: [Gates]
      summary: Approve, reject or assign a gate
      description: Records the caller's decision at a waiting gate. The caller must be one of its approvers, and have `agentworkload.gate.decide`. Service tokens and on-behalf-of tokens are refused.
      parameters:
        - { name: Idempotency-Key, in: header, required: true, description: 'A unique value, such as a UUID, that makes the call safe to retry. The same user, gate and key get the decision that was already recorded.', schema: { type: string, minLength: 8, maxLength: 128 } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/DecisionRequest' }
            example:
              decision: approve
              evidenceDigest: sha256:5d1f7a3c9e0b48265d1f7a3c9e0b4826c4a8e2f60b7d9135c4a8e2f60b7d9135
              comment: The second refund was already paid.
              selection:
                excluded:
                  - refund-2
      responses:
        '201':
          description: The decision that this call recorded, or an earlier call with the same idempotency key.
          content: { application/json: { schema: { $ref: '#/components/schemas/Decision' } } }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/reminders:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid, *gateNodeId]
    post:
      operationId: remindApprovers
      tags: [Gates]
      summary: Remind a gate's approvers
      description: Notifies the approvers of a waiting gate again. Only the run's requester can do this, at most once an hour.
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/continuations:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid, *gateNodeId]
    post:
      operationId: continueActions
      tags: [Gates]
      summary: Continue paused actions
      description: "Resumes the approved actions of a gate that the backend runs itself, such as software templates, after a restart or a failed action paused them. They run with the permissions of the caller, who must be one of the gate's approvers."
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /approvals:
    post:
      operationId: requestApproval
      tags: [Approval requests]
      summary: Request approval
      description: Asks approvers or the policy to approve a list of actions. Poll `GET /approvals/{id}` or set `webhook` to get the decision. A service must be listed in `agentWorkloads.approvals.services`. Returns 429 if the caller has too many open requests.
      parameters:
        - { name: dryRun, in: query, description: 'If true, runs the same checks as a real call, but creates no request and notifies nobody. Check `problems` even if the status is 200.', schema: { type: boolean, default: false } }
        - { name: Idempotency-Key, in: header, description: 'A unique value that makes the call safe to retry. The same caller and key get the existing request, or 409 if the content differs. Without a key, every call creates a new request.', schema: { type: string, minLength: 1, maxLength: 128 } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/ApprovalRequest' }
            example:
              title: Deploy shop 2.4.0 to production
              actions:
                - id: deploy
                  title: Deploy shop 2.4.0
                  parameters:
                    version: 2.4.0
              approvers:
                - group:default/approvers
              timeout: 3600
      responses:
        '200':
          description: The result of a dry run. Nothing was created.
          content: { application/json: { schema: { $ref: '#/components/schemas/LaunchPreview' } } }
        '201':
          description: The request that this call created, or an earlier call with the same idempotency key.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ApprovalReceipt' }
              example:
                id: approval-3f9c2a71d04be856
                url: https://backstage.example.com/agent-workloads/production/approvals/approval-3f9c2a71d04be856/gate?attempt=1&uid=7b1e4c52-9a3d-4f60-8c27-d5e0a1b94f38
                workload:
                  cluster: production
                  namespace: approvals
                  name: approval-3f9c2a71d04be856
                  uid: 7b1e4c52-9a3d-4f60-8c27-d5e0a1b94f38
                isNew: true
                warnings: []
        default: { $ref: '#/components/responses/Error' }
  /approvals/{id}:
    parameters:
      - { name: id, in: path, required: true, description: The `id` that was returned when the approval request was created., schema: { type: string, maxLength: 253 } }
    get:
      operationId: getApproval
      tags: [Approval requests]
      summary: Get the decision on a request
      description: Returns the state of an approval request. Check `mayProceed` before you act, because `state` is also `Approved` if approvers edited or excluded actions, if an action that the backend runs has not succeeded, or while an emergency stop holds the approval.
      parameters:
        - { name: wait, in: query, description: How many seconds to wait for the final decision before responding (long polling). Values above 25 count as 25. Repeat the call until `isEnded` or `mayProceed` is true., schema: { type: integer, minimum: 0 } }
      responses:
        '200': &approval
          description: "The state of the approval request, and the decision if there is one."
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Approval' }
              example:
                id: approval-3f9c2a71d04be856
                url: https://backstage.example.com/agent-workloads/production/approvals/approval-3f9c2a71d04be856/gate?attempt=1&uid=7b1e4c52-9a3d-4f60-8c27-d5e0a1b94f38
                workload:
                  cluster: production
                  namespace: approvals
                  name: approval-3f9c2a71d04be856
                  uid: 7b1e4c52-9a3d-4f60-8c27-d5e0a1b94f38
                title: Deploy shop 2.4.0 to production
                state: Approved
                message: Approved by user:default/grace
                mayProceed: true
                isStopped: false
                isEnded: true
                by:
                  - user:default/grace
                comments: []
                actions:
                  - id: deploy
                    title: Deploy shop 2.4.0
                    parameters:
                      version: 2.4.0
                    isEdited: false
                excluded: []
                answers: {}
        default: { $ref: '#/components/responses/Error' }
    delete:
      operationId: withdrawApproval
      tags: [Approval requests]
      summary: Withdraw a request
      description: Withdraws an approval request, and returns its state. If it had already ended, or `mayProceed` was true, nothing changes. `isStopped` is true only if this or an earlier call withdrew it, or it was stopped otherwise. A service can withdraw only its own requests. A user must be the requester, or have `agentworkload.stop`.
      responses:
        '200': *approval
        default: { $ref: '#/components/responses/Error' }
  /workloads/{cluster}/{namespace}/{name}/approval:
    parameters: [*cluster, *namespace, *workloadName, *workloadUid]
    get:
      operationId: getWorkloadApproval
      tags: [Approval requests]
      summary: Get the decision on a request by its workload
      description: 'Returns the state of an approval request that was made by creating an `AgentWorkload`, for example with `kubectl`, instead of with `POST /approvals`. It reports the decision at the first gate of the first attempt, combined with any other gates that show the same proposal.'
      responses:
        '200': *approval
        default: { $ref: '#/components/responses/Error' }
  /jobs:
    get:
      operationId: listJobs
      tags: [Schedules]
      summary: List jobs
      description: Returns the schedules and CronWorkflows that the caller may read, each with its state. Those that start no runs come first, then those that are stuck or failing, and then those with missing times. Each group is sorted by name.
      parameters:
        - { name: includeTemplates, in: query, allowReserved: true, description: 'If true, also returns the jobs without a schedule, whose runs start by events or with `argo submit`.', schema: { type: boolean, default: false } }
        - { name: pipeline, in: query, allowReserved: true, description: Returns only results for the pipeline with this name., schema: { type: string, maxLength: 253 } }
        - { name: cluster, in: query, allowReserved: true, description: Returns only results from the cluster with this name., schema: { type: string, maxLength: 63 } }
        - { name: namespace, in: query, allowReserved: true, description: Returns only results from this Kubernetes namespace., schema: { type: string, maxLength: 63 } }
        - { name: q, in: query, allowReserved: true, description: 'Returns only results whose name, title, namespace or pipeline contain each word of this text.', schema: { type: string, maxLength: 200 } }
        - { name: cursor, in: query, allowReserved: true, description: The `nextCursor` of the previous page. Omit it to get the first page., schema: { type: string, maxLength: 1024 } }
        - { name: limit, in: query, allowReserved: true, description: The maximum number of items on a page., schema: { type: integer, minimum: 1, maximum: 100, default: 25 } }
      responses:
        '200':
          description: One page of the jobs that the caller may read.
          content: { application/json: { schema: { $ref: '#/components/schemas/JobPage' } } }
        default: { $ref: '#/components/responses/Error' }

  /jobs/{cluster}/{namespace}/{kind}/{name}:
    parameters:
      - *cluster
      - *namespace
      - &jobKind { name: kind, in: path, required: true, description: What starts the job's runs., schema: { $ref: '#/components/schemas/JobKind' } }
      - &jobName { name: name, in: path, required: true, description: "The name of the CronWorkflow or schedule, or the pipeline name of a template's runs.", schema: { type: string, maxLength: 253 } }
    get:
      operationId: getJob
      tags: [Schedules]
      summary: Get a job
      description: Returns a job with its state. Templates are jobs only in connected namespaces with `showAllRuns`.
      responses:
        '200':
          description: The job, with its state and next times.
          content: { application/json: { schema: { $ref: '#/components/schemas/Job' } } }
        default: { $ref: '#/components/responses/Error' }

  /jobs/{cluster}/{namespace}/{kind}/{name}/times:
    parameters: [*cluster, *namespace, *jobKind, *jobName]
    get:
      operationId: listJobTimes
      tags: [Schedules]
      summary: List a job's scheduled times
      description: Returns the past times of a job's schedule, and what became of each. Results are kept for 100 days. Returns 400 if the range has more than 1,000 times.
      parameters:
        - { name: from, in: query, allowReserved: true, description: "The start of the range, inclusive. By default, it is 30 days ago, and the times before the job's creation are left out unless they have a run.", schema: { type: string, format: date-time } }
        - { name: until, in: query, allowReserved: true, description: 'The end of the range, inclusive. By default, it is now.', schema: { type: string, format: date-time } }
      responses:
        '200':
          description: The times in the range.
          content: { application/json: { schema: { $ref: '#/components/schemas/JobTimeList' } } }
        default: { $ref: '#/components/responses/Error' }

  /jobs/{cluster}/{namespace}/{kind}/{name}/dismissals:
    parameters: [*cluster, *namespace, *jobKind, *jobName]
    post:
      operationId: dismissJobFailures
      tags: [Schedules]
      summary: Dismiss missing times or failed runs
      description: Marks work that wasn't done as no longer needed. The caller must be among the namespace's `operators`, or for a schedule somebody who may run it.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/JobDismissal' } } } }
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }

  /cron-workflows:
    get:
      operationId: listCronWorkflows
      tags: [Schedules]
      summary: List CronWorkflows
      description: Returns the Argo CronWorkflows of connected namespaces with `showAllRuns`, if the caller may read their runs. They have the order of `listJobs`.
      parameters:
        - { name: pipeline, in: query, allowReserved: true, description: Returns only results for the pipeline with this name., schema: { type: string, maxLength: 253 } }
        - { name: cluster, in: query, allowReserved: true, description: Returns only results from the cluster with this name., schema: { type: string, maxLength: 63 } }
        - { name: namespace, in: query, allowReserved: true, description: Returns only results from this Kubernetes namespace., schema: { type: string, maxLength: 63 } }
        - { name: q, in: query, allowReserved: true, description: 'Returns only results whose name, namespace or pipeline contain each word of this text.', schema: { type: string, maxLength: 200 } }
        - { name: cursor, in: query, allowReserved: true, description: The `nextCursor` of the previous page. Omit it to get the first page., schema: { type: string, maxLength: 1024 } }
        - { name: limit, in: query, allowReserved: true, description: The maximum number of items on a page., schema: { type: integer, minimum: 1, maximum: 100, default: 25 } }
      responses:
        '200':
          description: One page of the CronWorkflows that the caller may read.
          content: { application/json: { schema: { $ref: '#/components/schemas/CronWorkflowPage' } } }
        default: { $ref: '#/components/responses/Error' }
  /cron-workflows/{cluster}/{namespace}/{name}/runs:
    parameters:
      - *cluster
      - *namespace
      - &cronWorkflowName { name: name, in: path, required: true, description: The Kubernetes resource name of the CronWorkflow., schema: { type: string, maxLength: 253 } }
    post:
      operationId: runCronWorkflow
      tags: [Schedules]
      summary: Run a CronWorkflow now
      description: Starts a run of the CronWorkflow, as `argo submit --from` does. The caller must be among the namespace's `operators`. Returns 409 if the run would need an approval before its start, if a template's `launchers` exclude the caller, or beside an active run under `Forbid` or `Replace`.
      parameters:
        - { name: Idempotency-Key, in: header, required: true, description: 'A unique value, such as a UUID, that makes the call safe to retry. The same user and key get the original run.', schema: { type: string, minLength: 8, maxLength: 128 } }
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }

  /cron-workflows/{cluster}/{namespace}/{name}/run-preview:
    parameters: [*cluster, *namespace, *cronWorkflowName]
    get:
      operationId: previewCronWorkflowRun
      tags: [Schedules]
      summary: Preview Run now or a backfill
      description: Returns what to check before a CronWorkflow runs outside its schedule. It changes nothing.
      responses:
        '200':
          description: How a run would affect the schedule.
          content: { application/json: { schema: { $ref: '#/components/schemas/CronWorkflowRunPreview' } } }
        default: { $ref: '#/components/responses/Error' }

  /cron-workflows/{cluster}/{namespace}/{name}/backfills:
    parameters: [*cluster, *namespace, *cronWorkflowName]
    get:
      operationId: listCronWorkflowBackfills
      tags: [Schedules]
      summary: List a CronWorkflow's backfills
      description: Returns the latest backfills of a CronWorkflow, with their progress.
      responses:
        '200':
          description: The latest backfills of the CronWorkflow.
          content: { application/json: { schema: { $ref: '#/components/schemas/BackfillList' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: backfillCronWorkflow
      tags: [Schedules]
      summary: Start a backfill
      description: Runs a CronWorkflow for past times of its schedule, oldest first and one at a time. The rules of `runCronWorkflow` apply, except that it waits for an active run under `Forbid` or `Replace`. The caller must be in the catalog. Returns 400 for a time that is in the future, repeated or not the schedule's, and 409 while the CronWorkflow has another active backfill.
      parameters:
        - { name: Idempotency-Key, in: header, required: true, description: 'A unique value, such as a UUID, that makes the call safe to retry. The same user and key get the original backfill.', schema: { type: string, minLength: 8, maxLength: 128 } }
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/BackfillRequest' } } } }
      responses:
        '200':
          description: The backfill that was started.
          content: { application/json: { schema: { $ref: '#/components/schemas/Backfill' } } }
        default: { $ref: '#/components/responses/Error' }

  /cron-workflows/{cluster}/{namespace}/{name}/backfills/{id}/stop:
    parameters:
      - *cluster
      - *namespace
      - *cronWorkflowName
      - { name: id, in: path, required: true, description: The ID of the backfill., schema: { type: string, pattern: '^[0-9a-f]{32}$' } }
    post:
      operationId: stopCronWorkflowBackfill
      tags: [Schedules]
      summary: Stop a backfill
      description: Starts no further time of a backfill. Its active run continues. The caller must have started the backfill, or be allowed to run the namespace's CronWorkflows.
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }

  /cron-workflows/{cluster}/{namespace}/{name}/suspension:
    parameters:
      - *cluster
      - *namespace
      - *cronWorkflowName
    put:
      operationId: setCronWorkflowSuspension
      tags: [Schedules]
      summary: Suspend or resume a CronWorkflow
      description: Changes its `spec.suspend`, as `argo cron suspend` and `argo cron resume` do. The caller must be among the namespace's `operators`. Resuming returns 409 under an emergency stop. If the CronWorkflow was suspended outside Backstage, it also does so where a start rule or a template's `launchers` refuse `runCronWorkflow`.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/CronWorkflowSuspension' }
            example: { suspend: true }
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }

  /cron-workflows/{cluster}/{namespace}/{name}:
    parameters:
      - *cluster
      - *namespace
      - *cronWorkflowName
    get:
      operationId: getCronWorkflow
      tags: [Schedules]
      summary: Get a CronWorkflow
      description: Returns an Argo CronWorkflow with the values that its runs get. Returns 503 if the backend can't read the namespace's CronWorkflows. To list its runs, pass its name as `cronWorkflow` to `listWorkloads`.
      responses:
        '200':
          description: The CronWorkflow, with its next times and last results.
          content: { application/json: { schema: { $ref: '#/components/schemas/CronWorkflow' } } }
        default: { $ref: '#/components/responses/Error' }
  /schedules:
    get:
      operationId: listSchedules
      tags: [Schedules]
      summary: List schedules
      description: Returns the schedules that the caller may read, sorted by name.
      parameters:
        - { name: pipeline, in: query, allowReserved: true, description: Returns only results for the pipeline with this name., schema: { type: string, maxLength: 253 } }
        - { name: cluster, in: query, allowReserved: true, description: Returns only results from the cluster with this name., schema: { type: string, maxLength: 63 } }
        - { name: namespace, in: query, allowReserved: true, description: Returns only results from this Kubernetes namespace., schema: { type: string, maxLength: 63 } }
        - { name: q, in: query, allowReserved: true, description: Returns only results whose name or objective contains this text., schema: { type: string, maxLength: 200 } }
        - { name: cursor, in: query, allowReserved: true, description: The `nextCursor` of the previous page. Omit it to get the first page., schema: { type: string, maxLength: 1024 } }
        - { name: limit, in: query, allowReserved: true, description: The maximum number of items on a page., schema: { type: integer, minimum: 1, maximum: 100, default: 25 } }
      responses:
        '200':
          description: One page of the schedules that the caller may read.
          content: { application/json: { schema: { $ref: '#/components/schemas/SchedulePage' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: createSchedule
      tags: [Schedules]
      summary: Create a schedule
      description: Creates a schedule, with the caller as the requester of its workloads. Fails if the workload is invalid, or the caller may not launch it or isn't in the catalog.
      parameters:
        - { name: Idempotency-Key, in: header, description: 'A unique value, such as a UUID, that makes the call safe to retry. The same user and key get the original schedule.', schema: { type: string, minLength: 8, maxLength: 128 } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/ScheduleRequest' }
            example:
              launch:
                cluster: production
                namespace: research
                pipeline:
                  name: price-check
                objective: Compare the prices of the plans
                targetUrls:
                  - https://example.com/pricing
                approval:
                  mode: Manual
                  approvers:
                    - group:default/approvers
                timeouts:
                  suspendGate: 86400
              timing:
                schedule: 0 6 * * 1-5
                timeZone: Europe/Berlin
                concurrencyPolicy: Forbid
      responses:
        '201':
          description: "The schedule that was created, with its next run times."
          content: { application/json: { schema: { $ref: '#/components/schemas/Schedule' } } }
        default: { $ref: '#/components/responses/Error' }
  /schedules/{cluster}/{namespace}/{name}:
    parameters:
      - *cluster
      - *namespace
      - &scheduleName { name: name, in: path, required: true, description: The Kubernetes resource name of the schedule., schema: { type: string, maxLength: 253 } }
      - &scheduleUid { name: uid, in: query, allowReserved: true, description: 'The UID of the schedule. Deleting a schedule requires it, so that a newer schedule with the same name is never deleted. Other operations ignore it.', schema: { type: string, maxLength: 64 } }
    get:
      operationId: getSchedule
      tags: [Schedules]
      summary: Get a schedule
      description: Returns a schedule with its next run times and the spec of the workloads that it launches.
      responses:
        '200':
          description: "The schedule, with its next run times."
          content: { application/json: { schema: { $ref: '#/components/schemas/Schedule' } } }
        default: { $ref: '#/components/responses/Error' }
    patch:
      operationId: changeSchedule
      tags: [Schedules]
      summary: Update a schedule
      description: Replaces the schedule's whole `timing`, and optionally what it launches. With `launch`, or with the unchanged `timing` of a schedule that isn't suspended, the caller becomes its requester and one of its `authors`. Suspending, resuming or moving it changes neither.
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ScheduleChange' } } } }
      responses:
        '200':
          description: The schedule as it is after the change.
          content: { application/json: { schema: { $ref: '#/components/schemas/Schedule' } } }
        default: { $ref: '#/components/responses/Error' }
    delete:
      operationId: deleteSchedule
      tags: [Schedules]
      summary: Delete a schedule
      description: Deletes a schedule, but not the workloads that it has launched.
      parameters:
        - { name: uid, in: query, allowReserved: true, required: true, description: The UID of the schedule to delete. Prevents deleting a newer schedule with the same name., schema: { type: string, maxLength: 64 } }
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /schedules/{cluster}/{namespace}/{name}/runs:
    parameters: [*cluster, *namespace, *scheduleName, *scheduleUid]
    post:
      operationId: runSchedule
      tags: [Schedules]
      summary: Run a schedule now
      description: Launches the schedule's workload immediately, even if the schedule is suspended, with the caller as its requester. With the `concurrencyPolicy` `Forbid` or `Replace`, returns 409 while an earlier run is active. A schedule runs at most once a minute, so another call in that minute also returns 409. If the same user repeats a call without a key, and neither has its run ended nor the schedule changed, it returns that run with a warning.
      parameters:
        - { name: Idempotency-Key, in: header, description: 'A unique value, such as a UUID, that makes the call safe to retry. The same user and key get the original run.', schema: { type: string, minLength: 8, maxLength: 128 } }
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/ScheduleRunRequest' } } } }
      responses:
        '201':
          description: The workload that was launched.
          content: { application/json: { schema: { $ref: '#/components/schemas/WorkloadDetail' } } }
        default: { $ref: '#/components/responses/Error' }
  /pull-requests:
    get:
      operationId: listPullRequests
      tags: [Pull requests]
      summary: List an entity's pull requests
      description: Returns up to 50 pull requests that runs opened for a catalog entity.
      parameters:
        - { name: target, in: query, required: true, allowReserved: true, description: 'The ref of the catalog entity, such as `component:default/shop`.', schema: { type: string, maxLength: 253 } }
      responses:
        '200':
          description: "The pull requests that runs opened for the entity, with their last known state."
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, description: 'The pull requests. Open ones come first, then the most recent.', items: { $ref: '#/components/schemas/TargetPullRequest' } }
        default: { $ref: '#/components/responses/Error' }
  /pull-requests/refresh:
    post:
      operationId: refreshPullRequests
      tags: [Pull requests]
      summary: Refresh pull requests
      description: 'Asks the backend to fetch the current state of the pull requests in `urls` as soon as its rate limit for the Git server allows. Skips those that are merged, or that the caller may not view. Returns 404 if none of the URLs is a pull request that the backend tracks and the caller may view.'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [urls]
              properties:
                urls: { type: array, minItems: 1, maxItems: 200, description: The URLs of the pull requests to refresh., items: { type: string, maxLength: 2048 } }
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /batches:
    get:
      operationId: listBatches
      tags: [Batches]
      summary: List batches
      description: Returns the batches that the caller created, newest first.
      parameters:
        - { name: all, in: query, allowReserved: true, description: "If true, also lists other users' batches whose workloads the caller may read.", schema: { type: boolean } }
        - { name: cursor, in: query, allowReserved: true, description: The `nextCursor` of the previous page. Omit it to get the first page., schema: { type: string, maxLength: 1024 } }
        - { name: limit, in: query, allowReserved: true, description: The maximum number of items on a page., schema: { type: integer, minimum: 1, maximum: 100, default: 25 } }
      responses:
        '200':
          description: One page of the matching batches.
          content: { application/json: { schema: { $ref: '#/components/schemas/BatchPage' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: createBatch
      tags: [Batches]
      summary: Launch a batch
      description: Launches the same pipeline for several catalog entities, with one workload for each.
      parameters:
        - { name: Idempotency-Key, in: header, description: 'A unique value, such as a UUID, that makes the call safe to retry. The same user and key get the original batch.', schema: { type: string, minLength: 8, maxLength: 128 } }
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/BatchRequest' }
            example:
              launch:
                cluster: production
                namespace: maintenance
                pipeline:
                  name: upgrade-node
                objective: Upgrade to Node.js 26
              targets:
                - component:default/shop
                - component:default/billing
              tryFirst: true
      responses:
        '201': &batchResponse
          description: 'The batch, with the state of the run for each of its catalog entities.'
          content: { application/json: { schema: { $ref: '#/components/schemas/Batch' } } }
        default: { $ref: '#/components/responses/Error' }
  /batches/{id}:
    parameters:
      - &batchId { name: id, in: path, required: true, description: The `id` that was returned when the batch was created., schema: { type: string, maxLength: 63 } }
    get:
      operationId: getBatch
      tags: [Batches]
      summary: Get a batch
      description: "Returns a batch with the state of the run for each of its catalog entities. The batch's creator sees every entity. Others see those whose workloads they may read."
      responses:
        '200': *batchResponse
        default: { $ref: '#/components/responses/Error' }
  /batches/{id}/targets/run:
    parameters: [*batchId]
    post:
      operationId: runBatchTargets
      tags: [Batches]
      summary: Run selected targets
      description: "Launches or reruns a batch's pipeline for the catalog entities in `targets`, with the caller as the requester. Skips entities whose run is in progress. An entity can't run again if its run was rejected, its pull request was merged or closed, or a newer copy of the batch has taken it over. Nor can one whose run succeeded, unless its pull request has conflicts, fails checks, is behind its base branch or differs from what was approved. Its `message` in the response then says why."
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [targets]
              properties:
                targets: { type: array, minItems: 1, maxItems: 200, description: 'The refs of the catalog entities to run the pipeline for, such as `component:default/shop`. They must be part of the batch.', items: { type: string, maxLength: 253 } }
      responses:
        '200': *batchResponse
        default: { $ref: '#/components/responses/Error' }
  /batches/{id}/gates/reminders:
    parameters: [*batchId]
    post:
      operationId: remindBatchApprovers
      tags: [Batches]
      summary: Remind a batch's approvers
      description: Sends one reminder to each person who can decide at a gate of the batch, at most once an hour.
      responses:
        '200': { $ref: '#/components/responses/Requested' }
        default: { $ref: '#/components/responses/Error' }
  /batches/{id}/{action}:
    parameters:
      - *batchId
      - { name: action, in: path, required: true, description: "What to do with the batch's catalog entities, depending on their `state`. `launch` starts runs for those that are `NotLaunched`. `retry` reruns `Failed` ones and launches `Refused` ones. `stop` stops those that are `Queued`, `Running` or `Waiting`.", schema: { type: string, enum: [launch, retry, stop] } }
    post:
      operationId: controlBatch
      tags: [Batches]
      summary: Launch, retry or stop a batch
      description: "Launches, retries or stops the runs of a whole batch, as selected by `action`. Safe to repeat. If it fails for one catalog entity, the others continue, and that entity's `message` in `targets` says why."
      responses:
        '200': *batchResponse
        default: { $ref: '#/components/responses/Error' }
  /emergency-stops:
    get:
      operationId: listEmergencyStops
      tags: [Emergency stops]
      summary: List emergency stops
      description: 'Returns the emergency stops that the caller may view: the active ones, and those released in the last 7 days.'
      responses:
        '200':
          description: The active and recently released emergency stops.
          content: { application/json: { schema: { $ref: '#/components/schemas/EmergencyStopList' } } }
        default: { $ref: '#/components/responses/Error' }
    post:
      operationId: createEmergencyStop
      tags: [Emergency stops]
      summary: Create an emergency stop
      description: Terminates the runs of one pipeline, one environment or all environments. Runs that only wait at a gate without a `duration` keep waiting. Once the call returns, Backstage starts and approves nothing in that scope until the stop is released. Workflows started directly in Argo are neither blocked nor terminated, unlike those that an operator starts through this API. If the same user repeats the scope and the reason of an active stop, returns that stop. Any other request adds a stop that must be released too, up to 10 for one scope and owner.
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/EmergencyStopRequest' }
            example:
              scope:
                cluster: production
                namespace: payments
                pipeline: refunds
              reason: The agent proposes wrong amounts.
      responses:
        '201': &emergencyStopResponse
          description: The emergency stop in its current state.
          content: { application/json: { schema: { $ref: '#/components/schemas/EmergencyStop' } } }
        default: { $ref: '#/components/responses/Error' }
  /emergency-stops/{id}/release:
    parameters:
      - &emergencyStopId { name: id, in: path, required: true, description: The `id` that was returned when the emergency stop was created., schema: { type: string, maxLength: 63 } }
    post:
      operationId: releaseEmergencyStop
      tags: [Emergency stops]
      summary: Release an emergency stop
      description: Lifts an emergency stop, so that runs can start again. Stopped runs are not restarted, and missed scheduled runs are skipped. Safe to repeat.
      responses:
        '200': *emergencyStopResponse
        default: { $ref: '#/components/responses/Error' }
  /emergency-stops/{id}/approvals:
    parameters: [*emergencyStopId]
    get:
      operationId: listHeldApprovals
      tags: [Emergency stops]
      summary: List held approvals
      description: "Lists the approved requests that clients may not act on while this emergency stop is active, newest first. By default, lists only those that no client has received yet (see `received`). Review them to decide which to revoke with `revokeHeldApprovals`. Includes only requests that the caller may read, even if their workloads were deleted. Empty once the stop is released."
      parameters:
        - { name: received, in: query, allowReserved: true, description: 'If true, lists the approved requests whose approval was already read through the API or delivered by webhook, so a client may have acted on it. If false, which is the default, lists the approved requests that no client has received yet.', schema: { type: boolean, default: false } }
        - { name: cursor, in: query, allowReserved: true, description: The `nextCursor` of the previous page. Omit it to get the first page., schema: { type: string, maxLength: 1024 } }
        - { name: limit, in: query, allowReserved: true, description: The maximum number of items on a page., schema: { type: integer, minimum: 1, maximum: 100, default: 25 } }
      responses:
        '200':
          description: One page of the approved requests that this emergency stop keeps on hold.
          content: { application/json: { schema: { $ref: '#/components/schemas/HeldApprovalPage' } } }
        default: { $ref: '#/components/responses/Error' }
  /emergency-stops/{id}/revocations:
    parameters: [*emergencyStopId]
    post:
      operationId: revokeHeldApprovals
      tags: [Emergency stops]
      summary: Revoke held approvals
      description: "Permanently revokes approved requests that this emergency stop has put on hold, so that clients can't act on them after the stop is released. The requests become `Failed`. Safe to repeat. Returns 409 once the stop is released."
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/RevocationRequest' } } } }
      responses:
        '200':
          description: 'How many approvals were revoked, and which of the requested ones were skipped.'
          content: { application/json: { schema: { $ref: '#/components/schemas/RevocationResult' } } }
        default: { $ref: '#/components/responses/Error' }
  /emergency-stops/{id}/workloads:
    parameters: [*emergencyStopId]
    get:
      operationId: listStoppedWorkloads
      tags: [Emergency stops]
      summary: List stopped workloads
      description: Returns the runs that the emergency stop terminated, and that the caller may read. Omits workloads that have since been run again or deleted.
      parameters:
        - { name: cursor, in: query, allowReserved: true, description: The `nextCursor` of the previous page. Omit it to get the first page., schema: { type: string, maxLength: 1024 } }
        - { name: limit, in: query, allowReserved: true, description: The maximum number of items on a page., schema: { type: integer, minimum: 1, maximum: 100, default: 25 } }
      responses:
        '200':
          description: One page of the runs that the emergency stop terminated.
          content: { application/json: { schema: { $ref: '#/components/schemas/WorkloadPage' } } }
        default: { $ref: '#/components/responses/Error' }
components:
  securitySchemes:
    BackstageToken:
      type: http
      scheme: bearer
      description: A Backstage user token, or a service token such as one from `backend.auth.externalAccess`. Services can use most read operations, and those in `agentWorkloads.approvals.services` can create and withdraw approval requests. Other changes need a user, and Backstage's permission policy applies.
  responses:
    Requested:
      description: 'The call succeeded, although its effect, such as stopping a run, may follow asynchronously. `changed` is false if there was nothing to do.'
      content: { application/json: { schema: { $ref: '#/components/schemas/RequestResult' } } }
    Error:
      description: The request failed. `error.message` says why, and what to do.
      content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } }
  schemas:
    Error:
      type: object
      description: Backstage's standard error response.
      required: [error, response]
      properties:
        error:
          type: object
          description: The type and message of the error.
          required: [name, message]
          properties:
            name: { type: string, description: 'The type of error, such as `InputError`, `NotAllowedError` or `ConflictError`.' }
            message: { type: string, description: 'What went wrong, and how to fix it.' }
        request:
          type: object
          description: The HTTP request that failed.
          properties:
            method: { type: string, description: The HTTP method of the failed request. }
            url: { type: string, description: The path and query of the failed request. }
        response:
          type: object
          description: Details of the HTTP response.
          required: [statusCode]
          properties:
            statusCode: { type: integer, description: 'The HTTP status code, such as 404.' }
    Phase: { type: string, enum: [Pending, Running, Suspended, Completed, Failed], description: The lifecycle phase of a workload. `Suspended` means that it is waiting at a gate. `Failed` includes rejected and stopped runs. }
    WorkloadState: { type: string, description: "The state of a run. It equals the phase, except that a run that ended because a gate wasn't approved is `Rejected` instead of `Failed`. `Suspended` means that it is waiting at a gate.", enum: [Pending, Running, Suspended, Completed, Failed, Rejected] }
    Standing:
      type: string
      description: "A more specific status, which the UI shows instead of the run's `state`. `Retrying`: Argo is retrying a failed step. `Blocked`: the run or one of its steps can't start. `Differs`: the run completed, but did not do exactly what was approved. `NothingFound`: the run completed, and the agent proposed nothing. `Stopped`: somebody stopped the run. `Expired`: a gate didn't get all required approvals in time."
      enum: [Retrying, Blocked, Differs, NothingFound, Stopped, Expired]
    ShownState: { type: string, description: 'The status that the UI displays for a run: its `standing` if it has one, and otherwise its `state`.', enum: [Pending, Running, Retrying, Blocked, Suspended, Completed, Differs, NothingFound, Failed, Rejected, Expired, Stopped] }
    ShownGateState: { type: string, enum: [Waiting, Approved, Changed, NothingApproved, NothingProposed, Revoked, Answered, SentBack, Rejected, TimedOut, Bypassed, Cancelled], description: "The status that the UI displays for a gate. Besides the values of `GateState`, it tells these apart. `Changed`: approved with edited or excluded actions. `NothingApproved`: approved with every action excluded. `NothingProposed`: auto-approved without any action. `Revoked`: approved, but taken back later. `SentBack`: rejected with a request for changes." }
    GateOutcome: { type: string, enum: [SentBack, NothingApproved, Revoked], description: "How the run's gates ended, if its state would mislead. The UI then shows this instead. The values are those of `ShownGateState`." }
    GateState: { type: string, enum: [Waiting, Approved, Answered, Rejected, TimedOut, Bypassed, Cancelled], description: "Whether a gate is waiting, or how it ended. `Answered`: approvers entered the values that a team's own Argo suspend step asks for. `TimedOut`: the deadline passed before it had all required approvals. `Bypassed`: somebody ended the step outside Backstage. `Cancelled`: the run ended or was deleted first." }
    SetupReport:
      type: object
      description: The results of checking the installation, as shown on the Setup page.
      required: [sections]
      properties:
        version: { type: string, description: The installed version of the backend plugin. }
        sections: { type: array, description: 'The check results, grouped by cluster.', items: { $ref: '#/components/schemas/SetupSection' } }
    SetupSection:
      type: object
      description: The setup checks of one cluster, or of Backstage itself.
      required: [name, lines]
      properties:
        name: { type: string, description: The name of the cluster that was checked. Empty for the checks of Backstage itself. }
        lines: { type: array, description: The result of each check., items: { $ref: '#/components/schemas/SetupLine' } }
    SetupLine:
      type: object
      description: The result of one check of the installation or of an environment.
      required: [what, healthy]
      properties:
        what: { type: string, description: 'The requirement that was checked, as text for display.' }
        healthy: { type: boolean, description: True if the check passed. }
        unchecked: { type: boolean, description: True if the backend could not run the check. `healthy` is then false. }
        warning: { type: boolean, description: "True if the check found something that needs attention but isn't a failure. `healthy` is then true, and `what` states the finding." }
        note: { type: boolean, description: "True if the line only informs, and needs no attention. `healthy` is then true." }
        reason: { type: string, description: 'An explanation of the result, such as why the check failed.' }
        cure: { type: array, description: Instructions or commands with which an administrator can fix the problem., items: { type: string } }
        change:
          type: object
          description: The environment or pipeline whose form can fix the problem.
          required: [cluster, namespace]
          properties:
            cluster: { type: string, description: 'The cluster, by its name in app-config.' }
            namespace: { type: string, description: The namespace of the environment. }
            pipeline: { type: string, description: The pipeline's name. Absent for the environment itself. }
    Cluster:
      type: object
      description: A Kubernetes cluster that the backend is configured to use.
      required: [name, namespaces, healthy]
      properties:
        name: { type: string, description: "The cluster's name in app-config, which other routes take as `cluster`." }
        namespaces: { type: array, items: { type: string }, description: "The namespaces that the backend watches for workloads, limited to those that the caller may view. Empty if it watches all namespaces." }
        healthy: { type: boolean, description: True if the backend's connection to the cluster works. }
        message: { type: string, description: Why the cluster is unhealthy. }
        problems: { type: array, items: { $ref: '#/components/schemas/Gap' }, description: "Namespaces that the backend can't read, although the rest of the cluster works." }
        skippedRuns:
          type: array
          description: "The connected namespaces in which `showAllRuns` had to skip runs in the last 24 hours, limited to those that the caller may view. Absent if there are none."
          items:
            type: object
            required: [namespace, skippedAt]
            properties:
              namespace: { type: string, description: The name of the connected namespace. }
              skippedAt: { type: string, format: date-time, description: When a run was last skipped there. }
        namespacePatterns: { type: array, items: { type: string }, description: "The cluster's patterns in `connectedNamespaces`, such as `jobs-*`. The name of an Argo namespace must fit one. Absent if the caller may not view any namespace." }
        newNamespaces: { type: array, items: { type: string }, description: 'The name patterns allowed for new namespaces, such as `team-*`. `*` matches any characters.' }
        sharedServices: { type: array, items: { type: string }, description: "The services that administrators provide for all environments in this cluster, so that an environment needn't install its own: `s3`, `postgres`, `browserless` or `litellm`." }
        offerInstall: { type: boolean, description: "Whether the form for creating an environment offers to install services, such as S3 storage or PostgreSQL, in the environment's namespace. It doesn't restrict what the API accepts." }
        hasRepository: { type: boolean, description: 'True if app-config names a GitOps repository for the cluster, so that the forms need not ask for one.' }
        defaultApprovers: { type: array, items: { type: string }, description: 'The entity refs in `agentWorkloads.defaults.approvers`, with which the forms for environments and pipelines start. Absent if the caller may not view any environment.' }
        environmentDefaults: { type: object, additionalProperties: { type: string }, description: 'The values that an environment in this cluster gets if the fields `allowedHosts`, `proxyUrl`, `noProxy` or `changeImage` are left empty in the form for creating it. Returned only to callers who may apply manifests.' }
        readOnly: { type: boolean, description: 'True if the backend watches only read-only connections in this cluster, so that nothing can be launched or approved there.' }
        writeProblem: { type: string, description: 'Why the backend makes no changes in this cluster, for example because another Backstage instance manages it.' }
    Gap:
      type: object
      description: A cluster or namespace that the backend can't read at the moment. Its data in the response may be outdated or missing.
      required: [cluster, message]
      properties:
        cluster: { type: string, description: The name of the affected cluster. }
        namespace: { type: string, description: The namespace that can't be read. Absent if the whole cluster is affected. }
        message: { type: string, description: Why the backend can't read the cluster or namespace. }
    PolicyEngine:
      type: object
      description: The health of the engine that evaluates policies at gates. The result is cached for 15 seconds.
      required: [engine, healthy]
      properties:
        engine: { type: string, description: 'The policy engine in use, such as `built-in` for the embedded OPA, or `opa` for an OPA server.' }
        healthy: { type: boolean, description: True if the policy engine responded to the latest health check. }
        message: { type: string, description: Why the policy engine is unhealthy. }
    ArgoNamespaceRequest:
      type: object
      description: A new namespace for a team's own Argo workflows.
      required: [namespace, title, owner]
      additionalProperties: false
      properties:
        namespace: { type: string, pattern: '^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$', description: "The namespace's name, which must fit a pattern in `connectedNamespaces`." }
        title: { type: string, minLength: 1, maxLength: 100, description: The name that people know the namespace by. }
        owner: { type: string, maxLength: 253, description: 'The entity ref of the group that owns the namespace, such as `group:default/payments`.' }
        group: { type: string, maxLength: 253, pattern: '^(?!system:)\S(.*\S)?$', description: "A Kubernetes group that gets the ClusterRole `edit` in the namespace. It can't start with `system:`." }
    ArgoNamespacePlan:
      type: object
      description: The manifests of a new Argo namespace. The objects inside it have no `metadata.namespace`.
      required: [namespace, base, team, unfinished]
      properties:
        namespace: { type: object, additionalProperties: true, description: The manifest of the Namespace itself. }
        base: { type: array, items: { type: object, additionalProperties: true }, description: The objects that are the same in all Argo namespaces of the cluster. }
        team: { type: array, items: { type: object, additionalProperties: true }, description: "The RoleBindings of the team and of its pods, and the example WorkflowTemplate." }
        unfinished: { type: boolean, description: 'True if an earlier attempt for this owner created the namespace, but failed to finish it.' }
        applyProblem: { type: string, description: "Why the caller can't have Backstage create the namespace. Absent if they can." }
    ArgoNamespaceResult:
      type: object
      description: An Argo namespace that was created.
      required: [connected, exampleName]
      properties:
        connected: { type: boolean, description: False if the backend didn't connect the namespace in time. The Setup page says why. }
        exampleName: { type: string, description: The name of the example WorkflowTemplate in the namespace. }
        warning: { type: string, description: "What won't work in the namespace until an administrator acts." }
    ObjectKey:
      type: object
      description: Identifies a Kubernetes object within a cluster.
      required: [apiVersion, kind, name]
      properties:
        apiVersion: { type: string, maxLength: 316, description: "The object's API group and version, such as `apps/v1`." }
        kind: { type: string, maxLength: 63, description: 'The Kubernetes kind, such as `Deployment`.' }
        namespace: { type: string, maxLength: 63, description: The object's namespace. Absent for cluster-scoped objects. }
        name: { type: string, maxLength: 253, description: The Kubernetes object's `metadata.name`. }
    ManifestRequest:
      type: object
      additionalProperties: false
      description: Kubernetes objects to apply, and options for applying them.
      required: [manifests]
      properties:
        manifests: { type: array, minItems: 1, maxItems: 200, items: { type: object, additionalProperties: true }, description: "The complete Kubernetes objects to apply. A Secret can omit its values if it has the annotation `agent-workloads.io/secret-source`. The backend then generates the missing ones, or copies them from app-config. By default, it keeps existing values." }
        namespace: { type: string, maxLength: 63, description: The default namespace for namespaced objects that don't specify one. }
        prune:
          type: object
          required: [labelSelector]
          properties:
            labelSelector: { type: string, minLength: 1, maxLength: 512, description: A Kubernetes label selector for the objects that may be pruned. }
            data: { type: string, enum: [keep, delete], description: 'What happens to the data of a StatefulSet, such as a database, that is no longer in `manifests`. `keep` keeps the StatefulSet and objects with the same name, such as its Service. `delete` deletes it with its volumes. By default, it is deleted and its volumes are kept.' }
          description: "If set, also deletes objects that the caller applied earlier and that are no longer in `manifests`. It affects only objects in the same namespaces that match `labelSelector`. Users with `agentworkload.manifest.apply` also prune each other's objects. A Secret that a pipeline or an unfinished Workflow refers to stays, as does an environment's object that its template isn't known to have created. These are reported as `unchanged`, with a message."
        replaceEdits: { type: boolean, description: "If true, overwrites manual edits made with commands such as `kubectl edit` or `kubectl patch`, but not with `kubectl apply`. Also replaces all values of a Secret whose `agent-workloads.io/secret-source` annotation has changed. Fields that another tool manages are still protected." }
        overwrite: { type: array, maxItems: 1000, items: { $ref: '#/components/schemas/ManualEdit' }, description: "The manual edits that the user has reviewed, from an environment's `form.edits`. If set, the backend overwrites them and the fields that the form shows, and replaces all values of a Secret whose source has changed. Requires `agentworkload.manifest.apply`. Objects that a GitOps tool manages are still protected." }
        renewSecrets: { type: boolean, description: "If true, Secrets from app-config get its current values. A Secret is kept, with a warning, if somebody else wrote its values, or if it is for a service that isn't the platform's. Requires `agentworkload.manifest.apply`." }
    ManifestResult:
      type: object
      description: What applying manifests did, or would do in a dry run.
      required: [complete, objects]
      properties:
        complete: { type: boolean, description: True if none of the objects failed. }
        objects: { type: array, items: { $ref: '#/components/schemas/ManifestOutcome' }, description: 'The outcome for each object, in the order in which they are applied.' }
    ManifestOutcome:
      description: The result of applying or pruning one Kubernetes object.
      allOf:
        - $ref: '#/components/schemas/ObjectKey'
        - type: object
          required: [outcome]
          properties:
            outcome: { type: string, enum: [created, configured, unchanged, pruned, failed, skipped], description: 'What happened to the object. `configured` means updated, `pruned` means deleted, and `skipped` means not attempted because another object failed first.' }
            message: { type: string, description: "If `outcome` is `failed`, the reason and how to fix it. Otherwise a note or a warning." }
            conflicts:
              type: array
              items:
                type: object
                required: [field, manager]
                properties:
                  field: { type: string, description: The path of the conflicting field. }
                  manager: { type: string, description: 'The Kubernetes field manager that owns the field, such as `argocd-controller`.' }
              description: 'Server-side apply conflicts: fields that another manager owns, and that the backend did not overwrite.'
    ObjectReadiness:
      description: Whether a Kubernetes object is ready for use.
      allOf:
        - $ref: '#/components/schemas/ObjectKey'
        - type: object
          required: [state]
          properties:
            state: { type: string, enum: [Ready, Waiting, Failed, Missing], description: "The object's readiness. `Waiting` means that it isn't ready yet, and `Missing` that it doesn't exist." }
            message: { type: string, description: 'What the object is waiting for, or why it failed.' }
    LintProblem:
      type: object
      description: An error or warning that the linter found in a pipeline.
      required: [severity, path, message]
      properties:
        severity: { type: string, enum: [error, warning], description: 'An `error` makes the action `argo:workflow-template:apply` refuse the pipeline, for example because a run could fail, skip a gate or use unlimited resources. A `warning` is advice.' }
        path: { type: string, description: 'The path of the field with the problem, such as `spec.templates[2].dag.tasks[0].depends`.' }
        rule: { type: string, description: 'The stable name of the lint rule, such as `approval-mode`.' }
        message: { type: string, description: An explanation of the problem for the pipeline's author. }
    Environment:
      type: object
      description: A Kubernetes namespace that is prepared for runs, with service accounts, network policies, Secrets and quotas.
      required: [cluster, namespace, title, pipelines, mayLaunch]
      properties:
        cluster: { type: string, description: 'The cluster that the environment is in, by its name in app-config.' }
        namespace: { type: string, description: "The Kubernetes namespace, which is also the environment's name." }
        title: { type: string, description: The name under which the UI displays the environment. }
        description: { type: string, description: 'What the environment is for, as described by its author.' }
        owner: { type: string, description: 'The entity ref of the user or group that owns the environment, such as `group:default/payments`.' }
        system: { type: string, description: The entity ref of the catalog system that the environment belongs to. }
        bucket: { type: string, description: The S3 bucket in which the environment's runs store their artifacts. }
        external: { type: boolean, description: "True if the environment's catalog entity is registered from a repository, instead of being generated from the cluster." }
        pipelines: { type: array, items: { type: string }, description: The names of the pipelines in the environment's namespace. Cluster-wide pipelines aren't included. }
        launchers: { type: array, items: { type: string }, description: "Who may launch the environment's pipelines besides its owner, from the annotation `agent-workloads.io/launchers`. Each entry is the entity ref of a user or group, `*` for every signed-in user, or the subject of a service. Absent if there are none." }
        mayLaunch: { type: boolean, description: Whether the caller may launch at least one pipeline in the environment. }
        launchRefusal: { type: string, description: 'Why the caller may launch nothing there, and whom to ask. Set if `mayLaunch` is false.' }
        mayChange: { type: boolean, description: Whether the caller may change and test the environment. Returned only by `GET /environments`. }
        readSecrets: { type: array, items: { type: string }, description: "The names of the Secrets that pipelines may use before a gate, except those of the environment's services and of Git. Absent if there are none." }
        mayAddPipeline: { type: boolean, description: Whether the caller may add a pipeline to the environment. Returned only by `GET /environments`. }
        mayRemove: { type: boolean, description: Whether the caller may remove the environment. Returned only by `GET /environments`. }
        outdated: { type: array, items: { $ref: '#/components/schemas/OutdatedReason' }, description: Why the environment needs an update. Absent if it is up to date. }
        untestedSecrets: { type: array, items: { type: string }, description: "The Secrets that may hold an old key of the platform: Backstage doesn't renew them, and no trial run has passed since the key changed. Absent if there are none. Returned only by `GET /environments`." }
        outdatedPipelines:
          type: array
          description: The pipelines from the software template `new-pipeline`, or a copy of it, that need an update. Absent if there are none.
          items:
            type: object
            required: [name, reasons]
            properties:
              name: { type: string, description: The name of the WorkflowTemplate. }
              reasons: { type: array, items: { $ref: '#/components/schemas/OutdatedReason' }, description: Why the pipeline needs an update. }
    OutdatedReason:
      type: object
      description: Why an environment or a generated pipeline differs from what its software template would create today.
      required: [type]
      properties:
        type: { type: string, enum: [template, value, secret, undecided], description: "`template`: another version of its template created it, or, with `name`, that template can't be found in the catalog. `value`: a value of the platform has changed. `secret`: the values of a Secret have changed in app-config. `undecided`: nobody has said yet whether a value is the platform's or the team's." }
        name: { type: string, description: "The name of the value, such as `agentImage`, or of the Secret, or the entity ref of the missing template." }
        unchecked: { type: boolean, description: "True for the type `template` while the catalog doesn't answer. It isn't known then whether the template has changed." }
        before: { type: string, description: The value that the environment or pipeline has. Empty if it has none. Returned only to callers who may change the environment. }
        after: { type: string, description: The platform's current value. Empty if it was withdrawn. Returned only to callers who may change the environment. }
    ValueQuestion:
      type: object
      description: A value of an environment that may be an old one of the platform, or the team's own. It stays as it is until somebody says which.
      required: [id, name, value, platformValue]
      properties:
        id: { type: string, description: Identifies the name and the value. Pass it in the template's parameter `platformValues` or `teamValues` to answer the question. }
        name: { type: string, description: 'The name of the value, such as `allowedHosts`.' }
        value: { type: string, description: "The environment's value, or one entry of a list." }
        platformValue: { type: string, description: What the environment gets instead if it follows the platform. Empty if the value is then removed. }
        movesData: { type: boolean, description: True if following the platform switches to another S3 server or database. Existing data isn't migrated. }
    ManualEdit:
      type: object
      description: A field of a Kubernetes object that another client has changed.
      required: [kind, name, field, manager]
      properties:
        kind: { type: string, maxLength: 253, description: The kind of the edited object. }
        name: { type: string, maxLength: 253, description: The name of the edited object. }
        field: { type: string, maxLength: 2000, description: 'The path of the field, such as `.data.agent_image`.' }
        manager: { type: string, maxLength: 128, description: 'The Kubernetes field manager that changed the field, such as `kubectl-edit`.' }
    PipelineActivityList:
      type: object
      description: The unfinished and recent runs of several pipelines.
      required: [items, restricted, incomplete]
      properties:
        items:
          type: array
          description: One entry for each requested pipeline that has runs which the caller may read.
          items:
            type: object
            required: [cluster, namespace, name, active, lastRuns]
            properties:
              cluster: { type: string, description: 'The cluster that the pipeline is in, by its name in app-config.' }
              namespace: { type: string, description: The Kubernetes namespace that the pipeline is in. }
              name: { type: string, description: The Kubernetes resource name of the pipeline. }
              active:
                type: array
                description: The number of unfinished runs in each state.
                items:
                  type: object
                  required: [state, count]
                  properties:
                    state: { $ref: '#/components/schemas/ShownState' }
                    count: { type: integer, description: How many of the pipeline's unfinished runs are in this state. }
              lastRuns:
                type: array
                description: Up to five finished runs, most recently started first.
                items:
                  type: object
                  required: [name, uid, state, createdAt, beganAt]
                  properties:
                    name: { type: string, description: The name of the run's workload. }
                    uid: { type: string, description: The Kubernetes UID of the run's workload. }
                    state: { $ref: '#/components/schemas/WorkloadState' }
                    standing: { $ref: '#/components/schemas/Standing' }
                    target: { type: string, description: The ref of the catalog entity that the run worked on. }
                    createdAt: { type: string, format: date-time, description: When the run's workload was created. }
                    beganAt: { type: string, format: date-time, description: When its latest attempt began. }
        restricted: { type: boolean, description: True if some runs of these pipelines may be hidden from the caller. }
        incomplete: { type: array, description: "The clusters and namespaces that the backend can't read at the moment, so their data may be missing or outdated.", items: { $ref: '#/components/schemas/Gap' } }
    EnvironmentDetail:
      description: An environment with its quotas, health checks and current contents.
      allOf:
        - $ref: '#/components/schemas/Environment'
        - type: object
          required: [checks]
          properties:
            changeRefusal: { type: string, description: 'Why the caller may not change the environment, and whom to ask. Absent if they may.' }
            updateRefusal: { type: string, description: "Why nobody can update the environment now: it names the unfinished runs that would continue with the new images in their old pipeline. Applying the environment's manifests then fails with 409. Returned only to callers who may change it." }
            removeRefusal: { type: string, description: 'Why the caller may not remove the environment, and whom to ask. Absent if they may.' }
            limits: { type: object, description: "The environment's resource quotas and their usage, by resource, such as `cpu` or `memory`. Empty if there are none, or if the backend could not read them.", additionalProperties: { $ref: '#/components/schemas/EnvironmentLimit' } }
            version: { type: string, enum: [current, older], description: '`current` if the environment is up to date. `older` if it needs an update, for the reasons in `outdated`. Absent while that is unknown.' }
            content: { $ref: '#/components/schemas/EnvironmentContent' }
            dataLoss: { type: array, items: { type: string }, description: Sentences that say which stored data removing the environment would delete or keep. Returned only to callers who may change or remove it. }
            managedBy: { type: string, description: 'What applies the environment from outside Backstage, as text for display, such as `the Argo CD application “team-a”`. Change or remove the environment in its manifests. Returned only to callers who may change or remove it.' }
            filesToDelete: { type: string, description: 'If `managedBy` is set, a sentence that says which files to delete from Git when the environment is removed.' }
            dataServices: { type: array, items: { type: string }, description: 'The installed services that store data, such as `postgres`, including those that the environment no longer uses. Returned only to callers who may change the environment.' }
            checks: { type: array, items: { $ref: '#/components/schemas/SetupLine' }, description: The results of checking that the environment has everything that runs need. }
            form: { $ref: '#/components/schemas/TemplateForm' }
    EnvironmentTrial:
      type: object
      description: "The result of an environment's latest trial run: a small Argo Workflow that tests whether pods start in the namespace, reach its services, and are restricted by its NetworkPolicies."
      required: [state, checks, network, mayStart]
      properties:
        state: { type: string, enum: [NotRun, Running, Succeeded, Failed], description: "The state of the latest trial run, a Workflow that tests the environment's services and network isolation. Poll while it is `Running`." }
        isExpired: { type: boolean, description: "True if the latest trial run passed, but the environment has changed since, or the platform's key for a Secret that Backstage doesn't renew may have. `state` is then `NotRun`. For a key, the environment's `checks` say what to do." }
        startedAt: { type: string, format: date-time, description: "When the latest trial run started." }
        checks: { type: array, items: { $ref: '#/components/schemas/SetupLine' }, description: 'The result of each test in the trial run, such as whether a pod can reach S3. Empty until the trial run has ended.' }
        network: { type: array, items: { $ref: '#/components/schemas/SetupLine' }, description: "Checks of the environment's current NetworkPolicies, including whether they are proven to keep steps off the internet. If they aren't, and the environment has `requireTrial`, the default policy doesn't auto-approve the actions of runs that use a model before the gate. Without `requireTrial`, it is only a warning." }
        mayStart: { type: boolean, description: "Whether the caller may test the environment's services and network isolation with `startEnvironmentTrial`." }
    NetworkPreview:
      type: object
      description: The network settings that an environment would get, and warnings about them.
      required: [values, warnings]
      properties:
        values:
          type: object
          description: "The network settings that the backend derives from the cluster. Merge them into the values from which you render the environment's manifests, as the `pipeline-environment` software template does."
          required: [networkRules, requireTrial, discoveredApiServer]
          properties:
            networkRules: { type: string, enum: [strict, legacy], description: 'Which NetworkPolicies the environment gets: the `strict` ones, or the `legacy` ones, which open more ports to public addresses. An existing environment keeps `legacy` unless the request sets `values.networkRules` to `strict`.' }
            requireTrial: { type: boolean, description: 'If true, the policy assumes that every step in the environment can reach the internet until a trial run (`startEnvironmentTrial`) has shown that the cluster enforces its NetworkPolicies.' }
            discoveredApiServer:
              type: object
              description: "The current addresses and ports of the Kubernetes API server, which the environment's NetworkPolicies must let pods reach. The lists are empty if the backend can't read them."
              required: [cidrs, ports]
              properties:
                cidrs: { type: array, items: { type: string }, description: 'The addresses of the Kubernetes API server, each as a CIDR range.' }
                ports: { type: array, items: { type: integer }, description: The ports on which the Kubernetes API server listens. }
        warnings: { type: array, items: { type: string }, description: "Warnings about traffic that the environment's NetworkPolicies would block or leave open. Each names the setting to change in the request's `values`." }
    EnvironmentLimit:
      type: object
      description: An environment's quota for one resource, and its current usage.
      required: [limit]
      properties:
        limit: { type: string, description: 'The quota, as a Kubernetes quantity such as `24Gi`.' }
        used: { type: string, description: 'How much of the quota is in use, as a Kubernetes quantity.' }
    EnvironmentContent:
      type: object
      description: The active workloads and schedules that changing or removing an environment would affect. Returned only to callers who may change or remove it.
      required: [waiting, running, schedules]
      properties:
        waiting: { type: array, items: { type: string }, description: 'The names of workloads that wait for a decision, at most 50.' }
        running: { type: integer, description: The number of unfinished workloads that aren't waiting for a decision. }
        schedules: { type: array, items: { type: string }, description: 'The names of active schedules, at most 50.' }
    TemplateForm:
      type: object
      description: An existing environment or pipeline, expressed as input for the software template that creates it. Used to prefill the form for editing it.
      required: [template, answers, basis, managers, notInForm]
      properties:
        template: { type: string, description: 'The entity ref of the software template with which to edit the environment or pipeline, such as `template:default/new-pipeline`.' }
        answers: { type: object, additionalProperties: true, description: "The current settings of the environment or pipeline, keyed by the field names of the software template in `template`. Use them to prefill that template's form." }
        values: { type: object, additionalProperties: true, description: "Settings of an existing environment that its edit form has no field for, such as `storageClass`. You don't need to send them back, because the software template that applies the edit reads and keeps them itself. Absent for pipelines." }
        basis: { type: string, description: 'A hash of the current settings of the environment or pipeline. Pass it as the parameter `basis` to the software template in `template`, which then refuses the edit if somebody has changed the settings in the meantime.' }
        managers: { type: array, items: { type: string }, description: "The external tools that manage the environment or pipeline in the cluster, such as `argocd-controller`. If there are any, make edits through that tool. The edit form doesn't apply edits to such a pipeline. For an environment, it refuses changes to fields that the tool owns, unless they are in `edits`." }
        modelUsers: { type: array, items: { type: string }, description: "For an environment, the names of the added pipelines that can't run without its model." }
        secretUses:
          type: array
          description: For an environment, which of its WorkflowTemplates use which Secrets, except those of its services and of Git.
          items:
            type: object
            required: [secret, template, beforeGate]
            properties:
              secret: { type: string, description: The name of the Kubernetes Secret. }
              template: { type: string, description: The name of the WorkflowTemplate that uses the Secret. }
              beforeGate: { type: boolean, description: Whether a step gets the Secret before anybody approves. }
        notInForm: { type: array, items: { type: string }, description: "Customizations of the environment or pipeline that its edit form can't represent, such as a step added with `kubectl`, as text for display. Show them as a warning, because submitting the form overwrites them." }
        edits: { type: array, items: { $ref: '#/components/schemas/ManualEdit' }, description: "The manual edits of an environment that submitting its form overwrites. `notInForm` has them as text." }
        questions: { type: array, items: { $ref: '#/components/schemas/ValueQuestion' }, description: "The values of an environment that may be old ones of the platform, or the team's own." }
        outdated: { type: array, items: { $ref: '#/components/schemas/OutdatedReason' }, description: What submitting the form updates even if no answer changes. }
        pullRequest: { type: boolean, description: "True if a GitOps tool manages the environment or pipeline, and app-config names its cluster's repository. Update it with the delivery `pullRequest`." }
        emptySecrets: { type: array, items: { type: string }, description: "The Secrets of an environment that came from its manifests, which have no values." }
        needsReview: { type: array, items: { type: string }, description: "Why a person must review this update in the form, as text for display. If there are any reasons, a task with the parameter `unattended` refuses it." }
        missing: { type: array, items: { type: string }, description: "Kubernetes objects that the environment needs, but that were deleted from the cluster, such as `NetworkPolicy default-deny`. Submitting the environment's edit form recreates them." }
        refusal: { type: string, description: 'Who may change a pipeline that is `locked`, or its `lockedFields` and `cappedFields`.' }
        locked: { type: boolean, description: 'True if the caller may not edit the pipeline, which requires being its author, belonging to its owner, or being an administrator with `agentworkload.pipeline.govern`. Absent if a GitOps tool manages it.' }
        lockedFields: { type: array, items: { type: string }, description: "The fields of a pipeline's edit form that the caller may not change without `agentworkload.pipeline.govern`, such as `approvers`. Show them as read-only." }
        cappedFields: { type: array, items: { type: string }, description: "The budget fields of a pipeline's edit form, such as `monthUsd`, that the caller may lower but not raise or clear without `agentworkload.pipeline.govern`." }
    EnvironmentRemoval:
      type: object
      description: The progress of removing an environment.
      required: [state, remaining]
      properties:
        state: { type: string, enum: [Planned, Removing, Removed], description: '`Planned` after a dry run, `Removing` while objects are being deleted, and `Removed` once the environment is gone.' }
        message: { type: string, description: 'The progress of the removal, as text for display.' }
        remaining: { type: array, items: { $ref: '#/components/schemas/ObjectKey' }, description: Up to 50 of the environment's objects that still exist. A dry run also lists all of its schedules. }
        dataLoss: { type: array, items: { type: string }, description: Sentences that say which stored data is deleted and which is kept. Absent once the environment is gone. }
    PipelineRemoval:
      type: object
      description: The result of removing a pipeline, or of a dry run, with the schedules and unfinished runs that depend on it.
      required: [state, problems, schedules, runs]
      properties:
        state: { type: string, enum: [Planned, Removed], description: '`Planned` after a dry run, and `Removed` once the pipeline is gone.' }
        uid: { type: string, description: The uid of the WorkflowTemplate. Absent if it was already gone. }
        problems: { type: array, items: { type: string }, description: Why the pipeline can't be removed now. }
        schedules: { $ref: '#/components/schemas/PipelineDependents' }
        runs: { $ref: '#/components/schemas/PipelineDependents' }
        hasBatches: { type: boolean, description: "True if a batch, which runs a pipeline for many catalog entities, uses this pipeline. After the removal, such a batch can't launch or retry runs." }
        handlesRequests: { type: boolean, description: 'True if this is the default pipeline for approval requests. After its removal, those requests fail.' }
    PipelineChangePreview:
      type: object
      description: What a change of a pipeline affects. `runs` have started and keep the old version. `schedules` can't launch the new version, keep their own value for something that changes, or get a parameter's new default.
      required: [runs, schedules, hasSchedules]
      properties:
        runs: { $ref: '#/components/schemas/PipelineDependents' }
        schedules: { $ref: '#/components/schemas/PipelineDependents' }
        hasSchedules: { type: boolean, description: 'True if any schedule uses the pipeline, whether or not the change affects it.' }
    PipelineContainerList:
      type: object
      description: The images and commands of a pipeline's steps.
      required: [items, hasMore]
      properties:
        items:
          type: array
          description: Up to 50 main containers. Init containers and sidecars are left out.
          items:
            type: object
            required: [step, image]
            properties:
              step: { type: string, description: "The title of the step, or else the name of its Argo template." }
              image: { type: string, description: The container image. It can contain Argo variables whose values are known only during a run. }
              command: { type: string, description: "The command with its arguments and script, masked like a log and cut at 8,000 characters. Empty if the image's entrypoint runs. Absent without `agentworkload.pipeline.apply`, and in connected namespaces." }
        hasMore: { type: boolean, description: "True if the pipeline has more containers than `items` lists, or steps whose template can't be found." }
    PipelineDependents:
      type: object
      description: 'Objects that depend on a pipeline: either its schedules, or its unfinished runs and approval requests.'
      required: [items, hasMore]
      properties:
        items:
          type: array
          description: Up to 50 of the dependent schedules or workloads that the caller may read.
          items:
            type: object
            required: [name, objective]
            properties:
              name: { type: string, description: The Kubernetes resource name of the schedule or workload. }
              objective: { type: string, description: "The task for the agent, in natural language. It also serves as the workload's title." }
              problem: { type: string, description: "In the preview of a change, why the schedule can't launch the new version." }
              keptParameters: { type: array, items: { type: string }, description: 'In the preview of a change, the parameters whose default changes, but for which the schedule has another value of its own.' }
              newDefaults: { type: array, items: { type: string }, description: "In the preview of a change, the parameters that the schedule doesn't set, and whose default changes or is new." }
              keepsApproval: { type: boolean, description: "In the preview of a change, true if an approval setting changes, but the schedule's runs don't get the new value." }
        hasMore: { type: boolean, description: True if more objects depend on the pipeline than `items` lists. }
    PipelineParameter:
      type: object
      description: An input of a pipeline that can be set at launch.
      required: [name, required]
      properties:
        name: { type: string, description: The key under which a launch passes the value in `parameters`. }
        description: { type: string, description: The help text that the launch form shows for the parameter. }
        default: { type: string, description: The value that is used if a launch omits the parameter. }
        preselected: { type: string, description: The initial value in the launch form. A launch that omits the parameter gets `default` instead. }
        enum: { type: array, description: 'The allowed values, if the parameter is a choice.', items: { type: string } }
        type: { type: string, enum: [string, text, integer, number, boolean], description: 'The kind of form field to show, where `text` is multiline. Argo always receives the value as a string. Default: `string`.' }
        required: { type: boolean, description: "True if a launch must supply a value, because the parameter has no default and isn't filled from a field of the workload." }
        maxLength: { type: integer, description: 'The maximum number of characters that launch forms accept. Default: 768, or 32768 if `type` is `text`.' }
        minimum: { type: number, description: The smallest value that a launch may give a numeric parameter. }
        maximum: { type: number, description: The largest value that a launch may give a numeric parameter. }
        filledFrom: { type: string, enum: [jobId, targetUrls, objective, targetPrefix], description: "The field of the workload's spec, such as `objective`, whose value the controller passes as this pipeline parameter. Set that field at launch instead of the parameter." }
    Pipeline:
      type: object
      description: An Argo WorkflowTemplate that can be launched as a workload.
      required: [cluster, namespace, name, kind, title, parameters, gates, problems]
      properties:
        cluster: { type: string, description: 'The cluster that the pipeline is in, by its name in app-config.' }
        namespace: { type: string, description: The Kubernetes namespace that the pipeline is in. }
        name: { type: string, description: The Kubernetes resource name of the pipeline. }
        kind: { type: string, enum: [WorkflowTemplate, ClusterWorkflowTemplate], description: Whether the pipeline is a namespaced or a cluster-wide Argo template. }
        title: { type: string, description: The name under which the UI displays the pipeline. }
        description: { type: string, description: 'What the pipeline is for, as described by its author.' }
        parameters: { type: array, description: The inputs that can be set at launch., items: { $ref: '#/components/schemas/PipelineParameter' } }
        fixedParameters: { type: array, items: { type: string }, description: The names of parameters that can't be set at launch until the pipeline's owner lists them in the annotation `agent-workloads.io/user-parameters`. Absent if the pipeline has that annotation. }
        gates: { type: array, items: { type: string }, description: The names of the steps at which the pipeline waits for approval. }
        gateless: { type: boolean, description: "True if no run of the pipeline can reach a gate. An empty `gates` doesn't prove that, because a step may choose its template at run time." }
        owner: { type: string, description: 'The entity ref of the user or group that owns the pipeline, such as `group:default/payments`.' }
        system: { type: string, description: The entity ref of the catalog system that the pipeline belongs to. }
        dependencyOf: { type: array, items: { type: string }, description: The entity refs of the catalog components that depend on the pipeline. }
        kubernetesId: { type: string, description: "The label `backstage.io/kubernetes-id` that the template gives its Workflows, or else has itself. That component's page offers the pipeline first." }
        targetParameter: { type: string, description: "The name of the pipeline parameter that takes the entity ref of the catalog component to work on, such as `component:default/shop`. That component's owner must approve the run. Absent if the pipeline doesn't work on a component." }
        launchable: { type: boolean, description: True if the pipeline is also offered as a software template in the catalog. }
        connected: { type: boolean, description: "True if the pipeline is a team's existing Argo template in a namespace listed in `agentWorkloads.connectedNamespaces`. Its owner and approvers are then set in app-config, and Backstage gives it no pipeline policy, budget or timeouts. The platform policy can still block approval, but never auto-approves." }
        launchers: { type: array, items: { type: array, items: { type: string } }, description: "Who may launch the pipeline, schedule it, run it again or retry it. There is one list for each matching entry of the connected namespace's `templates` that has `launchers`, and a launcher must be in all of them. Without such an entry, the only list has the owners and the environment's launchers, and administrators may launch too. A list has entity refs of users and groups, and subjects of services. Absent if every signed-in user may launch." }
        environment:
          type: object
          description: The environment that the pipeline is in. Absent in other namespaces.
          required: [title, mayLaunch]
          properties:
            title: { type: string, description: The name under which the UI displays the environment. }
            mayLaunch: { type: boolean, description: Whether the caller may launch at least one pipeline in the environment. }
        namespaceTitle: { type: string, description: 'The title of the connected namespace, if a pattern connects it and it has the annotation `agent-workloads.io/title`.' }
        lacksPermission: { type: boolean, description: "True if the permission policy doesn't let the caller launch the pipeline. The first of `problems` then names the permission." }
        isLauncher: { type: boolean, description: Whether `launchers` lets the caller launch. Absent if that field is. }
        mayChange: { type: boolean, description: 'Whether the caller may change the pipeline, as its author, as a member of its owner, or with `agentworkload.pipeline.govern`. If `partOfEnvironment` is true, whether they may change the environment.' }
        mayRemove: { type: boolean, description: Whether the caller may remove the pipeline. }
        managedBy: { type: string, description: 'The field manager of the GitOps tool that applies the pipeline, such as `argocd-controller`. Backstage does not remove such a pipeline, and its edit form only produces a manifest for you to commit.' }
        partOfEnvironment: { type: boolean, description: 'True if the pipeline was installed with its environment, and is changed and removed with it.' }
        forPrograms: { type: boolean, description: 'True if the pipeline is meant to be launched by API clients, and not by people in the UI.' }
        external: { type: boolean, description: "True if the pipeline's catalog entity is registered from a repository, instead of being generated from the cluster." }
        rules: { type: array, items: { $ref: '#/components/schemas/GateRule' }, description: "The connected namespace's approval rules that may apply at the pipeline's gates, in addition to `terms`." }
        startRules: { type: array, items: { $ref: '#/components/schemas/GateRule' }, description: "The connected namespace's `beforeStart` rules that may hold a run at a start gate. The `reason` is empty if a rule holds every run. `previewLaunch` says which apply to a launch." }
        hasOnlyStartGate: { type: boolean, description: True if the pipeline would be `gateless` without its `startRules`. }
        terms:
          allOf: [{ $ref: '#/components/schemas/ApprovalRules' }]
          description: "The approval settings that apply at the pipeline's gates by default. A launch can change them within the approval floors (minimum requirements). With `targetParameter`, the component's owner must also approve."
        budget:
          type: object
          description: The pipeline's limits on model usage. Absent if they can't be read.
          properties:
            runUsd: { type: number, description: "The limit on the model cost of one run, in US dollars. The pipeline's steps enforce it, not the backend, so your own agent must do so too." }
            runTokens: { type: integer, description: "The limit on the model tokens of one run. The pipeline's steps enforce it, not the backend, so your own agent must do so too." }
            monthUsd: { type: number, description: "The monthly budget for the model cost of all of the pipeline's runs, in US dollars." }
        runSeconds: { type: integer, description: "The default time limit of a run in seconds, not counting time at gates. Used if a launch omits `timeouts.execution`. Absent if the pipeline sets no default." }
        gateSeconds: { type: integer, description: "How many seconds approvers should have at each gate: the pipeline's annotation `agent-workloads.io/gate-seconds`, or else `agentWorkloads.defaults.gateSeconds`, or else 259200 (3 days). The first two apply to every launch without `timeouts.suspendGate`. The last applies to batches, and to launches that send it as `fallbackGateSeconds`, as the UI does." }
        problems: { type: array, items: { type: string }, description: "Why the caller can't launch the pipeline: a missing permission, its `launchers`, or errors in the pipeline. If it is empty, a launch can still be refused, for example during an emergency stop." }
    ApprovalRules:
      type: object
      description: Who approves at a workload's gates, and what happens at the deadline. The approval floors (minimum requirements) in app-config and on the pipeline override less strict values.
      properties:
        mode: { type: string, enum: [Policy, PolicyThenManual, Manual], description: "Who decides at a gate. `Policy`: only the policy. `PolicyThenManual`: the policy, or approvers if it asks for a review. `Manual`: always approvers, although they can't approve what the policy denies. A pipeline that works on a catalog component (`targetParameter`) always uses `Manual`, but a proposal without actions can still be auto-approved." }
        approvers: { type: array, maxItems: 40, description: 'The entity refs of the users and groups who may decide, such as `group:default/approvers`. If the approval floors (minimum requirements) in app-config or on the pipeline name approvers, this list can only narrow theirs. A launch can name up to 16.', items: { type: string, maxLength: 253 } }
        requiredApprovals: { type: integer, minimum: 1, maximum: 10, description: "How many different people must approve. A single rejection is enough to reject. By default, at least two must approve if the requester isn't a known user (`agentWorkloads.unknownRequester`)." }
        mustInclude: { type: array, description: "The entity refs of groups from each of which at least one member must approve. They are added to `approvers`, unless an approval floor names approvers. A launch can name up to 4.", maxItems: 12, items: { type: string, maxLength: 253 } }
        allowSelfApproval: { type: boolean, description: "Whether the requester may approve their own run. It takes effect only if app-config allows it, and the pipeline neither forbids it nor has a `targetParameter`." }
        onTimeout: { type: string, description: "What happens if nobody decides by the deadline. `Reject`: the gate expires. `Hold`: it keeps waiting until the time limit of the run, which allows 7 days at gates by default (`agentWorkloads.reconciler.longestHoldSeconds`). `Escalate`: those in `escalateTo` can decide too, until a second deadline. A launch with `Escalate` needs `escalateTo`.", enum: [Reject, Hold, Escalate] }
        escalateTo: { type: array, maxItems: 16, description: 'The entity refs of the users and groups who can also decide after the first deadline, if `onTimeout` is `Escalate`.', items: { type: string, maxLength: 253 } }
        threshold: { type: string, maxLength: 16, description: "The minimum confidence that the agent must report for the policy to auto-approve, as a string from `0.00` to `1.00` with two decimals. With the default policy, destructive actions need at least 0.99, and empty proposals need no confidence. A team's auto-approval rules can approve below it, if the platform allows that." }
        opaPolicy: { type: string, enum: [strict, permissive], description: "How cautious the default policy is about auto-approving. `strict` checks the confidence of each action as well as the run's, treats an action as destructive unless it says otherwise, and asks people if more than 20% of the web pages that the agent crawled failed to load. `permissive` skips the first two checks, and raises the last limit to 50%." }
    GateTerms:
      description: "The approval settings in effect at a gate: the strictest combination of app-config, the pipeline and the workload's spec."
      allOf:
        - $ref: '#/components/schemas/ApprovalRules'
        - type: object
          required: [mode, requiredApprovals, allowSelfApproval, onTimeout, threshold, opaPolicy]
          properties:
            requester: { type: string, description: The entity ref of the user who started the attempt. They can't approve it unless `allowSelfApproval` is true. }
            rules: { type: array, items: { $ref: '#/components/schemas/GateRule' }, description: "The connected namespace's approval rules that apply at the gate, each of which must be met. Their approvers can decide too." }
    GateRule:
      type: object
      description: An approval rule of a connected namespace, which requires approvals from certain people at some gates.
      required: [name, approvers, requiredApprovals, reason]
      properties:
        name: { type: string, description: "The name of the rule in the namespace's `approvalRules` in app-config." }
        approvers: { type: array, items: { type: string }, description: The entity refs of the users and groups whose approvals count for the rule. }
        requiredApprovals: { type: integer, description: How many different people among the rule's approvers must approve. }
        reason: { type: string, description: 'Why the rule applies, such as `env is production`. Before a run starts, the condition under which it will.' }
        uncertain: { type: boolean, description: "True if the rule applies only because it can't be ruled out. Being one of its approvers then doesn't count toward the gate's own `requiredApprovals`." }
    WorkloadSummary:
      type: object
      description: An overview of a workload, which is a task that a pipeline runs, and of its current attempt.
      required: [cluster, namespace, name, uid, objective, pipeline, phase, state, attempt, createdAt, beganAt, gates, archived]
      properties:
        cluster: { type: string, description: 'The cluster that the workload is in, by its name in app-config.' }
        namespace: { type: string, description: The Kubernetes namespace that the workload is in. }
        name: { type: string, description: The Kubernetes resource name of the workload. }
        uid: { type: string, description: 'The Kubernetes UID of the workload, which distinguishes it from others that had the same name.' }
        objective: { type: string, description: "The workload's task, which also serves as its title. Lists truncate it to 200 characters, ending in \"…\"." }
        owner: { type: string, description: 'The entity ref of the user or group that owns the workload, such as `group:default/payments`.' }
        requester: { type: string, description: "The entity ref of the user who started the attempt. Absent if that is unknown, or can't be verified." }
        target: { type: string, description: The ref of the catalog entity that the run works on. }
        batch: { type: string, description: 'The ID of the batch that launched the workload, if any.' }
        schedule: { type: string, description: 'The name of the schedule that launched the workload, if any.' }
        isRunNow: { type: boolean, description: 'True if somebody ran that schedule now, outside its times.' }
        scheduledTime: { type: string, format: date-time, description: "The time that the run is for, if a schedule launched it, or its Workflow has Argo's annotation `workflows.argoproj.io/scheduled-time`." }
        timeZone: { type: string, description: "The time zone that the run's schedule or CronWorkflow had, in which pages show `scheduledTime`. If it is absent, they use UTC." }
        parameters: { type: array, items: { $ref: '#/components/schemas/Parameter' }, description: 'Up to 64 values that the attempt runs with, with secrets masked. Those that are empty, longer than 1,000 characters or read from a ConfigMap are omitted. Only in a list with `withParameters`, in a connected namespace, and with the permission `agentworkload.artifact.read`.' }
        ruleParameters: { type: array, items: { type: string }, description: "The names of the parameters by which approval rules matched the attempt's gates. They come first in `parameters`, and are only present with it." }
        connection:
          type: object
          description: "Present if the workload runs a team's existing Argo workflow, in a namespace listed in `agentWorkloads.connectedNamespaces`."
          properties:
            argoUrl: { type: string, description: "The run's page in Argo's UI, if one is configured." }
            logUrl: { type: string, description: "The connection's `logUrl`, if it has one: the URL of a step's log in the company's log system, with placeholders such as `{pod}`." }
            readOnly: { type: boolean, description: "True if the namespace is connected read-only, so that the run can't be stopped or repeated through this API." }
        external:
          type: object
          description: Present if the run was started outside Backstage.
          required: [workflowName]
          properties:
            workflowDeleted: { type: boolean, description: "True if the run has ended, and its Workflow is no longer in the cluster. Only set for a single workload, while its namespace is connected." }
            workflowName: { type: string, description: The name of the Argo Workflow that this workload tracks. }
            instanceID: { type: string, description: "The instance ID of the Workflow's Argo controller, which the Argo CLI needs. Only set for a single workload that has ended, while its namespace is connected." }
            activeRun: { type: string, description: "The name of the active workload beside which its CronWorkflow's `Forbid` or `Replace` allows no run. Only set with `hasOperators`." }
            hasOperators: { type: boolean, description: "True if the run has ended, and its namespace has `operators`. `controls` then says whether the caller can repeat it. Only set for a single workload." }
            repair:
              type: object
              description: Present if an operator started this attempt from Backstage. Only set for a single workload.
              required: [operation, by]
              properties:
                operation: { type: string, enum: [RunNow, RunAgain, Retry], description: "What the operator selected: to run its CronWorkflow now, to run a failed run again, or to retry this one." }
                by: { type: string, description: The entity ref of the operator. }
            creator: { type: string, description: "Who started the Workflow, according to Argo's labels. It isn't verified." }
            cronWorkflow: { type: string, description: "The name of the CronWorkflow that started the Workflow, according to Argo's labels." }
            sensor: { type: string, description: "The name of the Argo Events Sensor that started the Workflow, according to its labels." }
        pipeline:
          type: object
          description: The pipeline that the workload runs.
          required: [name, kind]
          properties:
            name: { type: string, description: The name of the pipeline's WorkflowTemplate or ClusterWorkflowTemplate. }
            kind: { type: string, enum: [WorkflowTemplate, ClusterWorkflowTemplate], description: Whether the pipeline is a namespaced or a cluster-wide Argo template. }
            title: { type: string, description: "The pipeline's display name. Absent if it has none, or no longer exists." }
        phase: { $ref: '#/components/schemas/Phase' }
        state: { $ref: '#/components/schemas/WorkloadState' }
        standing: { $ref: '#/components/schemas/Standing' }
        gateOutcome: { $ref: '#/components/schemas/GateOutcome' }
        wait: { $ref: '#/components/schemas/RunWait' }
        cronRuns:
          type: object
          description: "The matching runs of a CronWorkflow that this one stands for, including itself. Only in a list with `groupCronWorkflows`."
          required: [total, failures]
          properties:
            total: { type: integer, description: The number of these runs. }
            active: { type: integer, description: "How many of them haven't ended. Absent if all have." }
            failures: { type: integer, description: "How many of them failed, without those that were stopped, rejected or expired." }
            failuresSince: { type: string, format: date-time, description: "When the oldest of those failures was created. The archive can have earlier ones, because a namespace keeps only a limited number of runs in the cluster." }
        argoPhase: { type: string, description: "The Argo Workflow's phase, except that it is `Suspended` at a gate, and `Error` if the Workflow was lost." }
        message: { type: string, description: "An explanation of the workload's state, such as what it is waiting for or why it failed." }
        progress:
          type: object
          description: How many of the run's steps and gates have succeeded or were skipped.
          required: [done, total]
          properties:
            done: { type: integer, description: The number of steps and gates that succeeded or were skipped. Failed ones don't count. }
            total: { type: integer, description: The number of steps and gates in the run. }
        blocked: { type: string, description: "Why the run or one of its steps can't start. Absent if the run only waits, such as for budget or in a batch's queue: `message` then says why." }
        attempt: { type: integer, description: "The number of the workload's attempt, starting at 1. Each rerun is a new attempt." }
        createdAt: { type: string, format: date-time, description: When the workload was created. }
        beganAt: { type: string, format: date-time, description: "When the attempt started, or until then, when it was requested. A retry and the approval of a start gate both count as a start. The UI dates and sorts its lists by it." }
        matchedAttempt:
          type: object
          description: In a list with `q`, the latest attempt that matches the search, if that is an earlier one.
          required: [attempt]
          properties:
            attempt: { type: integer, description: The number of that attempt. }
            state: { $ref: '#/components/schemas/WorkloadState' }
            standing: { $ref: '#/components/schemas/Standing' }
            parameters: { type: array, items: { $ref: '#/components/schemas/Parameter' }, description: "That attempt's values, under the same conditions as the workload's `parameters`." }
        startedAt: { type: string, format: date-time, description: When the attempt started. Absent until then. }
        finishedAt: { type: string, format: date-time, description: When the attempt ended. Absent until then. }
        gates: { type: array, description: The gates at which the workload is currently waiting for a decision., items: { $ref: '#/components/schemas/WaitingGate' } }
        archived: { type: boolean, description: 'True if this data comes from the archive in the database, and not from the cluster.' }
    RunWait:
      type: object
      description: "Present while Argo holds a run back. The UI then shows this `state` instead of the run's own. Absent while the run waits at a gate."
      required: [state]
      properties:
        state: { type: string, enum: [Queued, Paused], description: "`Queued` if the run waits for its turn, and none of its steps is running. `Paused` if somebody suspended the Workflow in Argo, or if it waits only at `suspend` steps that are no gates and have no duration." }
        reason: { type: string, enum: [Lock, Parallelism], description: "What a queued run waits for: a mutex or semaphore, or Argo's limit on the Workflows that run at once, in total or in a namespace." }
        lock: { type: string, description: "The name of the mutex or semaphore. In a connected namespace, only with the permission `agentworkload.artifact.read`." }
        holders:
          type: array
          description: Up to five Workflows that held the lock when Argo last checked it for this run.
          items:
            type: object
            required: [namespace, workflowName]
            properties:
              namespace: { type: string, description: "The Workflow's namespace, in the run's cluster." }
              workflowName: { type: string, description: The name of the Argo Workflow. }
              name: { type: string, description: The name of its workload. Absent if it has none. }
        otherHolders: { type: integer, description: "The number of holders that aren't listed, because there are too many or the caller may not see them." }
    WorkloadFilters:
      type: object
      description: The values by which workloads can be filtered. Each list is sorted alphabetically, and has at most `limit` entries. Use `text` to find the others.
      required: [clusters, namespaces, owners, pipelines]
      properties:
        clusters: { type: array, description: The names of the clusters that have workloads., items: { type: string } }
        namespaces: { type: array, description: The namespaces that have workloads., items: { type: string } }
        owners: { type: array, description: "The entity refs of the workloads' owners, in lower case.", items: { type: string } }
        pipelines:
          type: array
          description: The pipelines that the workloads use.
          items:
            type: object
            required: [name]
            properties:
              name: { type: string, description: The value to pass as the `pipeline` filter. }
              title: { type: string, description: "The pipeline's display name, if it has one." }
    WaitingGate:
      type: object
      description: A gate at which a run is waiting for a decision.
      required: [nodeId, name, deadline, waitingForMe]
      properties:
        nodeId: { type: string, description: 'The Argo node ID of the gate, which identifies it within its run.' }
        name: { type: string, description: The name of the gate's step in the pipeline. }
        title: { type: string, description: "The gate's name prefixed with its enclosing step groups, such as `eu / approve`. Absent if it would equal `name`." }
        deadline: { type: string, format: date-time, description: "When the gate expires or escalates. With `onTimeout` set to `Hold`, it stays open after this time. `9999-12-31T00:00:00Z` if the gate has no deadline." }
        openedAt: { type: string, format: date-time, description: When the run reached the gate. }
        hasQuestions: { type: boolean, description: "True if approving also requires entering values, because the gate's Argo suspend step has output parameters with `valueFrom.supplied`." }
        beforeStart: { type: boolean, description: "True for a start gate, at which the whole Workflow waits before it starts or is retried." }
        waitingForMe: { type: boolean, description: True if the caller can decide at this gate. }
        approvers: { type: array, items: { type: string }, description: 'The users and groups who can decide, without the users whose approval already counts. Absent if only the policy decides.' }
        actions: { type: integer, description: 'The number of actions that the agent proposes at this gate, excluding those that are skipped because an earlier attempt ran them, or may have. Absent until the policy has evaluated them.' }
    EntityWorkloads:
      type: object
      description: The latest workloads of a catalog entity.
      required: [items, hasMore, hasPipelines, mayLaunch]
      properties:
        items: { type: array, description: "The workloads, with their parameters. The runs of a CronWorkflow share one item.", items: { $ref: '#/components/schemas/WorkloadSummary' } }
        hasMore: { type: boolean, description: "True if more than `limit` workloads were found." }
        incomplete: { type: array, description: "The clusters and namespaces that the backend can't read, and that may have workloads or pipelines of the entity. Absent if there are none.", items: { $ref: '#/components/schemas/Gap' } }
        hasPipelines: { type: boolean, description: "True if the entity is a pipeline, or if a pipeline that the caller may see belongs to it, names it or has its label." }
        mayLaunch: { type: boolean, description: "True if the caller may launch the given pipeline, or one in the given namespace. For other entities, true if they may launch any pipeline." }
        changePipeline:
          type: object
          description: For a component, a pipeline that the caller may launch to change it.
          required: [cluster, namespace, name, kind, targetParameter, acceptsEntity]
          properties:
            cluster: { type: string, description: The name of the pipeline's cluster. }
            namespace: { type: string, description: The namespace in which the pipeline runs. }
            name: { type: string, description: The name of the pipeline's template. }
            kind: { type: string, enum: [WorkflowTemplate, ClusterWorkflowTemplate], description: The kind of the pipeline's template. }
            targetParameter: { type: string, description: The parameter that takes the component's ref. }
            acceptsEntity: { type: boolean, description: "False if a launch would be refused, because the component lacks an owner or a source location, or no environment allows its repository." }
    WorkloadPage:
      type: object
      description: One page of workloads, with totals.
      required: [items, counts, total]
      properties:
        items: { type: array, description: The workloads on this page., items: { $ref: '#/components/schemas/WorkloadSummary' } }
        nextCursor: { type: string, description: Pass this value as `cursor` to get the next page. Absent on the last page. }
        total: { type: integer, description: 'The number of workloads that match the query, across all pages.' }
        totalCapped: { type: boolean, description: 'True if more workloads match than the `maxTotal` of the request. `total` then equals `maxTotal`.' }
        batches:
          type: array
          description: 'The number of matching workloads for each batch and state, for the batches on this page. Returned with `groupBatches=true`, which lists only one workload of each batch in `items`.'
          items:
            type: object
            required: [id, state, count]
            properties:
              id: { type: string, description: The ID of the batch whose workloads are counted. }
              state: { $ref: '#/components/schemas/ShownState' }
              count: { type: integer, description: How many of the batch's matching workloads are in this state. }
        waitingGates: { type: integer, description: 'The number of waiting gates in all matching workloads. With the `waitingForMe` filter, it counts only gates that match that filter.' }
        counts:
          type: object
          description: Totals over all workloads that the caller may read, regardless of the filters.
          required: [waitingForMe, waiting, running, failed24h, failures24h]
          properties:
            waitingForMe: { type: integer, description: The number of waiting gates that the caller can decide. A workload can have several. }
            waiting: { type: integer, description: The number of workloads that are waiting at a gate. }
            running: { type: integer, description: 'The number of workloads in the state `Running`, without those that Argo has paused or queued.' }
            paused: { type: integer, description: The number of workloads that are suspended in Argo without a gate. }
            failed24h: { type: integer, description: "The number of workloads whose latest run ended in the state `Failed` in the last 24 hours. It includes stopped runs, but not rejected or expired ones." }
            failures24h: { type: integer, description: "The same as `failed24h`, but without stopped runs. With `archived=true`, it includes deleted workloads." }
    Condition:
      type: object
      description: One aspect of a workload's status, in the format of Kubernetes conditions.
      required: [type, status, reason, message, lastTransitionTime]
      properties:
        type: { type: string, description: 'The aspect that the condition reports, such as `Accepted`.' }
        status: { type: string, description: 'Whether the condition applies: `True`, `False` or `Unknown`.' }
        reason: { type: string, description: 'A machine-readable cause in CamelCase, such as `TargetNotFound`.' }
        message: { type: string, description: A human-readable explanation of the condition. }
        lastTransitionTime: { type: string, format: date-time, description: When the condition's `status` last changed. }
    WorkloadDetail:
      description: A workload with its spec, conditions, attempts and gates.
      allOf:
        - $ref: '#/components/schemas/WorkloadSummary'
        - type: object
          required: [spec, conditions, attempts, gateHistory, workflowArtifacts]
          properties:
            spec: { type: object, additionalProperties: true, description: 'The `spec` of the `AgentWorkload` resource that this attempt runs with. In a connected namespace, all of its parameters are `***` for callers without `agentworkload.artifact.read`, and its secrets for those without `agentworkload.rerun`.' }
            conditions: { type: array, description: "The workload's status conditions, such as whether the controller accepted its spec.", items: { $ref: '#/components/schemas/Condition' } }
            attempts: { type: array, description: "The workload's attempts, newest first. Empty if you requested an earlier attempt.", items: { $ref: '#/components/schemas/AttemptSummary' } }
            gateHistory: { type: array, description: 'All gates that have opened in this attempt, including waiting ones, newest first.', items: { $ref: '#/components/schemas/Gate' } }
            feedback: { type: string, description: The comment with which an approver sent the previous attempt back to the agent. }
            writeProblem: { type: string, description: "Why the backend can't follow or change this unfinished run now, such as a namespace that it hasn't read yet. Its state may be out of date." }
            usualDurationSeconds: { type: integer, description: "The median time from `startedAt` to `finishedAt`, which excludes the wait at a start gate, among the pipeline's last 30 other runs. It counts those that completed in their first attempt and that the caller may read. Absent with fewer than three." }
            nextAttempt: { type: integer, description: 'The number of the attempt that is about to start, because the run was sent back or somebody chose to run it again.' }
            usage: { $ref: '#/components/schemas/ModelUsage' }
            warnings: { type: array, items: { type: string }, description: 'Possible problems with the gates and approvers, such as an unknown approver. Returned only by a launch, and by `runSchedule`.' }
            revocation:
              type: object
              description: "Present if the workload represents an approval request whose approval was later revoked, for example during an emergency stop. The client must not act on the approval, although the gate's state stays `Approved`."
              required: [by]
              properties:
                by: { type: string, description: "Who revoked the approval: a user's entity ref, or `service SUBJECT` for a service." }
                at: { type: string, format: date-time, description: "When the request's approval was revoked. Absent if the time is unknown, for example because a database restore lost it." }
            workflowArtifacts: { type: object, additionalProperties: { type: string }, description: "The `s3://` URL of each step's stored artifacts, by step name." }
            controls: { $ref: '#/components/schemas/RunControls' }
            replacedByBatch: { type: string, description: "The ID of a newer batch, created with `copiedFrom` to correct this workload's batch, that has taken over its catalog entity. This workload then can't run again or be sent back to the agent." }
            canRevoke: { type: boolean, description: "True if this is an approved request whose workload is only in the archive, and the caller can revoke its approval by deleting the workload." }
    RunControls:
      type: object
      description: The reasons why the caller can't rerun, stop or delete a workload, and how the spec of a rerun would differ. Absent for earlier attempts, in the response to a launch, and for archived workloads, except outside runs in a namespace with `operators`.
      required: [specDigest, specChanges, refusals]
      properties:
        emergencyStopScope: { type: string, enum: [namespace, pipeline], description: 'The widest scope around this run, short of everything, for which the caller may start an emergency stop. Absent if there is none.' }
        specDigest: { type: string, description: 'A digest of the workload spec that a rerun would use. Send it as `specDigest` to `runAgain`, which refuses the rerun if the spec has changed in the meantime.' }
        specChanges: { type: object, additionalProperties: true, description: "The fields of the `AgentWorkload`'s spec that were edited since its latest attempt began. A rerun uses the edited values, so show them to the user first." }
        sendBackProblem: { type: string, description: "Present while a gate is open, if the run can't be sent back because its values no longer fit the pipeline." }
        parameterChanges:
          type: array
          description: "The parameters in which the pipeline now differs from what the last attempt ran with, and what a rerun does with each. Absent if there are none."
          items:
            type: object
            required: [name, effect]
            properties:
              name: { type: string, description: The name of the pipeline's parameter. }
              effect: { type: string, enum: [kept, invalid, dropped, fixed, added, unknown], description: "`kept`: the rerun repeats the last value, although the default has changed. `invalid`: the pipeline no longer allows that value. `dropped`: it no longer takes the parameter. `fixed`: users can't set the parameter, so its new value applies. `added`: the parameter is new, and gets its default. `unknown`: the last value wasn't recorded, so the current default applies." }
              lastValue: { type: string, description: 'The value in the last attempt, with secrets masked. Absent without the permission `agentworkload.artifact.read`.' }
              default: { type: string, description: "The pipeline's current value, with secrets masked. Absent without the permission `agentworkload.artifact.read`." }
              problem: { type: string, description: 'Why a rerun is refused until `changes.parameters` or the spec sets this parameter.' }
        refusals:
          type: object
          description: "The operations that the caller can't perform at the moment, each with the reason. A rerun that isn't listed can still be refused, for example during an emergency stop."
          properties:
            runAgain: { type: string, description: "Why the caller can't run the workload again. Absent if their permissions and the workload's state allow it." }
            retry: { type: string, description: "Why the caller can't retry a run of a connected namespace from its failed steps. Absent if their permissions and the workload's state allow it, and in environments, which have no retries. `previewRetry` also checks the Workflow." }
            stop: { type: string, description: Why the caller can't stop the workload. Absent if they can. }
            delete: { type: string, description: Why the caller can't delete the workload. Absent if they can. }
    RetryRequest:
      type: object
      additionalProperties: false
      description: A request to retry a run from its failed steps. It takes no values.
      required: [attempt]
      properties:
        attempt: { type: integer, minimum: 1, maximum: 1001, description: 'The number of the failed attempt, as you last read it. It keeps a repeated request from starting two attempts.' }
    RetryPreview:
      type: object
      description: What a retry would do. Each list has at most 100 names.
      required: [attempt, failedSteps, laterSteps, exitHandlers]
      properties:
        attempt: { type: integer, description: The attempt that would be retried. Send it as `attempt` to `retryRun`. }
        refusal: { type: string, description: "Why the run can't be retried, as text for display. The lists are then empty." }
        failedSteps: { type: array, items: { type: string }, description: 'The steps that would run again, and may have done part of their work. The failed items of a loop are counted, as in `deploy (3 items)`.' }
        laterSteps: { type: array, items: { type: string }, description: "The steps that haven't run yet, and may follow." }
        exitHandlers: { type: array, items: { type: string }, description: 'The steps of the exit handler that have already run, and would run again.' }
        isIncomplete: { type: boolean, description: "True if further steps may run, because the templates couldn't be followed or Argo may repeat a whole group." }
        warnings: { type: array, items: { type: string }, description: "What to check before the retry, as text for display: an edit of the template or a new default that it won't use, another active run of its schedule, or a later gate that lacks approvers." }
        approval:
          type: object
          description: Present if the retry would wait at a start gate.
          required: [terms, problems]
          properties:
            terms: { $ref: '#/components/schemas/GateTerms' }
            problems: { type: array, items: { type: string }, description: "Why the gate might never get its approvals, for example because the caller is its only approver." }
        newerRuns: { type: array, items: { $ref: '#/components/schemas/NewerRun' }, description: "The newest three runs of the same template that began after the run's values first started, whoever started them. Only in a connected namespace." }
        newerRunsIncomplete: { type: boolean, description: 'True if `newerRuns` may lack a newer run.' }
        newerRunsGap: { $ref: '#/components/schemas/NewerRunsGap' }
    RunAgainPreview:
      type: object
      description: What to check before a workload runs again with the same values.
      required: [approverProblems]
      properties:
        approverProblems: { type: array, items: { type: string }, description: "Why the run's gates might never get their approvals, for example because its only approver chose its values." }
        warnings: { type: array, items: { type: string }, description: "What else to check, as text for display, such as the `stopStrategy` of an outside run's CronWorkflow." }
        steps: { type: string, enum: [CurrentTemplate, OwnWithReferences, Own], description: "Only for an outside run. `CurrentTemplate`: the new run uses today's template, with today's default for each value that the failed run didn't set. `Own`: it repeats the steps that the failed Workflow defines. `OwnWithReferences`: it does so too, but those steps call today's templates." }
        newerRuns: { type: array, items: { $ref: '#/components/schemas/NewerRun' }, description: "The newest three runs of the same template that began after the run's values first started, whoever started them. Only in a connected namespace." }
        newerRunsIncomplete: { type: boolean, description: 'True if `newerRuns` may lack a newer run.' }
        newerRunsGap: { $ref: '#/components/schemas/NewerRunsGap' }
    RunAgainRequest:
      type: object
      additionalProperties: false
      description: A request to start a new attempt of a workload.
      required: [attempt, specDigest]
      properties:
        attempt: { type: integer, minimum: 1, maximum: 1001, description: "The number of the workload's latest attempt, as you last read it. It keeps a repeated request from starting two attempts." }
        specDigest: { type: string, maxLength: 80, description: "The workload's `controls.specDigest`. The request is refused if the spec has changed since, so that nothing runs in your name that you haven't seen." }
        changes:
          type: object
          additionalProperties: false
          description: Inputs to change for the new attempt. The changes carry over to later reruns. Omitted fields keep their values.
          properties:
            objective: { type: string, minLength: 1, maxLength: 32768, description: "The task for the agent, in natural language. It also serves as the workload's title." }
            targetUrls: { type: array, maxItems: 50, description: The URLs of the websites for the agent to work on. They are refused if the pipeline has no parameter `target_urls`., items: { type: string, maxLength: 1024 } }
            parameters: { type: object, maxProperties: 64, additionalProperties: { type: string, maxLength: 32768 }, description: "Values for the pipeline's parameters, by name. Only parameters that the pipeline exposes to users are accepted. They replace all values that were set earlier, so one that you omit returns to the current default. In a connected namespace, `***` keeps the value that was set. A parameter that nobody had set keeps its value from the last attempt. The parameter that names the catalog component to work on (the pipeline's `targetParameter`) can't be changed." }
    StopRequest:
      type: object
      additionalProperties: false
      description: A request to stop a running attempt.
      required: [attempt, strategy]
      properties:
        attempt: { type: integer, minimum: 1, maximum: 1001, description: The number of the attempt to stop. Prevents stopping a newer attempt by accident. }
        strategy: { type: string, enum: [Stop, Terminate], description: "How Argo ends the run. `Stop` runs the workflow's exit handlers, and `Terminate` skips them." }
    RequestResult:
      type: object
      description: The acknowledgement of a command, which may take effect asynchronously.
      required: [changed, message]
      properties:
        changed: { type: boolean, description: 'True if the call had an effect. False if there was nothing to do, for example because somebody else had already done it.' }
        message: { type: string, description: 'What happens next, or why the call had no effect, as text for display.' }
        workload: { type: string, description: "The name of the outside run that an operator's call has started, in the same namespace." }
    AttemptSummary:
      type: object
      description: The state and timing of one execution of a workload.
      required: [attempt, phase, state]
      properties:
        attempt: { type: integer, description: "The number of the workload's attempt, starting at 1. Each rerun is a new attempt." }
        phase: { $ref: '#/components/schemas/Phase' }
        state: { $ref: '#/components/schemas/WorkloadState' }
        standing: { $ref: '#/components/schemas/Standing' }
        gateOutcome: { $ref: '#/components/schemas/GateOutcome' }
        startedAt: { type: string, format: date-time, description: When the attempt started. Absent until then. }
        finishedAt: { type: string, format: date-time, description: When the attempt ended. Absent until then. }
    Gate:
      type: object
      description: A step at which a run waits for approval, with its settings, the policy's verdict and the approvers' decisions.
      required: [nodeId, workflowUid, name, attempt, state, openedAt, deadline, terms, evidenceDigest, decisions, viewer, given, missing]
      properties:
        nodeId: { type: string, description: 'The Argo node ID of the gate, which identifies it within its run.' }
        workflowUid: { type: string, description: The Kubernetes UID of the Argo Workflow that the gate belongs to. }
        name: { type: string, description: The name of the gate's step in the pipeline. A start gate is named `start`. }
        beforeStart: { type: boolean, description: "True for a start gate, at which the whole Workflow waits before it starts or is retried. It expires only if the Workflow has a lock." }
        attempt: { type: integer, description: "The number of the workload's attempt, starting at 1. Each rerun is a new attempt." }
        state: { $ref: '#/components/schemas/GateState' }
        standing: { description: 'A more specific outcome, which the UI shows instead of `state`. Absent if they are the same.', allOf: [{ $ref: '#/components/schemas/ShownGateState' }] }
        reason: { type: string, description: Why the gate is in its current state. }
        openedAt: { type: string, format: date-time, description: When the run reached the gate and began to wait. }
        title: { type: string, description: "The gate's name prefixed with its enclosing step groups, such as `eu / approve`. Absent if it would equal `name`." }
        deadline: { type: string, format: date-time, description: "When the gate expires or escalates. With `onTimeout` set to `Hold`, it stays open after this time. `9999-12-31T00:00:00Z` if the gate has no deadline." }
        isUnverified: { type: boolean, description: 'True if the record of the gate has no valid seal, because it was changed outside Backstage or its integrity key was removed. `decisions` is then empty, and there is no `outcome`.' }
        escalatedAt: { type: string, format: date-time, description: 'When the gate was escalated to additional approvers, because its first deadline had passed.' }
        claimedBy: { type: string, description: The entity ref of the approver to whom the gate is assigned. Other approvers can still decide. }
        resolvedAt: { type: string, format: date-time, description: When the gate ended. Absent while it is waiting. }
        terms: { $ref: '#/components/schemas/GateTerms' }
        evidenceDigest: { type: string, description: 'A digest of the proposal and other evidence that approvers see at this gate. Send it as `evidenceDigest` to `decideGate`, to confirm what you reviewed. It changes if the policy later requires approval for an action that it had allowed, and with each `revision`.' }
        revision:
          type: object
          description: Set if a gate in a connected namespace asked again, because its files or the configured terms changed while it waited. Earlier approvals no longer count.
          required: [number, at, changes]
          properties:
            number: { type: integer, description: How many times the gate has asked again. }
            at: { type: string, format: date-time, description: When the controller noticed the latest change. }
            changes: { type: array, items: { type: string }, description: 'Up to six of the latest changes, newest first, as text for display.' }
        proposalDigest: { type: string, description: "The digest of the agent's proposal file, with which `getProposal` fetches it. Absent if the agent wrote no such file." }
        doneBefore: { type: string, description: 'Encodes which proposed actions already ran in an earlier attempt. Prefer `actions[].before` from `getGate`, which is the decoded form. There is one character per action, whose position in its range says how many attempts ago: `1`-`9` then `a`-`h` if the action ran, `i`-`y` if its outcome is unknown, `A`-`Q` if it ran under another ID, and `R`-`Z` if it ran with other parameters. `z` means that an earlier attempt is missing from the archive. `-` marks a new action, and a single `-` means that all are new.' }
        problem: { type: string, description: "Why the gate can't be approved, for example because the proposal is invalid. It can still be rejected." }
        replacedByBatch: { type: string, description: "The ID of a newer batch, created with `copiedFrom` to correct this run's batch, that has taken over its catalog entity. Review the run in that batch instead. Present only while this gate is waiting." }
        evidenceChanged: { type: boolean, description: "True if the material under review, such as the proposal or the outputs of earlier steps, or the run's steps themselves have changed since the gate opened. The gate can then only be rejected." }
        policy:
          type: object
          description: The result of the latest policy evaluation. Absent until the policy has been evaluated.
          required: [verdict, engine, evaluatedAt, inputDigest, reasons]
          properties:
            verdict: { type: string, enum: [allow, deny, review], description: "The policy's verdict: `allow` permits auto-approval, `review` requires approval by a person, and `deny` forbids running." }
            engine: { type: string, description: 'The policy engine that evaluated the gate, such as `built-in`, or `opa` for an OPA server.' }
            revision: { type: string, description: 'The revisions of the policies that produced the verdict, separated by spaces.' }
            evaluatedAt: { type: string, format: date-time, description: When the policy produced this verdict. }
            inputDigest: { type: string, description: The SHA-256 digest of the input document that the policy evaluated. }
            deniedEdit: { type: string, description: "The policy's reason for denying the proposal as approvers changed it, for example by editing an amount to exceed a limit. The gate keeps waiting, so that they can approve with different edits, exclusions or answers." }
            actionVerdicts: { type: string, description: "The policy's verdict on each action, as one letter per action in the proposal's order: `a` (allow), `r` (review) or `d` (deny)." }
            actionReasons: { type: string, description: "Says which entry of `reasons` explains the policy's verdict on each proposed action. It has one character per action, in the proposal's order: a zero-based index, or `-` for none. For example, `0-` means that `reasons[0]` applies to the first action, and no reason to the second." }
            reasons:
              type: array
              description: The reasons that the policy gave for its verdict.
              items:
                type: object
                required: [code, message]
                properties:
                  code: { type: string, description: "A machine-readable identifier of the policy's reason, such as `action-confidence-low`." }
                  message: { type: string, description: "The policy's reason, as text for display." }
                  wouldPass: { type: string, description: "The policy's hint about what would have to change for an auto-approval, such as a higher confidence, as text for display." }
        outcome:
          type: object
          description: How the gate ended, as recorded and sealed by the backend. Absent while it is undecided, if it was ended outside Backstage, or if its record was tampered with.
          required: [state, by]
          properties:
            state: { type: string, enum: [Approved, Answered, Rejected, TimedOut], description: "The final decision. `Answered` means that approvers supplied a suspend step's outputs, and `TimedOut` that the gate expired without enough approvals." }
            by: { type: array, items: { type: string }, description: 'Who decided: the entity refs of users, or `policy` for an automatic decision.' }
            comment: { type: string, description: "The explanation of the outcome: the approvers' comments joined by line breaks, the rejecting user's comment, or the policy's reason." }
            sentBack: { type: boolean, description: 'True if an approver sent the proposal back for revision, instead of rejecting it for good. `state` is then `Rejected`. Except for a request, the next attempt starts automatically. Approvers can send a workload back up to five times in a row.' }
            selection: { $ref: '#/components/schemas/Selection' }
            actionVerdicts: { type: string, description: "The policy's verdicts for an approved gate, as one letter per action: `a` (allow), `r` (review) or `d` (deny). An action counts as denied if it was when any approval was given. Denied actions must not run. Absent if none was denied." }
        decisions: { type: array, description: The decisions that users have submitted at this gate., items: { $ref: '#/components/schemas/Decision' } }
        given: { type: array, items: { type: string }, description: The entity refs of the users whose approvals currently count. }
        outdated: { type: array, items: { type: string }, description: 'The users whose approvals no longer count, because the policy now requires approval for an action that it allowed when they reviewed the gate. They can approve again.' }
        missing: { type: array, items: { type: string }, description: 'What the gate still needs before it is approved, such as another approval, as text for display.' }
        nobodyLeft: { type: string, description: 'Present if the gate needs an approval that nobody in the catalog can give. Says whose, and what to do, as text for display.' }
        approverProblems: { type: array, items: { type: string }, description: "Problems with the configured approvers, such as a group that isn't in the catalog. Present only while the gate waits for approvers." }
        viewer:
          type: object
          description: What the caller may do at this gate, so that a UI can disable the other options.
          required: [mayDecide]
          properties:
            mayDecide: { type: boolean, description: 'Whether the caller may decide now. Approving can still be refused, for example if the gate has a `problem`. For withdrawing, see `mayWithdraw`.' }
            code: { type: string, enum: [resolved, self-approval, not-approver, no-permission, already-decided, policy-only, expired], description: 'Why the caller may not decide, as a machine-readable code. `resolved` means that the gate has ended or its run is stopping, and `policy-only` that only the policy decides it.' }
            reason: { type: string, description: 'Why the caller may not decide, as text for display.' }
            mayWithdraw: { type: boolean, description: True if the caller has given an approval that they can still withdraw. }
    SuspendDetails:
      type: object
      description: What an Argo suspend step is waiting for, and which steps follow it.
      required: [isGate]
      properties:
        beforeStart: { type: boolean, description: "True for a start gate, at which the whole Workflow waits before it starts or is retried. Argo has no node for it." }
        isRetry: { type: boolean, description: "True for the start gate of a retry, whose steps in `next` may have done part of their work." }
        isGate: { type: boolean, description: 'True if the step waits for approvers. False if it waits for a timer or another system, in which case nobody is asked.' }
        description: { type: string, description: "Explanatory text from the annotation `workflows.argoproj.io/description` on the step's template, or else on the Workflow." }
        continuesAt: { type: string, format: date-time, description: 'When Argo resumes the step automatically, if it has a duration.' }
        questions: { type: array, items: { $ref: '#/components/schemas/Question' }, description: 'The values that an approver must enter, one for each `supplied` output parameter of the step.' }
        next:
          type: object
          description: The steps that run after an approval or a rejection. Each list has at most 100 steps. In a run's graph, they come from the templates alone. In the context of a waiting gate, they also reflect the run's values and ended steps, and include the steps of exit handlers.
          required: [afterApprove, afterReject, handlers, rejectStopsRun]
          properties:
            afterApprove: { type: array, description: The steps that run if the gate is approved., items: { $ref: '#/components/schemas/NextStep' } }
            afterReject: { type: array, items: { $ref: '#/components/schemas/NextStep' }, description: 'The steps that run if the gate is rejected, such as a rollback. Empty if a rejection stops the run.' }
            handlers: { type: array, items: { type: string }, description: 'Exit handlers, which run after either decision.' }
            rejectStopsRun: { type: boolean, description: 'True if a rejection stops the whole run. False if it fails only this step, so that other branches continue.' }
            exitAfterApprove: { type: array, items: { $ref: '#/components/schemas/NextStep' }, description: The steps of exit handlers that may run after an approval. Only in the context of a waiting gate. }
            exitAfterReject: { type: array, items: { $ref: '#/components/schemas/NextStep' }, description: The steps of exit handlers that may run after a rejection. Only in the context of a waiting gate. }
            stopReason: { type: string, description: 'Why a rejection stops the run, as text for display.' }
            skippedRollback: { type: array, items: { type: string }, description: "The steps that the workflow has for a failed gate, and that won't run because a rejection stops the run." }
            isIncomplete: { type: boolean, description: "True if further steps may run, because a list was cut or the templates couldn't be followed." }
    NextStep:
      type: object
      description: A step that may run after a gate is decided.
      required: [name]
      properties:
        name: { type: string, description: The name of the step in the workflow. }
        when: { type: string, description: "The step's Argo `when` expression. A gate's context fills in the known values, except secrets. Absent if it has none, or if it is known to be true." }
        depends: { type: string, description: "The step's Argo `depends` expression. Absent if it is enough that the steps before it succeed." }
        handler: { type: string, description: The exit handler that the step belongs to. }
        isSuspend: { type: boolean, description: True if it is a suspend step. Only in the context of a waiting start gate. }
        startsWithSuspend: { type: boolean, description: True if the step is a group that certainly does nothing until somebody resumes it. Only in the context of a waiting gate. }
        mayBeStopped: { type: boolean, description: "True if Argo may end the stopped run without waiting for this step of an exit handler." }
        arguments: { type: array, items: { $ref: '#/components/schemas/StepArgument' }, description: "What the step will receive. Only in the context of a waiting gate, for a step that an approval releases before the next certain gate." }
        steps:
          type: array
          description: The steps inside this group that an approval releases before the next certain gate.
          items:
            type: object
            required: [name, arguments]
            properties:
              name: { type: string, description: 'The name of the step with the groups around it, such as `migrate / backup`.' }
              arguments: { type: array, items: { $ref: '#/components/schemas/StepArgument' }, description: What the step will receive. }
        moreSteps: { type: integer, description: How many further steps `steps` leaves out. }
    StepArgument:
      type: object
      description: An input parameter of a step that hasn't started.
      required: [name, values]
      properties:
        name: { type: string, description: "The parameter's name in the Argo template." }
        values: { type: array, items: { type: string }, description: 'Its known values, with secrets masked. A loop can have one for each item.' }
        moreValues: { type: integer, description: How many further values `values` leaves out. }
        isOpen: { type: boolean, description: "True if it also gets a value that isn't known yet, such as an answer or the output of a later step." }
    NewerRunsGap:
      type: string
      description: "Why a newer run may be missing. Only present with `newerRunsIncomplete`. `History`: the archive may have lost runs, for example in a restore. `OutsideRuns`: the backend hasn't recorded all runs that started outside Backstage, for example because `showAllRuns` is off. `Limit`: there are more runs than the backend searches or lists."
      enum: [History, OutsideRuns, Limit]
    NewerRun:
      type: object
      description: A newer run of the same pipeline, whose work this run could undo. It is only named if the caller may read it.
      required: [state, createdAt]
      properties:
        state: { type: string, enum: [Waiting, Approved, Answered, Bypassed, Started], description: "The state of the same gate in that run. `Started`: the run has started a step, and no gate is compared. That is possible at a start gate, and in the preview of a retry or rerun." }
        runState: { allOf: [{ $ref: '#/components/schemas/WorkloadState' }], description: The state of that run. Only present if `state` is `Started`. }
        createdAt: { type: string, format: date-time, description: When that run's Workflow was created. }
        order: { type: string, enum: [SameSecond, Older], description: "Absent if that run is known to be newer. `SameSecond`: both runs were created in the same second, so their order is unknown. `Older`: it is older, but was retried or run again after this run was created." }
        name: { type: string, description: 'The name of its workload, in the same namespace.' }
        uid: { type: string, description: The Kubernetes UID of its workload. }
        attempt: { type: integer, description: The number of its attempt. }
        nodeId: { type: string, description: The Argo node ID of the gate in that run. Absent if no gate is compared. }
        workflowName: { type: string, description: The name of its Argo Workflow. }
        gateTitle: { type: string, description: "Set at a retry's start gate, which stands for the gates that the run has passed: the one of those that the newer run reached." }
        differences:
          type: array
          description: Up to ten parameters, inputs and outputs of earlier steps whose values differ, with secrets masked. Two secrets that differ can have the same mask. A long value is cut to where it differs. Absent if the caller may not see that run's values.
          items:
            type: object
            required: [name]
            properties:
              name: { type: string, description: "The parameter's name in the Argo template." }
              value: { type: string, description: The value in the newer run. Absent if it has none. }
              ownValue: { type: string, description: The value at this gate. Absent if it has none. }
    PreviousAttempt:
      type: object
      description: How an attempt before a waiting gate's own attempt ended.
      required: [attempt]
      properties:
        attempt: { type: integer, description: The number of that attempt. }
        state: { allOf: [{ $ref: '#/components/schemas/ShownState' }], description: "Its result. Absent if the archive doesn't have it, which doesn't mean that nothing ran." }
        finishedAt: { type: string, format: date-time, description: When the attempt ended. }
        rejectedBy: { type: string, description: The entity ref of the user who rejected it or sent it back. }
        wasSentBack: { type: boolean, description: True if that user asked for a better proposal. }
        comment: { type: string, description: "The comment of the rejection, with secrets masked. Absent in previews, and if the caller may not see that attempt's values." }
        changes:
          type: array
          description: "The values that differ from that attempt's, with secrets masked. A long value is cut to where it differs. Absent in previews, if the caller may not see that attempt's values, or if they weren't recorded."
          items:
            type: object
            required: [name]
            properties:
              name: { type: string, description: "The parameter's name. In an environment, also `objective` or `targetUrls`." }
              value: { type: string, description: The value in the gate's attempt. Absent if it has none. }
              previousValue: { type: string, description: The value in that attempt. Absent if it had none. }
    GatePreview:
      type: object
      description: The waiting gates of one workload, without the content of its files.
      required: [dossiers]
      properties:
        uid: { type: string, description: "The Kubernetes UID of the workload. Absent if its gates can't be read." }
        dossiers: { type: array, description: "The waiting gates. Their `context` lists no files or previous steps, and further gates are left out once these exceed 1 MiB. Use `getGate` for those.", items: { $ref: '#/components/schemas/GateDossier' } }
        artifacts: { type: array, description: "The files that the attempt's steps stored. Absent in a connected namespace, if no gate is waiting, or if there is a `problem`.", items: { $ref: '#/components/schemas/Artifact' } }
        problem: { type: string, description: "Why the gates or the list of files can't be read, such as a missing permission." }
    GateContext:
      type: object
      description: "What approvers review at a gate that has no agent proposal, such as a plain Argo suspend step: the run's parameters, and the outputs and files of earlier steps. Changes to them are detected with the gate's `evidenceDigest`. Secrets that the backend knows, and common token formats, are masked. Other secrets are not."
      required: [inputs, parameters, outputs, files, previousSteps]
      properties:
        suspend: { $ref: '#/components/schemas/SuspendDetails' }
        inputs: { type: array, items: { $ref: '#/components/schemas/Parameter' }, description: The input parameters of the gate. }
        groups:
          type: array
          description: The `steps` and `dag` templates around the gate that have inputs, innermost first. The inputs of the entrypoint are in `parameters`. A retry's start gate has the gates that the run has passed, and the templates around those.
          items:
            type: object
            required: [nodeId, step, parameters]
            properties:
              nodeId: { type: string, description: 'The Argo node ID of the group, which identifies it within its run.' }
              step: { type: string, description: "The group's name with the groups around it, such as `region(0:eu) / release`." }
              parameters: { type: array, description: The input parameters that Argo resolved for the group., items: { $ref: '#/components/schemas/Parameter' } }
        parameters: { type: array, items: { $ref: '#/components/schemas/Parameter' }, description: 'The parameters of the run, including the defaults that Argo used.' }
        ruleParameters: { type: array, items: { type: string }, description: The names of the parameters by which approval rules matched the gate. }
        replacedDefaults: { type: array, items: { $ref: '#/components/schemas/Parameter' }, description: "The template's current defaults for those `parameters` that have another value. Only while the gate waits, and in a connected namespace." }
        routineDefaults: { type: array, items: { type: string }, description: "The names of the `parameters` that a UI may fold: they have the template's current default, no approval rule of the namespace reads them, and they don't differ from the previous attempt. Only while the gate waits, in a connected namespace, and if all of that is known." }
        outputs:
          type: array
          description: The outputs of earlier steps, nearest first.
          items:
            type: object
            required: [nodeId, step, parameters]
            properties:
              nodeId: { type: string, description: 'The Argo node ID of the step, which identifies it within its run.' }
              step: { type: string, description: "The step's name with the groups around it, such as `region(0:eu) / plan`." }
              parameters: { type: array, description: The output parameters that the step produced., items: { $ref: '#/components/schemas/Parameter' } }
        files:
          type: array
          description: The artifacts of earlier steps, nearest first.
          items:
            type: object
            required: [nodeId, step, artifact]
            properties:
              nodeId: { type: string, description: 'The Argo node ID of the step, which identifies it within its run.' }
              step: { type: string, description: "The step's name with the groups around it, such as `region(0:eu) / plan`." }
              artifact: { type: string, description: The name of the step's output artifact in Argo. }
              file: { type: string, description: "The file's path within the Argo artifact, if the artifact is a directory or an archive." }
              text: { type: string, description: 'The content of the file that the earlier step stored, if it is a text file.' }
              problem: { type: string, description: Why the file's content is missing or truncated. }
              argoUrl: { type: string, description: "A link to the file's step in Argo's UI, if the backend isn't allowed to read the file." }
        previousSteps:
          type: array
          description: The steps right before the gate that have a log.
          items:
            type: object
            required: [nodeId, step]
            properties:
              nodeId: { type: string, description: 'The Argo node ID of the step, which identifies it within its run.' }
              step: { type: string, description: "The step's name with the groups around it, such as `region(0:eu) / plan`." }
        newerRuns: { type: array, items: { $ref: '#/components/schemas/NewerRun' }, description: 'Up to three newer runs that passed this gate, then up to three that wait at it, the most similar first. A start gate also lists the newest three other runs of the template, whoever started them. Only at a waiting gate of a connected namespace.' }
        newerRunsIncomplete: { type: boolean, description: 'True if `newerRuns` may lack a run that passed this gate with similar values, or at a start gate, any newer run of the template.' }
        newerRunsGap: { $ref: '#/components/schemas/NewerRunsGap' }
        locks: { type: array, items: { type: string }, description: 'The mutexes and semaphores that the run holds while it waits, so that other runs may be waiting for it.' }
        artifactGC:
          type: object
          description: "Set at a waiting gate if Argo will delete files that it shows. The signed record then has only their digests."
          required: [strategy]
          properties:
            strategy: { type: string, enum: [OnWorkflowCompletion, OnWorkflowDeletion], description: Whether Argo deletes them when the run ends or with its Workflow. }
            ttlSeconds: { type: integer, description: The shortest time after the run's end at which Argo deletes the Workflow. Absent if it has no TTL. }
        problem: { type: string, description: "Which of the gate's inputs, outputs or files can't be shown, and why." }
    ActionTotals:
      type: object
      description: What an approval of a gate would run. Only in a summary of `listGatePreviews`, whose `actions` are then empty.
      required: [actions, destructive, failedChecks, sums, unreadable]
      properties:
        actions: { type: integer, description: The number of actions that would run. }
        destructive: { type: integer, description: How many of them are destructive. }
        failedChecks: { type: integer, description: How many of them have evidence of a failed check. }
        sums:
          type: array
          description: "The sum of their `amount` parameters for each currency. Empty if one can't be read."
          items: &money
            type: object
            required: [value, currency]
            properties:
              value: { type: string, description: 'The amount of money as a decimal string, such as `20.00`.' }
              currency: { type: string, description: 'The currency code of the amount, such as `EUR`.' }
        unreadable: { type: integer, description: "How many of their amounts can't be read." }
    GateDossier:
      type: object
      description: "The complete view of a gate: the proposal, the policy's verdict on each action, and what an approval would run."
      required: [gate, isReadable, questions, actions]
      properties:
        gate: { $ref: '#/components/schemas/Gate' }
        isReadable: { type: boolean, description: "True if the gate's proposal could be read. False if it is unreadable, or if the agent wrote none." }
        summary: { type: string, description: "The agent's summary of its proposal, written for approvers." }
        confidence: { type: number, minimum: 0, maximum: 1, description: "The agent's confidence in the whole proposal, from 0 to 1. The policy compares it with the auto-approval threshold." }
        confidenceBasis: { type: string, enum: [completeness], description: "Set to `completeness` if the agent's `confidence` values measure how complete its collected data is, and not how sure it is. It changes how the UI labels them." }
        incomplete: { type: string, description: 'What the agent left unfinished if it stopped early, for example because it ran out of budget. Such a proposal is never auto-approved.' }
        questions: { type: array, description: The questions that an approver must answer in order to approve., items: { $ref: '#/components/schemas/Question' } }
        warnings: { type: array, items: { type: string }, description: "Warnings about the software templates that the actions would run, such as a value that the template's form would not show, and about the steps of a template that requests this approval." }
        context: { $ref: '#/components/schemas/GateContext' }
        previousAttempts: { type: array, items: { $ref: '#/components/schemas/PreviousAttempt' }, description: 'How the attempts before this one ended, newest first: the previous one and, since the last that completed, up to five rejections and the latest one of each other result. Only at a waiting gate.' }
        mayContinue: { type: boolean, description: 'True if approved actions that the backend runs itself, such as software templates, are paused, for example after a restart or a failure, and the caller may resume them with `continueActions`.' }
        totals: { $ref: '#/components/schemas/ActionTotals' }
        actions:
          type: array
          description: Each proposed action with its verdict and history, in the proposal's order.
          items:
            type: object
            required: [proposed]
            properties:
              proposed: { $ref: '#/components/schemas/ProposedAction' }
              portal: { $ref: '#/components/schemas/PortalAction' }
              isRequired: { type: boolean, description: "True if the software template that requested approval can run the action only as proposed. Approvers can't exclude or edit it, and if the policy denies it, the scaffolder task fails." }
              verdict: { type: string, enum: [allow, review, deny], description: "The policy's verdict: `allow` permits auto-approval, `review` requires approval by a person, and `deny` forbids running." }
              reason:
                type: object
                description: Why the policy gave its verdict on this action.
                required: [code, message]
                properties:
                  code: { type: string, description: "A machine-readable identifier of the policy's reason, such as `action-confidence-low`." }
                  message: { type: string, description: "The policy's reason, as text for display." }
                  wouldPass: { type: string, description: "The policy's hint about what would have to change for an auto-approval, such as a higher confidence, as text for display." }
              before:
                type: object
                description: Present if an earlier attempt ran this action or a similar one, or may have. Unless `kind` is `changed`, the action runs again only if an approver lists it in `selection.included`.
                required: [attempt, kind]
                properties:
                  attempt: { type: integer, description: "The number of the earlier attempt with the matching action. 0 if the archive no longer has it, or if it belonged to an earlier workload of the batch's target." }
                  kind: { type: string, enum: [done, unclear, same, changed], description: 'What the earlier attempt did. `done`: it ran this action. `unclear`: it may have run it. `same`: it ran an action with the same parameters and another ID. `changed`: it ran an action with this ID, but other parameters or another kind.' }
              objection: { $ref: '#/components/schemas/Objection' }
              runs: { allOf: [{ $ref: '#/components/schemas/ProposedAction' }], description: "The proposed action with the approvers' edits applied, as it runs if the gate is approved. While the gate is waiting, it reflects the latest approver's edits. Absent if the action is excluded, denied, or skipped because an earlier attempt ran it. It can be present even if the gate was rejected." }
    Proposal:
      type: object
      description: The actions that an agent submits for approval, which it writes to `out/proposal.json`.
      required: [actions]
      properties:
        summary: { type: string, description: "The agent's summary of its proposal, written for approvers." }
        confidence: { type: number, minimum: 0, maximum: 1, description: "The agent's confidence in the whole proposal, from 0 to 1. The policy compares it with the auto-approval threshold." }
        confidenceBasis: { type: string, enum: [completeness], description: "Set to `completeness` if the agent's `confidence` values measure how complete its collected data is, and not how sure it is. It changes how the UI labels them." }
        incomplete: { type: string, description: 'What the agent left unfinished if it stopped early, for example because it ran out of budget. Such a proposal is never auto-approved.' }
        actions: { type: array, maxItems: 1000, description: The actions that the agent wants approved. Empty if it found nothing to do., items: { $ref: '#/components/schemas/ProposedAction' } }
        questions: { type: array, maxItems: 20, description: The questions that an approver must answer in order to approve., items: { $ref: '#/components/schemas/Question' } }
    Question:
      type: object
      description: A question that an approver must answer in order to approve.
      required: [id, text, type]
      properties:
        id: { type: string, description: The key under which the answer is stored in `answers`. }
        text: { type: string, description: The question as it is shown to approvers. }
        type: { type: string, enum: [string, number, boolean], description: The data type of the answer. }
        enum: { type: array, description: The allowed answers. They are written as strings even if `type` is `number`., items: { type: string } }
        default: { oneOf: [{ type: string }, { type: number }, { type: boolean }], description: The answer that the form is prefilled with. }
    ProposedAction:
      type: object
      description: One thing that an agent or client proposes to do.
      required: [id, title]
      properties:
        id: { type: string, description: 'Identifies the action within its proposal. Edits, exclusions and results refer to it, so it should stay the same when a step is retried.' }
        title: { type: string, description: 'What the action does, in a few words for approvers.' }
        description: { type: string, description: Further details that approvers should know about the action. }
        kind: { type: string, description: 'The type of action as declared by the agent, such as `refund` or the name of a tool. Policies and auto-approval rules can match on it, so the step that executes the action must use it to choose what to run.' }
        use: { type: string, description: 'The ID of a Backstage action, such as `scaffolder:execute-template`. If set, the backend runs the action itself, with `parameters` as its input.' }
        independent: { type: boolean, description: 'True if the action depends on no other action in the proposal. If it is a Backstage action (`use` is set) and the policy allows it, the backend can run it before approvers decide on the others. That requires the mode `PolicyThenManual`, and that `agentWorkloads.approvals.withoutPeople` lists the action, and any software template that it runs.' }
        parameters: { type: object, additionalProperties: true, description: "The action's input, which is passed to whatever executes it." }
        schema: { type: object, additionalProperties: true, description: 'A JSON Schema for `parameters`. Approvers can edit the parameters that it describes with simple keywords, such as `type` and `enum`. If `use` is set, the schema of the Backstage action or software template replaces it.' }
        evidence:
          type: object
          description: A file, such as a diff, that approvers review and the executing step then uses. The gate can't be approved unless the file matches `sha256`.
          required: [file, sha256]
          properties:
            file: { type: string, description: "The file's path, relative to `out/evidence` of the proposing step." }
            sha256: { type: string, description: 'The SHA-256 checksum that the file must have, in hexadecimal.' }
            command: { type: string, description: 'The command that generated the evidence file, such as a codemod. If the file is a diff, approvers see the command with it.' }
            prompt: { type: string, description: 'The prompt from which an agent generated the evidence file. If the file is a diff and `command` is absent, approvers see the prompt with it.' }
            ignoresFeedback: { type: boolean, description: "True if approvers' comments can't influence the evidence file, for example because a fixed command generates it. If this is true for every action, the UI doesn't offer to send the proposal back for revision." }
            warnings: { type: array, description: "Warnings from the proposing step about what may go wrong once the action is approved. Approvers see them on the gate's page.", items: { type: string } }
            failedCheck:
              type: object
              description: Present if a check of the file, such as a test run, failed. The UI highlights it.
              required: [message]
              properties:
                message: { type: string, description: A summary of how the check failed. }
                file: { type: string, description: The path of the evidence file that contains the check's output. }
            paths:
              type: object
              description: 'If the evidence file is a diff: the changed files that the review page collapses as generated, or flags as outside the component that the run works on.'
              properties:
                generated: { type: array, description: 'The paths of generated files in the diff, which the UI collapses.', items: { type: string } }
                outsideFolder: { type: array, description: The paths in the diff that are outside the repository folder of the catalog component that the run works on. The UI flags them for approvers., items: { type: string } }
                otherComponent: { type: array, description: The paths in the diff that are in the repository folder of a catalog component other than the one that the run works on. The UI flags them for approvers., items: { type: string } }
        confidence: { type: number, minimum: 0, maximum: 1, description: "The agent's confidence in this action, from 0 to 1." }
        destructive: { type: boolean, description: "True if the action can't be undone. If `use` is set, the value from Backstage's actions registry replaces it. The default policy in `strict` mode treats an action without this field as destructive." }
        group: { type: string, description: A label under which the UI groups related actions. }
    PortalAction:
      type: object
      description: The Backstage action or software template that the backend runs for a proposed action with `use`.
      required: [title]
      properties:
        title: { type: string, description: "The title from Backstage's actions registry or from the software template, which the agent can't influence." }
        template: { type: string, description: 'The entity ref of the software template, if the action runs one.' }
        result: { $ref: '#/components/schemas/PortalResult' }
        isEarly: { type: boolean, description: 'True if the policy allowed the action, and the backend started it before approvers decided on the rest. It can no longer be excluded or edited.' }
        readsUser: { type: boolean, description: "True if the software template that the action runs reads the scaffolder's `user` variable. The template runs as the last approver, or as the one who continues it, so `user` is that person, and not the one who started the run." }
        otherGates: { type: array, items: { type: string }, description: "The names of the run's other gates at which the same action is up for approval. The backend runs the action once, and only if all of those gates approve it with the same parameters." }
    Objection:
      type: object
      description: Records that an approver rejected, sent back, excluded or edited this action, or one with the same parameters, in this pipeline within the last 30 days, so it can't be auto-approved. An approval of the action by people lifts the objection. `by`, `comment`, `parameters` and `gate` are present only if the caller may read that run.
      required: [kind, at]
      properties:
        kind: { type: string, enum: [rejected, sentBack, excluded, edited], description: How the approver objected to the action. }
        at: { type: string, format: date-time, description: When the approver objected to the action. }
        by: { type: string, description: The entity ref of the approver who objected. }
        comment: { type: string, description: 'The comment that the approver gave with the objection, cut at 1,024 characters.' }
        parameters: { type: object, additionalProperties: true, description: 'The parameters that the approver entered instead, if `kind` is `edited`.' }
        otherAction:
          type: object
          description: Present if the objection was to an action with the same parameters, but another title or `kind`.
          required: [isSameKind]
          properties:
            title: { type: string, description: The title of that action. Present only if the caller may read that run. }
            isSameKind: { type: boolean, description: True if both actions declare the same `kind`. }
        gate: { $ref: '#/components/schemas/GateLink' }
    PortalResult:
      type: object
      description: The progress and result of an approved action that the backend runs itself.
      required: [state]
      properties:
        state: { type: string, enum: [queued, running, waiting, done, failed, perhapsDone, notDone], description: 'The execution state of an approved action that the backend runs itself. `waiting`: paused until an approver resumes it with `continueActions`. `perhapsDone`: the outcome is unknown, so check the system that the action changes. `notDone`: it never ran, because the run ended first or another gate did not approve it.' }
        by: { type: string, description: "Whose permissions the action runs with: a user's entity ref, or `policy` if it runs with the backend's own credentials." }
        message: { type: string, description: "Details of the action's state, such as why it failed or is paused." }
        task: { type: string, description: 'The ID of the scaffolder task, if the action runs a software template.' }
        output: { description: "The value that the action returned, if it is at most 16 KiB. A software template's output is in its scaffolder task instead." }
    ApprovalRequest:
      type: object
      additionalProperties: false
      description: Actions for which a client, such as a CI job or an agent, requests approval.
      required: [title, actions]
      properties:
        title: { type: string, minLength: 1, maxLength: 1024, description: 'A short statement of what is to be approved, which approvers see as the heading.' }
        description: { type: string, maxLength: 4096, nullable: true, description: Background that helps approvers decide. }
        confidence: { type: number, minimum: 0, maximum: 1, nullable: true, description: "The client's confidence in its actions, from 0 to 1. The policy uses it to decide whether to auto-approve." }
        actions: { type: array, description: 'The actions to approve, in the format of `ProposedAction`. Each needs an `id` and a `title`.', items: { type: object, additionalProperties: true } }
        questions: { type: array, nullable: true, description: 'Questions that an approver must answer in order to approve, in the format of `Question`.', items: { type: object, additionalProperties: true } }
        files:
          type: array
          nullable: true
          maxItems: 20
          description: Supporting files for approvers to review. The proposal and its files can total at most 512 KiB.
          items:
            type: object
            additionalProperties: false
            required: [name]
            properties:
              name: { type: string, minLength: 1, maxLength: 128, description: 'The file name that approvers see, such as `plan.md`.' }
              text: { type: string, nullable: true, description: The content of a text file. Set either this or `base64`. }
              base64: { type: string, nullable: true, description: The Base64-encoded content of a binary file. Set either this or `text`. }
        approvers: { type: array, nullable: true, maxItems: 40, description: 'The entity refs of the users and groups who may decide, such as `group:default/approvers`. If the approval floors (minimum requirements) in app-config or on the pipeline name approvers, this list can only narrow theirs. At most 16 can be different. Repeated entries count once.', items: { type: string, maxLength: 253 } }
        requiredApprovals: { type: integer, nullable: true, minimum: 1, maximum: 10, description: "How many different people must approve, unless an approval floor requires more. A single rejection is enough to reject. By default, at least two must approve if the requester isn't a known user (`agentWorkloads.unknownRequester`)." }
        mustInclude: { type: array, nullable: true, maxItems: 12, description: "The entity refs of groups from each of which at least one member must approve. They are added to `approvers`, unless an approval floor names approvers. At most 4 can be different. Repeated entries count once.", items: { type: string, maxLength: 253 } }
        mode: { type: string, nullable: true, enum: [Manual, PolicyThenManual, null], description: 'Who decides. With `Manual`, approvers always do. With `PolicyThenManual`, the policy can auto-approve, unless an approval floor requires `Manual`. Default: `Manual`.' }
        timeout: { type: integer, nullable: true, minimum: 30, maximum: 604800, description: "How many seconds approvers have to decide. Default: the pipeline's setting, or else `agentWorkloads.defaults.gateSeconds` (three days)." }
        webhook: { type: string, nullable: true, maxLength: 2048, description: A URL to which the backend posts the decision. Its origin must be allowed in app-config. }
        metadata: { type: object, nullable: true, additionalProperties: true, description: 'Your own data, at most 4 KiB of JSON, which is returned with the decision and in webhooks. It is not shown at the gate or passed to the policy.' }
        cluster: { type: string, nullable: true, maxLength: 63, description: 'The cluster in which to create the request. Default: the one in `agentWorkloads.approvals` in app-config.' }
        namespace: { type: string, nullable: true, maxLength: 63, description: 'The namespace in which to create the request. Default: the one in `agentWorkloads.approvals` in app-config.' }
        pipeline: { type: string, nullable: true, maxLength: 253, description: 'The pipeline that handles the request, and whose policy applies. Default: the one in `agentWorkloads.approvals` in app-config.' }
        origin:
          type: object
          nullable: true
          additionalProperties: false
          description: The software template that is requesting approval, as stated by the caller. Approvers and the policy see it.
          properties:
            template: { type: string, maxLength: 512, description: The entity ref of the software template that is requesting approval. }
            task: { type: string, pattern: '^[-\w]{1,64}$', description: The ID of the scaffolder task that is waiting for the decision. }
            parameters: { type: object, additionalProperties: true, description: The values that the user entered in the template's form. }
            requiredActions: { type: array, maxItems: 1000, items: { type: string, maxLength: 128 }, description: "The IDs of the actions that the requesting software template can carry out only exactly as proposed. Approvers can't exclude or edit them." }
            readsWholeOutput: { type: boolean, description: 'True if the requesting software template passes on the whole output of its approval step, instead of reading individual actions from it. Approvers then see a warning that the template may ignore their edits and exclusions.' }
            stepWarnings: { type: array, maxItems: 20, items: { type: string, maxLength: 1024 }, description: 'Warnings about steps of the requesting software template that may ignore a denial, an exclusion or an edit. Approvers see them at the gate.' }
    AskedApproval:
      type: object
      description: Identifies an approval request, and links to its page.
      required: [id, url, workload]
      properties:
        id: { type: string, description: 'The ID of the approval request, for use in `/approvals/{id}`.' }
        url: { type: string, description: The URL of the Backstage page on which approvers decide. }
        workload:
          type: object
          description: The `AgentWorkload` that represents the request in the cluster.
          required: [cluster, namespace, name, uid]
          properties:
            cluster: { type: string, description: 'The cluster that the workload is in, by its name in app-config.' }
            namespace: { type: string, description: The Kubernetes namespace that the workload is in. }
            name: { type: string, description: The Kubernetes resource name of the workload. }
            uid: { type: string, description: 'The Kubernetes UID of the workload, which distinguishes it from others that had the same name.' }
    ApprovalReceipt:
      description: The confirmation that an approval request exists, with the ID to poll.
      allOf:
        - $ref: '#/components/schemas/AskedApproval'
        - type: object
          required: [isNew, warnings]
          properties:
            isNew: { type: boolean, description: 'True if this call created the request. False if an earlier call with the same idempotency key did, in which case it may already be decided.' }
            warnings: { type: array, items: { type: string }, description: 'Possible problems that did not prevent the request, such as an unknown approver.' }
    AnsweredAction:
      description: An approved action, including the approvers' edits, and its result if the backend runs it.
      allOf:
        - $ref: '#/components/schemas/ProposedAction'
        - type: object
          required: [isEdited]
          properties:
            isEdited: { type: boolean, description: True if approvers changed the action's parameters. }
            result: { $ref: '#/components/schemas/PortalResult' }
    Approval:
      description: The state of an approval request, and the decision once there is one.
      allOf:
        - $ref: '#/components/schemas/AskedApproval'
        - type: object
          required: [title, state, message, mayProceed, isStopped, isEnded, by, comments, actions, excluded, answers]
          properties:
            title: { type: string, description: The title with which the request was created. }
            state: { type: string, enum: [Pending, Waiting, Approved, Rejected, SentBack, Expired, Failed], description: "The request's state. Check `mayProceed` before you act. `Pending`: it is being evaluated, and may be decided automatically. `Waiting`: approvers must decide. `SentBack`: an approver wants the revisions in `changes` and `comment`. `Failed`: it ended without a decision, or was stopped, revoked or failed after the approval." }
            message: { type: string, description: 'What the request is waiting for, or how it ended, as text for display.' }
            mayProceed: { type: boolean, description: 'True if the client may carry out its actions exactly as it proposed them. That requires that the request is approved, no action was edited, excluded or denied, `isStopped` and `isHeld` are false, and the backend has completed every action that it runs itself (those with `use`).' }
            isStopped: { type: boolean, description: 'True if somebody withdrew the request, or stopped or deleted the workload that represents it, so the client must not act on it. Deleting the workload has no effect if the backend has already run all approved actions itself.' }
            isEnded: { type: boolean, description: 'True once the request has finished, so that you can stop polling. False while it is undecided, while `isHeld` is true, and while the backend is still running one of its actions, even if the request was stopped.' }
            isHeld: { type: boolean, description: "True while the request is on hold, so the client must wait even if it is approved. This happens when an emergency stop covers it or the backend can't check for stops. After the stop is released, it stays true while the policy denies the approval, asks a person about an auto-approval or is unavailable, and if the pipeline or environment was removed. Meanwhile, `message` gives the reason, `state` is unchanged, `mayProceed` and `isEnded` are false, and `actions` and `answers` are empty." }
            metadata: { type: object, additionalProperties: true, description: "The client's own `metadata` from the request, returned unchanged." }
            policyReasons: { type: array, items: { type: string }, description: "Why the policy denies the request, individual actions or the approvers' changes. While `state` is `Waiting`, it also says why the request wasn't auto-approved." }
            excluded: { type: array, items: { type: string }, description: The IDs of the actions that approvers excluded from an approval or that the policy denied. }
            changes: { $ref: '#/components/schemas/Selection' }
            deadline: { type: string, format: date-time, description: When the approvers' time to decide runs out. }
            proposal: { $ref: '#/components/schemas/Proposal' }
            by: { type: array, items: { type: string }, description: 'Who decided: the entity refs of users, or `policy` for an automatic decision.' }
            comment: { type: string, description: "The explanation of the outcome: the approvers' comments joined by line breaks, the rejecting user's comment, or the policy's reason." }
            comments:
              type: array
              description: All comments that approvers submitted with their decisions.
              items:
                type: object
                required: [by, text]
                properties:
                  by: { type: string, description: The entity ref of the comment's author. }
                  text: { type: string, description: The comment as the approver wrote it. }
            actions:
              type: array
              description: "The approved actions, including the approvers' edits. The client carries out those without `use`, and the backend runs those with `use`. If the request was stopped or failed after the approval, only actions with `use` are listed, to report their results."
              items: { $ref: '#/components/schemas/AnsweredAction' }
            early:
              type: array
              description: Actions that the policy allowed, and that the backend started before approvers decided. They are listed in every state, even after a rejection. Don't run them yourself, or request those that are done again.
              items: { $ref: '#/components/schemas/AnsweredAction' }
            answers: { type: object, additionalProperties: { oneOf: [{ type: string }, { type: number }, { type: boolean }] }, description: "The approvers' answers to the request's questions, by question ID. Empty unless the request is approved." }
            webhookProblem: { type: string, description: Why the last call of the webhook failed. }
    SignedRecord:
      type: object
      description: 'Signed proof of what happened at a gate: a Sigstore bundle with an in-toto statement in a DSSE envelope.'
      required: [mediaType, verificationMaterial, dsseEnvelope]
      properties:
        mediaType: { type: string, description: Identifies the version of the Sigstore bundle format. }
        verificationMaterial:
          type: object
          description: Tells a verifier which key signed the record.
          required: [publicKey]
          properties:
            publicKey:
              type: object
              description: A reference to the public key. Get the key itself from `GET /signing-keys`.
              required: [hint]
              properties:
                hint: { type: string, description: The `keyId` of the key that signed the record. }
        dsseEnvelope:
          type: object
          description: The statement and its signature, in the Dead Simple Signing Envelope (DSSE) format.
          required: [payloadType, payload, signatures]
          properties:
            payloadType: { type: string, description: 'The media type of the payload, `application/vnd.in-toto+json`.' }
            payload: { type: string, description: 'The in-toto statement about the gate, as Base64-encoded JSON.' }
            signatures:
              type: array
              description: The signatures over the payload and its type.
              items:
                type: object
                required: [sig]
                properties:
                  sig: { type: string, description: 'The signature, encoded in Base64.' }
    SigningKey:
      type: object
      description: A public key that verifies the signed records of gates.
      required: [keyId, publicKey, retired]
      properties:
        keyId: { type: string, description: "The key's identifier, which is the SHA-256 hash of the DER-encoded public key." }
        publicKey: { type: string, description: The public key in PEM format. }
        retired: { type: boolean, description: 'True if the key only verifies older records, and no longer signs new ones.' }
    StepResult:
      type: object
      description: What a step reported in `out/result.json` about the actions that it executed.
      required: [nodeId, step, done]
      properties:
        nodeId: { type: string, description: 'The Argo node ID of the step, which identifies it within its run.' }
        step: { type: string, description: The step's display name in the Argo Workflow. }
        done:
          type: array
          description: The result of each action that the step attempted.
          items:
            type: object
            required: [id, ok]
            properties:
              id: { type: string, description: The ID of the action in the proposal. }
              ok: { type: boolean, description: True if the action succeeded. }
              url: { type: string, description: 'An http or https link to what the action created, such as a pull request.' }
              recorded: { type: boolean, description: 'True if the step only logged the action, without carrying it out.' }
              message: { type: string, description: The step's description of the result or the error. }
        problem: { type: string, description: Why all or part of the step's `result.json` can't be read. Valid entries are still listed in `done`. }
        notification:
          type: object
          description: A notification from the step to the workload's owner. It is sent when the run has ended. The step must follow a gate and all gates of the run must be approved.
          required: [title]
          properties:
            title: { type: string, description: The headline of the notification. }
            text: { type: string, description: The body of the notification. }
        notificationProblem: { type: string, description: "Why the `notification` in the step's `result.json` is invalid, and was therefore not sent to the workload's owner." }
        perhapsDone: { type: array, items: { type: string }, description: 'The IDs of actions that are still running, or whose outcome is unknown. Reported only for actions that the backend runs itself.' }
    Decision:
      type: object
      description: A decision that a user submitted at a gate.
      required: [id, by, decision, at]
      properties:
        id: { type: string, description: Identifies the decision. A retry with the same idempotency key gets the same ID. }
        by: { type: string, description: The entity ref of the user who decided. }
        decision: &decision { type: string, enum: [approve, reject, sendBack, withdraw, claim, release], description: "What the user does at the gate. `approve` adds an approval. `reject` rejects the gate. `sendBack` returns the proposal to the agent with the comment as feedback. `withdraw` takes back the user's own approval. `claim` assigns the gate to the user or to `assignee`, and `release` removes the assignment." }
        selection: { $ref: '#/components/schemas/Selection' }
        assignee: { type: string, description: The entity ref of the user to whom a `claim` assigned the gate. Absent if users assigned it to themselves. }
        comment: { type: string, description: The user's explanation of the decision. }
        at: { type: string, format: date-time, description: When the decision was recorded. }
        isSuperseded: { type: boolean, description: "True for an approval that doesn't count, because it was given before the gate's latest `revision`." }
    DecisionRequest:
      type: object
      additionalProperties: false
      description: A decision to submit at a waiting gate.
      required: [decision, evidenceDigest]
      properties:
        decision: *decision
        selection: { $ref: '#/components/schemas/Selection' }
        assignee: { type: string, maxLength: 191, pattern: '^user:[^/]+/[^/]+$', description: 'With `claim`, the entity ref of the user to assign the gate to, who must be able to decide it. Default: the caller.' }
        comment: { type: string, maxLength: 8192, description: 'An explanation of the decision: at most 8 KiB of UTF-8 with `sendBack`, and otherwise 1 KiB. Required to reject or send back. With `sendBack`, the agent receives it as feedback.' }
        evidenceDigest: { type: string, pattern: '^sha256:[0-9a-f]{64}$', description: The gate's `evidenceDigest` at the time that you reviewed it. The call returns 409 if it no longer matches. }
        onPage: { type: boolean, description: "Set it to true if the user reviewed the gate on its own page, and didn't approve it from a list of gates. It doesn't affect the decision. `previewRule` uses it to report how many past actions were approved only from a list (`fromList`)." }
    Selection:
      type: object
      additionalProperties: false
      description: An approver's changes to a proposal and answers to its questions, at most 8 KiB of JSON. An approval with a different selection cancels the approvals before it. With `sendBack`, the agent receives it as a request for changes.
      properties:
        excluded: { type: array, maxItems: 1000, description: The IDs of proposed actions that must not run., items: { type: string, minLength: 1, maxLength: 128 } }
        included: { type: array, maxItems: 1000, description: 'The IDs of proposed actions to run even though an earlier attempt ran them, or may have. Such actions are skipped otherwise.', items: { type: string, minLength: 1, maxLength: 128 } }
        edited: { type: object, maxProperties: 1000, description: "The complete new `parameters` of each edited action, by action ID. The action must have a `schema`, and they must match it.", additionalProperties: { type: object, additionalProperties: true } }
        answers: { type: object, maxProperties: 20, description: "The answers to the gate's questions, by question ID. In a connected namespace, secrets in them are masked. To approve with the same answers, send them back as they are.", additionalProperties: { oneOf: [{ type: string, maxLength: 1024 }, { type: number }, { type: boolean }] } }
    DecidedGate:
      type: object
      description: A gate that has ended, and the workload that it belongs to.
      required: [cluster, namespace, name, pipeline, objective, nodeId, attempt, outcome, by, at]
      properties:
        cluster: { type: string, description: 'The cluster that the workload is in, by its name in app-config.' }
        namespace: { type: string, description: The Kubernetes namespace that the workload is in. }
        name: { type: string, description: The Kubernetes resource name of the workload. }
        pipeline: { type: string, description: The name of the pipeline that the workload ran. }
        objective: { type: string, description: "The first 200 characters of the workload's task, for use as a title." }
        requester: { type: string, description: 'The entity ref of the user who started the attempt, if known.' }
        target: { type: string, description: The ref of the catalog entity that the run worked on. }
        uid: { type: string, description: The Kubernetes UID of the workload. Absent in older records. }
        gateName: { type: string, description: "The gate's `title` if it has one, and otherwise the name of its step." }
        beforeStart: { type: boolean, description: True for a start gate. }
        isBypassed: { type: boolean, description: 'True if the run went around the gate in Argo, so that later steps may have run. If that overtook a rejection, `outcome` is `Rejected`.' }
        nothingProposed: { type: boolean, description: True if the gate was auto-approved because the agent proposed no actions. }
        nodeId: { type: string, description: 'The Argo node ID of the gate, which identifies it within its run.' }
        attempt: { type: integer, description: "The number of the workload's attempt, starting at 1. Each rerun is a new attempt." }
        outcome: { type: string, enum: [Approved, Answered, Rejected, TimedOut, Bypassed], description: "The final decision. `Answered` means that approvers supplied a suspend step's outputs, `TimedOut` that the gate expired without enough approvals, and `Bypassed` that the run was resumed or retried past it in Argo." }
        standing: { description: 'A more specific outcome, which the UI shows instead of `outcome`. Absent if they are the same.', allOf: [{ $ref: '#/components/schemas/ShownGateState' }] }
        parameters: { type: array, items: { $ref: '#/components/schemas/Parameter' }, description: "In a connected namespace, the masked inputs of the gate and of the step groups around it. Returned with `withRuns=true` and the permission `agentworkload.artifact.read`." }
        answers: { type: object, additionalProperties: { type: string }, description: "The values that approvers entered for a suspend step's outputs, by output name." }
        by: { type: array, description: 'Who decided: the entity refs of users, or `policy` for an automatic decision.', items: { type: string } }
        at: { type: string, format: date-time, description: When the gate was decided or expired. }
        run: { description: "The gate's attempt, as `GET /workloads` returns it with `withParameters`. Returned with `withRuns=true`, unless the archive no longer has it.", allOf: [{ $ref: '#/components/schemas/WorkloadSummary' }] }
    GateStatistics:
      type: object
      description: The outcomes and decision times of a group of gates that have ended.
      required: [name, gates, byPolicy, approved, rejected, expired]
      properties:
        name: { type: string, description: "What the gates counted in this entry have in common: a pipeline's name, a list of approvers or the `code` of a policy reason, depending on the list that the entry is in. Empty for the overall total." }
        gates: { type: integer, description: The total number of gates in the group. }
        byPolicy: { type: integer, description: The number of gates that the policy approved or rejected automatically. }
        approved: { type: integer, description: The number of gates that people approved. }
        answered: { type: integer, description: The number of gates at which people supplied a suspend step's outputs. Absent if zero. }
        rejected: { type: integer, description: The number of gates that people rejected or sent back. }
        expired: { type: integer, description: The number of gates that expired without enough approvals. }
        bypassed: { type: integer, description: The number of gates that a run went around in Argo. Absent if zero. }
        medianSeconds: { type: integer, description: 'The median time that people took to decide, in seconds. Absent if they decided no gate.' }
        p95Seconds: { type: integer, description: 'The 95th percentile of the time that people took to decide, in seconds. Absent if they decided no gate.' }
    GateReport:
      type: object
      description: "Statistics on gates that have ended: in total (`all`), by pipeline (`pipelines`), by configured approvers (`approvers`), and by the policy's reason (`rules`)."
      required: [all, pipelines, approvers, rules]
      properties:
        all: { $ref: '#/components/schemas/GateStatistics' }
        pipelines: { type: array, description: 'The statistics for each pipeline, largest group first.', items: { $ref: '#/components/schemas/GateStatistics' } }
        approvers: { type: array, description: 'The statistics for each list of configured approvers, largest group first.', items: { $ref: '#/components/schemas/GateStatistics' } }
        rules: { type: array, description: 'The outcomes and decision times of gates, grouped by the first reason that the policy gave for its verdict, such as low confidence. Gates that ended without a verdict, as under an emergency stop, are grouped as `no-verdict`. The largest group comes first.', items: { $ref: '#/components/schemas/GateStatistics' } }
    LongestWait:
      type: object
      description: The gate that waited longest for a decision by approvers.
      required: [cluster, namespace, name, uid, attempt, nodeId, objective, seconds]
      properties:
        cluster: { type: string, description: 'The cluster that the workload is in, by its name in app-config.' }
        namespace: { type: string, description: The Kubernetes namespace that the workload is in. }
        name: { type: string, description: The Kubernetes resource name of the workload. }
        uid: { type: string, description: 'The Kubernetes UID of the workload, which distinguishes it from others that had the same name.' }
        attempt: { type: integer, description: "The number of the workload's attempt, starting at 1. Each rerun is a new attempt." }
        nodeId: { type: string, description: 'The Argo node ID of the gate, which identifies it within its run.' }
        objective: { type: string, description: "The beginning of the first line of the workload's task, for use as a title." }
        seconds: { type: integer, description: 'How long the gate waited, or has waited so far, in seconds.' }
        isWaiting: { type: boolean, description: True if the gate is still waiting for a decision. }
    InsightFigures:
      type: object
      description: Totals of runs, gate outcomes and cost. An attempt counts on the day that it started, and a gate on the day that it ended.
      required: [runs, autoApproved, rejectedByPolicy, approved, changed, rejected, expired, isCostLowerBound]
      properties:
        runs: { type: integer, description: The number of attempts that started. }
        failed: { type: integer, description: 'The number of runs that failed, excluding those that were rejected, expired or stopped.' }
        autoApproved: { type: integer, description: 'The number of gates that the policy auto-approved, excluding those at which nothing was proposed.' }
        rejectedByPolicy: { type: integer, description: The number of gates that the policy rejected automatically. }
        approved: { type: integer, description: The number of gates that people approved without changes. }
        answered: { type: integer, description: The number of gates at which people supplied a suspend step's outputs. Absent if zero. }
        bypassed: { type: integer, description: The number of gates that a run went around in Argo. Absent if zero. }
        changed: { type: integer, description: 'The number of gates that people sent back, or approved with edited or excluded actions.' }
        sentBack: { type: integer, description: 'How many of the `changed` gates were sent back. Absent if zero.' }
        nothingApproved: { type: integer, description: 'How many of the `changed` gates were approved with every action excluded. Absent if zero.' }
        revoked: { type: integer, description: 'How many of the approvals in the other figures were revoked later. Absent if zero.' }
        rejected: { type: integer, description: The number of gates that people rejected. }
        expired: { type: integer, description: The number of gates that expired without enough approvals. }
        merged: { type: integer, description: 'The number of pull requests that were merged, counted on the day of the merge. Absent if zero.' }
        costUsd: { type: number, description: 'The cost of model calls, in US dollars. Absent if no cost is known.' }
        isCostLowerBound: { type: boolean, description: 'True if some or all of the cost is unknown, so the real cost may exceed `costUsd`.' }
        medianSeconds: { type: integer, description: 'The median time that people took to decide, in seconds, accurate to within 5%.' }
        longestWait: { $ref: '#/components/schemas/LongestWait' }
    Insights:
      type: object
      description: Runs, cost and gate outcomes of seven days, in total and by day, pipeline and team. The last day is today, or `weeksAgo` weeks before today.
      required: [from, to, timeZone, isCatchingUp, isPartial, incomplete, total, days, pipelines, pipelineCount, teams, teamCount]
      properties:
        from: { type: string, description: 'The first day of the reported week, as `YYYY-MM-DD`.' }
        to: { type: string, description: 'The last day of the reported week, as `YYYY-MM-DD`.' }
        timeZone: { type: string, description: The IANA time zone that determines where days begin and end. }
        prunedBefore: { type: string, description: 'The date before which statistics were deleted because the retention period had passed. Present only if that affects the reported week, whose earlier days are then missing from `days`.' }
        isCatchingUp: { type: boolean, description: 'True while the figures are incomplete because archived attempts are still being counted, for example after an upgrade.' }
        isPartial: { type: boolean, description: "True if runs may be left out, because the caller's access to them depends on a custom permission rule that can't be applied to totals. Runs that the caller may read only as an approver never count." }
        unknownPullRequests: { type: integer, description: 'The number of pull requests whose state is unknown, and that may therefore be missing from `merged`.' }
        incomplete: { type: array, description: "The clusters that the backend can't read at the moment, so their data may be missing or outdated. Empty unless `weeksAgo` is 0.", items: { $ref: '#/components/schemas/Gap' } }
        total: { $ref: '#/components/schemas/InsightFigures' }
        days:
          type: array
          description: The figures for each day of the week.
          items:
            allOf:
              - { $ref: '#/components/schemas/InsightFigures' }
              - type: object
                required: [day]
                properties:
                  day: { type: string, description: 'The date that the figures cover, as `YYYY-MM-DD`.' }
        pipelines:
          type: array
          description: The figures for each pipeline, limited to the 100 with the most runs.
          items:
            allOf:
              - { $ref: '#/components/schemas/InsightFigures' }
              - type: object
                required: [cluster, namespace, pipeline]
                properties:
                  cluster: { type: string, description: 'The cluster that the pipeline is in, by its name in app-config.' }
                  namespace: { type: string, description: The Kubernetes namespace that the pipeline is in. }
                  pipeline: { type: string, description: The name of the pipeline that the figures cover. }
                  title: { type: string, description: The name under which the UI displays the pipeline. }
        pipelineCount: { type: integer, description: 'The number of pipelines with activity in this week, including those that `pipelines` omits.' }
        teams:
          type: array
          description: The figures for each workload owner, limited to the 100 with the most runs.
          items:
            allOf:
              - { $ref: '#/components/schemas/InsightFigures' }
              - type: object
                properties:
                  owner: { type: string, description: The entity ref of the owner that the figures cover. Absent for workloads without an owner. }
        teamCount: { type: integer, description: 'The number of owners with activity in this week, including those that `teams` omits.' }
    PolicyDraft:
      type: object
      description: A pipeline's policy and its tests, to be saved or tried out.
      required: [text, tests]
      properties:
        text: { type: string, maxLength: 65536, description: "The Rego source of the pipeline's policy. If it is empty, only the platform policy applies." }
        tests: { type: string, maxLength: 65536, description: "The Rego source of the policy's tests, which are rules whose names start with `test_`." }
    PipelinePolicy:
      type: object
      description: A pipeline's own policy, which applies at its gates in addition to the platform policy.
      required: [text, tests, version, mayEdit, changes]
      properties:
        text: { type: string, description: "The Rego source of the pipeline's policy. If it is empty, only the platform policy applies." }
        tests: { type: string, description: "The Rego source of the policy's tests, which are rules whose names start with `test_`." }
        version: { type: string, description: A token that detects concurrent edits. Send it back when you save or confirm the policy. }
        revision: { type: string, description: Identifies this text of the policy. Gates that were evaluated with it include the value in their `policy.revision`. }
        problem: { type: string, description: Why the backend can't read the pipeline's policy file. No gate of the pipeline passes until this is fixed. Errors in the Rego source aren't reported here. }
        upgradeReview:
          type: object
          description: 'Present if the policy was written for the Rego engine of releases up to 0.2.0, because OPA may evaluate it differently. The policy auto-approves nothing until somebody saves it with `putPolicy`, or confirms it with `confirmPolicy`.'
          required: [findings]
          properties:
            findings:
              type: array
              description: Why OPA can't compile the policy. Empty if it compiles.
              items:
                type: object
                required: [message]
                properties:
                  line: { type: integer, description: The line number in the policy's source. }
                  message: { type: string, description: What OPA rejects at this place. }
                  isError: { type: boolean, description: True if OPA can't compile the policy. }
        warnings: &policyWarnings { type: array, description: 'Parts of the policy that fail or have no effect, such as an invalid pattern or an unused rule. Testing a draft also reports the errors from evaluating past gates.', items: { type: string } }
        mayEdit: { type: boolean, description: Whether the caller may change the pipeline's policy. }
        editRefusal: { type: string, description: 'Why the caller may not change the policy, and whom to ask. Set if `mayEdit` is false.' }
        changes:
          type: array
          description: The most recent versions of the policy that were saved through Backstage, newest first.
          items:
            type: object
            required: [at, author, revision, policy]
            properties:
              at: { type: string, format: date-time, description: When this version was saved. }
              author: { type: string, description: The entity ref of the user who saved this version. }
              revision: { type: string, description: Identifies the policy text of this version. }
              policy: { type: string, description: The Rego source of this version. }
              tests: { type: string, description: The Rego source of this version's tests. Absent for versions saved before 0.9.0. }
        leftOvers:
          type: array
          description: 'Policies that are still stored in this namespace, although their pipeline was deleted or renamed. To move one to this pipeline, save its `text` and `tests` with `putPolicy`, and set `replaces` to its `pipeline`. Absent if there are none.'
          items:
            type: object
            required: [pipeline, text, tests, isAsked]
            properties:
              pipeline: { type: string, description: The name of the former pipeline that the policy belonged to. }
              text: { type: string, description: The Rego source of the policy that a deleted or renamed pipeline left behind. Empty if the backend can't decode it as text. }
              tests: { type: string, description: The Rego source of the tests that a deleted or renamed pipeline left behind with its policy. }
              isAsked: { type: boolean, description: 'True if this pipeline may be a renamed version of the one that left this policy behind. It then auto-approves nothing until somebody calls `putPolicy`, either with `replaces` to take over the old policy, or with an empty `text` to decline it.' }
    PolicyTrial:
      type: object
      description: The results of testing a draft policy without saving it.
      required: [tests]
      properties:
        problem: { type: string, description: "Why the draft policy couldn't be tested, such as a syntax error in its Rego or an invalid sample proposal." }
        warnings: *policyWarnings
        tests:
          type: array
          description: The result of each of the policy's tests.
          items:
            type: object
            required: [name, passed]
            properties:
              name: { type: string, description: The name of the Rego test rule. }
              passed: { type: boolean, description: True if the test passed with the draft policy. }
        past: { $ref: '#/components/schemas/PolicyReplay' }
        proposed:
          type: object
          description: The combined verdict of the draft policy and the platform policy on the sample proposal, if the request had one. The rest of the input comes from the pipeline's last ended gate.
          required: [verdict, actionVerdicts, reasons]
          properties:
            verdict: { type: string, enum: [allow, deny, review], description: "The policy's verdict: `allow` permits auto-approval, `review` requires approval by a person, and `deny` forbids running." }
            actionVerdicts: { type: string, description: "The policy's verdict on each action, as one letter per action in the proposal's order: `a` (allow), `r` (review) or `d` (deny)." }
            reasons:
              type: array
              description: The reasons that the policy gave for its verdict.
              items:
                type: object
                required: [code, message]
                properties:
                  code: { type: string, description: "A machine-readable identifier of the policy's reason, such as `action-confidence-low`." }
                  message: { type: string, description: "The policy's reason, as text for display." }
                  wouldPass: { type: string, description: "The policy's hint about what would have to change for an auto-approval, such as a higher confidence, as text for display." }
            notes: { type: array, description: "Remarks that don't change the verdict, such as flaws in the sample proposal that its author should fix.", items: { type: string } }
    GateLink:
      type: object
      description: Identifies a past gate of the same pipeline, so that a client can link to it.
      required: [workload, attempt, nodeId, at]
      properties:
        workload: { type: string, description: The name of the workload that the gate belongs to. }
        uid: { type: string, description: 'The Kubernetes UID of the workload, which distinguishes it from others that had the same name.' }
        attempt: { type: integer, description: "The number of the workload's attempt, starting at 1. Each rerun is a new attempt." }
        nodeId: { type: string, description: 'The Argo node ID of the gate, which identifies it within its run.' }
        at: { type: string, format: date-time, description: 'When the gate ended or, in an objection, when the approver objected.' }
    DailyLimits:
      type: object
      description: 'Limits on the number of actions, and their total amount of money, that may be auto-approved in one pipeline in one day. An action that would exceed a limit needs approval by people. The counts reset at midnight in `agentWorkloads.policy.timeZone`.'
      required: [amountPerDay]
      properties:
        amountPerDay:
          type: array
          description: "The maximum amount of money that may be auto-approved in one day, for each currency. It limits the sum of the actions' `amount` parameters, such as the value of refunds, or of the costs that the policy assigns instead. If any currency is listed, amounts in other currencies aren't auto-approved."
          items: *money
        actionsPerDay: { type: integer, description: The maximum number of actions that may be auto-approved in one day. }
    PipelineRules:
      type: object
      description: "A readable summary of the policy rules, auto-approval rules and daily auto-approval limits that apply at a pipeline's gates."
      required: [rules, teamRules, mayEdit, problems]
      properties:
        mayEdit: { type: boolean, description: Whether the caller may change the pipeline's policy. }
        server: { type: string, description: "The OPA server or custom engine that evaluates the platform policy, which applies to all pipelines. Present if the backend doesn't have that policy's Rego source to read its rules from." }
        problems: { type: array, description: "Errors from reading or evaluating the platform policy or the pipeline's own. If there are any, `rules` and `teamRules` may be incomplete.", items: { type: string } }
        rules:
          type: array
          description: "The Rego rules that decide whether a gate is auto-approved, reviewed or denied. They come from the platform policy, which applies to all pipelines, and from the pipeline's own policy."
          items:
            type: object
            required: [source, codes, mayOverrule]
            properties:
              source: { type: string, enum: [platform, pipeline], description: "Whether the Rego rule is in the platform policy, which applies to all pipelines, or in the pipeline's own policy." }
              codes: { type: array, description: 'The reason codes that this Rego rule can report at a gate, such as `action-confidence-low`.', items: { type: string } }
              title: { type: string, description: "The rule's title, from its `METADATA` comment in Rego." }
              message: { type: string, description: "An example of the explanation that this Rego rule gives approvers, taken from one of the pipeline's recent gates. Absent if it gave none at those gates." }
              wouldPass: { type: string, description: "The policy's hint about what would have to change for an auto-approval, such as a higher confidence, as text for display." }
              verdict: { type: string, enum: [allow, review, deny], description: "What this Rego rule decides when it matches, such as `review` (people must approve) or `deny`. Absent if that can't be determined from its source." }
              mayOverrule: { type: boolean, description: "True if the pipeline's auto-approval rules may approve an action even though this rule of the platform policy requires a review of it." }
        frame:
          description: "The platform limits (the most that all of the pipeline's auto-approval rules together may approve in one day), and how much the rules have approved today. Absent if the platform policy allows no auto-approval rules."
          allOf:
            - $ref: '#/components/schemas/DailyLimits'
            - type: object
              required: [today]
              properties:
                today: &passed
                  type: object
                  description: The number and total amounts of auto-approved actions. `today` covers the current day, and `week` the last seven days.
                  required: [actions, sums]
                  properties:
                    actions: { type: integer, description: The number of actions that were auto-approved. }
                    sums: { type: array, description: 'The sum of the `amount` parameters of the auto-approved actions, such as the value of refunds, for each currency. If the policy assigns a cost to an action, that cost counts instead.', items: *money }
        teamRules: { type: array, description: The auto-approval rules in the pipeline's policy., items: { $ref: '#/components/schemas/TeamRule' } }
        autoApprovals:
          type: object
          description: Today's usage and the daily limits for all of the pipeline's auto-approvals, whether or not an auto-approval rule made them.
          required: [today, limits]
          properties:
            today: *passed
            withoutAmount: { type: integer, description: "How many of the actions that were auto-approved today had neither an `amount` parameter nor a cost assigned by the policy, and so aren't included in `today.sums`." }
            limits: { type: array, description: The daily limits that the platform policy and the pipeline's policy set with `autoApprovalLimits`. All of them apply., items: { $ref: '#/components/schemas/DailyLimits' } }
    TeamRule:
      description: "An auto-approval rule: a rule in a pipeline's policy that approves actions for which the platform policy would ask people, if that policy lets teams overrule its reasons. Its verdicts have the reason code `rule:NAME`. It never applies in `Manual` mode, or if a web page could have manipulated the model. If the requester isn't a known user, it applies only if `agentWorkloads.unknownRequester` is `allow`."
      allOf:
        - $ref: '#/components/schemas/DailyLimits'
        - type: object
          required: [name, state, people, week, examples, gates]
          properties:
            name: { type: string, description: "The name of the auto-approval rule, which is unique within the pipeline's policy. Pass it as `rule` to `changeRule`." }
            title: { type: string, description: 'What the auto-approval rule approves, as text for display, such as "Auto-approve refunds up to 100 EUR".' }
            until: { type: string, description: 'The last day on which the auto-approval rule applies, as `YYYY-MM-DD`. `changeRule` can renew a saved rule.' }
            state: { type: string, enum: [counts, ended, unknownAuthor, noFrame, paused], description: 'Whether the auto-approval rule is in effect. `counts`: it is active. `ended`: it has expired. `unknownAuthor`: the policy was changed outside Backstage, so the rule is inactive until somebody saves the policy in Backstage. `noFrame`: the platform policy allows no auto-approval rules. `paused`: approvers disagreed with it too often, and it is inactive until somebody resumes it.' }
            people: { type: array, description: "The entity refs of the auto-approval rule's authors: the users who proposed, accepted, renewed or changed it. Saving an edited policy counts as changing all its rules. The rule never approves runs that they started.", items: { type: string } }
            since: { type: string, format: date-time, description: "When the auto-approval rule was created or last changed, which includes any edit of the policy's text. It applies only to gates that opened later." }
            week: *passed
            examples: { type: array, description: "Examples of gates at which this auto-approval rule approved actions in the last seven days. Empty unless the caller is one of the rule's authors, or has `agentworkload.pipeline.govern`.", items: { $ref: '#/components/schemas/GateLink' } }
            gates: { type: array, description: "The most recent of the manually approved gates on which this auto-approval rule was based. Empty unless the caller is one of the rule's authors, or has `agentworkload.pipeline.govern`.", items: { $ref: '#/components/schemas/GateLink' } }
            needsReview: { type: boolean, description: 'True if this auto-approval rule is from a release up to 0.2.0, and so may cover actions that approvers mostly rejected. Check the rule, then remove it, or clear the flag by calling `changeRule` with `keep` or `renew`.' }
            spotChecks:
              type: object
              description: "The results of the auto-approval rule's last 30 spot checks. A spot check sends a gate that the rule matches to approvers anyway, to measure how often they disagree with the rule. Absent if the rule has no spot checks."
              required: [acceptedRate, gates, actions, rejected, examples]
              properties:
                acceptedRate: { type: number, description: "The share of the auto-approval rule's actions that approvers were expected to reject when it was saved, from 0 to 1. The rule is paused if they reject clearly more in spot checks." }
                gates: { type: integer, description: 'The number of gates that were sent to approvers as spot checks, although the auto-approval rule would have approved actions at them.' }
                actions: { type: integer, description: 'The number of actions that the auto-approval rule would have approved, but that were sent to approvers in spot checks.' }
                rejected: { type: integer, description: 'The number of actions in spot checks that the auto-approval rule would have approved, but that approvers rejected, sent back, excluded or edited.' }
                examples: { type: array, description: "The spot checks at which approvers objected to an action that the auto-approval rule would have approved. Empty unless the caller is one of the rule's authors, or has `agentworkload.pipeline.govern`.", items: { $ref: '#/components/schemas/GateLink' } }
    RuleChoices:
      type: object
      description: 'Options that control which actions a drafted auto-approval rule approves, and up to which limits. Send them as `choices` to `previewRule`, and again to `takeOffer` to save the rule. The backend chooses values for omitted fields.'
      additionalProperties: false
      properties:
        free: { type: array, description: 'The names of the action parameters for which the auto-approval rule accepts any value, such as `customer`. Other parameters must match values that people have approved before. A number must be between the lowest and the highest approved one.', maxItems: 100, items: { type: string, maxLength: 1024 } }
        combinations: { type: array, description: 'Selects the sets of parameter values that the auto-approval rule approves, such as refunds with `method: "card"`. Use IDs from `combinations` in the response of `previewRule`. The IDs change when `free` changes.', maxItems: 100, items: { type: string, maxLength: 80 } }
        suggested: { type: boolean, description: 'If true, the auto-approval rule covers the parameter values that people have routinely approved. Otherwise, it starts from the values of the action in `actionId`, and adds the routine ones only if it is the first rule for such actions with an amount of money. `combinations` overrides this selection.' }
        limit: { type: number, description: 'The highest amount of money that the auto-approval rule approves for a single action, in the currency of the example action, such as `100` for refunds up to 100 EUR.' }
        dailyLimit: { type: number, description: 'The most that the auto-approval rule approves in one day: a total amount of money in the currency of `limit`, or a number of actions if they involve no amount.' }
    RuleSuggestions:
      type: object
      description: Which kinds of action in a pipeline are candidates for an auto-approval rule.
      required: [kinds]
      properties:
        reason: { type: string, description: Why no auto-approval rule can be suggested for this pipeline at all. }
        kinds:
          type: array
          description: Up to five kinds of action that approvers decided most often in the last 90 days.
          items:
            type: object
            required: [kind, decided]
            properties:
              kind: { type: string, description: "A label for the type of action, such as `refund`. It is based on the actions' software template, `use` or `kind`, or else on their title with `#` in place of each number." }
              decided: { type: integer, description: The number of actions of this kind that approvers decided. }
              reason: { type: string, description: 'Why no auto-approval rule is suggested for this kind of action, as text for display. Absent if one is suggested.' }
              action:
                type: object
                description: 'A past action of this kind. To draft the suggested auto-approval rule, pass its fields to `previewRule`, with `choices.suggested` set to true. Present only if a rule is suggested, and the caller has `agentworkload.pipeline.govern`.'
                required: [workflowUid, nodeId, actionId]
                properties:
                  workflowUid: { type: string, description: The Kubernetes UID of the Argo Workflow that the gate belongs to. }
                  nodeId: { type: string, description: 'The Argo node ID of the gate, which identifies it within its run.' }
                  actionId: { type: string, description: The ID of the action in the gate's proposal. }
    RuleOffer:
      description: "An unsaved draft of an auto-approval rule, which approves routine actions without asking people. It includes statistics on what the rule would have approved at the pipeline's past gates. Save it with `takeOffer`."
      allOf:
        - $ref: '#/components/schemas/DailyLimits'
        - type: object
          required: [id, actionId, kind, kindSource, approved, rejected, overDailyLimit, fromList, people, sums, rejections, days, gates, spared, until, text, mayTake, parameters, combinations, dailyLimit]
          properties:
            id: { type: string, description: "Identifies this exact draft of the auto-approval rule. Send it as `id` to `takeOffer` to add the rule to the pipeline's policy." }
            actionId: { type: string, description: The ID of the proposed action that served as the example for this drafted auto-approval rule. }
            kind: { type: string, description: "A label for the type of action, such as `refund`. It is based on the actions' software template, `use` or `kind`, or else on their title with `#` in place of each number." }
            kindSource: { type: string, enum: [use, kind, title], description: 'The field of a proposed action by which the drafted auto-approval rule recognizes its type: `use` (the Backstage action that it runs), `kind` (the type that the agent declares), or `title` (ignoring numbers).' }
            limit:
              type: object
              description: 'The highest amount of money that the drafted auto-approval rule approves for a single action, such as one refund. Absent if the actions involve no amount.'
              required: [value, currency]
              properties:
                value: { type: string, description: 'The amount of money as a decimal string, such as `20.00`.' }
                currency: { type: string, description: 'The currency code of the amount, such as `EUR`.' }
            dailyLimit: { type: number, description: 'The most that the auto-approval rule approves in one day: a total amount of money in the currency of `limit`, or a number of actions if they involve no amount.' }
            free: { type: array, description: "Phrases for display that say which action parameters the drafted auto-approval rule doesn't restrict, such as `any customer`.", items: { type: string } }
            parameters:
              type: array
              description: 'The action parameters whose values the drafted auto-approval rule can check, apart from the amount of money and its currency. To accept any value for one, list its name in `choices.free` when you call `previewRule`.'
              items:
                type: object
                required: [name, isFree]
                properties:
                  name: { type: string, description: The name of the parameter in the action's `parameters`. A nested one has a dotted path such as `address.city`. }
                  isFree: { type: boolean, description: "True if the drafted auto-approval rule accepts any value for this action parameter. False if the value must match one that people have approved, or for a number, be within their range." }
            combinations:
              type: array
              description: 'Up to 100 sets of parameter values that people have approved together in one action, such as `method: "card"` with `reason: "late"`. The drafted auto-approval rule approves only those with `isSelected`. To select others, pass their IDs as `choices.combinations` to `previewRule`.'
              items:
                type: object
                required: [id, values, approved, rejected, isSelected]
                properties:
                  id: { type: string, description: Identifies this set of parameter values. List it in `choices.combinations` when you call `previewRule` to make the drafted auto-approval rule approve actions that have them. }
                  values: { type: array, description: 'The conditions that an action must meet to match this set of parameter values, as text for display, such as `method: "card"` or `up to 20.00 EUR`. Empty if there are none.', items: { type: string } }
                  approved: { type: integer, description: 'The number of past actions that had the parameter values in `values`, and that people approved.' }
                  rejected: { type: integer, description: 'The number of past actions that had the parameter values in `values`, and that people rejected. It includes rejected actions that did the same thing with other details, such as the same shell command with another timeout.' }
                  isSelected: { type: boolean, description: True if the drafted auto-approval rule approves actions that have the parameter values in `values`. }
            problem: { type: string, description: "Why the drafted auto-approval rule can't be saved, such as a daily limit above what the platform allows. Adjust `choices` and call `previewRule` again. If the draft is invalid or too large, it isn't tested against past gates, so statistics such as `approved` and `rejected` are 0." }
            replaces: { type: string, description: The title of the existing auto-approval rule that saving this draft would replace. Absent if the draft adds a new rule. }
            overlaps: { type: string, description: 'The title of an existing auto-approval rule that already matches the example action (`actionId`), so this draft may be redundant.' }
            isPaused: { type: boolean, description: True if this draft replaces an auto-approval rule that was paused because approvers disagreed with it too often. The new rule is then also paused until somebody resumes it with `changeRule`. }
            approved: { type: integer, description: 'The number of past actions that the drafted auto-approval rule would have approved, ignoring daily limits, and that people also approved.' }
            rejected: { type: integer, description: 'The number of past actions that the drafted auto-approval rule would have approved, ignoring daily limits, but that people rejected, sent back, excluded or edited.' }
            expectedRate: { type: number, description: "The estimated share of the drafted auto-approval rule's future approvals that people would have rejected, from 0 to 1. It can exceed the past rate, because it allows for small samples and for rejections of similar actions. Once saved, the rule is paused if approvers reject clearly more in spot checks (a sample of gates that people still decide). Absent if `approved` is 0." }
            overDailyLimit: { type: integer, description: "The number of past actions that match the drafted auto-approval rule, but would still have needed a person's approval because a daily limit was used up." }
            sums:
              type: array
              description: 'The total amount of money, for each currency, in the past actions that the drafted auto-approval rule would have approved, ignoring daily limits.'
              items:
                type: object
                required: [value, currency]
                properties:
                  value: { type: string, description: 'The amount of money as a decimal string, such as `20.00`.' }
                  currency: { type: string, description: 'The currency code of the amount, such as `EUR`.' }
            rejections:
              type: array
              description: 'The 20 most recent actions that people rejected, but that the drafted auto-approval rule would have approved. Includes only workloads that the caller may read.'
              items:
                type: object
                required: [title, gate]
                properties:
                  title: { type: string, description: The title of the rejected action. }
                  amount:
                    type: object
                    description: The amount of money in the rejected action, if it had one.
                    required: [value, currency]
                    properties:
                      value: { type: string, description: 'The amount of money as a decimal string, such as `20.00`.' }
                      currency: { type: string, description: 'The currency code of the amount, such as `EUR`.' }
                  gate: { $ref: '#/components/schemas/GateLink' }
            fromList: { type: integer, description: "How many of the past actions counted in `approved` were not approved on the gate's own page, but for example from a list of gates or through the API. Such approvals may have been less careful, so they are weaker evidence for the drafted auto-approval rule." }
            people: { type: integer, description: The number of different users who approved the past actions that the drafted auto-approval rule matches. }
            days: { type: integer, description: "How many days of the pipeline's history the drafted auto-approval rule was tested against, including today. The test covers at most 90 days and 2,000 gates." }
            gates: { type: integer, description: 'The number of past gates that people decided, and that the drafted auto-approval rule was tested against. `spared` says how many of them it would have approved.' }
            spared: { type: integer, description: 'The number of past gates that people decided, but that would have needed no person with the drafted auto-approval rule. It ignores spot checks (a sample of gates that people would still decide).' }
            until: { type: string, description: 'The last day on which the auto-approval rule applies, as `YYYY-MM-DD`. `changeRule` can renew a saved rule.' }
            text: { type: string, description: "The Rego source of the drafted auto-approval rule, which `takeOffer` adds to the pipeline's policy." }
            mayTake: { type: boolean, description: 'True if `takeOffer` adds the drafted auto-approval rule to the policy directly, because the caller has `agentworkload.pipeline.govern`. If false, it creates an approval request for the rule instead.' }
    PolicyReplay:
      type: object
      description: How a draft policy would have decided the pipeline's past gates, combined with the verdicts that the platform policy gave at the time.
      required: [gates, automatic, verdicts, changed]
      properties:
        gates: { type: integer, description: "The number of the pipeline's past gates that the draft policy was tested against." }
        automatic: { type: integer, description: 'How many of the past gates that the draft policy was tested against were in fact auto-approved, by the policy in effect at the time.' }
        verdicts:
          type: object
          description: "The pipeline's past gates, counted by the verdict that the draft policy would give, and then by their actual outcome. For example, `allow.Rejected` counts rejected gates that the draft would have auto-approved."
          required: [allow, review, deny]
          properties:
            allow: &outcomes
              type: object
              description: 'The past gates to which the draft policy would give the verdict that this field is named after, counted by their actual outcome. `allow` means auto-approve, `review` means ask people, and `deny` means refuse.'
              required: [Approved, Rejected, TimedOut]
              properties:
                Approved: { type: integer, description: How many of the past gates that would get this verdict from the draft policy were in fact approved. }
                Rejected: { type: integer, description: How many of the past gates that would get this verdict from the draft policy were in fact rejected. }
                TimedOut: { type: integer, description: How many of the past gates that would get this verdict from the draft policy in fact expired without a decision. }
            review: *outcomes
            deny: *outcomes
        waiting:
          type: array
          description: "The reasons why past gates would still need a person's approval with the draft policy, most frequent first. Lists at most 12 reasons. A gate can have several."
          items:
            type: object
            required: [code, message, source, count, gates]
            properties:
              code: { type: string, description: "A machine-readable identifier of the policy's reason, such as `action-confidence-low`." }
              message: { type: string, description: "Why past gates would need a person's approval, as text for display: the title of the Rego rule that requires it, or else the most recent message for this reason." }
              source: { type: string, enum: [platform, pipeline, portal], description: "What requires a person's approval: the policy that applies to all pipelines (`platform`), the pipeline's draft policy (`pipeline`), or a check built into the backend (`portal`)." }
              count: { type: integer, description: "The number of past gates that would need a person's approval for this reason with the draft policy." }
              gates: { type: array, description: "Up to three recent gates that would need a person's approval for this reason with the draft policy.", items: { $ref: '#/components/schemas/GateLink' } }
        changed:
          type: array
          description: 'Up to 20 past gates that the draft policy would have handled differently, such as by auto-approving a gate that people decided, or by denying one that was approved.'
          items:
            type: object
            required: [workload, attempt, at, outcome, verdict]
            properties:
              workload: { type: string, description: The name of the workload that the gate belongs to. }
              uid: { type: string, description: 'The Kubernetes UID of the workload, which distinguishes it from others that had the same name.' }
              attempt: { type: integer, description: "The number of the workload's attempt, starting at 1. Each rerun is a new attempt." }
              nodeId: { type: string, description: 'The Argo node ID of the gate, which identifies it within its run.' }
              at: { type: string, description: When the gate was decided or expired. }
              outcome: { type: string, enum: [Approved, Rejected, TimedOut], description: How the gate actually ended. }
              verdict: { type: string, enum: [allow, deny, review], description: The verdict that the gate would get with the draft policy. }
              reasons: { type: array, description: The reasons for the verdict that the gate would get with the draft policy., items: { type: string } }
    LaunchRequest:
      type: object
      additionalProperties: false
      description: The pipeline to run as a workload, with its inputs and approval settings.
      required: [cluster, namespace, objective, pipeline]
      properties: &launchProperties
        cluster: { type: string, maxLength: 63, description: 'The cluster to launch in, by its name in app-config.' }
        namespace: { type: string, maxLength: 63, description: 'The namespace to launch in. It must be an environment (a namespace prepared for agent runs), or be listed in `agentWorkloads.connectedNamespaces`.' }
        name: { type: string, maxLength: 52, description: "The name of the workload to create. Default: the pipeline's name with a generated suffix, which is the same for the same idempotency key." }
        objective: { type: string, minLength: 1, maxLength: 32768, description: "The task for the agent, in natural language. It also serves as the workload's title." }
        owner: { type: string, maxLength: 253, description: 'The entity ref of the user or group that owns the workload, such as `group:default/payments`. It must be the caller, which is the default, or one of their groups. Ignored in namespaces listed in `agentWorkloads.connectedNamespaces`.' }
        jobId: { type: string, maxLength: 63, description: "An identifier that all attempts of the workload share. It is part of the S3 keys of their artifacts, and the pipeline receives it as the parameter `job_id`. Default: the workload's name." }
        targetUrls: { type: array, maxItems: 50, description: The URLs of the websites for the agent to work on. They are refused if the pipeline has no parameter `target_urls`., items: { type: string, maxLength: 1024 } }
        targetBucket: { type: string, maxLength: 63, description: "The S3 bucket for the run's artifacts. It must be the environment's bucket, which is the default." }
        targetPrefix: { type: string, maxLength: 200, description: "The prefix of the S3 keys under which the run's artifacts are stored. It is refused if the pipeline has no parameter `prefix`. Default: `runs`." }
        pipeline:
          type: object
          additionalProperties: false
          description: The pipeline that the workload runs.
          required: [name]
          properties:
            name: { type: string, maxLength: 253, description: The name of the pipeline's WorkflowTemplate or ClusterWorkflowTemplate. }
            kind: { type: string, enum: [WorkflowTemplate, ClusterWorkflowTemplate], description: Whether the pipeline is a namespaced or a cluster-wide Argo template. }
        parameters: { type: object, maxProperties: 64, additionalProperties: { type: string, maxLength: 32768 }, description: "Values for the pipeline's parameters, by name. Only parameters that the pipeline exposes to users are accepted." }
        autoApproveThreshold: { type: string, maxLength: 16, description: "The minimum confidence that the agent must report for the policy to auto-approve, as a string from `0.00` to `1.00` with two decimals. Takes precedence over `approval.threshold`, but a floor can raise it. With the default policy, destructive actions need at least 0.99, and empty proposals need no confidence. A team's auto-approval rules can approve below it, if the platform allows that." }
        opaPolicy: { type: string, enum: [strict, permissive], description: "How cautious the default policy is about auto-approving. `strict` checks the confidence of each action as well as the run's, treats an action as destructive unless it says otherwise, and asks people if more than 20% of the web pages that the agent crawled failed to load. `permissive` skips the first two checks, and raises the last limit to 50%. A floor can enforce `strict`." }
        approval:
          description: The approval settings for this launch. Its lists are shorter than those of a gate, to which the approval floors add entries.
          allOf:
            - $ref: '#/components/schemas/ApprovalRules'
            - type: object
              properties:
                approvers: { type: array, maxItems: 16, items: { type: string, maxLength: 253 }, description: The entity refs of up to 16 users and groups who may decide. }
                mustInclude: { type: array, maxItems: 4, items: { type: string, maxLength: 253 }, description: The entity refs of up to 4 groups from each of which at least one member must approve. }
        timeouts:
          type: object
          additionalProperties: false
          description: Time limits for the run and for its gates. Ignored in namespaces listed in `agentWorkloads.connectedNamespaces`.
          properties:
            execution: { type: integer, minimum: 30, maximum: 86400, description: "How many seconds the run may take, not counting time at gates. Default: the pipeline's `runSeconds`, or else 1800." }
            suspendGate: { type: integer, minimum: 30, maximum: 604800, description: "How many seconds each gate waits for a decision. Default: the pipeline's annotation `agent-workloads.io/gate-seconds`, or else `agentWorkloads.defaults.gateSeconds`, or else `fallbackGateSeconds`." }
        fallbackGateSeconds: { type: integer, minimum: 30, maximum: 604800, description: "How many seconds each gate waits if neither `timeouts`, the pipeline nor app-config names a time. It is limited to `agentWorkloads.reconciler.longestHoldSeconds`. Default: 1800, with a warning, or 259200 (3 days) in a batch." }
    WorkloadLaunch:
      type: object
      additionalProperties: false
      description: "The workload to launch now. It needs an `objective`, except in a connected namespace, where that defaults to the pipeline's title."
      required: [cluster, namespace, pipeline]
      properties: *launchProperties
    BatchRequest:
      type: object
      additionalProperties: false
      description: A request to run one pipeline for each of several catalog entities.
      required: [launch, targets]
      properties:
        launch:
          allOf: [{ $ref: '#/components/schemas/LaunchRequest' }]
          description: "The workload to launch for each catalog entity in `targets`. Omit `name`, `jobId` and the parameter that takes the entity's ref (the pipeline's `targetParameter`), because the backend sets them."
        targets: { type: array, minItems: 1, maxItems: 200, description: 'The refs of the catalog entities to run the pipeline for, such as `component:default/shop`.', items: { type: string, maxLength: 253 } }
        copiedFrom: { type: string, maxLength: 64, description: 'The ID of an earlier batch that this one corrects, so that the new runs continue its pull requests. Steps of both batches get the same `batch` in their `request.json`. Launching a catalog entity stops its unfinished runs in the earlier batches, if the caller may stop them. The caller must have created the earlier batch, or be allowed to rerun its workloads.' }
        tryFirst: { type: boolean, description: 'If true, launches a run only for the first catalog entity in `targets`, so that you can check its result. `POST /batches/{id}/launch` launches the rest.' }
    BatchSummary:
      type: object
      description: An overview of a batch, which runs one pipeline for each of several catalog entities.
      required: [id, objective, createdBy, createdAt, targetCount]
      properties:
        id: { type: string, description: 'The ID of the batch, for use in `/batches/{id}`.' }
        objective: { type: string, description: "The task that the batch's workloads share, truncated to 200 characters." }
        createdBy: { type: string, description: The entity ref of the user who created the batch. }
        createdAt: { type: string, format: date-time, description: When the batch was created. }
        targetCount: { type: integer, description: 'The number of catalog entities in the batch. Except in `listBatches`, it counts only the entities that the caller may see.' }
    BatchPage:
      type: object
      description: One page of the list of batches.
      required: [items]
      properties:
        items: { type: array, description: 'The batches on this page, newest first.', items: { $ref: '#/components/schemas/BatchSummary' } }
        nextCursor: { type: string, description: Pass this value as `cursor` to get the next page. Absent on the last page. }
    Batch:
      description: A batch, with what it launches and the state of each target.
      allOf:
        - $ref: '#/components/schemas/BatchSummary'
        - type: object
          required: [launch, targets, canControl]
          properties:
            launch: { $ref: '#/components/schemas/LaunchRequest' }
            targets: { type: array, description: 'The catalog entities in the batch, each with the state of its run.', items: { $ref: '#/components/schemas/BatchTarget' } }
            canControl: { type: boolean, description: 'True if the caller created the batch, or may rerun some of its workloads. The UI then lets them create a corrected copy of the batch with `copiedFrom`.' }
            isPartial: { type: boolean, description: True if `targets` omits entries that the caller may not read. }
    BatchTarget:
      type: object
      description: One catalog entity in a batch, and the state of its run.
      required: [entityRef, state]
      properties:
        entityRef: { type: string, description: 'The ref of the catalog entity, such as `component:default/shop`.' }
        state: { type: string, description: "The progress of the target's run. `Refused`: its workload could not be launched. `Queued`: it is waiting for its turn. `Waiting`: it needs approval. `NothingToChange`: the agent proposed nothing. `Unknown`: its workload was deleted, or can't be read by the backend or the caller.", enum: [NotLaunched, Refused, Queued, Running, Waiting, NothingToChange, Rejected, Expired, Stopped, Failed, Done, Unknown] }
        message: { type: string, description: 'Why the run for this catalog entity is in its current `state`, or the result that its steps reported, as text for display.' }
        workload: { type: string, description: "The name of the target's workload, which is in the cluster and namespace of the batch's `launch`." }
        workloadUid: { type: string, description: "The Kubernetes UID of the target's workload, while its run is in progress." }
        waitingFor: { type: array, description: The entity refs of the approvers whose decision the target's run is waiting for., items: { type: string } }
        canDecide: { type: boolean, description: True if the target's run is waiting at a gate that the caller can decide. }
        url: { type: string, description: "The first link in the results that the run's steps reported, such as a pull request." }
        pullRequest: { $ref: '#/components/schemas/PullRequest' }
        failedCheck: { type: string, description: 'The failure message of an automated check, such as a test run, of the latest change that the run proposed for this catalog entity. Absent if no check failed, or if the caller may not read the artifacts of the run.' }
        hasUnapprovedDiff: { type: boolean, description: 'True if this catalog entity shared a pull request with another one, and that pull request now has a diff that was approved only for the other entity. It no longer counts for this entity, so `pullRequest` and `url` are absent.' }
        continuedIn: { type: string, description: "The ID of a newer batch, created with `copiedFrom` to correct this one, that has taken over this catalog entity. The entity can't run again in this batch." }
        canRun: { type: boolean, description: True if the caller can launch or rerun the pipeline for this catalog entity with `runBatchTargets`. }
        canStop: { type: boolean, description: True if the caller can stop this target's run. }
        canRemind: { type: boolean, description: True if the caller can send a reminder to this target's approvers. }
    PullRequest:
      type: object
      description: A pull request that a run opened, with its last known state on the Git server.
      required: [url, number, state, openedAt]
      properties:
        url: { type: string, description: The URL of the pull request's page on the Git server. }
        number: { type: integer, description: The pull request's number within its repository. }
        state: { type: string, description: "The pull request's state. `conflicting` means open with merge conflicts, and `failing` means open with failing checks.", enum: [open, conflicting, failing, merged, closed, unknown] }
        problem: { type: string, description: 'Why the state is unknown, incomplete or outdated.' }
        openedAt: { type: string, format: date-time, description: When the pull request was opened. }
        endedAt: { type: string, format: date-time, description: When the pull request was merged or closed. }
        checkedAt: { type: string, format: date-time, description: When the backend last read the pull request's state from the Git server. }
        ci: { type: string, description: "The CI result of an open pull request. `notFailing`: its checks have passed or are running, or it has none. `unread`: the backend hasn't read them.", enum: [failing, notFailing, unread] }
        ciCheckedAt: { type: string, format: date-time, description: When the backend last read all of the pull request's CI checks. }
        isBehind: { type: boolean, description: True if the pull request must be updated from its base branch before it can be merged. }
        isOutdated: { type: boolean, description: 'True if the last poll failed or the next is overdue. `state` is then the last known one, from `checkedAt`.' }
        isRefreshing: { type: boolean, description: "True if somebody called `refreshPullRequests` for this pull request, and the backend hasn't yet fetched its state from the Git server." }
    TargetPullRequest:
      description: A pull request for a catalog entity, with the task that produced it.
      allOf:
        - $ref: '#/components/schemas/PullRequest'
        - type: object
          required: [objective]
          properties:
            objective: { type: string, description: 'The task of the last run that changed the pull request, truncated to 200 characters.' }
    EmergencyStopScope:
      type: object
      additionalProperties: false
      description: What an emergency stop covers. An empty object covers everything. Set `cluster` and `namespace` for one environment, and also `pipeline` for one of its pipelines.
      properties:
        cluster: { type: string, maxLength: 63, description: The cluster of the environment to stop. Set it together with `namespace`. }
        namespace: { type: string, maxLength: 63, description: The namespace of the environment to stop. Set it together with `cluster`. }
        pipeline: { type: string, maxLength: 253, description: The name of the pipeline to stop. Omit it to stop the whole environment. }
    EmergencyStopRequest:
      type: object
      additionalProperties: false
      description: What to halt with an emergency stop, and why.
      required: [scope, reason]
      properties:
        scope: { $ref: '#/components/schemas/EmergencyStopScope' }
        reason: { type: string, minLength: 1, maxLength: 500, description: Why the emergency stop is needed. It is shown to affected users. }
    EmergencyStop:
      type: object
      description: 'An emergency stop, which terminates running work in one pipeline, one environment or everywhere, and blocks launches, approvals and actions there until it is released. Runs that only wait at a gate without a `duration` keep waiting. Runs started directly in Argo keep running, but their gates cannot be approved.'
      required: [id, scope, reason, by, at, state, notStopped, canRelease]
      properties:
        id: { type: string, description: 'The ID of the stop, for use in the routes under `/emergency-stops/{id}`.' }
        scope: { $ref: '#/components/schemas/EmergencyStopScope' }
        callers: { type: array, items: { type: string }, description: "The other pipelines and CronWorkflows of the namespace whose runs may call the stopped pipeline, for example with `templateRef`. The stop covers them too. Absent if there are none, and after the release." }
        reason: { type: string, description: Why the emergency stop is needed. It is shown to affected users. }
        by: { type: string, description: The entity ref of the user who created the stop. }
        at: { type: string, format: date-time, description: When the emergency stop was created. }
        state: { type: string, description: '`Draining`: the stop is active, but pods or runs in its scope may still be running. `Stopped`: it is active, and they have all ended, except runs that wait at a gate or were started directly in Argo. `Released`: it was lifted.', enum: [Draining, Stopped, Released] }
        remainingPods: { type: integer, description: "The number of pods in the stop's scope that haven't ended yet. Counts only workloads that the caller may read, and no runs started directly in Argo. Absent if unknown." }
        notStopped:
          type: array
          description: What the emergency stop could not halt, such as a scaffolder task or an unreachable cluster.
          items:
            type: object
            required: [message]
            properties:
              message: { type: string, description: 'What could not be stopped, as text for display.' }
              taskId: { type: string, description: 'The ID of the scaffolder task that could not be stopped, if the entry is about one.' }
        releasedBy: { type: string, description: The entity ref of the user who released the stop. }
        releasedAt: { type: string, format: date-time, description: When the stop was released. Absent while it is active. }
        owner: { type: string, description: "The entity ref of the namespace's or pipeline's owner for whom the stop was created, and whose members may release it. Absent for an administrator's stop." }
        canRelease: { type: boolean, description: True if the caller may release this stop. }
        releaseRefusal: { type: string, description: 'Why the caller may not release this active stop, and whom to ask.' }
    HeldApprovalPage:
      type: object
      description: One page of the approved requests that clients may not act on while an emergency stop is active. They can proceed after its release unless somebody revokes them.
      required: [items, counts]
      properties:
        items:
          type: array
          description: 'The approved requests on this page that the emergency stop keeps on hold, newest first.'
          items:
            type: object
            required: [id, workload, title, pipeline, approvedBy]
            properties:
              id: { type: string, description: 'The ID of the approval request, for use in `/approvals/{id}`.' }
              workload:
                type: object
                description: The `AgentWorkload` that represents the request in the cluster.
                required: [cluster, namespace, name, uid]
                properties:
                  cluster: { type: string, description: 'The cluster that the workload is in, by its name in app-config.' }
                  namespace: { type: string, description: The Kubernetes namespace that the workload is in. }
                  name: { type: string, description: The Kubernetes resource name of the workload. }
                  uid: { type: string, description: 'The Kubernetes UID of the workload, which distinguishes it from others that had the same name.' }
              title: { type: string, description: 'The title with which the request was created, truncated to 200 characters.' }
              pipeline: { type: string, description: The name of the pipeline that handles the request. }
              requester: { type: string, description: The entity ref of the user who asked. Absent for a service. }
              approvedBy: { type: array, items: { type: string }, description: 'Who approved: the entity refs of users, or `policy` for an auto-approval.' }
              approvedAt: { type: string, format: date-time, description: When the gate was approved. }
        nextCursor: { type: string, description: Pass this value as `cursor` to get the next page. Absent on the last page. }
        counts:
          type: object
          description: 'How many approved requests the emergency stop keeps on hold, across all pages. For callers who may release the stop, this includes requests that they may not read.'
          required: [notReceived, received]
          properties:
            notReceived: { type: integer, description: "The number of approved requests on hold whose approval hasn't been read through the API or delivered by webhook, so no client has acted on it." }
            received: { type: integer, description: 'The number of approved requests on hold whose approval was already read through the API or delivered by webhook, so a client may have acted on it.' }
    RevocationRequest:
      type: object
      additionalProperties: false
      description: 'The approved requests to revoke permanently, among those that an emergency stop keeps on hold. Set `ids`, `allNotReceived`, or both.'
      properties:
        ids: { type: array, maxItems: 1000, items: { type: string, maxLength: 64 }, description: 'The IDs of the approved requests to revoke, from `listHeldApprovals`. They are revoked even if a client has already received the approval.' }
        allNotReceived: { type: boolean, description: 'If true, revokes every approved request that the emergency stop keeps on hold, unless a client has already read its approval through the API or received it by webhook.' }
    RevocationResult:
      type: object
      description: The result of revoking approved requests that an emergency stop kept on hold.
      required: [revoked, notHeld]
      properties:
        revoked: { type: integer, description: How many approved requests this call revoked. Their state is now `Failed`. }
        notHeld: { type: array, items: { type: string }, description: "The entries of the request's `ids` that were skipped because the emergency stop has no such approved request on hold, for example because it was already revoked." }
    EmergencyStopList:
      type: object
      description: The active and recently released emergency stops.
      required: [items, problems, canStop]
      properties:
        items: { type: array, description: 'The active stops that the caller may view, and those released in the last 7 days.', items: { $ref: '#/components/schemas/EmergencyStop' } }
        problems: { type: array, description: "A message for each cluster whose emergency stops can't be read. As a precaution, nothing starts in those clusters.", items: { type: string } }
        canStop: { type: boolean, description: True if the caller may create an emergency stop for at least one scope. False if the backend has only read-only connections. }
        canStopAll: { type: boolean, description: True if the caller may create an emergency stop without a scope. }
    ModelUsage:
      type: object
      description: The language model usage and cost that an attempt's steps reported.
      required: [calls, inputTokens, outputTokens, isLowerBound]
      properties:
        calls: { type: integer, description: The number of requests made to models. }
        inputTokens: { type: integer, description: The total number of tokens sent to models. }
        outputTokens: { type: integer, description: The total number of tokens that models generated. }
        costUsd: { type: number, description: 'The cost of the model calls in US dollars, as the steps reported it or else estimated from list prices. Absent if no call has a known price.' }
        isLowerBound: { type: boolean, description: "True if the real usage may be higher, because a step was killed, its usage report can't be read, or some calls have no known price." }
        limitReached: { type: boolean, description: True if a step stopped calling the model because of the run's budget. }
        problem: { type: string, description: Why the reported usage may be lower than the real usage. }
    CronWorkflowPage:
      type: object
      description: One page of the list of CronWorkflows.
      required: [items, total, problemCount]
      properties:
        items: { type: array, description: The CronWorkflows on this page., items: { $ref: '#/components/schemas/CronWorkflow' } }
        incomplete: { type: array, description: "The clusters and namespaces whose CronWorkflows the backend can't read, for example because its role is from an older release.", items: { $ref: '#/components/schemas/Gap' } }
        nextCursor: { type: string, description: Pass this value as `cursor` to get the next page. Absent on the last page. }
        total: { type: integer, description: 'The number of CronWorkflows that match the query, across all pages.' }
        problemCount: { type: integer, description: 'How many of the matching CronWorkflows are `Active` and have a `problem`, across all pages.' }
    JobKind:
      type: string
      description: What starts a job's runs. A `Template` has the runs of a pipeline that no CronWorkflow or schedule started.
      enum: [CronWorkflow, Schedule, Template]

    JobState:
      type: string
      description: |
        Whether a job works. Its owner is notified of the first four.
        - `CannotStart`: its definition or Argo prevents its runs.
        - `Overdue`: its latest scheduled time has passed without a run. If its times are less than an hour apart, two must have.
        - `Stuck`: a run takes far longer than usual.
        - `Failing`: the run of its latest scheduled time failed, or has been blocked for 15 minutes. A template is failing after its last run failed, and for a day after any failure that is neither dismissed nor repaired by a success with the same values.
        - `Suspended`: somebody paused it.
        - `Stopped`: its `stopStrategy` has applied after a success.
        - `NotChecked`: the backend can't tell, or doesn't record its runs.
        - `NoResult`: it has no known run, or its last run didn't succeed but counts as no failure, such as one that was rejected.
        - `Healthy`: the run of its latest scheduled time succeeded, and none of the above applies. Earlier times can still be missing.
      enum: [CannotStart, Overdue, Stuck, Failing, Suspended, Stopped, NotChecked, NoResult, Healthy]

    Job:
      type: object
      description: A CronWorkflow, a schedule or a template, and whether it works.
      required: [cluster, namespace, kind, name, pipeline, state, schedules, running, lastRuns]
      properties:
        cluster: { type: string, description: 'The cluster that the job is in, by its name in app-config.' }
        namespace: { type: string, description: The Kubernetes namespace that the job is in. }
        kind: { $ref: '#/components/schemas/JobKind' }
        name: { type: string, description: 'The name of the CronWorkflow, schedule or template.' }
        title: { type: string, description: "The objective of a schedule's workloads, truncated to 200 characters." }
        owner: { type: string, description: "The entity ref of the job's owner." }
        pipeline:
          type: object
          description: The pipeline under which its runs are listed.
          required: [name, kind]
          properties:
            name: { type: string, description: "The name of its template. If it has its own steps, the job's name." }
            kind: { type: string, enum: [WorkflowTemplate, ClusterWorkflowTemplate], description: Whether the pipeline is a namespaced or a cluster-wide Argo template. }
            title: { type: string, description: "The pipeline's display name, if it has one." }
        state: { $ref: '#/components/schemas/JobState' }
        message: { type: string, description: "Why it isn't healthy, or which steps of its successful run failed, as text for display. Argo's own error is masked, and needs `agentworkload.artifact.read`." }
        run: { type: string, description: The name of the workload that `message` is about. }
        schedules: { type: array, items: { type: string }, description: The cron expressions at whose times it starts a run. Empty for a template. }
        timeZone: { type: string, description: "The time zone of `schedules`. If a CronWorkflow has none, Argo uses that of its controller, and `nextRuns` assumes UTC." }
        isConditional: { type: boolean, description: 'True if it has a `when` expression, so Argo may skip any of `nextRuns`.' }
        isOperator: { type: boolean, description: "True for a CronWorkflow in a list if the caller is among its namespace's `operators`. `runCronWorkflow` can still be refused." }
        isExcluded: { type: boolean, description: "True if the connected namespace's `excludedRuns` matches it, so only its runs that reach a gate are recorded." }
        nextRuns: { type: array, items: { type: string, format: date-time }, description: "The next scheduled time, or up to five for a single job. Empty while it is suspended or stopped. Absent if the backend can't tell, as with `@every` or an invalid expression." }
        running: { type: integer, description: The number of its runs that haven't ended. }
        missingCount: { type: integer, description: "How many scheduled times of the last 30 days are `Failed`, `Stopped` or `Missed`. For a template, how many `unrepairedRuns` it has. Absent if there are none." }
        isDaily: { type: boolean, description: True if its schedule has at most one time a day. }
        unrepairedRuns:
          type: array
          description: "Up to 100 failed runs of a template that are neither repaired nor dismissed, newest first. Omitted in lists."
          items:
            type: object
            required: [name, finishedAt]
            properties:
              name: { type: string, description: The name of the run's workload. }
              finishedAt: { type: string, format: date-time, description: When the run failed. }
        refusals:
          type: object
          description: Why the caller can't act on the job, as text for display. An operation without a reason is allowed, although an emergency stop still refuses a run.
          properties:
            run: { type: string, description: "Why the caller can't run it now." }
            activeRun: { type: string, description: "The name of the active workload beside which its `Forbid` or `Replace` allows no run." }
            allowsBackfill: { type: boolean, description: 'True if `activeRun` is the only reason for `run`. A backfill can start, and waits for it.' }
            dismiss: { type: string, description: "Why the caller can't dismiss its missing times or failed runs. Omitted in lists." }
        lastRuns: &lastRuns
          type: array
          description: Up to five finished runs, most recently started first.
          items:
            type: object
            required: [name, uid, state, createdAt, beganAt]
            properties:
              name: { type: string, description: The name of the run's workload. }
              uid: { type: string, description: The Kubernetes UID of the run's workload. }
              state: { $ref: '#/components/schemas/WorkloadState' }
              standing: { $ref: '#/components/schemas/Standing' }
              createdAt: { type: string, format: date-time, description: When the run was created. }
              beganAt: { type: string, format: date-time, description: When its latest attempt began. }

    JobTime:
      type: object
      description: One scheduled time of a job, and what became of it.
      required: [time, state]
      properties:
        time: { type: string, format: date-time, description: 'The scheduled time, in UTC.' }
        state:
          type: string
          description: |
            `Failed`, `Stopped` and `Missed` count as missing.
            - `Succeeded`, `Failed`: how its last run ended.
            - `Running`: it has a run that hasn't ended.
            - `Stopped`: its run was stopped, replaced or expired.
            - `Missed`: it should have had a run, and none is known.
            - `Dismissed`: somebody dismissed it, or rejected its run.
            - `NoRun`: no run is known, and none was due, as during a suspension or before the backend knew the job.
          enum: [Succeeded, Running, Failed, Stopped, Missed, Dismissed, NoRun]
        run: { type: string, description: "The name of its last run's workload, which History may no longer have." }
        dismissedBy: { type: string, description: The entity ref of the user who dismissed it. }

    JobTimeList:
      type: object
      description: The scheduled times of a job in a range.
      required: [items]
      properties:
        items: { type: array, description: 'The times, oldest first.', items: { $ref: '#/components/schemas/JobTime' } }
        problem: { type: string, description: "Why times or their results are left out, as text for display. For example, a job that runs every few minutes keeps no results by time." }

    JobDismissal:
      type: object
      additionalProperties: false
      description: What to dismiss. Entries that aren't missing are ignored.
      properties:
        times: { type: array, maxItems: 1000, items: { type: string, format: date-time }, description: Missing times of a CronWorkflow or schedule. }
        runs: { type: array, maxItems: 1000, items: { type: string, maxLength: 253 }, description: The names of a template's `unrepairedRuns`. }

    JobPage:
      type: object
      description: One page of the list of jobs.
      required: [items, total, problemCount]
      properties:
        items: { type: array, description: The jobs on this page., items: { $ref: '#/components/schemas/Job' } }
        incomplete: { type: array, description: "The clusters and namespaces whose schedules or CronWorkflows the backend can't read.", items: { $ref: '#/components/schemas/Gap' } }
        nextCursor: { type: string, description: Pass this value as `cursor` to get the next page. Absent on the last page. }
        total: { type: integer, description: 'The number of jobs that match the query, across all pages.' }
        problemCount: { type: integer, description: 'How many of the matching jobs are `CannotStart`, `Overdue`, `Stuck` or `Failing`, across all pages.' }

    CronWorkflow:
      type: object
      description: An Argo CronWorkflow in a connected namespace with `showAllRuns`. Backstage can only suspend and resume it.
      required: [cluster, namespace, name, uid, createdAt, owner, pipeline, schedules, concurrencyPolicy, state, running, lastRuns]
      properties:
        cluster: { type: string, description: 'The cluster that the CronWorkflow is in, by its name in app-config.' }
        namespace: { type: string, description: The Kubernetes namespace that the CronWorkflow is in. }
        name: { type: string, description: The Kubernetes resource name of the CronWorkflow. }
        uid: { type: string, description: The Kubernetes UID of the CronWorkflow. }
        createdAt: { type: string, format: date-time, description: When the CronWorkflow was created. }
        owner: { type: string, description: "The entity ref of the connected namespace's owner, who also owns the runs." }
        pipeline:
          type: object
          description: The pipeline under which its runs are listed.
          required: [name, kind]
          properties:
            name: { type: string, description: "The name of the template that it refers to. If it has its own steps, the CronWorkflow's name." }
            kind: { type: string, enum: [WorkflowTemplate, ClusterWorkflowTemplate], description: Whether the pipeline is a namespaced or a cluster-wide Argo template. }
            title: { type: string, description: "The pipeline's display name, if it has one." }
        schedules: { type: array, items: { type: string }, description: The cron expressions at whose times Argo starts a run. }
        timeZone: { type: string, description: "The time zone of `schedules`. If it is absent, Argo uses that of its controller, and `nextRuns` assumes UTC." }
        concurrencyPolicy: { type: string, enum: [Allow, Forbid, Replace], description: 'What Argo does if the previous run is still active: run both, skip the new run, or stop the previous one.' }
        isConditional: { type: boolean, description: 'True if it has a `when` expression, so Argo may skip any of `nextRuns`.' }
        state: { type: string, enum: [Active, Suspended, Stopped], description: '`Stopped` means that its `stopStrategy` has applied. Only an `Active` one starts runs.' }
        nextRuns: { type: array, items: { type: string, format: date-time }, description: "The next scheduled time, or up to five for a single CronWorkflow. Empty unless it is `Active`. Absent if the backend can't tell, as with `@every` or an invalid expression." }
        running: { type: integer, description: The number of its runs that Argo reports as active. }
        lastRuns: *lastRuns
        isExcluded: { type: boolean, description: "True if the connected namespace's `excludedRuns` matches it, so only its runs that reach a gate are recorded." }
        problem: { type: string, description: "Why it can't start runs, or is overdue. Argo's own error can quote values, so it is masked, and replaced by a general sentence for callers without `agentworkload.artifact.read`." }
        parameters: { type: array, items: { $ref: '#/components/schemas/Parameter' }, description: "The values that its runs get, with the template's defaults, and with secrets masked. Requires `agentworkload.artifact.read`. Omitted in lists." }
        parametersProblem: { type: string, description: 'Why `parameters` is absent or incomplete, as text for display. Omitted in lists.' }
        instanceID: { type: string, description: "The instance ID of its Argo controller, which the Argo CLI needs. Omitted in lists." }
        suspendedBy: { type: string, description: "The entity ref of the user who suspended it in Backstage. Absent if that isn't known of the current suspension, as after `kubectl`. Omitted in lists." }
        managedBy: { type: string, description: 'The GitOps tool whose next sync may undo a suspension, as text for display. Omitted in lists.' }
        startingDeadlineSeconds: { type: integer, description: 'How late Argo may still start a missed time, also after a suspension. Omitted in lists.' }
        refusals:
          type: object
          description: "Present if its namespace has `operators`. Omitted in lists."
          properties:
            suspend: { type: string, description: "Why the caller can't suspend it, or resume it if it is suspended. Absent if they can, although an emergency stop still refuses to resume it." }
            run: { type: string, description: "Why the caller can't run it now. Absent if they can, although an emergency stop still refuses that." }
            activeRun: { type: string, description: "The name of the active workload beside which its `Forbid` or `Replace` allows no run." }
            allowsBackfill: { type: boolean, description: 'True if `activeRun` is the only reason for `run`. A backfill can start, and waits for it.' }
    CronWorkflowSuspension:
      type: object
      additionalProperties: false
      description: Whether a CronWorkflow is to be suspended.
      required: [suspend]
      properties:
        suspend: { type: boolean, description: 'True suspends it, and false resumes it.' }
    CronWorkflowRunPreview:
      type: object
      description: What to check before a CronWorkflow runs outside its schedule.
      required: [concurrencyPolicy, warnings]
      properties:
        timeZone: { type: string, description: The time zone of its schedule. UTC is assumed if it is absent. }
        concurrencyPolicy: { type: string, enum: [Allow, Forbid, Replace], description: 'What Argo does if the run is still active at a scheduled time: run both, skip that time, or stop the run.' }
        nextRun: { type: string, format: date-time, description: "The next scheduled time. Absent while it is suspended or stopped, or if the backend can't tell." }
        isPaused: { type: boolean, description: 'True while it is suspended or stopped, so that no scheduled run can be affected.' }
        usesScheduledTime: { type: boolean, description: "Whether its steps or the templates that they call mention the scheduled time. Absent if the backend can't read them all." }
        warnings: { type: array, items: { type: string }, description: 'What else to check, as text for display, such as its `stopStrategy`.' }
    BackfillRequest:
      type: object
      additionalProperties: false
      description: The times to run a CronWorkflow for.
      required: [times]
      properties:
        times: { type: array, minItems: 1, maxItems: 100, items: { type: string, format: date-time }, description: "Past times of its schedule, in any order. `listJobTimes` returns them. A time that has already succeeded runs again." }
    Backfill:
      type: object
      description: The runs of a CronWorkflow for past times of its schedule.
      required: [id, state, startedBy, createdAt, times, canStop]
      properties:
        id: { type: string, description: The ID of the backfill. }
        state:
          type: string
          description: |
            - `Running`: it has times left, or its last run is active.
            - `Stopping`: it starts no further time, and waits for its active run.
            - `Completed`: every time has had its run, which may have failed.
            - `Stopped`: somebody stopped it.
            - `Aborted`: it may not continue, for the reason in `message`.
          enum: [Running, Stopping, Completed, Stopped, Aborted]
        message: { type: string, description: 'Why it waits or may not continue, as text for display.' }
        startedBy: { type: string, description: The entity ref of the user in whose name its runs start. }
        stoppedBy: { type: string, description: The entity ref of the user who stopped it. }
        createdAt: { type: string, format: date-time, description: When it was started. }
        finishedAt: { type: string, format: date-time, description: When the backfill ended. }
        timeZone: { type: string, description: The time zone of the CronWorkflow's schedule. UTC is assumed if it is absent. }
        canStop: { type: boolean, description: True if it is `Running` and the caller may stop it. }
        times:
          type: array
          description: Its times, oldest first.
          items:
            type: object
            required: [time, state]
            properties:
              time: { type: string, format: date-time, description: 'The scheduled time, in UTC.' }
              state: { type: string, enum: [NotStarted, Running, Succeeded, Failed, Skipped, Unknown], description: "How the backfill's run for this time ended. `Skipped` means that another run succeeded for it, or somebody dismissed it, while it waited. `Unknown` means that it may have run, but no result was recorded. It isn't started again." }
              run: { type: string, description: The name of the run's workload. }
    BackfillList:
      type: object
      description: The latest backfills of a CronWorkflow.
      required: [items]
      properties:
        items: { type: array, description: 'Up to five backfills, newest first. Only the first can be active.', items: { $ref: '#/components/schemas/Backfill' } }
    ScheduleTiming:
      type: object
      additionalProperties: false
      description: When a schedule launches workloads. The fields are those of the resource AgentWorkloadSchedule.
      required: [schedule]
      properties:
        schedule: { type: string, minLength: 1, maxLength: 100, description: 'When to launch, as a five-field cron expression such as `0 6 * * 1-5`, or a macro such as `@daily`.' }
        timeZone: { type: string, minLength: 1, maxLength: 64, description: 'The IANA time zone of the cron expression, such as `Europe/Berlin`. Default: `Etc/UTC`.' }
        concurrencyPolicy: { type: string, enum: [Allow, Forbid, Replace], description: 'What happens if the previous workload is still active. `Allow` launches another, `Forbid` skips this run, and `Replace` stops the previous one first. Default: `Allow`.' }
        startingDeadlineSeconds: { type: integer, minimum: 10, maximum: 31536000, description: 'How many seconds late a missed run may still be launched. By default, there is no limit. Of several missed runs, only the latest is launched.' }
        suspend: { type: boolean, description: 'If true, pauses the schedule. Runs missed during the pause are not launched later. Default: false.' }
        successfulWorkloadsHistoryLimit: { type: integer, minimum: 0, maximum: 100, description: 'How many successful workloads (phase `Completed`) to keep in the cluster. Older ones remain in the archive. Default: 3.' }
        failedWorkloadsHistoryLimit: { type: integer, minimum: 0, maximum: 100, description: 'How many workloads in phase `Failed` (which includes rejected, expired and stopped runs) to keep in the cluster. Older ones remain in the archive. Default: 3.' }
    ScheduleRequest:
      type: object
      additionalProperties: false
      description: 'A schedule to create: what it launches, and when.'
      required: [launch, timing]
      properties:
        launch:
          allOf: [{ $ref: '#/components/schemas/LaunchRequest' }]
          description: The workload to launch at each scheduled time. Its `name` becomes the schedule's name, which by default is derived from the pipeline's.
        timing: { $ref: '#/components/schemas/ScheduleTiming' }
    ScheduleChange:
      type: object
      additionalProperties: false
      description: New settings for an existing schedule.
      required: [generation, timing]
      properties:
        generation: &seenGeneration { type: integer, minimum: 1, description: "The schedule's `generation`, as you last read it. The call returns 409 if the schedule has changed since." }
        timing: { $ref: '#/components/schemas/ScheduleTiming' }
        launch:
          allOf: [{ $ref: '#/components/schemas/LaunchRequest' }]
          description: The workload to launch from now on. Its `name` is ignored, and its `cluster` and `namespace` must be the schedule's. In a connected namespace, a parameter that is `***` keeps its value, unless the pipeline changes. Omit the field to change only the timing.
    ScheduleRunRequest:
      type: object
      additionalProperties: false
      description: A request to launch a schedule's workload immediately.
      required: [generation]
      properties:
        generation: *seenGeneration
    SchedulePage:
      type: object
      description: One page of the list of schedules.
      required: [items, total]
      properties:
        items: { type: array, description: 'The schedules on this page, sorted by name.', items: { $ref: '#/components/schemas/Schedule' } }
        incomplete: { type: array, description: "The clusters and namespaces that the backend can't read at the moment, so their data may be missing or outdated.", items: { $ref: '#/components/schemas/Gap' } }
        nextCursor: { type: string, description: Pass this value as `cursor` to get the next page. Absent on the last page. }
        total: { type: integer, description: 'The number of schedules that match the query, across all pages.' }
    Schedule:
      type: object
      description: An `AgentWorkloadSchedule`, which launches a workload repeatedly.
      required: [cluster, namespace, name, uid, generation, createdAt, objective, pipeline, timing, nextRuns, running, refusals]
      properties:
        cluster: { type: string, description: 'The cluster that the schedule is in, by its name in app-config.' }
        namespace: { type: string, description: The Kubernetes namespace that the schedule is in. }
        name: { type: string, description: The Kubernetes resource name of the schedule. }
        uid: { type: string, description: 'The Kubernetes UID of the schedule, which distinguishes it from others that had the same name.' }
        generation: { type: integer, description: A number that increases whenever the schedule's spec changes. Send it when you update or run the schedule. }
        createdAt: { type: string, format: date-time, description: When the schedule was created. }
        objective: { type: string, description: "The task of the schedule's workloads. Lists truncate it to 200 characters, ending in \"…\"." }
        owner: { type: string, description: "The entity ref of the schedule's owner, such as `group:default/payments`. If its workload names none, that is the owner of its pipeline or environment." }
        spec: { type: object, additionalProperties: true, description: "The spec of the workloads that the schedule launches, as it is stored. In a connected namespace, all of its parameters are `***` for callers without `agentworkload.artifact.read`, and its secrets for those who may not edit it. Omitted in lists." }
        followsPipeline: { type: boolean, description: "Whether each run gets the pipeline's current approval settings and time limits where `spec` has none. Omitted in lists." }
        differences:
          type: array
          description: The approval settings and time limits in which the next run differs from the pipeline's defaults, after floors. Omitted in lists, and if the caller can't read the pipeline.
          items:
            type: object
            required: [field, schedule, pipeline]
            properties:
              field: { type: string, enum: [mode, approvers, requiredApprovals, mustInclude, allowSelfApproval, onTimeout, escalateTo, threshold, opaPolicy, gateSeconds, runSeconds], description: "The setting that differs, named as in a pipeline or its `terms`." }
              schedule: { type: string, description: "The value that the schedule's next run gets. Lists are comma-separated." }
              pipeline: { type: string, description: The value that the pipeline has by default. Lists are comma-separated. }
        warnings: { type: array, items: { type: string }, description: "Problems that don't prevent the runs, such as approvers that a floor replaces. Only in the response to a request with `launch`." }
        manifest: { type: string, description: 'The spec of the next workload that the schedule launches, as YAML, with the defaults that it gets from its pipeline. Review it before you update the schedule, because its workloads then run in your name. Omitted in lists.' }
        requester: { type: string, description: 'The user who last saved the schedule in Backstage, and in whose name its workloads run. Absent if what it launches was last changed in another way, such as with `kubectl`.' }
        authors: { type: array, description: "The entity refs of the users who have saved the schedule with its current values. They can't approve its runs. Absent in lists.", items: { type: string } }
        hasUnknownAuthor: { type: boolean, description: 'True if its current values came from outside Backstage, such as from Git. By default, its runs then need two approvals, whoever launches them. Absent in lists.' }
        pipeline:
          type: object
          description: The pipeline that the schedule runs.
          required: [name, kind]
          properties:
            name: { type: string, description: The name of the pipeline's WorkflowTemplate or ClusterWorkflowTemplate. }
            kind: { type: string, enum: [WorkflowTemplate, ClusterWorkflowTemplate], description: Whether the pipeline is a namespaced or a cluster-wide Argo template. }
            title: { type: string, description: "The pipeline's display name. Absent if it has none, or no longer exists." }
        timing: { $ref: '#/components/schemas/ScheduleTiming' }
        nextRuns: { type: array, description: 'Up to five upcoming launch times. Empty while the schedule is paused, or if its timing is invalid.', items: { type: string, format: date-time } }
        lastRun:
          type: object
          description: The schedule's workload that began last.
          required: [name, state, createdAt]
          properties:
            name: { type: string, description: "The name of the workload, in the schedule's namespace." }
            state: { $ref: '#/components/schemas/WorkloadState' }
            standing: { $ref: '#/components/schemas/Standing' }
            wait: { $ref: '#/components/schemas/RunWait' }
            createdAt: { type: string, format: date-time, description: When the schedule launched the workload. }
            beganAt: { type: string, format: date-time, description: When its latest attempt began. }
        running: { type: integer, description: The number of the schedule's workloads that haven't finished. }
        problem: { type: string, description: "Why the schedule's last run wasn't launched, or why it can't launch any." }
        refusals:
          type: object
          description: The operations that the caller can't perform at the moment, each with the reason. Operations that aren't listed are available.
          properties:
            change: { type: string, description: "Why the caller can't update the schedule. Absent if they can, even if they may only pause it because they lack `agentworkload.create`." }
            delete: { type: string, description: Why the caller can't delete the schedule. Absent if they can. }
            run: { type: string, description: "Why the caller may not run the schedule now. Even if it is absent, the call returns 409 while a run is active, unless `concurrencyPolicy` is `Allow`." }
    LaunchPreview:
      type: object
      description: 'The result of a dry run: the workload that would be created, and any problems.'
      required: [name, manifest, terms, problems, warnings]
      properties:
        name: { type: string, description: The name that the workload would get. }
        manifest: { type: string, description: 'The `AgentWorkload` that would be created, as YAML. For an approval request, it has only `metadata` and `spec`.' }
        terms: { $ref: '#/components/schemas/GateTerms' }
        startGate:
          allOf: [{ $ref: '#/components/schemas/GateTerms' }]
          description: The terms of the start gate at which the run would wait. Absent if no `beforeStart` rule matches its values.
        problems:
          type: array
          description: Why the launch would fail. Empty if it would succeed.
          items:
            type: object
            required: [message]
            properties:
              field: { type: string, description: 'The field that causes the problem, if it is a specific one. Usually a path in the `AgentWorkload`, such as `spec.targetUrls`.' }
              message: { type: string, description: 'What is wrong with the launch, as text for display.' }
        warnings: { type: array, items: { type: string }, description: "Possible problems that don't prevent the launch, such as an unknown approver, or a Secret that the pipeline needs and the environment lacks." }
    Node:
      type: object
      description: A step or gate in the graph of a run.
      required: [id, name, displayName, type, phase, children]
      properties:
        id: { type: string, description: "Argo's node ID, which other routes take as `nodeId`. It is `planned:<task>` for a step that Argo hasn't created yet." }
        name: { type: string, description: The node's full name in the Argo Workflow. }
        displayName: { type: string, description: "The step's short name in Argo, by which policies refer to it." }
        title: { type: string, description: "The step's label in the UI, from the annotation `agent-workloads.io/title` on its template." }
        type: { type: string, description: "Argo's node type, such as `Pod`, `Suspend` or `Skipped`. A step that Argo may retry has the type of its tries, not `Retry`." }
        phase: { type: string, enum: [NotStarted, Pending, Running, Waiting, Succeeded, Skipped, Failed, Error, Omitted], description: "The step's phase in Argo, with two additions: `NotStarted` if the run hasn't reached it, and `Waiting` if it is suspended." }
        message: { type: string, description: "Details of the step's phase, such as why it failed." }
        stopped: { type: boolean, description: "True if the step was cut short, or kept from starting, because its run was stopped or deleted. Its `phase` is then usually `Failed`." }
        templateName: { type: string, description: The name of the Argo template that the step runs. }
        startedAt: { type: string, format: date-time, description: When the step started. Absent until then. }
        finishedAt: { type: string, format: date-time, description: When the step ended. Absent until then. }
        children: { type: array, description: The IDs of the steps and gates that directly follow this one., items: { type: string } }
        inputs: { type: array, description: 'The input parameters that the step received. Values are truncated to 4,096 characters.', items: { $ref: '#/components/schemas/Parameter' } }
        outputs: { type: array, description: 'The output parameters that the step produced. Values are truncated to 4,096 characters.', items: { $ref: '#/components/schemas/Parameter' } }
        blocked: { $ref: '#/components/schemas/Blocked' }
        suspend: { $ref: '#/components/schemas/SuspendDetails' }
        pod:
          type: object
          description: "The pod of the step's last try. Absent if the step has none, and if a version up to 0.6.0 archived the attempt."
          required: [name, containers]
          properties:
            name: { type: string, description: "The pod's name. Argo may have deleted the pod." }
            containers:
              type: array
              description: "The containers that the step's template and Argo give the pod, starting with the step's own. Those that an admission webhook injects aren't listed. Empty if the template is unknown."
              items:
                type: object
                required: [name]
                properties:
                  name: { type: string, description: "The container's name, which the log's route takes as `container`." }
                  image: { type: string, description: "The container's image. Expressions and parameters from a ConfigMap stay as the template writes them, except an environment's images if they are unchanged since the run began. In a connected namespace, it is masked without the permission `agentworkload.artifact.read`. Absent for Argo's own containers." }
        failedContainer: { type: string, description: "The container that Argo names as the cause of the step's failure, such as an init container. Absent if it is `main` or `wait`." }
        exitCode: { type: string, description: "The exit code of the step's main container, once it has ended." }
        attempts: { type: integer, description: How many times Argo has tried the step within this run. Absent unless Argo may retry the step. }
        tries: { type: array, description: 'The tries of a step that Argo may retry, oldest first.', items: { $ref: '#/components/schemas/Try' } }
    Try:
      type: object
      description: One execution of a step that Argo may retry.
      required: [id, phase]
      properties:
        id: { type: string, description: The Argo node ID of this try. Use it as `nodeId` to read its log. }
        phase: { type: string, enum: [Pending, Running, Succeeded, Skipped, Failed, Error, Omitted], description: The phase that Argo reports for this try. }
        startedAt: { type: string, format: date-time, description: When the try started. Absent until then. }
        finishedAt: { type: string, format: date-time, description: When the try ended. Absent until then. }
        message: { type: string, description: 'Why the try failed, in plain words.' }
        stopped: { type: boolean, description: True if the try was cut short because its run was stopped or deleted. }
        podName: { type: string, description: "The name of this try's pod. Absent if the step has no `pod`." }
    Blocked:
      type: object
      description: Why a step can't start. A step that ended without having started keeps its last reason.
      required: [message]
      properties:
        message: { type: string, description: "What keeps the step from starting, such as an image that can't be pulled." }
        suggestion: { type: string, description: How to fix the problem so that the step can start. }
        kind: { type: string, description: "The kind of cause, such as `MissingSecret` or `OutOfMemory`. Absent if the backend doesn't recognize it. Later versions may add kinds." }
        container: { type: string, description: "The init container that failed, whose log may say more." }
    RunEvent:
      type: object
      description: A Kubernetes event about a run or one of its pods.
      required: [at, count, severity, about, message]
      properties:
        at: { type: string, format: date-time, description: When the event last occurred. }
        count: { type: integer, description: How many times the event has occurred. }
        severity: { type: string, enum: [Normal, Warning], description: The Kubernetes event type. `Warning` indicates a possible problem. }
        about:
          type: object
          description: The Kubernetes object that the event concerns.
          required: [kind, name]
          properties:
            kind: { type: string, description: 'The Kubernetes kind of the object, such as `Pod` or `Workflow`.' }
            name: { type: string, description: The Kubernetes object's `metadata.name`. }
            step: { type: string, description: The step's display name in the Argo Workflow. }
            nodeId: { type: string, description: 'The Argo node ID of the step, which identifies it within its run.' }
        message: { type: string, description: What happened. The backend rewrites the events that it recognizes in plain language. }
        original: { type: string, description: 'Reason and message as Kubernetes reported them, if `message` differs.' }
    Parameter:
      type: object
      description: An Argo input or output parameter of a step or a run.
      required: [name]
      properties:
        name: { type: string, description: The parameter's name in the Argo template. }
        value: { type: string, description: The parameter's value as a string. Absent if it has none yet. }
        source: { type: string, description: "Set at a gate and for a run if the value can change while the run goes on. Names where Argo reads it, as text for display, such as `the ConfigMap settings (key target)`. An approval doesn't cover such a value, and `value` is at most what the step started with." }
    Attempt:
      type: object
      description: One execution of a workload, with the graph of its steps.
      required: [attempt, phase, state, nodes, archived]
      properties:
        attempt: { type: integer, description: "The number of the workload's attempt, starting at 1. Each rerun is a new attempt." }
        phase: { $ref: '#/components/schemas/Phase' }
        state: { $ref: '#/components/schemas/WorkloadState' }
        standing: { $ref: '#/components/schemas/Standing' }
        workflowName: { type: string, description: The name of the Argo Workflow that runs this attempt. }
        workflowUid: { type: string, description: The Kubernetes UID of the Argo Workflow that runs this attempt. }
        startedAt: { type: string, format: date-time, description: When the attempt started. Absent until then. }
        finishedAt: { type: string, format: date-time, description: When the attempt ended. Absent until then. }
        message: { type: string, description: "An explanation of the attempt's state, such as why it failed." }
        archived: { type: boolean, description: 'True if this data comes from the archive in the database, and not from the cluster.' }
        parameters: { type: array, items: { $ref: '#/components/schemas/Parameter' }, description: 'The values that the attempt runs with, including defaults, with secrets masked. Those that the controller or the environment supplies are omitted. Absent if there are none, and without the permission `agentworkload.artifact.read`.' }
        parametersProblem: { type: string, description: Why `parameters` is absent or lacks the defaults. }
        copy:
          type: object
          description: "What a launch of the current template can take over from a run in a connected namespace. The pipeline's `problems` say whether the caller may launch it."
          required: [parameters, omitted]
          properties:
            parameters: { type: object, additionalProperties: { type: string }, description: "The values to pass to the launch. Those that equal the template's defaults are left out, and none is masked." }
            omitted:
              type: array
              description: The parameters whose values a launch can't take over. Unless you pass another value, they get the template's default.
              items:
                type: object
                required: [name, reason]
                properties:
                  name: { type: string, description: The name of the omitted parameter. }
                  reason: { type: string, enum: [Hidden, NotRecorded, NotListed, NotDeclared, Expression, FromSource, TooLong, ControlCharacter, Masked, NotAChoice], description: "Why the value is omitted. `Hidden` means that `parametersProblem` applies, `NotRecorded` that the run has no known value for it, `NotListed` that the connection doesn't let launchers set it, `Expression` that it contains `{{`, and `FromSource` that Argo read it from a ConfigMap." }
            omittedSettings: { type: array, items: { type: string }, description: "The fields of the Workflow's spec that differ from the template and that a launch can't set, such as `entrypoint` or `arguments.artifacts.data`. Absent if they weren't recorded, and for a run that Backstage launched." }
        copyProblem: { type: string, description: Why a run in a connected namespace has no `copy`. }
        outputs:
          type: object
          description: "What the Workflow produced: the outputs of its entrypoint, and its global outputs. Absent if there are none, without the permission `agentworkload.artifact.read`, and if a version up to 0.5.0 archived the attempt."
          required: [parameters, artifacts]
          properties:
            parameters: { type: array, items: { $ref: '#/components/schemas/Parameter' }, description: 'The output parameters, with secrets masked. The middle of a very long value is cut out.' }
            artifacts:
              type: array
              description: The output artifacts, without logs.
              items:
                type: object
                required: [name]
                properties:
                  name: { type: string, description: The name under which the Workflow outputs the artifact. }
                  nodeId: { type: string, description: "The Argo node ID of the step that stored it. Absent if the backend can't read the artifact." }
                  artifact: { type: string, description: "The artifact's name in that step, as `listArtifacts` returns it." }
        outputsProblem: { type: string, description: Why `outputs` is absent although the Workflow has some. }
        dataLoss: { type: array, items: { type: string }, description: "Sentences that say which of the attempt's logs and files are lost if the workload is deleted now. Absent if none are." }
        detailsLost: { type: boolean, description: "True if the attempt has run, but its steps, logs and files are missing or incomplete, because the database was restored or replaced, or its retention has ended." }
        pipelineChanged: { type: boolean, description: "True if the attempt hasn't ended, and its pipeline's steps or fixed parameters have changed since it started. The attempt keeps the earlier version." }
        nodes: { type: array, description: "The attempt's steps and gates, linked by their `children`. Argo's grouping nodes, such as DAGs, are omitted.", items: { $ref: '#/components/schemas/Node' } }
        failures:
          type: array
          description: The steps that failed in an attempt that has ended. Those that ended the run come first, starting with the last to fail. Absent if there are none.
          items:
            type: object
            required: [effect, nodeIds]
            properties:
              effect: { type: string, enum: [EndedRun, Tolerated, Recovered], description: "What the failure meant for the run. `EndedRun` is also set if Argo's record doesn't rule that out. `Tolerated` means that it didn't decide the run's result, and `Recovered` that a later try succeeded." }
              nodeIds: { type: array, items: { type: string }, description: 'The ID of the step, or of each failed item if it ran in a loop.' }
              loop:
                type: object
                description: Set if the step ran in a loop.
                required: [name, total]
                properties:
                  name: { type: string, description: The step's name without its item. }
                  total: { type: integer, description: 'How many items the loop started, including the failed ones.' }
    Artifact:
      type: object
      description: A file that a step stored as an output.
      required: [nodeId, step, artifact, contentType, view]
      properties:
        nodeId: { type: string, description: 'The Argo node ID of the step, which identifies it within its run.' }
        step: { type: string, description: The step's display name in the Argo Workflow. }
        artifact: { type: string, description: The name of the step's output artifact in Argo. }
        file: { type: string, description: "The file's path within the artifact, if the artifact is a directory or an archive." }
        fileName: { type: string, description: 'The name to save the file under, such as `revenue.tgz`. Only set if there is no `file`.' }
        packedIn: { type: string, description: The `fileName` of the archive that contains this file. }
        contents: { type: string, enum: [listed, skipped], description: "Only set for an archive. `skipped` means that this request didn't unpack it. List it alone, with `nodeId` and `artifact`, to get its files." }
        note: { type: string, description: "A caveat that doesn't prevent the download, such as why files of this archive are missing from the list." }
        contentType: { type: string, description: "The file's media type, such as `image/png`." }
        view: { type: string, enum: [image, markdown, json, csv, diff, html, text, download], description: Which viewer the UI uses for the file. `download` means that it has no preview. }
        bytes: { type: integer, description: 'The size of the file in bytes, if known.' }
        sha256: { type: string, description: "The file's SHA-256 checksum, if the step recorded one." }
        title: { type: string, description: 'A caption for the file, such as the URL of the page in a screenshot.' }
        problem: { type: string, description: Why the file can't be read through Backstage. }
        argoUrl: { type: string, description: "A link to the file's step in Argo's UI, if the backend isn't allowed to read the file. Only in connected namespaces that set `argoUrl`." }
