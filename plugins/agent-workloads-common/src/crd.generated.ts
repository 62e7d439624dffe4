// Generated from crds/ by `npm run generate`. Do not edit.
/* eslint-disable */
/**
 * The pipeline to run, its inputs, and the rules for approving what it proposes. In a launch from Backstage, the pipeline's own defaults come before the defaults given here. While the phase is `Running` or `Suspended`, only `shutdown` and `attempt` can be changed. Changes to other fields apply to the next attempt that starts. For a run started outside Backstage, the controller writes the spec, so don't edit it.
 * @public
 */
export interface AgentWorkloadSpec {
  /**
   * What the agent should do, in plain text. The UI shows it as the workload's title. The pipeline receives it as a JSON-encoded string in the parameter `objective`, so Argo expressions in it aren't evaluated. In connected namespaces, it isn't passed to the pipeline.
   */
  objective: string;
  /**
   * The entity ref of the user or group that owns the workload, such as `group:default/market-research`. Permission policies can grant access by owner. If unset, the workload has no owner. In a connected namespace, it must be the owner that Backstage's config names for the namespace.
   */
  owner?: string;
  /**
   * An identifier that all attempts share. Except in connected namespaces, it is part of the S3 keys of their artifacts, and the pipeline receives it as the parameter `job_id`. It can only be set at creation. Default: the workload's name.
   */
  jobId?: string;
  /**
   * The HTTP or HTTPS URLs of the websites that the agent should work on. The pipeline receives them as a JSON array in the parameter `target_urls`. The workload doesn't start if you set them and the pipeline has no such parameter. Not allowed in connected namespaces.
   */
  targetUrls?: string[];
  /**
   * The S3 bucket for the workload's artifacts. The workload doesn't start if this differs from the bucket of its environment. Not allowed in connected namespaces. Default: the environment's bucket.
   */
  targetBucket?: string;
  /**
   * The folder in the S3 bucket under which the workload's artifacts are stored, such as `reports/weekly`. It can only be set if the pipeline has the parameter `prefix`. Not allowed in connected namespaces. Default: `runs`.
   */
  targetPrefix?: string;
  /**
   * The pipeline that runs the workload, and the values of its parameters.
   */
  orchestration: {
    /**
     * The workflow engine that runs the pipeline. Only Argo Workflows is supported. Default: `argo`.
     */
    type?: "argo";
    /**
     * The pipeline to run, as a reference to an Argo WorkflowTemplate or ClusterWorkflowTemplate. For a run started outside Backstage, it only groups runs, and the template may not exist.
     */
    workflowTemplateRef: {
      /**
       * The name of the template to run. A WorkflowTemplate must be in the workload's namespace. For a run started outside Backstage without a template, the controller derives a name from the Workflow.
       */
      name: string;
      /**
       * The kind of the template to run. `ClusterWorkflowTemplate` requires `agentWorkloads.clusterTemplates` in Backstage's config, or in a connected namespace an entry of `templates` with `clusterScope`. Default: `WorkflowTemplate`.
       */
      kind?: "WorkflowTemplate" | "ClusterWorkflowTemplate";
    };
    /**
     * An existing Argo Workflow that was started outside Backstage. The workload then only records the gates of that Workflow, and starts nothing. Only the controller sets this field. A workload in which you set it fails.
     */
    workflowRef?: {
      /**
       * The name of the Workflow that was started outside Backstage, in the workload's namespace. Only the controller sets it.
       */
      name: string;
      /**
       * The UID of the Workflow that was started outside Backstage, which distinguishes it from a later one with the same name. Only the controller sets it.
       */
      uid: string;
      /**
       * Who started the Workflow outside Backstage, according to Argo's labels. The value isn't verified. Only the controller sets it.
       */
      creator?: string;
    };
    /**
     * The values of the pipeline's parameters, by name. Only the parameters that the pipeline offers to users can be set, not those that its environment provides, such as the image. In a connected namespace, Backstage's config must list them. Omitted ones keep their defaults. All values together can have at most 48 KiB.
     */
    parameters?: {
      [k: string]: string;
    };
  };
  /**
   * The lowest confidence that the agent must report for the policy to approve without asking people. It is a string with two decimals, from `0.00` to `1.00`. Backstage's config or the pipeline can enforce a higher one. With the default policy, destructive actions need at least `0.99`, and empty proposals need no confidence. A team's auto-approval rules can approve below it, if the platform allows that. Nothing is auto-approved in connected namespaces. Default: `0.95`.
   */
  autoApproveThreshold?: string;
  /**
   * How cautious the default policy is about auto-approving. `strict` checks the confidence of each action, treats an action as destructive unless it says otherwise, and asks people if more than 20% of crawled pages failed. `permissive` skips the first two checks, and raises the last limit to 50%. Nothing is auto-approved in connected namespaces. Default: `strict`.
   */
  opaPolicy?: "strict" | "permissive";
  /**
   * Who decides at the workload's gates, and how many must agree. The approval floors (minimum requirements) in Backstage's config and on the pipeline override any value that is less strict. In a connected namespace, its settings in Backstage's config replace the pipeline's floor.
   */
  approval?: {
    /**
     * Who decides at a gate. `Policy` leaves it to the policy alone. `PolicyThenManual` asks the approvers when the policy requires a review. `Manual` always asks them. A pipeline with a target parameter always uses `Manual`, but its empty proposals can be auto-approved. What the policy denies never runs, in any mode. Connected namespaces always use `Manual`. Default: `PolicyThenManual`.
     */
    mode?: "Policy" | "PolicyThenManual" | "Manual";
    /**
     * The entity refs of the users and groups who can approve or reject, such as `group:default/approvers`. If the approval floor in Backstage's config or on the pipeline, or a connected namespace, names approvers, this list can only select some of them. Default: the floor's approvers, or else `agentWorkloads.defaults.approvers` in Backstage's config. If the pipeline has a target parameter, the target's owner must approve, and `defaults.approvers` isn't used.
     */
    approvers?: string[];
    /**
     * How many different people must approve at each gate. Unless `mode` is `Manual`, the policy can still auto-approve without them. If the requester is unknown, as with kubectl, `agentWorkloads.unknownRequester` in Backstage's config raises it to at least 2 by default. Default: `1`.
     */
    requiredApprovals?: number;
    /**
     * The entity refs of groups that must all agree. When people decide at a gate, at least one member of each group must approve. Default: none.
     */
    mustInclude?: string[];
    /**
     * Whether the person who launched the workload can also approve it. This takes effect only if `agentWorkloads.approvalFloor.allowSelfApproval` is true in Backstage's config, and the pipeline doesn't forbid it. Default: `false`.
     */
    allowSelfApproval?: boolean;
    /**
     * What happens if a gate is still undecided after `spec.timeouts.suspendGate`. With `Reject`, the gate expires and the run fails. With `Hold`, it keeps waiting until the run's time limit. With `Escalate`, the people in `escalateTo` can decide too, for the same time again, and then it expires. Connected namespaces always use `Hold`. Default: `Reject`.
     */
    onTimeout?: "Reject" | "Hold" | "Escalate";
    /**
     * The entity refs of the users and groups who become additional approvers after a gate's first deadline, if `onTimeout` is `Escalate`. If you set `Escalate` and leave this list empty, the workload doesn't start. If an approval floor names approvers or its own `escalateTo`, entries that aren't among them are ignored. Gates in connected namespaces never escalate.
     */
    escalateTo?: string[];
  };
  /**
   * The time limits for running steps and for waiting at gates. They don't apply in connected namespaces.
   */
  timeouts?: {
    /**
     * How long an attempt may run before the controller stops it, in seconds. Time spent waiting at gates doesn't count. Ignored in connected namespaces. Default: `1800` (30 minutes).
     */
    execution?: number;
    /**
     * How long each gate waits for a decision before `spec.approval.onTimeout` applies, in seconds. Ignored in connected namespaces. Default: `1800` (30 minutes).
     */
    suspendGate?: number;
  };
  /**
   * The CPU and memory for the pipeline's steps. The values are passed as the parameters `cpu_request`, `memory_request`, `cpu_limit` and `memory_limit`, and the workload doesn't start if the pipeline lacks one that you set. Not allowed in connected namespaces. Default: the pipeline's own values.
   */
  resources?: {
    /**
     * The CPU and memory that Kubernetes reserves for a step.
     */
    requests?: {
      /**
       * The amount of CPU for a step, in cores or millicores, such as `2` or `500m`.
       */
      cpu?: string;
      /**
       * The amount of memory for a step, in bytes or with the suffix `Ki`, `Mi` or `Gi`, such as `512Mi`.
       */
      memory?: string;
    };
    /**
     * The most CPU and memory that a step may use.
     */
    limits?: {
      /**
       * The amount of CPU for a step, in cores or millicores, such as `2` or `500m`.
       */
      cpu?: string;
      /**
       * The amount of memory for a step, in bytes or with the suffix `Ki`, `Mi` or `Gi`, such as `512Mi`.
       */
      memory?: string;
    };
  };
  /**
   * The number of the attempt to run. Set it higher than `status.attempt` to run the workload again. If an attempt is running or waiting at a gate, it continues, and the new one starts only after it ends. The number can't be lowered. Ignored for runs started outside Backstage: use `argo retry`. Default: `1`.
   */
  attempt?: number;
  /**
   * Set this field to end the current attempt early. `Stop` still runs the Workflow's exit handlers, and `Terminate` skips them. No new attempt starts until you remove it. Ignored for runs started outside Backstage.
   */
  shutdown?: "Stop" | "Terminate";
}

