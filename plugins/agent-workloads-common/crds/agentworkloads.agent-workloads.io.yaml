# After a change, run `npm run generate` to update the TypeScript types and the reference page.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: agentworkloads.agent-workloads.io
spec:
  group: agent-workloads.io
  scope: Namespaced
  names:
    kind: AgentWorkload
    listKind: AgentWorkloadList
    plural: agentworkloads
    singular: agentworkload
    shortNames: [aw]
    categories: [all]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - { name: Phase, type: string, jsonPath: .status.phase }
        - { name: Argo, type: string, jsonPath: .status.argoPhase }
        - { name: Progress, type: string, jsonPath: .status.progress }
        - { name: Gate, type: string, jsonPath: '.status.gates[?(@.state=="Waiting")].name' }
        - { name: Attempt, type: integer, jsonPath: .status.attempt }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
        # Last, because scripts read the other columns by position.
        - { name: State, type: string, jsonPath: .status.state }
      schema:
        openAPIV3Schema:
          type: object
          description: >-
            An AgentWorkload is a task for a pipeline, usually one with an AI agent. The controller runs each attempt
            as an Argo Workflow, which waits at approval gates until a policy or people decide. In a connected
            namespace, a workload can also record a run that was started outside Backstage.
          required: [spec]
          x-kubernetes-validations:
            - rule: "self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,50}[a-z0-9])?$')"
              message: "metadata.name must be a DNS label of at most 52 characters: the name of the Workflow of every attempt is made from it"
            - rule: "has(self.spec.jobId) == has(oldSelf.spec.jobId) && (!has(self.spec.jobId) || self.spec.jobId == oldSelf.spec.jobId)"
              message: "spec.jobId is set when the workload is created, or never; create another workload instead"
            - rule: "(has(self.spec.attempt) ? self.spec.attempt : 1) >= (has(oldSelf.spec.attempt) ? oldSelf.spec.attempt : 1)"
              message: "spec.attempt can only be raised"
            - rule: "!(has(oldSelf.status) && has(oldSelf.status.phase) && oldSelf.status.phase in ['Running', 'Suspended']) || (self.spec.objective == oldSelf.spec.objective && self.spec.orchestration == oldSelf.spec.orchestration && has(self.spec.owner) == has(oldSelf.spec.owner) && (!has(self.spec.owner) || self.spec.owner == oldSelf.spec.owner) && has(self.spec.targetUrls) == has(oldSelf.spec.targetUrls) && (!has(self.spec.targetUrls) || self.spec.targetUrls == oldSelf.spec.targetUrls) && has(self.spec.targetBucket) == has(oldSelf.spec.targetBucket) && (!has(self.spec.targetBucket) || self.spec.targetBucket == oldSelf.spec.targetBucket) && has(self.spec.targetPrefix) == has(oldSelf.spec.targetPrefix) && (!has(self.spec.targetPrefix) || self.spec.targetPrefix == oldSelf.spec.targetPrefix))"
              message: "spec is frozen while the phase is Running or Suspended, except spec.shutdown and spec.attempt; stop the run first"
            - rule: "!(has(oldSelf.status) && has(oldSelf.status.phase) && oldSelf.status.phase in ['Running', 'Suspended']) || (self.spec.autoApproveThreshold == oldSelf.spec.autoApproveThreshold && self.spec.opaPolicy == oldSelf.spec.opaPolicy && self.spec.approval == oldSelf.spec.approval && self.spec.timeouts == oldSelf.spec.timeouts && has(self.spec.resources) == has(oldSelf.spec.resources) && (!has(self.spec.resources) || self.spec.resources == oldSelf.spec.resources))"
              message: "the gate's rules, spec.timeouts and spec.resources are frozen while the phase is Running or Suspended; stop the run first"
          properties:
            apiVersion:
              type: string
              description: The API group and version of this object, `agent-workloads.io/v1alpha1`.
            kind:
              type: string
              description: The kind of this object, `AgentWorkload`.
            # Kubernetes describes this field itself, and refuses a CRD that does.
            metadata: { type: object }
            spec:
              type: object
              description: >-
                The pipeline to run, its inputs, and the rules for approving what it proposes. In a launch from
                Backstage, the pipeline's own defaults come before the defaults given here. While the phase is `Running`
                or `Suspended`, only `shutdown` and `attempt` can be changed. Changes to other fields apply to the next
                attempt that starts. For a run started outside Backstage, the controller writes the spec, so don't edit
                it.
              required: [objective, orchestration]
              properties:
                objective: &objective
                  type: string
                  description: >-
                    What the agent should do, in plain text. The UI shows it as the workload's title. The pipeline
                    receives it as a JSON-encoded string in the parameter `objective`, so Argo expressions in it aren't
                    evaluated. In connected namespaces, it isn't passed to the pipeline.
                  minLength: 1
                  maxLength: 32768
                  # No control characters except tab, newline and carriage return.
                  pattern: '^[^\x00-\x08\x0b\x0c\x0e-\x1f\x7f]*$'
                owner:
                  type: string
                  description: >-
                    The entity ref of the user or group that owns the workload, such as
                    `group:default/market-research`. Permission policies can grant access by owner. If unset, the
                    workload has no owner. In a connected namespace, it must be the owner that Backstage's config names
                    for the namespace.
                  minLength: 3
                  maxLength: 191
                  pattern: '^[a-zA-Z][a-zA-Z0-9]*:[a-zA-Z0-9][-a-zA-Z0-9_.]*/[a-zA-Z0-9][-a-zA-Z0-9_.]*$'
                jobId:
                  type: string
                  description: >-
                    An identifier that all attempts share. Except in connected namespaces, it is part of the S3 keys of
                    their artifacts, and the pipeline receives it as the parameter `job_id`. It can only be set at
                    creation. Default: the workload's name.
                  minLength: 1
                  maxLength: 63
                  pattern: '^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'
                targetUrls:
                  type: array
                  description: >-
                    The HTTP or HTTPS URLs of the websites that the agent should work on. The pipeline receives them as
                    a JSON array in the parameter `target_urls`. The workload doesn't start if you set them and the
                    pipeline has no such parameter. Not allowed in connected namespaces.
                  minItems: 1
                  maxItems: 50
                  items:
                    type: string
                    minLength: 10
                    maxLength: 1024
                    # To prevent injection, spaces, quotes, backslashes, braces and angle brackets must be percent-encoded.
                    pattern: "^https?://[a-zA-Z0-9\\[][-a-zA-Z0-9.:\\[\\]]*(/[-a-zA-Z0-9._~:/?#@!$&()*+,;=%\\[\\]]*)?$"
                    x-kubernetes-validations:
                      - rule: "!self.matches('^[^?#]*(/[.][.]?([/;?#]|$)|%2[eEfF]|%5[cC]|%25)')"
                        message: "the path of a URL must not contain '.' or '..' as a segment, nor an encoded dot, slash, backslash or percent sign"
                      - rule: "!self.matches('%([01][0-9a-fA-F]|7[fF])')"
                        message: "a URL must not contain an encoded control character"
                targetBucket:
                  type: string
                  description: >-
                    The S3 bucket for the workload's artifacts. The workload doesn't start if this differs from the
                    bucket of its environment. Not allowed in connected namespaces. Default: the environment's bucket.
                  minLength: 3
                  maxLength: 63
                  pattern: '^[a-z0-9][-a-z0-9.]*[a-z0-9]$'
                targetPrefix:
                  type: string
                  description: >-
                    The folder in the S3 bucket under which the workload's artifacts are stored, such as
                    `reports/weekly`. It can only be set if the pipeline has the parameter `prefix`. Not allowed in
                    connected namespaces. Default: `runs`.
                  minLength: 1
                  maxLength: 200
                  pattern: '^[a-zA-Z0-9_][-a-zA-Z0-9_]*(\.[-a-zA-Z0-9_]+)*(/[a-zA-Z0-9_][-a-zA-Z0-9_]*(\.[-a-zA-Z0-9_]+)*)*$'
                orchestration:
                  type: object
                  description: The pipeline that runs the workload, and the values of its parameters.
                  required: [workflowTemplateRef]
                  properties:
                    type:
                      type: string
                      description: >-
                        The workflow engine that runs the pipeline. Only Argo Workflows is supported. Default: `argo`.
                      enum: [argo]
                      default: argo
                    workflowTemplateRef:
                      type: object
                      description: >-
                        The pipeline to run, as a reference to an Argo WorkflowTemplate or ClusterWorkflowTemplate. For
                        a run started outside Backstage, it only groups runs, and the template may not exist.
                      required: [name]
                      properties:
                        name:
                          type: string
                          description: >-
                            The name of the template to run. A WorkflowTemplate must be in the workload's namespace.
                            For a run started outside Backstage without a template, the controller derives a name from
                            the Workflow.
                          minLength: 1
                          maxLength: 253
                          pattern: '^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$'
                        kind:
                          type: string
                          description: >-
                            The kind of the template to run. `ClusterWorkflowTemplate` requires
                            `agentWorkloads.clusterTemplates` in Backstage's config, or in a connected namespace an
                            entry of `templates` with `clusterScope`. Default: `WorkflowTemplate`.
                          enum: [WorkflowTemplate, ClusterWorkflowTemplate]
                          default: WorkflowTemplate
                    workflowRef:
                      type: object
                      description: >-
                        An existing Argo Workflow that was started outside Backstage. The workload then only records
                        the gates of that Workflow, and starts nothing. Only the controller sets this field. A workload
                        in which you set it fails.
                      required: [name, uid]
                      properties:
                        name:
                          type: string
                          description: >-
                            The name of the Workflow that was started outside Backstage, in the workload's namespace.
                            Only the controller sets it.
                          maxLength: 253
                        uid:
                          type: string
                          description: >-
                            The UID of the Workflow that was started outside Backstage, which distinguishes it from a
                            later one with the same name. Only the controller sets it.
                          maxLength: 64
                        creator:
                          type: string
                          description: >-
                            Who started the Workflow outside Backstage, according to Argo's labels. The value isn't
                            verified. Only the controller sets it.
                          maxLength: 63
                    parameters: &parameters
                      type: object
                      description: >-
                        The values of the pipeline's parameters, by name. Only the parameters that the pipeline offers
                        to users can be set, not those that its environment provides, such as the image. In a connected
                        namespace, Backstage's config must list them. Omitted ones keep their defaults. All values
                        together can have at most 48 KiB.
                      maxProperties: 64
                      x-kubernetes-validations:
                        - rule: "self.map(name, size(bytes(self[name]))).sum() <= 49152"
                          message: all parameters together can have at most 48 KiB
                      additionalProperties: { type: string, maxLength: 32768, pattern: '^[^\x00-\x08\x0b\x0c\x0e-\x1f\x7f]*$' }
                autoApproveThreshold:
                  type: string
                  description: >-
                    The lowest confidence that the agent must report for the policy to approve without asking people.
                    It is a string with two decimals, from `0.00` to `1.00`. Backstage's config or the pipeline can
                    enforce a higher one. With the default policy, destructive actions need at least `0.99`, and empty
                    proposals need no confidence. A team's auto-approval rules can approve below it, if the platform
                    allows that. Nothing is auto-approved in connected namespaces. Default: `0.95`.
                  pattern: '^(0\.[0-9]{2}|1\.00)$'
                  maxLength: 4
                  default: "0.95"
                opaPolicy:
                  type: string
                  description: >-
                    How cautious the default policy is about auto-approving. `strict` checks the confidence of each
                    action, treats an action as destructive unless it says otherwise, and asks people if more than 20%
                    of crawled pages failed. `permissive` skips the first two checks, and raises the last limit to 50%.
                    Nothing is auto-approved in connected namespaces. Default: `strict`.
                  enum: [strict, permissive]
                  default: strict
                approval:
                  type: object
                  description: >-
                    Who decides at the workload's gates, and how many must agree. The approval floors (minimum
                    requirements) in Backstage's config and on the pipeline override any value that is less strict. In
                    a connected namespace, its settings in Backstage's config replace the pipeline's floor.
                  default: {}
                  properties:
                    mode:
                      type: string
                      description: >-
                        Who decides at a gate. `Policy` leaves it to the policy alone. `PolicyThenManual` asks the
                        approvers when the policy requires a review. `Manual` always asks them. A pipeline with a
                        target parameter always uses `Manual`, but its empty proposals can be auto-approved. What the
                        policy denies never runs, in any mode. Connected namespaces always use `Manual`. Default:
                        `PolicyThenManual`.
                      enum: [Policy, PolicyThenManual, Manual]
                      default: PolicyThenManual
                    approvers:
                      type: array
                      description: >-
                        The entity refs of the users and groups who can approve or reject, such as
                        `group:default/approvers`. If the approval floor in Backstage's config or on the pipeline, or a
                        connected namespace, names approvers, this list can only select some of them. Default: the
                        floor's approvers, or else `agentWorkloads.defaults.approvers` in Backstage's config. If the
                        pipeline has a target parameter, the target's owner must approve, and `defaults.approvers` isn't
                        used.
                      maxItems: 16
                      x-kubernetes-list-type: set
                      items: &ref { type: string, minLength: 3, maxLength: 191, pattern: '^(user|group):[a-zA-Z0-9][-a-zA-Z0-9_.]*/[a-zA-Z0-9][-a-zA-Z0-9_.]*$' }
                    requiredApprovals:
                      type: integer
                      description: >-
                        How many different people must approve at each gate. Unless `mode` is `Manual`, the policy can
                        still auto-approve without them. If the requester is unknown, as with kubectl,
                        `agentWorkloads.unknownRequester` in Backstage's config raises it to at least 2 by default.
                        Default: `1`.
                      minimum: 1
                      maximum: 10
                      default: 1
                    mustInclude:
                      type: array
                      description: >-
                        The entity refs of groups that must all agree. When people decide at a gate, at least one member
                        of each group must approve. Default: none.
                      maxItems: 4
                      x-kubernetes-list-type: set
                      items: { type: string, minLength: 3, maxLength: 191, pattern: '^group:[a-zA-Z0-9][-a-zA-Z0-9_.]*/[a-zA-Z0-9][-a-zA-Z0-9_.]*$' }
                    allowSelfApproval:
                      type: boolean
                      description: >-
                        Whether the person who launched the workload can also approve it. This takes effect only if
                        `agentWorkloads.approvalFloor.allowSelfApproval` is true in Backstage's config, and the pipeline
                        doesn't forbid it. Default: `false`.
                      default: false
                    onTimeout:
                      type: string
                      description: >-
                        What happens if a gate is still undecided after `spec.timeouts.suspendGate`. With `Reject`, the
                        gate expires and the run fails. With `Hold`, it keeps waiting until the run's time limit. With
                        `Escalate`, the people in `escalateTo` can decide too, for the same time again, and then it
                        expires. Connected namespaces always use `Hold`. Default: `Reject`.
                      enum: [Reject, Hold, Escalate]
                      default: Reject
                    escalateTo:
                      type: array
                      description: >-
                        The entity refs of the users and groups who become additional approvers after a gate's first
                        deadline, if `onTimeout` is `Escalate`. If you set `Escalate` and leave this list empty, the
                        workload doesn't start. If an approval floor names approvers or its own `escalateTo`, entries
                        that aren't among them are ignored. Gates in connected namespaces never escalate.
                      maxItems: 16
                      x-kubernetes-list-type: set
                      items: *ref
                timeouts:
                  type: object
                  description: >-
                    The time limits for running steps and for waiting at gates. They don't apply in connected
                    namespaces.
                  default: {}
                  properties:
                    execution:
                      type: integer
                      description: >-
                        How long an attempt may run before the controller stops it, in seconds. Time spent waiting at
                        gates doesn't count. Ignored in connected namespaces. Default: `1800` (30 minutes).
                      minimum: 30
                      maximum: 86400
                      default: 1800
                    suspendGate:
                      type: integer
                      description: >-
                        How long each gate waits for a decision before `spec.approval.onTimeout` applies, in seconds.
                        Ignored in connected namespaces. Default: `1800` (30 minutes).
                      minimum: 30
                      maximum: 604800
                      default: 1800
                resources:
                  type: object
                  description: >-
                    The CPU and memory for the pipeline's steps. The values are passed as the parameters `cpu_request`,
                    `memory_request`, `cpu_limit` and `memory_limit`, and the workload doesn't start if the pipeline
                    lacks one that you set. Not allowed in connected namespaces. Default: the pipeline's own values.
                  properties:
                    requests:
                      type: object
                      description: The CPU and memory that Kubernetes reserves for a step.
                      properties: &quantities
                        cpu:
                          type: string
                          description: The amount of CPU for a step, in cores or millicores, such as `2` or `500m`.
                          maxLength: 16
                          pattern: '^[0-9]+(\.[0-9]+)?m?$'
                        memory:
                          type: string
                          description: >-
                            The amount of memory for a step, in bytes or with the suffix `Ki`, `Mi` or `Gi`, such as
                            `512Mi`.
                          maxLength: 16
                          pattern: '^[0-9]+(\.[0-9]+)?(Ki|Mi|Gi)?$'
                    limits:
                      type: object
                      description: The most CPU and memory that a step may use.
                      properties: *quantities
                attempt:
                  type: integer
                  description: >-
                    The number of the attempt to run. Set it higher than `status.attempt` to run the workload again. If
                    an attempt is running or waiting at a gate, it continues, and the new one starts only after it
                    ends. The number can't be lowered. Ignored for runs started outside Backstage: use `argo retry`.
                    Default: `1`.
                  minimum: 1
                  maximum: 1000
                shutdown:
                  type: string
                  description: >-
                    Set this field to end the current attempt early. `Stop` still runs the Workflow's exit handlers,
                    and `Terminate` skips them. No new attempt starts until you remove it. Ignored for runs started
                    outside Backstage.
                  enum: [Stop, Terminate]
            status:
              type: object
              description: >-
                The progress, gates and decisions of the current attempt. Only the backend plugin writes it. Earlier
                attempts are archived in Backstage's database.
              properties:
                observedGeneration:
                  type: integer
                  description: >-
                    The `metadata.generation` that the controller last processed. If it is lower than the current one,
                    the status doesn't reflect the latest spec yet.
                  format: int64
                  minimum: 0
                phase:
                  type: string
                  description: >-
                    Where the current attempt is in its lifecycle. `Pending` means that it hasn't started, and
                    `Suspended` that it waits at a gate. `Completed` and `Failed` are final for the attempt, and
                    `Failed` includes rejected, expired and stopped runs.
                  enum: [Pending, Running, Suspended, Completed, Failed]
                state:
                  type: string
                  description: >-
                    A more specific form of the phase, such as `Stopped` or `Expired`, for the State column of
                    `kubectl get`. Scripts should read `phase` and `conditions` instead.
                  maxLength: 32
                message:
                  type: string
                  description: >-
                    A human-readable explanation of what the workload is doing, what it waits for, or why it failed.
                  maxLength: 1024
                attempt:
                  type: integer
                  description: >-
                    The number of the attempt that this status describes. It starts at 1, and increases whenever the
                    workload is run again. For a run started outside Backstage, each `argo retry` increases it.
                  minimum: 1
                  maximum: 1001
                argoPhase:
                  type: string
                  description: >-
                    The phase of the attempt's Argo Workflow. It is `Suspended` while the Workflow waits at a gate,
                    although Argo itself reports `Running` then. It is `Error` if the Workflow was deleted during the
                    run.
                  enum: [Pending, Running, Suspended, Succeeded, Failed, Error]
                progress:
                  type: string
                  description: >-
                    How many of the current attempt's steps and gates have succeeded or were skipped, and their total,
                    such as `3/5`. Failed steps count only toward the total. It can differ from Argo's own progress.
                  maxLength: 16
                  pattern: '^[0-9]+/[0-9]+$'
                startedAt:
                  type: string
                  description: When Argo started the Workflow of the current attempt.
                  format: date-time
                finishedAt:
                  type: string
                  description: When the Workflow of the current attempt ended. Absent until then.
                  format: date-time
                causeKind:
                  type: string
                  description: >-
                    The kind of cause for which the current attempt has failed or a step of it can't start, such as
                    `MissingSecret` or `OutOfMemory`. `message` has the details. Absent if the controller doesn't
                    recognize the cause. Later versions may add kinds.
                  maxLength: 64
                messageKinds:
                  type: array
                  description: >-
                    What `message` and the messages of the conditions `Succeeded` and `ResultDiffers` quote. Backstage
                    uses it to hide values and logs from users who may not read them. Only set in a connected namespace.
                  maxItems: 3
                  items:
                    type: object
                    required: [digest, kind]
                    properties:
                      digest:
                        type: string
                        description: >-
                          The first 16 hex digits of the message's SHA-256 digest. The entry is ignored if no message
                          matches it.
                        maxLength: 16
                      kind:
                        type: string
                        description: >-
                          What the message quotes. `Log`: what a step said. `Value`: a text that can contain values of
                          the run, such as why a pod can't start. `Plain`: neither.
                        enum: [Plain, Value, Log]
                      unquoted:
                        type: string
                        description: The message up to its first quotation. Absent if `kind` is `Plain`.
                        maxLength: 300
                conditions:
                  type: array
                  description: >-
                    The standard Kubernetes conditions of the current attempt. For example, `kubectl wait
                    --for=condition=Succeeded` waits until it has completed. If the run fails, that command waits until
                    its timeout.
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type:
                        type: string
                        description: >-
                          What the condition reports. `Accepted`: the spec and pipeline are valid. `WorkflowCreated`:
                          the Argo Workflow was created. `Approved`: all gates so far were approved. `Succeeded`: the
                          run completed, even if some actions failed. `GateTampered`: approval records or the run were
                          changed outside Backstage. `EvidenceChanged`: what approvers review changed while a gate was
                          open. `ResultDiffers`: a step of a connected namespace failed after a decision, or
                          actions failed, ran twice, ran without approval or have an unknown
                          outcome.
                        enum: [Accepted, WorkflowCreated, Approved, Succeeded, GateTampered, EvidenceChanged, ResultDiffers]
                      status:
                        type: string
                        description: >-
                          Whether the condition holds: `True`, `False` or `Unknown`.
                        enum: ["True", "False", Unknown]
                      reason:
                        type: string
                        description: >-
                          A machine-readable reason for the condition's status, in CamelCase, such as `TermsTightened`.
                        minLength: 1
                        maxLength: 128
                        pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$'
                      message:
                        type: string
                        description: A human-readable explanation of the condition's status.
                        maxLength: 1024
                      lastTransitionTime:
                        type: string
                        description: When the condition last changed from one status to another.
                        format: date-time
                      observedGeneration:
                        type: integer
                        description: The `metadata.generation` of the workload when the condition was set.
                        format: int64
                        minimum: 0
                runRequests:
                  type: array
                  description: >-
                    Requests for another attempt, from Run again or Send back in Backstage. They are stored in the
                    status so that a spec managed with GitOps stays unchanged. Only those for the current and the next
                    attempt are kept.
                  maxItems: 2
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [id]
                  items:
                    type: object
                    required: [id, attempt, specDigest, at, mac]
                    properties:
                      id:
                        type: string
                        description: The unique identifier of this request for another attempt.
                        maxLength: 64
                      attempt:
                        type: integer
                        description: The number of the attempt that this request starts.
                        minimum: 2
                        maximum: 1001
                      feedback:
                        type: string
                        description: >-
                          A comment that tells the agent what to do differently in the new attempt. The pipeline
                          receives it as a JSON-encoded string in the parameter `revision_feedback`.
                        maxLength: 8192
                      round:
                        type: integer
                        description: >-
                          How many times in a row approvers have sent the workload back for revision. After the fifth
                          time, they must approve or reject it.
                        minimum: 1
                        maximum: 5
                      changes:
                        type: object
                        description: >-
                          Inputs that the new attempt uses instead of those in the spec. They carry over to later
                          attempts from Run again or Send back. Each field replaces the spec's whole field, and the spec
                          itself stays unchanged.
                        x-kubernetes-validations:
                          - rule: "(has(self.targetUrls) ? self.targetUrls.map(url, size(url)).sum() : 0) + (has(self.parameters) ? self.parameters.map(name, size(self.parameters[name])).sum() : 0) <= 63488"
                            message: the changed target URLs and parameters together can have at most 63,488 characters
                        properties:
                          objective: *objective
                          targetUrls:
                            type: array
                            description: >-
                              The URLs that the new attempt uses instead of `spec.targetUrls`. The backend validates
                              them by the same rules.
                            maxItems: 50
                            items: { type: string, maxLength: 1024 }
                          parameters: *parameters
                      specDigest:
                        type: string
                        description: >-
                          The SHA-256 digest of the spec that was requested, with `changes` applied. It lets the
                          controller detect that somebody edited the spec after the request.
                        maxLength: 80
                        pattern: '^sha256:[0-9a-f]{64}$'
                      by:
                        type: string
                        description: >-
                          The entity ref of the user who counts as the requester of the new attempt. After Send back,
                          this is the previous requester, and it is absent if that one was unknown.
                        maxLength: 191
                      at:
                        type: string
                        description: When the new attempt was requested.
                        format: date-time
                      mac:
                        type: string
                        description: >-
                          The backend's seal (an HMAC) on this request. It lets the controller detect and ignore a
                          forged or altered record.
                        maxLength: 64
                retriedBy:
                  type: object
                  description: >-
                    Who began this attempt of an outside run with a retry in Argo. They can't approve at its gates.
                  required: [labels]
                  properties:
                    labels:
                      type: array
                      description: The values of the Workflow's `workflows.argoproj.io/actor` labels after the retry.
                      maxItems: 3
                      items:
                        type: string
                        maxLength: 63
                    users:
                      type: array
                      description: The entity refs of the users whom these values may name.
                      maxItems: 20
                      items:
                        type: string
                        maxLength: 256
                stopRequest:
                  type: object
                  description: >-
                    A request from Backstage to end an attempt early. It works like `spec.shutdown`, but applies to one
                    attempt, and leaves a spec managed with GitOps unchanged.
                  required: [attempt, strategy, by, at, mac]
                  properties:
                    attempt:
                      type: integer
                      description: The number of the attempt to stop. Later attempts aren't affected.
                      minimum: 1
                      maximum: 1001
                    strategy:
                      type: string
                      description: >-
                        How the attempt is ended. `Stop` still runs the Workflow's exit handlers, and `Terminate` skips
                        them.
                      enum: [Stop, Terminate]
                    by:
                      type: string
                      description: Who asked to stop the attempt, usually as a user's entity ref.
                      maxLength: 191
                    at:
                      type: string
                      description: When the stop was requested.
                      format: date-time
                    mac:
                      type: string
                      description: >-
                        The backend's seal (an HMAC) on this request. It lets the controller detect and ignore a forged
                        or altered record.
                      maxLength: 64
                nextWorkflow:
                  type: object
                  description: >-
                    In a connected namespace, the Workflow that the controller is about to create. Storing its name first
                    ensures that an attempt is never launched twice. Removed once `argoWorkflow` has it.
                  required: [name, mac]
                  properties:
                    name:
                      type: string
                      description: The name that the controller has chosen for the Workflow.
                      maxLength: 63
                    mac:
                      type: string
                      description: The backend's seal (an HMAC) on the name. The controller ignores a name without a valid one.
                      maxLength: 64
                argoWorkflow:
                  type: object
                  description: The Argo Workflow that runs the current attempt. Absent until it has been created.
                  required: [name, namespace, uid]
                  properties:
                    name:
                      type: string
                      description: >-
                        The name of the Workflow. The controller builds it from the workload's name and the attempt's
                        number, such as `refunds-2`. In a connected namespace, it adds the start of the workload's UID if
                        a run in History had that Workflow name. A run started outside Backstage keeps its own name.
                      maxLength: 253
                    namespace:
                      type: string
                      description: The namespace of the Workflow, which is the same as the workload's.
                      maxLength: 63
                    uid:
                      type: string
                      description: The UID of the Workflow, which distinguishes it from a later one with the same name.
                      maxLength: 64
                    createdAt:
                      type: string
                      description: When the Workflow object was created in the cluster.
                      format: date-time
                nodes:
                  type: object
                  description: >-
                    How many nodes of the Argo Workflow are in each phase, such as `Succeeded: 3`.
                  maxProperties: 16
                  additionalProperties: { type: integer, minimum: 0 }
                workflowArtifacts:
                  type: object
                  description: >-
                    Where the steps stored their files. It maps a step's name to the `s3://` URL of its folder, for up
                    to 32 steps. Absent in connected namespaces.
                  maxProperties: 32
                  additionalProperties: { type: string, maxLength: 512 }
                gates:
                  type: array
                  description: >-
                    The gates that the current attempt has reached, both open and closed. A gate is a suspend step at
                    which the run waits for approval. In connected namespaces, the list drops the oldest closed gates
                    above 8 gates or 12 decisions, and further gates are listed only when there is room. The REST API
                    also returns the dropped ones.
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [workflowUid, nodeId]
                  x-kubernetes-validations:
                    - rule: "self.map(g, has(g.decisions) ? size(g.decisions) : 0).sum() <= 32"
                      message: "a workload keeps at most 32 decisions over all gates of an attempt"
                  items:
                    type: object
                    required: [name, nodeId, workflowUid, attempt, state, openedAt, deadline, terms, evidenceDigest, mac]
                    x-kubernetes-validations:
                      - rule: "self.terms == oldSelf.terms && self.openedAt == oldSelf.openedAt && self.evidenceDigest == oldSelf.evidenceDigest && self.mac == oldSelf.mac"
                        message: "the terms, opening time and evidence of a gate are frozen when it opens"
                    properties:
                      name:
                        type: string
                        description: The name of the gate, which is that of its suspend step in the pipeline.
                        maxLength: 253
                      nodeId:
                        type: string
                        description: The ID of the gate's suspend node in the Argo Workflow.
                        maxLength: 253
                      workflowUid:
                        type: string
                        description: The UID of the Argo Workflow that the gate belongs to.
                        maxLength: 64
                      attempt:
                        type: integer
                        description: >-
                          The number of the current attempt. Gates of earlier attempts aren't listed.
                        minimum: 1
                        maximum: 1001
                      state:
                        type: string
                        description: >-
                          Whether the gate is still `Waiting`, or how it ended. `Approved` and `Rejected`: the policy
                          or people decided. `Answered`: people supplied the values that the step asked for.
                          `TimedOut`: the deadline passed before it had all required approvals. `Bypassed`: the step
                          was ended outside Backstage, or its `duration` passed. `Cancelled`: the run ended first or,
                          in a connected namespace, the step failed without a decision.
                        enum: [Waiting, Approved, Answered, Rejected, TimedOut, Bypassed, Cancelled]
                      reason:
                        type: string
                        description: >-
                          A human-readable explanation of how the gate ended, such as `Approved by user:default/ada`.
                        maxLength: 512
                      openedAt:
                        type: string
                        description: When the run reached the gate and began to wait.
                        format: date-time
                      deadline:
                        type: string
                        description: >-
                          The gate's original deadline, at which `terms.onTimeout` applies. If `escalation` or
                          `extension` is set, its deadline replaces this one. In connected namespaces, it is when Argo
                          ends the wait, or `9999-12-31T00:00:00Z` if there is no limit.
                        format: date-time
                      resolvedAt:
                        type: string
                        description: When the gate ended. Absent while it is waiting.
                        format: date-time
                      evidenceDigest:
                        type: string
                        description: >-
                          The SHA-256 digest of the evidence when the gate opened. The evidence is what approvers
                          review: the proposal, and the outputs and files of earlier steps. To submit a decision, use
                          the REST API's digest, which differs if an action that the policy had allowed now needs
                          approval.
                        maxLength: 80
                        pattern: '^sha256:[0-9a-f]{64}$'
                      proposalDigest:
                        type: string
                        description: >-
                          The SHA-256 digest of the agent's proposal, with which the backend detects later changes to
                          it. Absent if the agent wrote no proposal file.
                        maxLength: 80
                        pattern: '^sha256:[0-9a-f]{64}$'
                      doneBefore:
                        type: string
                        description: >-
                          Marks the proposed actions that an earlier attempt already ran, so that they aren't repeated
                          by accident. It has one character per action: `-` if it is new, `1`-`9` or `a`-`h` if it ran,
                          `i`-`y` if its outcome is unknown, `A`-`Q` if it ran under another ID, and `R`-`Z` if it ran
                          with other parameters. The position in the range says how many attempts ago, so `2`, `j`, `B`
                          and `S` all mean two. A single `-` means that all actions are new. `z` means that an earlier
                          attempt is missing from the archive.
                        maxLength: 1000
                        pattern: '^[-1-9a-zA-Z]+$'
                      nothingFound:
                        type: object
                        description: >-
                          Set if the agent's proposal has no actions and no questions, which means that it found nothing
                          to do. Not set if the proposal is marked incomplete, or the run reached its budget.
                        required: [summary, mac]
                        properties:
                          summary:
                            type: string
                            description: >-
                              The agent's own explanation of why it proposed nothing, truncated to 512 characters.
                            maxLength: 512
                          mac:
                            type: string
                            description: >-
                              The backend's seal (an HMAC) on this summary. It lets the controller detect and ignore a
                              forged or altered record.
                            maxLength: 64
                      problem:
                        type: string
                        description: >-
                          Why the gate can't be approved, for example because the agent's proposal is invalid. Absent if
                          there is no such problem.
                        maxLength: 512
                      evidenceChanged:
                        type: boolean
                        description: >-
                          True if the proposal, the results of earlier steps or the pipeline's steps changed after the
                          gate opened. The gate can't be approved unless the change is undone.
                      pipelineDigest:
                        type: string
                        description: >-
                          The SHA-256 digest of the run's step definitions when the gate opened. It lets the controller
                          detect that somebody replaced the steps that an approval would run.
                        maxLength: 80
                        pattern: '^sha256:[0-9a-f]{64}$'
                      mac:
                        type: string
                        description: >-
                          The backend's seal (an HMAC) on the gate's terms, opening time, original deadline and digests.
                          If one of them is altered, the gate can't be approved.
                        maxLength: 64
                      terms: &terms
                        type: object
                        description: >-
                          The approval rules in effect at this gate. They are the strictest combination of the spec and
                          the approval floors in Backstage's config and on the pipeline or connected namespace, and are
                          fixed when the attempt starts. In connected namespaces, they are set when the gate opens,
                          and `revision.terms` has those after a change of the config.
                        required: [mode, requiredApprovals, allowSelfApproval, onTimeout, threshold, opaPolicy]
                        properties:
                          mode:
                            type: string
                            description: >-
                              Who decides at this gate: the policy alone (`Policy`), the approvers if the policy
                              requires a review (`PolicyThenManual`), or always the approvers (`Manual`). In `Manual`
                              mode, the policy still decides on an empty proposal if the pipeline has a target
                              parameter.
                            enum: [Policy, PolicyThenManual, Manual]
                          approvers:
                            type: array
                            description: >-
                              The entity refs of the users and groups who can decide at this gate. They include the
                              groups in `mustInclude`, each of which must have a member approve. If `approvalFloor` in
                              app-config, the pipeline's approval floor or a connected namespace lists the approvers,
                              those groups aren't added, so the members who approve must be among those approvers.
                            maxItems: 24
                            x-kubernetes-list-type: atomic
                            items: { type: string, maxLength: 191 }
                          requiredApprovals:
                            type: integer
                            description: >-
                              How many different people must approve, unless the policy auto-approves the gate.
                            minimum: 1
                            maximum: 10
                          mustInclude:
                            type: array
                            description: >-
                              The entity refs of the groups or users that must all agree when people decide. For a
                              group, one member's approval is enough.
                            maxItems: 8
                            x-kubernetes-list-type: atomic
                            items: { type: string, maxLength: 191 }
                          rules:
                            type: array
                            description: >-
                              The connected namespace's approval rules that apply at this gate. Each must be met, and
                              their approvers can decide too. Absent if none applies.
                            maxItems: 16
                            x-kubernetes-list-type: atomic
                            items:
                              type: object
                              required: [name, approvers, requiredApprovals, reason]
                              properties:
                                name:
                                  type: string
                                  description: The name of the rule in the namespace's `approvalRules` in app-config.
                                  maxLength: 63
                                approvers:
                                  type: array
                                  description: The entity refs of the users and groups whose approvals count for the rule.
                                  maxItems: 6
                                  x-kubernetes-list-type: atomic
                                  items: { type: string, maxLength: 133 }
                                requiredApprovals:
                                  type: integer
                                  description: How many different people among the rule's approvers must approve.
                                  minimum: 1
                                  maximum: 10
                                reason:
                                  type: string
                                  description: Why the rule applies at this gate, such as `env is production`.
                                  maxLength: 200
                                uncertain:
                                  type: boolean
                                  description: >-
                                    True if the rule applies only because it can't be ruled out. Being one of its
                                    approvers then doesn't count toward the gate's own `requiredApprovals`.
                          allowSelfApproval:
                            type: boolean
                            description: Whether the person who launched the attempt can also approve at this gate.
                          onTimeout:
                            type: string
                            description: >-
                              What happens if the gate is undecided at its deadline: it expires (`Reject`), waits until
                              the time limit of the run (`Hold`), or gets more approvers and a second deadline
                              (`Escalate`). Always `Hold` in connected namespaces.
                            enum: [Reject, Hold, Escalate]
                          escalateTo:
                            type: array
                            description: >-
                              The entity refs of the users and groups who become additional approvers after the first
                              deadline. Set only if `onTimeout` is `Escalate`.
                            maxItems: 16
                            x-kubernetes-list-type: atomic
                            items: { type: string, maxLength: 191 }
                          threshold:
                            type: string
                            description: >-
                              The lowest confidence that the agent must report for the policy to auto-approve this
                              gate, from `0.00` to `1.00`. See `spec.autoApproveThreshold` for the exceptions. Nothing
                              is auto-approved in connected namespaces.
                            maxLength: 4
                          opaPolicy:
                            type: string
                            description: >-
                              How cautious the default policy is about auto-approving this gate. `strict` checks the
                              confidence of each action, and treats an action as destructive unless it says otherwise,
                              so people decide more often. `permissive` skips those checks. Nothing is auto-approved in
                              connected namespaces.
                            enum: [strict, permissive]
                          requester:
                            type: string
                            description: >-
                              The entity ref of the user who launched the attempt, which is used to prevent
                              self-approval. Absent if unknown, for example for a workload created with kubectl or a
                              run started outside Backstage.
                            maxLength: 191
                      policy:
                        type: object
                        description: The result of the latest policy evaluation at this gate.
                        required: [verdict, engine, evaluatedAt, inputDigest]
                        properties:
                          verdict:
                            type: string
                            description: >-
                              The policy's answer for the proposal as a whole: it can be auto-approved (`allow`), needs
                              approval by people (`review`), or must not run (`deny`). It includes auto-approval rules
                              and the backend's own checks, and is also `review` if the policy couldn't be evaluated. In
                              `Manual` mode, `allow` doesn't replace the approvers.
                            enum: [allow, deny, review]
                          engine:
                            type: string
                            description: >-
                              The name of the policy engine that returned the verdict, such as `built-in` or `opa`.
                            maxLength: 32
                          revision:
                            type: string
                            description: >-
                              Identifies the version of the policies that returned the verdict, so that you can tell
                              which rules applied.
                            maxLength: 128
                          shipped:
                            type: string
                            description: >-
                              The revision of the plugin's default policy that first evaluated this gate. If a plugin
                              upgrade changes that policy while the gate waits, the new one can't auto-approve it,
                              except in `Policy` mode.
                            maxLength: 128
                          decisionId:
                            type: string
                            description: >-
                              The ID under which you can find the evaluation at `evaluatedAt` in the OPA server's
                              decision log. Absent if the engine returned none.
                            maxLength: 128
                          evaluatedAt:
                            type: string
                            description: >-
                              When the policy first returned this result. An evaluation with the same result does not
                              update it.
                            format: date-time
                          inputDigest:
                            type: string
                            description: >-
                              The SHA-256 digest of the input document that the policy evaluated at `evaluatedAt`.
                            maxLength: 80
                          deniedEdit:
                            type: string
                            description: >-
                              The policy's reason for denying the proposal as approvers have edited it. The gate keeps
                              waiting, so that they can edit it differently.
                            maxLength: 512
                          actionVerdicts:
                            type: string
                            description: >-
                              The policy's verdict on each proposed action. It has one letter per action, in the
                              proposal's order: `a` for allow, `r` for review, and `d` for deny.
                            maxLength: 1000
                            pattern: '^[ard]*$'
                          allowedBefore:
                            type: string
                            description: >-
                              Marks the actions that the policy allowed at first, but stopped allowing while the gate
                              waited, for example because a daily limit was used up. Approvers must look at them again.
                              It has one letter per action, in the proposal's order: `a` for such an action, and `r` for
                              any other.
                            maxLength: 1000
                            pattern: '^[ar]*$'
                          actionReasons:
                            type: string
                            description: >-
                              Links each proposed action to the reason for its verdict. It has one character per action:
                              a zero-based index into `reasons`, or `-` for none.
                            maxLength: 1000
                            pattern: '^[-0-7]*$'
                          reasons:
                            type: array
                            description: >-
                              The policy's reasons for its verdicts, which the UI shows to approvers. At most 8 are
                              stored.
                            maxItems: 8
                            x-kubernetes-list-type: atomic
                            items:
                              type: object
                              required: [code, message]
                              properties:
                                code:
                                  type: string
                                  description: >-
                                    A machine-readable identifier of the policy's reason, such as `confidence-low`.
                                  maxLength: 64
                                message:
                                  type: string
                                  description: The policy's reason as a sentence for approvers.
                                  maxLength: 256
                                wouldPass:
                                  type: string
                                  description: >-
                                    A hint about what the policy would need in order to auto-approve, such as a higher
                                    confidence.
                                  maxLength: 256
                      approvedOutputs:
                        type: object
                        description: >-
                          Digests of the answers, and of the earlier steps' outputs, at the time of the approval. The
                          controller terminates the run if one of these values changes afterwards. Set only in
                          connected namespaces.
                        required: [digests, mac]
                        properties:
                          digests:
                            type: string
                            description: Eight characters for each step, starting with the closest.
                            maxLength: 800
                          mac:
                            type: string
                            description: >-
                              The backend's seal (an HMAC) on these digests. It lets the controller detect and ignore a
                              forged or altered record.
                            maxLength: 64
                      artifactDigests:
                        type: string
                        description: >-
                          Eight characters of a digest for each artifact that the gate shows. The controller only uses
                          them to name an artifact that has changed. Set only in connected namespaces.
                        maxLength: 800
                      configDigest:
                        type: string
                        description: >-
                          A digest of the namespace's approval settings. The gate keeps its approval rules until they
                          change. Set only in connected namespaces.
                        maxLength: 16
                      revision:
                        type: object
                        description: >-
                          Set if the gate asked again, because its files or the configured terms changed while it
                          waited. Its `terms` and `evidenceDigest` replace the gate's, and earlier approvals no longer
                          count. Set only in connected namespaces.
                        required: [number, at, changes, terms, evidenceDigest, decisionDigest, mac]
                        properties:
                          number:
                            type: integer
                            description: How many times the gate has asked again.
                            minimum: 1
                          at:
                            type: string
                            description: When the controller noticed the latest change.
                            format: date-time
                          changes:
                            type: array
                            description: The latest changes, newest first, as sentences for approvers.
                            maxItems: 6
                            x-kubernetes-list-type: atomic
                            items: { type: string, maxLength: 256 }
                          terms: *terms
                          evidenceDigest:
                            type: string
                            description: The SHA-256 digest of the evidence after the latest change.
                            maxLength: 80
                          decisionDigest:
                            type: string
                            description: >-
                              The `evidenceDigest` that an approval must have in order to count. It is new after each
                              change, even one that undoes another.
                            maxLength: 80
                          mac:
                            type: string
                            description: >-
                              The backend's seal (an HMAC) on this revision. It lets the controller detect and ignore a
                              forged or altered record.
                            maxLength: 64
                      extension:
                        type: object
                        description: >-
                          Set if the gate's deadline was postponed because an emergency stop kept approvers from
                          approving. Never set in connected namespaces.
                        required: [deadline, mac]
                        properties:
                          deadline:
                            type: string
                            description: The postponed deadline, which replaces the gate's original one.
                            format: date-time
                          mac:
                            type: string
                            description: >-
                              The backend's seal (an HMAC) on this extension. It lets the controller detect and ignore a
                              forged or altered record.
                            maxLength: 64
                      escalation:
                        type: object
                        description: >-
                          Set once the gate has passed its first deadline undecided and was escalated. From then on, the
                          people in `terms.escalateTo` can decide too.
                        required: [at, deadline, mac]
                        properties:
                          at:
                            type: string
                            description: When the controller escalated the gate to the additional approvers.
                            format: date-time
                          deadline:
                            type: string
                            description: >-
                              When the escalated gate expires if it is still undecided. Only an emergency stop can
                              postpone it.
                            format: date-time
                          mac:
                            type: string
                            description: >-
                              The backend's seal (an HMAC) on this escalation. It lets the controller detect and ignore
                              a forged or altered record.
                            maxLength: 64
                      resolution:
                        type: object
                        description: >-
                          The gate's outcome, which the controller records before it resumes or stops the run. While it
                          is set, the gate accepts no decisions. An approval is removed if the evidence changes or the
                          run is stopped before it takes effect.
                        required: [state, by, at, mac]
                        properties:
                          state:
                            type: string
                            description: >-
                              Whether the gate was `Approved` (which includes any answer to a step that asks for values,
                              even a no), was `Rejected` (which includes Send back), or expired without a decision
                              (`TimedOut`).
                            enum: [Approved, Rejected, TimedOut]
                          by:
                            type: array
                            description: >-
                              The entity refs of the users whose decisions ended the gate, or `policy` if the policy
                              decided. Empty if the gate expired.
                            maxItems: 10
                            x-kubernetes-list-type: atomic
                            items: { type: string, maxLength: 191 }
                          comment:
                            type: string
                            description: >-
                              The explanation of the outcome, such as an approver's comment or the policy's reason for a
                              denial.
                            maxLength: 8192
                          actionVerdicts:
                            type: string
                            description: >-
                              The policy's verdict on each proposed action when the outcome was recorded. Denied actions
                              don't run, even if the gate is approved. It has one letter per action, in the proposal's
                              order: `a` for allow, `r` for review, and `d` for deny. Absent unless people approved the
                              gate and an action was denied.
                            maxLength: 1000
                            pattern: '^[ard]*$'
                          selection: &selection
                            type: string
                            description: >-
                              The approver's changes to the proposal, as a JSON string: excluded actions, edited
                              parameters and answers to questions. Absent if there are none.
                            maxLength: 8192
                          sentBack:
                            type: boolean
                            description: >-
                              True if an approver sent the proposal back for revision instead of rejecting it for good.
                              The agent receives `comment` as feedback for its next attempt.
                          at:
                            type: string
                            description: When the controller recorded the gate's outcome.
                            format: date-time
                          mac:
                            type: string
                            description: >-
                              The backend's seal (an HMAC) on this outcome. It lets the controller detect and ignore a
                              forged or altered record.
                            maxLength: 64
                      decisions:
                        type: array
                        description: >-
                          The log of what people did at this gate, such as approving, rejecting or assigning it.
                          Entries can't be changed or removed. All gates in the status together can have at most 32.
                        maxItems: 32
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [id]
                        x-kubernetes-validations:
                          - rule: "oldSelf.all(o, self.exists(n, n.id == o.id))"
                            message: "decisions are append-only"
                        items:
                          type: object
                          required: [id, by, decision, at, mac]
                          x-kubernetes-validations:
                            - rule: "self == oldSelf"
                              message: "a decision can't be changed once it is recorded"
                          properties:
                            id:
                              type: string
                              description: The identifier of this decision, which is unique within the gate.
                              maxLength: 64
                            by:
                              type: string
                              description: The entity ref of the user who made this decision.
                              maxLength: 191
                            decision:
                              type: string
                              description: >-
                                What the user did. `approve` counts toward the required approvals, and a single `reject`
                                ends the gate. `sendBack` ends it too, and asks the agent to revise its proposal, except
                                in connected namespaces. `withdraw` takes back the user's own approval. `claim` assigns
                                the gate to an approver, and `release` removes that assignment.
                              enum: [approve, reject, sendBack, withdraw, claim, release]
                            groups:
                              type: array
                              description: >-
                                The groups in `terms.mustInclude` that the user belonged to when deciding. An approval
                                counts for each of them. At a gate with `terms.rules`, it also has the entity ref
                                through which the user counts toward `terms.requiredApprovals`, if any.
                              maxItems: 8
                              x-kubernetes-list-type: atomic
                              items: { type: string, maxLength: 191 }
                            rules:
                              type: array
                              description: >-
                                The names of the rules in `terms.rules` whose approvers included the user when deciding.
                                An approval counts for each of them.
                              maxItems: 16
                              x-kubernetes-list-type: atomic
                              items: { type: string, maxLength: 63 }
                            doubt:
                              type: boolean
                              description: >-
                                True for an approval at whose time the catalog lacked the requester or an author of the
                                run, or was unavailable. While it counts, the gate needs at least two approvals.
                            assignee:
                              type: string
                              description: >-
                                The entity ref of the approver to whom a `claim` decision assigns the gate. Other
                                approvers can still decide.
                              maxLength: 191
                            comment:
                              type: string
                              description: >-
                                The user's explanation of the decision. Rejecting and sending back require one.
                              maxLength: 8192
                            selection: *selection
                            actionVerdicts:
                              type: string
                              description: >-
                                The policy's verdicts that the user saw when deciding. In `Manual` mode, it is absent
                                unless an action was denied. Except in `Manual` mode, an approval stops counting if an
                                action shown as allowed later needs a review. It has one letter per action, in the
                                proposal's order: `a` for allow, `r` for review, and `d` for deny.
                              maxLength: 1000
                              pattern: '^[ard]*$'
                            evidenceDigest:
                              type: string
                              description: >-
                                The SHA-256 digest of the proposal and other evidence that the user reviewed. The
                                decision applies only to that evidence.
                              maxLength: 80
                            outputs:
                              type: object
                              description: >-
                                Unused. The backend never writes this field, which remains for compatibility. Answers
                                are stored in `selection`.
                              maxProperties: 4
                              additionalProperties: { type: string, maxLength: 128 }
                            at:
                              type: string
                              description: When the backend recorded this decision.
                              format: date-time
                            mac:
                              type: string
                              description: >-
                                The backend's seal (an HMAC) on this decision. It lets the controller detect and ignore
                                a forged or altered record.
                              maxLength: 64
