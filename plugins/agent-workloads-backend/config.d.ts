export interface Config {
  /**
   * The settings of the Agent Workloads backend plugin and its scaffolder module. If a value is
   * invalid or out of range, or a setting is at the wrong level, such as the config's root, the
   * backend plugin logs an error and stays disabled, while the rest of Backstage starts.
   */
  agentWorkloads?: {
    /**
     * The Kubernetes clusters in which the backend runs workloads. List at least one, and give each
     * exactly one of `kubeconfig`, `inCluster: true` and `url`. Otherwise, the plugin logs an error
     * and stays disabled.
     */
    clusters: Array<{
      /**
       * The name under which the cluster appears in the UI, in URLs and in other settings. It must
       * be a unique DNS label, such as `production`.
       */
      name: string;
      /**
       * The path of a kubeconfig file with the cluster's address and the backend's credentials. A
       * relative path starts at the backend's working directory.
       */
      kubeconfig?: string;
      /** The context to use from the `kubeconfig` file. Default: the file's current context. */
      context?: string;
      /**
       * Set it to `true` to connect to the cluster in which the backend runs, with the service
       * account of its pod. Default: `false`.
       */
      inCluster?: boolean;
      /** The URL of the cluster's Kubernetes API server. It requires `serviceAccountToken`. */
      url?: string;
      /**
       * The bearer token with which the backend authenticates to the API server at `url`.
       * @visibility secret
       */
      serviceAccountToken?: string;
      /**
       * The Base64-encoded PEM certificate of the CA that signed the certificate of the API server
       * at `url`. Default: the CAs that Node.js trusts.
       */
      caData?: string;
      /**
       * Whether to skip verifying the TLS certificate of the API server at `url`. This is insecure,
       * so use it only for tests. Default: `false`.
       */
      skipTLSVerify?: boolean;
      /**
       * The connection to the cluster's Argo Server. Set it if Argo offloads the status of large
       * Workflows to its database (`nodeStatusOffLoad`). Without it, the backend can't show the
       * steps of those runs or resume them.
       */
      argoServer?: {
        /**
         * The URL of Argo Server, including any base path, such as `https://argo-server.argo:2746`.
         * An `http` URL requires `insecureSkipVerify`.
         */
        url: string;
        /**
         * The bearer token with which the backend authenticates to Argo Server. Setting both this
         * and `tokenFile` is a config error. Default: the backend's token for the cluster.
         * @visibility secret
         */
        token?: string;
        /**
         * The path of a file with the bearer token for Argo Server, instead of `token`. It is
         * reread every minute, so the token can be rotated. A relative path starts at the backend's
         * working directory.
         */
        tokenFile?: string;
        /**
         * The Base64-encoded PEM certificate of the CA that signed Argo Server's certificate.
         * Default: the CAs that Node.js trusts.
         */
        caData?: string;
        /**
         * Whether to skip verifying Argo Server's TLS certificate, and to allow an `http` URL. This
         * is insecure, so use it only for tests. Default: `false`.
         */
        insecureSkipVerify?: boolean;
        /**
         * Which runs the backend resumes or rejects through Argo Server: only those whose status is
         * `offloaded` to Argo's database, or `all`. For the others it updates the Workflow
         * directly, which is safer because it checks the Workflow's UID in the same write. Default:
         * `offloaded`.
         */
        resolveGates?: 'offloaded' | 'all';
      };
      /**
       * The credentials of a second service account, with which the backend creates, changes and
       * deletes environments in this cluster on behalf of users. Set exactly one of `kubeconfig`,
       * `serviceAccountToken` and `tokenFile`. Without this section, provisioning is off for the
       * cluster.
       */
      provisioner?: {
        /**
         * The path of a kubeconfig file with the provisioner's credentials for the same cluster. A
         * relative path starts at the backend's working directory.
         */
        kubeconfig?: string;
        /**
         * The context to use from the provisioner's `kubeconfig` file. Default: the file's current
         * context.
         */
        context?: string;
        /**
         * The bearer token of the provisioner's service account, for the cluster's API server.
         * @visibility secret
         */
        serviceAccountToken?: string;
        /**
         * The path of a file with the provisioner's bearer token. It is reread every minute, so the
         * token can be rotated. A relative path starts at the backend's working directory.
         */
        tokenFile?: string;
      };
    }>;
    /**
     * What software templates may create in the clusters that have a `provisioner`, and which
     * Secrets and services new environments can use.
     */
    provisioning?: {
      /**
       * The namespaces that software templates may create or change. `*` matches any characters, as
       * in `team-*`. Manifests for any other namespace are refused. Default: none, so nothing can
       * be provisioned.
       */
      namespaces?: string[];
      /**
       * The Kubernetes kinds that software templates may apply in addition to those of a standard
       * environment, such as `apps/v1/DaemonSet`. The provisioner also needs RBAC permissions for
       * them. Manifests of any other kind are refused. Default: none.
       */
      kinds?: string[];
      /**
       * Named sets of keys and values for the Secrets of environments, so that credentials stay out
       * of templates. When the backend applies a Secret with the annotation
       * `agent-workloads.io/secret-source: config:<name>`, it fills it from the set with that name.
       * After you change a value here, **Update all** renews those Secrets. The values are
       * masked in runs, except those of the keys `user` and `username`. Default: none.
       * @deepVisibility secret
       */
      secrets?: { [name: string]: { [key: string]: string } };
      /**
       * Limits which namespaces can receive each entry of `secrets`. It maps the entry's name to a
       * list of namespaces, in which `*` matches any characters. A Secret that asks for the entry
       * in another namespace is refused. An entry of `secrets` that has no list here is available
       * to everybody who can apply manifests in any of `provisioning.namespaces`.
       */
      secretNamespaces?: { [name: string]: string[] };
    };
    /**
     * The namespaces in which the backend watches and runs workloads. Launches in other namespaces
     * are refused, unless they are in `connectedNamespaces`. Setting both this and
     * `namespaceSelector` is a config error. Default: all namespaces, which requires cluster-wide
     * permissions.
     */
    namespaces?: string[];
    /**
     * A label selector for the namespaces to watch, such as `agent-workloads.io/environment=true`.
     * Namespaces are picked up and dropped as their labels change, without a restart. The backend
     * needs permission to list and watch Namespaces. Setting both this and `namespaces` is a config
     * error. Default: none.
     */
    namespaceSelector?: string;
    /**
     * Who may do in every namespace what its owner may, and also govern pipelines, create, change
     * and remove environments and Argo namespaces, and stop everything. They can only approve at
     * gates that name them. Each entry is the entity ref of a user or group, `'*'` for every
     * signed-in user, or the subject of a service's token, which can then read every run. The
     * permission policy still applies. Default: nobody.
     */
    administrators?: string[];
    /**
     * Namespaces with a team's existing Argo workflows, whose suspend steps become approval gates
     * in Backstage, whoever started the run. They are watched in addition to `namespaces` or
     * `namespaceSelector`. Default: none.
     */
    connectedNamespaces?: Array<{
      /**
       * The name of the Kubernetes namespace to connect, which must not be an Agent Workloads
       * environment. Or a pattern such as `jobs-*`, which connects each matching namespace while it
       * has the `label`. A namespace uses the entry with its exact name, or else the first pattern
       * that matches. A pattern must not overlap `provisioning.namespaces`.
       */
      namespace: string;
      /**
       * For a pattern, the label by which a Namespace consents, as `key=value`, or as a key for any
       * value. Default: `agent-workloads.io/connected=true`.
       */
      label?: string;
      /**
       * The cluster that has the namespace. Must match a name in `agentWorkloads.clusters`. It can
       * be omitted if there is only one cluster.
       */
      cluster?: string;
      /**
       * The entity ref of the group or user that owns the namespace's runs in Backstage, such as
       * `group:default/platform`. Its members read, launch, stop and delete them, while others see
       * only titles, states and steps. With a pattern, a group in the Namespace's annotation
       * `agent-workloads.io/owner` takes precedence. `approvers` and `launchers` can refer to the
       * owner as `'{owner}'`.
       */
      owner: string;
      /**
       * If true, Backstage shows all runs of the namespace and notifies their owner, but never
       * creates or changes a Workflow there. Nothing can be launched, approved or stopped, and a
       * `suspend` step is a plain pause. It can't be combined with `templates` or `approvalRules`.
       * Default: false.
       */
      readOnly?: boolean;
      /**
       * The entity refs of up to 16 users and groups who can approve or reject the namespace's
       * runs. Required, unless the connection is read-only. If `agentWorkloads.approvalFloor` names
       * approvers, entries that aren't among them are ignored. If none is left, the floor's
       * approvers decide instead.
       */
      approvers?: string[];
      /**
       * How many different people must approve at each gate in this namespace, from 1 to 10. A
       * higher number in `agentWorkloads.approvalFloor` takes precedence. Runs started outside
       * Backstage need at least two, unless you change `unknownRequester`. Default: `1`.
       */
      requiredApprovals?: number;
      /**
       * Up to 16 rules that require approvals from certain people at some gates, such as those
       * before production. Every matching rule must be met, and none lowers `requiredApprovals`.
       * Default: none.
       */
      approvalRules?: Array<{
        /** A unique name for the rule, as a DNS label. Gates show it. */
        name: string;
        /**
         * If true, a matching run that Backstage launches waits for this approval before any step
         * starts. The rule then needs `match.template`, can't have `match.step`, and applies at no
         * other gate.
         */
        beforeStart?: boolean;
        /**
         * Selects the gates at which all the given conditions hold. Each takes a value or a list of
         * alternatives, ignores case, and can contain `*` for any characters.
         */
        match: {
          /**
           * The WorkflowTemplate or ClusterWorkflowTemplate of the run, or one that it calls to
           * reach the gate. A run that references no template matches too. With `beforeStart`, it
           * does so only for `*`, or if its steps may call the template.
           */
          template?: string | string[];
          /** The name of the suspend step, of a step that contains it, or of either's template. */
          step?: string | string[];
          /**
           * Values by parameter name. For production, list the harmless values as exceptions, such as
           * `env: { except: [dev, staging] }`, which are case-sensitive. A plain value or list, such as
           * `action: destroy`, matches only those values. The condition applies to the inputs of the
           * gate and of the steps that contain it, the run's parameters, and the arguments of the steps
           * that an approval would start. A value that is missing or not known yet matches too.
           */
          parameters?: {
            [name: string]:
              | string
              | number
              | boolean
              | Array<string | number>
              | { except?: string | number | boolean | Array<string | number> };
          };
        };
        /**
         * The entity refs of up to 6 users and groups whose approvals count for this rule. They
         * needn't be among the namespace's `approvers`. If `agentWorkloads.approvalFloor` names
         * approvers, they must be among those. `'{owner}'` must be the only entry.
         */
        approvers: string[];
        /** How many different people among the rule's approvers must approve, from 1 to 10. Default: `1`. */
        requiredApprovals?: number;
      }>;
      /**
       * How to treat runs that were started outside Backstage, for which self-approval can't be
       * prevented. `allow` treats them like any other, `twoApprovers` requires at least two
       * approvals, and `refuse` lets nobody approve them in Backstage. Default: the value of
       * `agentWorkloads.unknownRequester`.
       */
      unknownRequester?: 'allow' | 'twoApprovers' | 'refuse';
      /**
       * The Argo templates that users can launch in the namespace. Each entry is a name, a
       * pattern, or an object that also lists the parameters that users can set. Default: none.
       */
      templates?: Array<
        | string
        | {
            /**
             * The name of a template that users can launch from Backstage, or a pattern in which `*`
             * stands for any characters, such as `deploy-*`. A template uses the entry with its exact
             * name, or else the first pattern that matches.
             */
            name: string;
            /**
             * Whether `name` refers to ClusterWorkflowTemplates instead of the namespace's
             * WorkflowTemplates. The backend then needs the ClusterRole
             * `agent-workloads-portal-cluster-templates`. Default: `false`.
             */
            clusterScope?: boolean;
            /**
             * The names of the template's parameters that users can set at launch, or `*` for all that
             * it declares. List one by name if the template uses it without declaring it.
             * Default: none.
             */
            parameters?: string[] | '*';
            /**
             * Who may launch the template, schedule it, run it again or retry it. Each entry is the
             * entity ref of a user or group, `'*'` for every signed-in user, or the subject of a
             * service's token, such as `nightly-job`. The list also binds the owner and the
             * administrators. If several entries with `launchers` match a template, a launcher must
             * be in all of them. Default: the owner and the administrators.
             */
            launchers?: string[];
          }
      >;
      /**
       * Suspend steps with a `duration` that should be approval gates instead of plain pauses. Argo
       * still resumes them when the duration ends. Each entry names a step or its template,
       * optionally after the WorkflowTemplate's name, as in `deploy/approve`. Both names can be
       * patterns with `*`. Default: none.
       */
      timedGates?: string[];
      /**
       * Suspend steps that should not become approval gates, for example because another system
       * resumes them. Each entry names a step or its template, optionally after the
       * WorkflowTemplate's name, as in `deploy/wait`. Both names can be patterns with `*`.
       * Default: none.
       */
      excludedSteps?: string[];
      /**
       * Whether to show the runs that start outside Backstage and reach no gate, such as those of
       * CronWorkflows and Sensors. The owner is then notified when a job stops working.
       * Default: false.
       */
      showAllRuns?: boolean;
      /**
       * The users and groups who may run the namespace's CronWorkflows now, and run again or retry
       * its failed outside runs. They can also read and stop all of its runs. `{owner}` stands for its owner. `templates` doesn't limit them,
       * but `beforeStart` rules and `launchers` do. Needs `showAllRuns`. Default: nobody.
       */
      operators?: string[];
      /**
       * Whether the catalog has an entity for each template that can be launched. Default: `true`,
       * but `false` for a pattern, because the catalog keeps reprocessing each entity.
       */
      catalogEntities?: boolean;
      /**
       * The templates and CronWorkflows whose runs `showAllRuns` leaves out, by name or as patterns
       * with `*`. A run that reaches a gate is never left out. Default: none.
       */
      excludedRuns?: string[];
      /**
       * The S3 location from which the backend may read the namespace's artifacts and archived
       * logs. Without it, approvers see the names of files, but not their contents.
       */
      artifacts?: {
        /** The bucket in which Argo stores the namespace's artifacts. */
        bucket: string;
        /**
         * The folder in the bucket to which the backend's reads are limited, in which `{namespace}`
         * stands for the namespace's name. A pattern's prefix must contain it. Set `''` for a bucket
         * that no other namespace uses. If the folder includes that of another connection or of an
         * environment, in any cluster, the backend reads nothing from it. Default: `{namespace}`.
         */
        prefix?: string;
        /**
         * Selects the entry of `agentWorkloads.artifacts.stores` that has the bucket, by the URL at
         * which pods reach it. A `gcs` artifact repository needs `https://storage.googleapis.com`.
         * Default: the store in `agentWorkloads.artifacts.s3`.
         */
        endpoint?: string;
      };
      /**
       * The `instanceID` of the Argo controller that should run Workflows launched from Backstage,
       * as in `argo submit --instanceid`. Default: the template's label
       * `workflows.argoproj.io/controller-instanceid`, if it has one.
       */
      instanceID?: string;
      /**
       * The base URL of Argo's UI, for links to runs and to files that the backend can't read.
       * Without it, there are no such links.
       */
      argoUrl?: string;
      /**
       * The URL of a step's log in your log system, to which each step links. It must contain
       * `{pod}` or `{workflow}`, and can contain `{cluster}`, `{namespace}`, `{container}`, the
       * ISO times `{start}` and `{end}`, and `{startMs}` and `{endMs}` in milliseconds since 1970.
       * Values are URL-encoded. Everybody who sees a run gets this URL, so keep tokens out of it.
       */
      logUrl?: string;
    }>;
    /**
     * The name of this installation, as a DNS label. If several Backstage instances share a
     * cluster, give each its own name and its own namespaces. Default: `default`.
     */
    instance?: string;
    /**
     * Whether workloads can use Argo ClusterWorkflowTemplates as pipelines, in addition to the
     * WorkflowTemplates in their namespace. The backend then needs permission to read them.
     * Default: `false`.
     */
    clusterTemplates?: boolean;
    /** The default approvers and time limits for workloads. */
    defaults?: {
      /**
       * The entity refs of the users and groups who decide at a gate if the workload, its
       * pipeline's defaults and the approval floors name no approvers. Not used if the pipeline
       * works on a catalog entity: its owner approves. Default: nobody, so such a launch is
       * refused, unless its pipeline has no gate or its mode is `Policy`.
       */
      approvers?: string[];
      /**
       * How long a gate waits for a decision, from 30 to 604800 seconds, in the approval requests and
       * the runs that the backend creates in environments. It doesn't apply in connected namespaces,
       * whose gates normally never expire. A timeout set at launch, or the pipeline's annotation
       * `agent-workloads.io/gate-seconds`, takes precedence. A value above
       * `reconciler.longestHoldSeconds` is a config error. Without this setting, the launch form,
       * templates, MCP, batches and approval requests get 3 days. Other clients get 30 minutes, and
       * a warning.
       */
      gateSeconds?: number;
      /**
       * How many seconds Argo keeps a finished Workflow before deleting it. It overrides
       * `ttlStrategy.secondsAfterCompletion` of every pipeline, except in connected namespaces. The
       * attempt remains in Backstage's archive. Default: the pipeline's own setting.
       */
      ttlSecondsAfterCompletion?: number;
    };
    /**
     * The settings for approval requests from scripts, agents and software templates, and for the
     * Backstage actions that run after an approval.
     */
    approvals?: {
      /**
       * The cluster in which approval requests are created, unless a request names another. Must
       * match a name in `agentWorkloads.clusters`. If unset, a request that names no cluster is
       * refused.
       */
      cluster?: string;
      /**
       * The namespace in which approval requests are created, unless a request names another. It
       * must be an environment that has the approval pipeline. If unset, a request that names no
       * namespace is refused.
       */
      namespace?: string;
      /**
       * The name of the pipeline (an Argo WorkflowTemplate) that handles approval requests, unless
       * a request names another. Default: `approvals`.
       */
      pipeline?: string;
      /**
       * The services that can create approval requests with their own token instead of a user's.
       * Each entry is the token's subject, such as `nightly-job` or `plugin:catalog`.
       * `agentWorkloads.unknownRequester` applies to their requests. For a pipeline other than
       * `approvals.pipeline`, the service must also be among its environment's launchers. Other services' own requests
       * are refused with HTTP 403. Default: none.
       */
      services?: string[];
      /**
       * The entity refs of the users and groups who are asked to approve a new auto-approval rule,
       * when the person who wants it isn't allowed to add it. They can add such a rule without being
       * administrators, and need the permission `agentworkload.pipeline.govern`. Approval floors
       * apply. Default: the users and groups in `administrators`, or else the approvers of the
       * pipeline in `approvals.pipeline`.
       */
      governors?: string[];
      /**
       * How many undecided approval requests one user or service can have at a time. Further
       * requests are refused with HTTP 429. Default: no limit.
       */
      maxOpenRequests?: number;
      /**
       * The name of a claim that a user's token must have to decide at gates, continue paused
       * actions, change policies, save or request auto-approval rules, govern pipelines, raise
       * budgets and release emergency stops. Your sign-in resolver must add it. The tokens of MCP
       * clients lack it, so they can't do these things in their user's name. Set `false` to let
       * them. Default: `interactive` if `auth` lets clients sign in with OAuth, and otherwise
       * `false`.
       */
      requiredClaim?: string | false;
      /**
       * The servers that can receive a webhook when an approval request is decided. A request with
       * a webhook URL on any other server is refused. Each entry has an `origin`, such as
       * `https://bot.example.com`. Default: none.
       */
      webhooks?: Array<{
        /**
         * The scheme, host and optional port of the server that receives webhooks, without a path,
         * such as `https://bot.example.com`.
         */
        origin: string;
        /**
         * The secret with which the backend signs webhooks to this server, following the Standard
         * Webhooks specification. It is `whsec_` followed by at least 24 random bytes in Base64.
         * @visibility secret
         */
        secret: string;
        /**
         * How much a webhook's body contains. With `short`, its `data` has only `id`, `state`,
         * `url`, `mayProceed`, `isEnded` and `metadata`, for receivers with a small size limit.
         * Default: `full`.
         */
        payload?: 'full' | 'short';
      }>;
      /**
       * The Backstage actions and software templates that can run after an auto-approval. They run
       * with the plugin's service credentials, which bypass permission checks, so list only
       * low-risk ones. Everything else needs a person's approval, and runs with that person's
       * permissions.
       */
      withoutPeople?: {
        /**
         * The IDs of the Backstage actions that can run after an auto-approval, such as
         * `scaffolder:execute-template`. Default: none.
         */
        actions?: string[];
        /**
         * The entity refs of the software templates that `scaffolder:execute-template` can run
         * after an auto-approval, such as `template:default/database`. That action must also be in
         * `actions`. Default: none.
         */
        templates?: string[];
      };
    };
    /**
     * The minimum approval requirements for all workloads. A workload that asks for less is
     * tightened to these values. A pipeline can add stricter ones in its annotation
     * `agent-workloads.io/approval-floor`.
     */
    approvalFloor?: {
      /**
       * The least strict approval mode that workloads can use. From least to most strict: `Policy`
       * (the policy decides alone), `PolicyThenManual` (people decide if the policy requires a
       * review), and `Manual` (people always decide). A workload that asks for a less strict mode
       * runs with this one. Default: any mode.
       */
      mode?: 'Policy' | 'PolicyThenManual' | 'Manual';
      /**
       * The entity refs of the only users and groups who can be approvers, apart from `escalateTo`.
       * Pipelines and workloads can select some of them, and a list that names none of them is
       * replaced by this one. Default: no restriction.
       */
      approvers?: string[];
      /**
       * The minimum number of people who must approve at each gate. A workload that asks for fewer
       * runs with this number. Unless the mode is `Manual`, the policy can still auto-approve
       * without them. Default: `1`.
       */
      requiredApprovals?: number;
      /**
       * The entity refs of up to two groups that must all agree. Whenever people decide at a gate,
       * at least one member of each group must approve. If a floor sets `approvers`, that member
       * must be one of them. Otherwise, the groups are added to every workload's approvers.
       * Default: none.
       */
      mustInclude?: string[];
      /**
       * Whether users can approve workloads that they launched themselves. The workload must also
       * set `spec.approval.allowSelfApproval`, and its pipeline must not forbid it. If `false`, a
       * workload that asks for self-approval still runs, but without it. Default: `false`.
       */
      allowSelfApproval?: boolean;
      /**
       * The least strict behavior that workloads can choose for a gate that is undecided at its
       * deadline. From least to most strict: `Hold` (keep waiting), `Escalate` (add approvers and
       * wait once more), and `Reject` (expire). A workload that asks for a less strict behavior
       * runs with this one. `Escalate` acts as `Reject` if there is nobody to escalate to. It
       * doesn't apply in connected namespaces, where only Argo limits the wait. Default: any
       * behavior.
       */
      onTimeout?: 'Reject' | 'Escalate' | 'Hold';
      /**
       * The entity refs of the users and groups who become additional approvers when a gate
       * escalates after its first deadline. If this list or `approvers` is set, entries of a
       * workload's `spec.approval.escalateTo` are ignored unless they are in one of the two. If none
       * is left, this list is used. Default: none.
       */
      escalateTo?: string[];
      /**
       * The lowest confidence threshold for auto-approval that workloads can use, as a string with
       * two decimals, such as `'0.80'`. A lower `spec.autoApproveThreshold` is raised to this
       * value. Default: no minimum.
       */
      threshold?: string;
      /**
       * Set it to `strict` to apply the policy's strict checks before every auto-approval, even if
       * a workload asks for `permissive` in `spec.opaPolicy`. Default: each workload chooses.
       */
      opaPolicy?: 'strict' | 'permissive';
    };
    /**
     * How to treat a workload if the backend doesn't know who launched it, as with kubectl, and so
     * can't prevent self-approval. `allow` treats it like any other, `twoApprovers` requires at
     * least two approvals whenever people decide and applies no auto-approval rules, and `refuse`
     * doesn't run it. Default: `twoApprovers`.
     */
    unknownRequester?: 'allow' | 'twoApprovers' | 'refuse';
    /**
     * The integrity key, with which the backend seals the gates, decisions and requesters that it
     * stores in the cluster, so that it can detect forgeries. Set `key` or `keyFile`. Without a
     * key, the plugin logs an error and stays disabled. All replicas need the same key. To change
     * it without invalidating existing seals, use `retiredKeys`.
     */
    integrity: {
      /**
       * The secret with which the backend computes an HMAC of each gate and decision that it stores
       * in the cluster, to detect forgeries. It needs at least 32 characters. Create one with
       * `openssl rand -hex 32`. It takes precedence over `keyFile`.
       * @visibility secret
       */
      key?: string;
      /**
       * The path of a file with the key that seals gates and decisions, instead of `key`. A
       * relative path starts at the backend's working directory.
       */
      keyFile?: string;
      /**
       * Whether to create `keyFile` with a random key if it doesn't exist. Use it only for
       * development, because all replicas need the same key. Default: `false`.
       */
      generate?: boolean;
      /**
       * Keys whose seals the backend accepts, but with which it seals nothing. To rotate the key,
       * list the new key here on all replicas, and then swap it with the old one. Whoever has a
       * listed key can forge seals. Default: none.
       */
      retiredKeys?: Array<{
        /**
         * A key that only verifies seals. It needs at least 32 characters, and takes precedence
         * over `keyFile`.
         * @visibility secret
         */
        key?: string;
        /**
         * The path of a file with a key that only verifies seals, instead of `key`. The backend
         * never creates this file.
         */
        keyFile?: string;
      }>;
    };
    /**
     * The private key with which the backend signs the records of decided gates, so that auditors
     * can verify them. Set `key` or `keyFile`. Without this section, gates work, but requests for a
     * signed record fail.
     */
    signing?: {
      /**
       * The private key for the signed records of gates: an ECDSA P-256 key in PEM format (PKCS#8),
       * which can be Base64-encoded to fit on one line. It takes precedence over `keyFile`.
       * @visibility secret
       */
      key?: string;
      /**
       * The path of a PEM file with the private key for the signed records of gates. Ignored if
       * `key` is set. A relative path starts at the backend's working directory.
       */
      keyFile?: string;
      /**
       * Whether to create `keyFile` with a new private key if it doesn't exist. Use it only for
       * development, because all replicas need the same key. Default: `false`.
       */
      generate?: boolean;
      /**
       * The public keys of earlier signing keys, in PEM format. The backend keeps publishing them,
       * so that records signed before a key rotation can still be verified. Default: none.
       */
      retiredKeys?: string[];
    };
    /**
     * The platform policy, which decides at each gate whether a proposal is auto-approved, needs
     * approval by people, or is denied.
     */
    policy?: {
      /**
       * Where the platform policy is evaluated: `built-in` for inside the backend, `opa` for an
       * external Open Policy Agent (OPA) server, or the name of an engine that a backend module
       * adds. Default: `built-in`.
       */
      engine?: string;
      /**
       * The connection to the OPA server that evaluates the policy. It is required with `engine:
       * opa`. Setting it with another engine is a config error.
       */
      opa?: {
        /**
         * The base URL of the OPA server, such as `http://opa.policies:8181`. Its policy must
         * define `agent_workloads.gate.decision`. To trust a private CA, set the environment
         * variable `NODE_EXTRA_CA_CERTS`.
         */
        url: string;
        /**
         * The bearer token with which the backend authenticates to the OPA server. Default: none.
         * @visibility secret
         */
        token?: string;
      };
      /**
       * The IANA time zone in which policies receive the current time, such as `Europe/Berlin`. It
       * also determines when a day starts for daily limits and usage reports. Default: `UTC`.
       */
      timeZone?: string;
      /**
       * How long one policy evaluation may take, from 100 to 60000 milliseconds. A timeout is a
       * policy error, not a denial: the gate keeps waiting, and people's approval takes effect only
       * once an evaluation succeeds. Default: `5000`.
       */
      timeoutMs?: number;
      /**
       * The path of a Rego file with your own platform policy, for `engine: built-in`. Changes to
       * the file apply without a restart. While it doesn't compile, gates keep waiting, and no
       * approval takes effect. A relative path starts at the backend's working directory. Default:
       * the policy that comes with the plugin.
       */
      file?: string;
      /**
       * Turns auto-approval back on for your own policy `file` after an upgrade from 0.2.0 or
       * earlier. The backend pauses it, because OPA may evaluate that file differently than the
       * engine that it was written for. Check the file, and set this to the revision that the Setup
       * page shows. You can remove it after one start.
       */
      confirmedRevision?: string;
      /**
       * Values that the policy can read as `data.agent_workloads.settings`, for `engine: built-in`.
       * The default policy reads `allowed_domains` and `teams_may_overrule`, and your own can use
       * any other keys.
       */
      settings?: {
        /**
         * The hosts that a workload's target URLs may point to, such as `shop.example` or
         * `*.shop.example`. The default policy denies other workloads, but checks this only at the
         * gate, after the steps before it have run. Only a proxy or firewall limits the public hosts
         * that a step visits. Default: all hosts.
         */
        allowed_domains?: string[];
        /**
         * Lets teams write rules that auto-approve actions for which the default policy would ask
         * people, within daily limits for each pipeline. Without it, teams can only make the policy
         * stricter.
         */
        teams_may_overrule?: {
          /**
           * The policy's reason codes that an auto-approval rule can overrule, such as
           * `confidence-low`. An action that is flagged for any other reason still needs
           * approval.
           */
          reasons: string[];
          /**
           * The total amount of money that auto-approval rules can approve per pipeline and
           * calendar day in `policy.timeZone`, by currency, such as `EUR: 500`. People decide about
           * an action that would exceed the total, or whose currency isn't listed. If the
           * pipeline's policy states a cost above an action's amount, that cost counts. If unset,
           * the rules approve no amounts.
           */
          amountPerDay?: { [currency: string]: number };
          /**
           * How many actions auto-approval rules can approve per pipeline and day, up to 10000.
           * People decide about further actions. If unset, the rules can only approve actions that
           * have an amount of money.
           */
          actionsPerDay?: number;
        };
        [setting: string]: unknown;
      };
    };
    /**
     * How the backend reaches the S3 stores in which steps save their proposals, files and logs.
     * Not needed if you only use approval requests.
     */
    artifacts?: {
      /**
       * How long the backend waits when it reads a proposal, a result or other evidence from S3,
       * from 100 to 120000 milliseconds. A read that times out is retried, and never counts as a
       * missing file. Default: `10000`.
       */
      timeoutMs?: number;
      /**
       * Whether to send requests to all S3 stores through Backstage's proxy, as set up with
       * `NODE_USE_ENV_PROXY=1` or `global-agent`. Hosts in `NO_PROXY` are still reached directly.
       * Default: `false`.
       */
      useProxy?: boolean;
      /**
       * The URL pattern at which the backend reaches an S3 store that is installed inside an
       * environment, such as `http://{service}.{namespace}.svc:9000`. The backend fills in both
       * placeholders, and authenticates with the environment's Secret `agent-workloads-s3`. Without
       * it, gates can't open in those environments.
       */
      environmentEndpoint?: string;
      /**
       * Additional S3 stores, each for certain namespaces. The backend reads an environment's files
       * from the first store that has the scheme, host and port of the environment's S3 URL, and
       * allows its namespace and cluster. Otherwise, it uses the environment's own S3 server, or
       * `artifacts.s3`. Default: none.
       */
      stores?: Array<{
        /**
         * The URL at which the backend reaches this S3 store, such as
         * `https://s3.team-a.example.com`.
         */
        endpoint: string;
        /**
         * The URL at which pods reach this S3 store, if it differs from `endpoint`. The backend
         * only uses it to match environments to the store, and never calls it.
         */
        podEndpoint?: string;
        /**
         * The namespaces that can use this S3 store. `*` matches any characters, as in `team-a-*`.
         * Anybody who can edit one of them can make the backend read any bucket that the store's
         * credentials can access.
         */
        namespaces: string[];
        /**
         * The clusters whose namespaces can use this S3 store, as names from
         * `agentWorkloads.clusters`. Default: all clusters.
         */
        clusters?: string[];
        /**
         * The region of the S3 store, for which the backend signs its requests. Default:
         * `us-east-1`.
         */
        region?: string;
        /**
         * The ID of an access key that can read and list objects in the S3 store. It requires
         * `secretAccessKey`. Default: the AWS SDK's credential chain, such as the pod's IAM role.
         * @visibility secret
         */
        accessKeyId?: string;
        /**
         * The secret of the S3 access key in `accessKeyId`. Setting only one of the two is a config
         * error.
         * @visibility secret
         */
        secretAccessKey?: string;
        /**
         * Whether to put the bucket's name in the URL's path instead of its host name. Most stores
         * other than Amazon S3 need `true`. Default: `false`.
         */
        forcePathStyle?: boolean;
      }>;
      /**
       * The endpoint and credentials of the default S3 store. Each environment names its own bucket.
       * The backend reads an environment's files from this store, unless an entry of `stores`
       * matches or the environment runs an S3 server in its namespace.
       */
      s3?: {
        /**
         * The URL at which the backend reaches the default S3 store, such as
         * `https://s3.example.com`. Default: Amazon S3.
         */
        endpoint?: string;
        /**
         * The URL at which pods reach the default S3 store, if it is neither `endpoint` nor the
         * `s3Endpoint` in `agentWorkloads.provisioning.sharedServices`. Setting it avoids the
         * warning that an environment uses an unknown store. The backend never calls it.
         */
        podEndpoint?: string;
        /**
         * The region of the S3 store, for which the backend signs its requests. Default:
         * `us-east-1`.
         */
        region?: string;
        /**
         * The ID of an access key that can read and list objects in the S3 store. It requires
         * `secretAccessKey`. Default: the AWS SDK's credential chain, such as the pod's IAM role.
         * @visibility secret
         */
        accessKeyId?: string;
        /**
         * The secret of the S3 access key in `accessKeyId`. Setting only one of the two is a config
         * error.
         * @visibility secret
         */
        secretAccessKey?: string;
        /**
         * Whether to put the bucket's name in the URL's path instead of its host name. Most stores
         * other than Amazon S3 need `true`. Default: `false`.
         */
        forcePathStyle?: boolean;
      };
    };
    /** The removal of finished workloads from the cluster. */
    cleanup?: {
      /**
       * How long a workload that Backstage created stays in the cluster after it has finished, such
       * as `{ days: 30 }`. It is then removed with its Workflows and ConfigMaps, and stays readable
       * in the archive. Workloads from `kubectl` or GitOps are never removed. Default: finished
       * workloads stay.
       */
      after?: { [unit: string]: number } | string;
    };
    /**
     * The settings of the archive, which keeps finished attempts in Backstage's database even after
     * their workloads are deleted.
     */
    history?: {
      /** How long finished attempts stay in the archive. */
      retention?: {
        /**
         * The number of days after which a finished attempt is deleted from the archive, from 1 to
         * 36500. Default: attempts are kept forever.
         */
        days?: number;
      };
    };
    /**
     * The settings of the controller, the part of the backend that starts Argo Workflows and
     * resumes them after an approval.
     */
    reconciler?: {
      /**
       * How many workloads the controller reconciles in parallel in each cluster, from 1 to 64. It
       * doesn't limit how many workloads can run. Default: `4`.
       */
      concurrency?: number;
      /**
       * Whether the backend's replicas use a Kubernetes Lease to elect the one that runs each
       * cluster's controller. Turn it off only with a single replica, which then needn't wait for
       * the old Lease to expire after a crash. Default: `true`.
       */
      leaderElection?: boolean;
      /**
       * The namespace of the Lease for leader election. Backstage instances that share a cluster
       * must use the same one, so that they can detect each other. Default:
       * `agent-workloads-system`.
       */
      leaseNamespace?: string;
      /**
       * How long a run may wait at all its gates together, in seconds, even with `onTimeout: Hold`.
       * Argo ends a run once this time plus its execution timeout has passed. It can be up to 90
       * days, and doesn't apply in connected namespaces. Default: `604800` (7 days).
       */
      longestHoldSeconds?: number;
    };
  };
}