/**
 * The progress, gates and decisions of the current attempt. Only the backend plugin writes it. Earlier attempts are archived in Backstage's database.
 * @public
 */
export interface AgentWorkloadStatus {
  /**
   * The `metadata.generation` that the controller last processed. If it is lower than the current one, the status doesn't reflect the latest spec yet.
   */
  observedGeneration?: number;
  /**
   * Where the current attempt is in its lifecycle. `Pending` means that it hasn't started, and `Suspended` that it waits at a gate. `Completed` and `Failed` are final for the attempt, and `Failed` includes rejected, expired and stopped runs.
   */
  phase?: "Pending" | "Running" | "Suspended" | "Completed" | "Failed";
  /**
   * A more specific form of the phase, such as `Stopped` or `Expired`, for the State column of `kubectl get`. Scripts should read `phase` and `conditions` instead.
   */
  state?: string;
  /**
   * A human-readable explanation of what the workload is doing, what it waits for, or why it failed.
   */
  message?: string;
  /**
   * The number of the attempt that this status describes. It starts at 1, and increases whenever the workload is run again. For a run started outside Backstage, each `argo retry` increases it.
   */
  attempt?: number;
  /**
   * The phase of the attempt's Argo Workflow. It is `Suspended` while the Workflow waits at a gate, although Argo itself reports `Running` then. It is `Error` if the Workflow was deleted during the run.
   */
  argoPhase?: "Pending" | "Running" | "Suspended" | "Succeeded" | "Failed" | "Error";
  /**
   * How many of the current attempt's steps and gates have succeeded or were skipped, and their total, such as `3/5`. Failed steps count only toward the total. It can differ from Argo's own progress.
   */
  progress?: string;
  /**
   * When Argo started the Workflow of the current attempt.
   */
  startedAt?: string;
  /**
   * When the Workflow of the current attempt ended. Absent until then.
   */
  finishedAt?: string;
  /**
   * The kind of cause for which the current attempt has failed or a step of it can't start, such as `MissingSecret` or `OutOfMemory`. `message` has the details. Absent if the controller doesn't recognize the cause. Later versions may add kinds.
   */
  causeKind?: string;
  /**
   * What `message` and the messages of the conditions `Succeeded` and `ResultDiffers` quote. Backstage uses it to hide values and logs from users who may not read them. Only set in a connected namespace.
   */
  messageKinds?: {
    /**
     * The first 16 hex digits of the message's SHA-256 digest. The entry is ignored if no message matches it.
     */
    digest: string;
    /**
     * What the message quotes. `Log`: what a step said. `Value`: a text that can contain values of the run, such as why a pod can't start. `Plain`: neither.
     */
    kind: "Plain" | "Value" | "Log";
    /**
     * The message up to its first quotation. Absent if `kind` is `Plain`.
     */
    unquoted?: string;
  }[];
  /**
   * The standard Kubernetes conditions of the current attempt. For example, `kubectl wait --for=condition=Succeeded` waits until it has completed. If the run fails, that command waits until its timeout.
   */
  conditions?: {
    /**
     * What the condition reports. `Accepted`: the spec and pipeline are valid. `WorkflowCreated`: the Argo Workflow was created. `Approved`: all gates so far were approved. `Succeeded`: the run completed, even if some actions failed. `GateTampered`: approval records or the run were changed outside Backstage. `EvidenceChanged`: what approvers review changed while a gate was open. `ResultDiffers`: a step of a connected namespace failed after a decision, or actions failed, ran twice, ran without approval or have an unknown outcome.
     */
    type:
      "Accepted" | "WorkflowCreated" | "Approved" | "Succeeded" | "GateTampered" | "EvidenceChanged" | "ResultDiffers";
    /**
     * Whether the condition holds: `True`, `False` or `Unknown`.
     */
    status: "True" | "False" | "Unknown";
    /**
     * A machine-readable reason for the condition's status, in CamelCase, such as `TermsTightened`.
     */
    reason: string;
    /**
     * A human-readable explanation of the condition's status.
     */
    message: string;
    /**
     * When the condition last changed from one status to another.
     */
    lastTransitionTime: string;
    /**
     * The `metadata.generation` of the workload when the condition was set.
     */
    observedGeneration?: number;
  }[];
  /**
   * Requests for another attempt, from Run again or Send back in Backstage. They are stored in the status so that a spec managed with GitOps stays unchanged. Only those for the current and the next attempt are kept.
   */
  runRequests?: {
    /**
     * The unique identifier of this request for another attempt.
     */
    id: string;
    /**
     * The number of the attempt that this request starts.
     */
    attempt: number;
    /**
     * A comment that tells the agent what to do differently in the new attempt. The pipeline receives it as a JSON-encoded string in the parameter `revision_feedback`.
     */
    feedback?: string;
    /**
     * How many times in a row approvers have sent the workload back for revision. After the fifth time, they must approve or reject it.
     */
    round?: number;
    /**
     * Inputs that the new attempt uses instead of those in the spec. They carry over to later attempts from Run again or Send back. Each field replaces the spec's whole field, and the spec itself stays unchanged.
     */
    changes?: {
      /**
       * What the agent should do, in plain text. The UI shows it as the workload's title. The pipeline receives it as a JSON-encoded string in the parameter `objective`, so Argo expressions in it aren't evaluated. In connected namespaces, it isn't passed to the pipeline.
       */
      objective?: string;
      /**
       * The URLs that the new attempt uses instead of `spec.targetUrls`. The backend validates them by the same rules.
       */
      targetUrls?: string[];
      /**
       * The values of the pipeline's parameters, by name. Only the parameters that the pipeline offers to users can be set, not those that its environment provides, such as the image. In a connected namespace, Backstage's config must list them. Omitted ones keep their defaults. All values together can have at most 48 KiB.
       */
      parameters?: {
        [k: string]: string;
      };
    };
    /**
     * The SHA-256 digest of the spec that was requested, with `changes` applied. It lets the controller detect that somebody edited the spec after the request.
     */
    specDigest: string;
    /**
     * The entity ref of the user who counts as the requester of the new attempt. After Send back, this is the previous requester, and it is absent if that one was unknown.
     */
    by?: string;
    /**
     * When the new attempt was requested.
     */
    at: string;
    /**
     * The backend's seal (an HMAC) on this request. It lets the controller detect and ignore a forged or altered record.
     */
    mac: string;
  }[];
  /**
   * Who began this attempt of an outside run with a retry in Argo. They can't approve at its gates.
   */
  retriedBy?: {
    /**
     * The values of the Workflow's `workflows.argoproj.io/actor` labels after the retry.
     */
    labels: string[];
    /**
     * The entity refs of the users whom these values may name.
     */
    users?: string[];
  };
  /**
   * A request from Backstage to end an attempt early. It works like `spec.shutdown`, but applies to one attempt, and leaves a spec managed with GitOps unchanged.
   */
  stopRequest?: {
    /**
     * The number of the attempt to stop. Later attempts aren't affected.
     */
    attempt: number;
    /**
     * How the attempt is ended. `Stop` still runs the Workflow's exit handlers, and `Terminate` skips them.
     */
    strategy: "Stop" | "Terminate";
    /**
     * Who asked to stop the attempt, usually as a user's entity ref.
     */
    by: string;
    /**
     * When the stop was requested.
     */
    at: string;
    /**
     * The backend's seal (an HMAC) on this request. It lets the controller detect and ignore a forged or altered record.
     */
    mac: string;
  };
  /**
   * In a connected namespace, the Workflow that the controller is about to create. Storing its name first ensures that an attempt is never launched twice. Removed once `argoWorkflow` has it.
   */
  nextWorkflow?: {
    /**
     * The name that the controller has chosen for the Workflow.
     */
    name: string;
    /**
     * The backend's seal (an HMAC) on the name. The controller ignores a name without a valid one.
     */
    mac: string;
  };
  /**
   * The Argo Workflow that runs the current attempt. Absent until it has been created.
   */
  argoWorkflow?: {
    /**
     * The name of the Workflow. The controller builds it from the workload's name and the attempt's number, such as `refunds-2`. In a connected namespace, it adds the start of the workload's UID if a run in History had that Workflow name. A run started outside Backstage keeps its own name.
     */
    name: string;
    /**
     * The namespace of the Workflow, which is the same as the workload's.
     */
    namespace: string;
    /**
     * The UID of the Workflow, which distinguishes it from a later one with the same name.
     */
    uid: string;
    /**
     * When the Workflow object was created in the cluster.
     */
    createdAt?: string;
  };
  /**
   * How many nodes of the Argo Workflow are in each phase, such as `Succeeded: 3`.
   */
  nodes?: {
    [k: string]: number;
  };
  /**
   * Where the steps stored their files. It maps a step's name to the `s3://` URL of its folder, for up to 32 steps. Absent in connected namespaces.
   */
  workflowArtifacts?: {
    [k: string]: string;
  };
  /**
   * The gates that the current attempt has reached, both open and closed. A gate is a suspend step at which the run waits for approval. In connected namespaces, the list drops the oldest closed gates above 8 gates or 12 decisions, and further gates are listed only when there is room. The REST API also returns the dropped ones.
   */
  gates?: {
    /**
     * The name of the gate, which is that of its suspend step in the pipeline.
     */
    name: string;
    /**
     * The ID of the gate's suspend node in the Argo Workflow.
     */
    nodeId: string;
    /**
     * The UID of the Argo Workflow that the gate belongs to.
     */
    workflowUid: string;
    /**
     * The number of the current attempt. Gates of earlier attempts aren't listed.
     */
    attempt: number;
    /**
     * Whether the gate is still `Waiting`, or how it ended. `Approved` and `Rejected`: the policy or people decided. `Answered`: people supplied the values that the step asked for. `TimedOut`: the deadline passed before it had all required approvals. `Bypassed`: the step was ended outside Backstage, or its `duration` passed. `Cancelled`: the run ended first or, in a connected namespace, the step failed without a decision.
     */
    state: "Waiting" | "Approved" | "Answered" | "Rejected" | "TimedOut" | "Bypassed" | "Cancelled";
    /**
     * A human-readable explanation of how the gate ended, such as `Approved by user:default/ada`.
     */
    reason?: string;
    /**
     * When the run reached the gate and began to wait.
     */
    openedAt: string;
    /**
     * The gate's original deadline, at which `terms.onTimeout` applies. If `escalation` or `extension` is set, its deadline replaces this one. In connected namespaces, it is when Argo ends the wait, or `9999-12-31T00:00:00Z` if there is no limit.
     */
    deadline: string;
    /**
     * When the gate ended. Absent while it is waiting.
     */
    resolvedAt?: string;
    /**
     * The SHA-256 digest of the evidence when the gate opened. The evidence is what approvers review: the proposal, and the outputs and files of earlier steps. To submit a decision, use the REST API's digest, which differs if an action that the policy had allowed now needs approval.
     */
    evidenceDigest: string;
    /**
     * The SHA-256 digest of the agent's proposal, with which the backend detects later changes to it. Absent if the agent wrote no proposal file.
     */
    proposalDigest?: string;
    /**
     * Marks the proposed actions that an earlier attempt already ran, so that they aren't repeated by accident. It has one character per action: `-` if it is new, `1`-`9` or `a`-`h` if it ran, `i`-`y` if its outcome is unknown, `A`-`Q` if it ran under another ID, and `R`-`Z` if it ran with other parameters. The position in the range says how many attempts ago, so `2`, `j`, `B` and `S` all mean two. A single `-` means that all actions are new. `z` means that an earlier attempt is missing from the archive.
     */
    doneBefore?: string;
    /**
     * Set if the agent's proposal has no actions and no questions, which means that it found nothing to do. Not set if the proposal is marked incomplete, or the run reached its budget.
     */
    nothingFound?: {
      /**
       * The agent's own explanation of why it proposed nothing, truncated to 512 characters.
       */
      summary: string;
      /**
       * The backend's seal (an HMAC) on this summary. It lets the controller detect and ignore a forged or altered record.
       */
      mac: string;
    };
    /**
     * Why the gate can't be approved, for example because the agent's proposal is invalid. Absent if there is no such problem.
     */
    problem?: string;
    /**
     * True if the proposal, the results of earlier steps or the pipeline's steps changed after the gate opened. The gate can't be approved unless the change is undone.
     */
    evidenceChanged?: boolean;
    /**
     * The SHA-256 digest of the run's step definitions when the gate opened. It lets the controller detect that somebody replaced the steps that an approval would run.
     */
    pipelineDigest?: string;
    /**
     * The backend's seal (an HMAC) on the gate's terms, opening time, original deadline and digests. If one of them is altered, the gate can't be approved.
     */
    mac: string;
    /**
     * The approval rules in effect at this gate. They are the strictest combination of the spec and the approval floors in Backstage's config and on the pipeline or connected namespace, and are fixed when the attempt starts. In connected namespaces, they are set when the gate opens, and `revision.terms` has those after a change of the config.
     */
    terms: {
      /**
       * Who decides at this gate: the policy alone (`Policy`), the approvers if the policy requires a review (`PolicyThenManual`), or always the approvers (`Manual`). In `Manual` mode, the policy still decides on an empty proposal if the pipeline has a target parameter.
       */
      mode: "Policy" | "PolicyThenManual" | "Manual";
      /**
       * The entity refs of the users and groups who can decide at this gate. They include the groups in `mustInclude`, each of which must have a member approve. If `approvalFloor` in app-config, the pipeline's approval floor or a connected namespace lists the approvers, those groups aren't added, so the members who approve must be among those approvers.
       */
      approvers?: string[];
      /**
       * How many different people must approve, unless the policy auto-approves the gate.
       */
      requiredApprovals: number;
      /**
       * The entity refs of the groups or users that must all agree when people decide. For a group, one member's approval is enough.
       */
      mustInclude?: string[];
      /**
       * The connected namespace's approval rules that apply at this gate. Each must be met, and their approvers can decide too. Absent if none applies.
       */
      rules?: {
        /**
         * The name of the rule in the namespace's `approvalRules` in app-config.
         */
        name: string;
        /**
         * The entity refs of the users and groups whose approvals count for the rule.
         */
        approvers: string[];
        /**
         * How many different people among the rule's approvers must approve.
         */
        requiredApprovals: number;
        /**
         * Why the rule applies at this gate, such as `env is production`.
         */
        reason: string;
        /**
         * True if the rule applies only because it can't be ruled out. Being one of its approvers then doesn't count toward the gate's own `requiredApprovals`.
         */
        uncertain?: boolean;
      }[];
      /**
       * Whether the person who launched the attempt can also approve at this gate.
       */
      allowSelfApproval: boolean;
      /**
       * What happens if the gate is undecided at its deadline: it expires (`Reject`), waits until the time limit of the run (`Hold`), or gets more approvers and a second deadline (`Escalate`). Always `Hold` in connected namespaces.
       */
      onTimeout: "Reject" | "Hold" | "Escalate";
      /**
       * The entity refs of the users and groups who become additional approvers after the first deadline. Set only if `onTimeout` is `Escalate`.
       */
      escalateTo?: string[];
      /**
       * The lowest confidence that the agent must report for the policy to auto-approve this gate, from `0.00` to `1.00`. See `spec.autoApproveThreshold` for the exceptions. Nothing is auto-approved in connected namespaces.
       */
      threshold: string;
      /**
       * How cautious the default policy is about auto-approving this gate. `strict` checks the confidence of each action, and treats an action as destructive unless it says otherwise, so people decide more often. `permissive` skips those checks. Nothing is auto-approved in connected namespaces.
       */
      opaPolicy: "strict" | "permissive";
      /**
       * The entity ref of the user who launched the attempt, which is used to prevent self-approval. Absent if unknown, for example for a workload created with kubectl or a run started outside Backstage.
       */
      requester?: string;
    };
    /**
     * The result of the latest policy evaluation at this gate.
     */
    policy?: {
      /**
       * The policy's answer for the proposal as a whole: it can be auto-approved (`allow`), needs approval by people (`review`), or must not run (`deny`). It includes auto-approval rules and the backend's own checks, and is also `review` if the policy couldn't be evaluated. In `Manual` mode, `allow` doesn't replace the approvers.
       */
      verdict: "allow" | "deny" | "review";
      /**
       * The name of the policy engine that returned the verdict, such as `built-in` or `opa`.
       */
      engine: string;
      /**
       * Identifies the version of the policies that returned the verdict, so that you can tell which rules applied.
       */
      revision?: string;
      /**
       * The revision of the plugin's default policy that first evaluated this gate. If a plugin upgrade changes that policy while the gate waits, the new one can't auto-approve it, except in `Policy` mode.
       */
      shipped?: string;
      /**
       * The ID under which you can find the evaluation at `evaluatedAt` in the OPA server's decision log. Absent if the engine returned none.
       */
      decisionId?: string;
      /**
       * When the policy first returned this result. An evaluation with the same result does not update it.
       */
      evaluatedAt: string;
      /**
       * The SHA-256 digest of the input document that the policy evaluated at `evaluatedAt`.
       */
      inputDigest: string;
      /**
       * The policy's reason for denying the proposal as approvers have edited it. The gate keeps waiting, so that they can edit it differently.
       */
      deniedEdit?: string;
      /**
       * The policy's verdict on each proposed action. It has one letter per action, in the proposal's order: `a` for allow, `r` for review, and `d` for deny.
       */
      actionVerdicts?: string;
      /**
       * Marks the actions that the policy allowed at first, but stopped allowing while the gate waited, for example because a daily limit was used up. Approvers must look at them again. It has one letter per action, in the proposal's order: `a` for such an action, and `r` for any other.
       */
      allowedBefore?: string;
      /**
       * Links each proposed action to the reason for its verdict. It has one character per action: a zero-based index into `reasons`, or `-` for none.
       */
      actionReasons?: string;
      /**
       * The policy's reasons for its verdicts, which the UI shows to approvers. At most 8 are stored.
       */
      reasons?: {
        /**
         * A machine-readable identifier of the policy's reason, such as `confidence-low`.
         */
        code: string;
        /**
         * The policy's reason as a sentence for approvers.
         */
        message: string;
        /**
         * A hint about what the policy would need in order to auto-approve, such as a higher confidence.
         */
        wouldPass?: string;
      }[];
    };
    /**
     * Digests of the answers, and of the earlier steps' outputs, at the time of the approval. The controller terminates the run if one of these values changes afterwards. Set only in connected namespaces.
     */
    approvedOutputs?: {
      /**
       * Eight characters for each step, starting with the closest.
       */
      digests: string;
      /**
       * The backend's seal (an HMAC) on these digests. It lets the controller detect and ignore a forged or altered record.
       */
      mac: string;
    };
    /**
     * Eight characters of a digest for each artifact that the gate shows. The controller only uses them to name an artifact that has changed. Set only in connected namespaces.
     */
    artifactDigests?: string;
    /**
     * A digest of the namespace's approval settings. The gate keeps its approval rules until they change. Set only in connected namespaces.
     */
    configDigest?: string;
    /**
     * Set if the gate asked again, because its files or the configured terms changed while it waited. Its `terms` and `evidenceDigest` replace the gate's, and earlier approvals no longer count. Set only in connected namespaces.
     */
    revision?: {
      /**
       * How many times the gate has asked again.
       */
      number: number;
      /**
       * When the controller noticed the latest change.
       */
      at: string;
      /**
       * The latest changes, newest first, as sentences for approvers.
       */
      changes: string[];
      /**
       * The approval rules in effect at this gate. They are the strictest combination of the spec and the approval floors in Backstage's config and on the pipeline or connected namespace, and are fixed when the attempt starts. In connected namespaces, they are set when the gate opens, and `revision.terms` has those after a change of the config.
       */
      terms: {
        /**
         * Who decides at this gate: the policy alone (`Policy`), the approvers if the policy requires a review (`PolicyThenManual`), or always the approvers (`Manual`). In `Manual` mode, the policy still decides on an empty proposal if the pipeline has a target parameter.
         */
        mode: "Policy" | "PolicyThenManual" | "Manual";
        /**
         * The entity refs of the users and groups who can decide at this gate. They include the groups in `mustInclude`, each of which must have a member approve. If `approvalFloor` in app-config, the pipeline's approval floor or a connected namespace lists the approvers, those groups aren't added, so the members who approve must be among those approvers.
         */
        approvers?: string[];
        /**
         * How many different people must approve, unless the policy auto-approves the gate.
         */
        requiredApprovals: number;
        /**
         * The entity refs of the groups or users that must all agree when people decide. For a group, one member's approval is enough.
         */
        mustInclude?: string[];
        /**
         * The connected namespace's approval rules that apply at this gate. Each must be met, and their approvers can decide too. Absent if none applies.
         */
        rules?: {
          /**
           * The name of the rule in the namespace's `approvalRules` in app-config.
           */
          name: string;
          /**
           * The entity refs of the users and groups whose approvals count for the rule.
           */
          approvers: string[];
          /**
           * How many different people among the rule's approvers must approve.
           */
          requiredApprovals: number;
          /**
           * Why the rule applies at this gate, such as `env is production`.
           */
          reason: string;
          /**
           * True if the rule applies only because it can't be ruled out. Being one of its approvers then doesn't count toward the gate's own `requiredApprovals`.
           */
          uncertain?: boolean;
        }[];
        /**
         * Whether the person who launched the attempt can also approve at this gate.
         */
        allowSelfApproval: boolean;
        /**
         * What happens if the gate is undecided at its deadline: it expires (`Reject`), waits until the time limit of the run (`Hold`), or gets more approvers and a second deadline (`Escalate`). Always `Hold` in connected namespaces.
         */
        onTimeout: "Reject" | "Hold" | "Escalate";
        /**
         * The entity refs of the users and groups who become additional approvers after the first deadline. Set only if `onTimeout` is `Escalate`.
         */
        escalateTo?: string[];
        /**
         * The lowest confidence that the agent must report for the policy to auto-approve this gate, from `0.00` to `1.00`. See `spec.autoApproveThreshold` for the exceptions. Nothing is auto-approved in connected namespaces.
         */
        threshold: string;
        /**
         * How cautious the default policy is about auto-approving this gate. `strict` checks the confidence of each action, and treats an action as destructive unless it says otherwise, so people decide more often. `permissive` skips those checks. Nothing is auto-approved in connected namespaces.
         */
        opaPolicy: "strict" | "permissive";
        /**
         * The entity ref of the user who launched the attempt, which is used to prevent self-approval. Absent if unknown, for example for a workload created with kubectl or a run started outside Backstage.
         */
        requester?: string;
      };
      /**
       * The SHA-256 digest of the evidence after the latest change.
       */
      evidenceDigest: string;
      /**
       * The `evidenceDigest` that an approval must have in order to count. It is new after each change, even one that undoes another.
       */
      decisionDigest: string;
      /**
       * The backend's seal (an HMAC) on this revision. It lets the controller detect and ignore a forged or altered record.
       */
      mac: string;
    };
    /**
     * Set if the gate's deadline was postponed because an emergency stop kept approvers from approving. Never set in connected namespaces.
     */
    extension?: {
      /**
       * The postponed deadline, which replaces the gate's original one.
       */
      deadline: string;
      /**
       * The backend's seal (an HMAC) on this extension. It lets the controller detect and ignore a forged or altered record.
       */
      mac: string;
    };
    /**
     * Set once the gate has passed its first deadline undecided and was escalated. From then on, the people in `terms.escalateTo` can decide too.
     */
    escalation?: {
      /**
       * When the controller escalated the gate to the additional approvers.
       */
      at: string;
      /**
       * When the escalated gate expires if it is still undecided. Only an emergency stop can postpone it.
       */
      deadline: string;
      /**
       * The backend's seal (an HMAC) on this escalation. It lets the controller detect and ignore a forged or altered record.
       */
      mac: string;
    };
    /**
     * The gate's outcome, which the controller records before it resumes or stops the run. While it is set, the gate accepts no decisions. An approval is removed if the evidence changes or the run is stopped before it takes effect.
     */
    resolution?: {
      /**
       * Whether the gate was `Approved` (which includes any answer to a step that asks for values, even a no), was `Rejected` (which includes Send back), or expired without a decision (`TimedOut`).
       */
      state: "Approved" | "Rejected" | "TimedOut";
      /**
       * The entity refs of the users whose decisions ended the gate, or `policy` if the policy decided. Empty if the gate expired.
       */
      by: string[];
      /**
       * The explanation of the outcome, such as an approver's comment or the policy's reason for a denial.
       */
      comment?: string;
      /**
       * The policy's verdict on each proposed action when the outcome was recorded. Denied actions don't run, even if the gate is approved. It has one letter per action, in the proposal's order: `a` for allow, `r` for review, and `d` for deny. Absent unless people approved the gate and an action was denied.
       */
      actionVerdicts?: string;
      /**
       * The approver's changes to the proposal, as a JSON string: excluded actions, edited parameters and answers to questions. Absent if there are none.
       */
      selection?: string;
      /**
       * True if an approver sent the proposal back for revision instead of rejecting it for good. The agent receives `comment` as feedback for its next attempt.
       */
      sentBack?: boolean;
      /**
       * When the controller recorded the gate's outcome.
       */
      at: string;
      /**
       * The backend's seal (an HMAC) on this outcome. It lets the controller detect and ignore a forged or altered record.
       */
      mac: string;
    };
    /**
     * The log of what people did at this gate, such as approving, rejecting or assigning it. Entries can't be changed or removed. All gates in the status together can have at most 32.
     */
    decisions?: {
      /**
       * The identifier of this decision, which is unique within the gate.
       */
      id: string;
      /**
       * The entity ref of the user who made this decision.
       */
      by: string;
      /**
       * What the user did. `approve` counts toward the required approvals, and a single `reject` ends the gate. `sendBack` ends it too, and asks the agent to revise its proposal, except in connected namespaces. `withdraw` takes back the user's own approval. `claim` assigns the gate to an approver, and `release` removes that assignment.
       */
      decision: "approve" | "reject" | "sendBack" | "withdraw" | "claim" | "release";
      /**
       * The groups in `terms.mustInclude` that the user belonged to when deciding. An approval counts for each of them. At a gate with `terms.rules`, it also has the entity ref through which the user counts toward `terms.requiredApprovals`, if any.
       */
      groups?: string[];
      /**
       * The names of the rules in `terms.rules` whose approvers included the user when deciding. An approval counts for each of them.
       */
      rules?: string[];
      /**
       * True for an approval at whose time the catalog lacked the requester or an author of the run, or was unavailable. While it counts, the gate needs at least two approvals.
       */
      doubt?: boolean;
      /**
       * The entity ref of the approver to whom a `claim` decision assigns the gate. Other approvers can still decide.
       */
      assignee?: string;
      /**
       * The user's explanation of the decision. Rejecting and sending back require one.
       */
      comment?: string;
      /**
       * The approver's changes to the proposal, as a JSON string: excluded actions, edited parameters and answers to questions. Absent if there are none.
       */
      selection?: string;
      /**
       * The policy's verdicts that the user saw when deciding. In `Manual` mode, it is absent unless an action was denied. Except in `Manual` mode, an approval stops counting if an action shown as allowed later needs a review. It has one letter per action, in the proposal's order: `a` for allow, `r` for review, and `d` for deny.
       */
      actionVerdicts?: string;
      /**
       * The SHA-256 digest of the proposal and other evidence that the user reviewed. The decision applies only to that evidence.
       */
      evidenceDigest?: string;
      /**
       * Unused. The backend never writes this field, which remains for compatibility. Answers are stored in `selection`.
       */
      outputs?: {
        [k: string]: string;
      };
      /**
       * When the backend recorded this decision.
       */
      at: string;
      /**
       * The backend's seal (an HMAC) on this decision. It lets the controller detect and ignore a forged or altered record.
       */
      mac: string;
    }[];
  }[];
}

/**
 * Which workload to launch, when to launch it, and how many finished ones to keep. After a change of `workloadTemplate` from outside Backstage, nobody knows who chose its values, so by default the gates of later runs need two approvers.
 * @public
 */
export interface AgentWorkloadScheduleSpec {
  /**
   * When to launch a workload, as a cron expression with five fields or a macro such as `@daily`. For example, `0 6 * * 1-5` is 06:00 on weekdays. A change applies only to times after it.
   */
  schedule: string;
  /**
   * The IANA time zone in which `schedule` is interpreted, such as `Europe/Berlin`. Default: `Etc/UTC`.
   */
  timeZone?: string;
  /**
   * What happens if a launch is due while an earlier workload of this schedule hasn't ended, even if it only waits at a gate or can't start. `Allow` launches anyway, `Forbid` skips this launch, and `Replace` launches after it has stopped the earlier workload, or deleted it if it hadn't started. Default: `Allow`.
   */
  concurrencyPolicy?: "Allow" | "Forbid" | "Replace";
  /**
   * How many seconds late a workload may still be launched, for example after the backend was down. After that, the launch is skipped. Only the latest missed launch is ever caught up. Default: no limit.
   */
  startingDeadlineSeconds?: number;
  /**
   * Whether the schedule is paused. Workloads that already run aren't affected, and launches missed during the pause aren't caught up. Default: `false`.
   */
  suspend?: boolean;
  /**
   * How many successful workloads of this schedule (phase `Completed`) to keep in the cluster. Older ones are deleted, but remain in Backstage's archive. Default: `3`.
   */
  successfulWorkloadsHistoryLimit?: number;
  /**
   * How many failed workloads of this schedule (phase `Failed`, which includes rejected, expired and stopped runs) to keep in the cluster. Older ones are deleted, but remain in Backstage's archive. Default: `3`.
   */
  failedWorkloadsHistoryLimit?: number;
  /**
   * The template for the AgentWorkloads that this schedule creates in its namespace. Changes apply from the next launch, not to existing workloads.
   */
  workloadTemplate: {
    /**
     * The spec of each AgentWorkload that is created. See `kubectl explain agentworkload.spec`. The API server validates it at each launch, not when you apply the schedule. Each run gets the pipeline's current defaults if the schedule has the annotation `agent-workloads.io/pipeline-defaults`, which Backstage sets when it creates one. Otherwise it gets only a longer gate time. Changes apply from the next launch. In a connected namespace, `owner` is replaced with the namespace's owner.
     */
    spec: {
      [k: string]: unknown;
    };
  };
}

/**
 * Which scheduled time the controller handled last, and whether it launched a workload. Only the backend plugin writes it.
 * @public
 */
export interface AgentWorkloadScheduleStatus {
  /**
   * The timing settings that the controller last saw, and since when they apply. This keeps a changed or resumed schedule from launching workloads for times in the past.
   */
  observedTimes?: {
    /**
     * The cron expression and time zone that the controller last saw, or `suspended` while the schedule is paused. When it changes, earlier scheduled times aren't caught up.
     */
    text: string;
    /**
     * When the schedule was created, or last paused, resumed or given other times. No workload is launched for a scheduled time before this.
     */
    since: string;
  };
  /**
   * The latest scheduled time for which the controller has launched a workload, or has decided to skip the launch.
   */
  lastScheduleTime?: string;
  /**
   * The standard Kubernetes conditions of the schedule. They say whether the latest scheduled time launched a workload, and if not, why. Run now doesn't change them.
   */
  conditions?: {
    /**
     * What the condition reports. `Launched`: a workload was created for the latest scheduled time.
     */
    type: string;
    /**
     * Whether the condition holds: `True`, `False` or `Unknown`.
     */
    status: "True" | "False" | "Unknown";
    /**
     * A machine-readable reason for the condition's status, in CamelCase, such as `StillRunning` or `TooLate`.
     */
    reason: string;
    /**
     * A human-readable explanation of the condition's status.
     */
    message: string;
    /**
     * When the condition last changed from one status to another.
     */
    lastTransitionTime: string;
    /**
     * The `metadata.generation` of the schedule when the condition was set.
     */
    observedGeneration?: number;
  }[];
}
