// Generated from plugins/agent-workloads-backend/src/schema/openapi.yaml by `npm run generate`. Do not edit.
/* eslint-disable */
export interface paths {
    "/clusters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description The clusters that the portal knows, with the health of its view of each; and that of the policy engine. */
        get: operations["listClusters"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/setup": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description What works and what does not, with the repair. Callers who do not see all namespaces of a cluster learn only whether it works. */
        get: operations["getSetup"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/health": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description For probes, without credentials. 503 if a cluster or the policy engine does not answer. */
        get: operations["getHealth"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description WorkflowTemplates in the namespaces that the caller may see, with the parameters people may set. */
        get: operations["listPipelines"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/activity": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description The unfinished runs and last results of some pipelines, including archived runs. Counts only runs that the caller may read. */
        get: operations["listPipelineActivity"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}/policy": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        /** @description The pipeline's own policy. The platform's policy always counts too. */
        get: operations["getPolicy"];
        /** @description Saves a valid policy. It also applies to the gates that are waiting. */
        put: operations["putPolicy"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}/policy/confirmations": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Accepts the findings in `upgradeReview`, so that the policy can auto-approve again. A policy that doesn't compile must be corrected instead. */
        post: operations["confirmPolicy"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** @description Removes a pipeline with its schedules and auto-approval rules. Its history, denials, limits and emergency stops stay. Returns 409 if a dry run reports problems. Safe to repeat. */
        delete: operations["deletePipeline"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}/form": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        /** @description The answers with which the template "New pipeline" would make this pipeline. Needs the permission to apply pipelines there. */
        get: operations["getPipelineForm"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}/rules": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        /** @description The rules that count at the gates of a pipeline, in words. */
        get: operations["getRules"];
        put?: never;
        /** @description Adds a suggested or previewed rule to the policy. If the caller may not govern the pipeline, it asks those who may. */
        post: operations["takeOffer"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}/rules/changes": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Renews a team rule for 90 days from now, removes it with its tests, resumes it after a pause, or keeps it after a review. */
        post: operations["changeRule"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}/rules/offer": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        /** @description Suggests a rule for actions like those of this gate. Only for those who approved there. */
        get: operations["getOffer"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}/rules/previews": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Drafts a rule for actions like one that people decided, and replays the last 90 days with it. Changes nothing. For those who decided the gate, or may govern the pipeline. */
        post: operations["previewRule"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}/rules/suggestions": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        /** @description For the kinds of action that people decided most often, whether a rule is suggested, and otherwise why not. */
        get: operations["listRuleSuggestions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pipelines/{cluster}/{namespace}/{name}/policy/trials": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Runs the tests of a policy, and judges past gates and a proposal with it. Changes nothing. */
        post: operations["tryPolicy"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/gates/decided": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description The last gates that ended, the newest first. */
        get: operations["listDecidedGates"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/gates/report": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description How gates ended, in the environments that the caller may see. */
        get: operations["getGateReport"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/insights": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description Runs, cost and gate outcomes of seven days, from the workloads that the caller may read. */
        get: operations["getInsights"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/clusters/{cluster}/manifests/plan": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description What applying the manifests would do, by the API server's own dry run; nothing is changed. Needs the permission to apply in each namespace that they touch. */
        post: operations["planManifests"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/clusters/{cluster}/manifests/apply": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Applies manifests server-side, in the order of their kinds, after a dry run of all of them. Stops at the first that fails; what was applied stays and is told. May be repeated. */
        post: operations["applyManifests"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/clusters/{cluster}/manifests/status": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Whether objects are ready, as their kinds understand it. */
        post: operations["readManifestStatus"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/clusters/{cluster}/pipelines/lint": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Reads a WorkflowTemplate as the portal and Argo would, without applying it. */
        post: operations["lintPipeline"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/environments": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description The pipeline environments that the portal serves and the caller may see. */
        get: operations["listEnvironments"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/environments/{cluster}/{namespace}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        /** @description One environment as it is in its cluster. Only callers who may change it get the form's answers. */
        get: operations["getEnvironment"];
        put?: never;
        post?: never;
        /** @description Removes an environment with everything in its namespace. Its workloads go first, so that their runs are archived. Answers at once; ask again until the state is Removed. */
        delete: operations["deleteEnvironment"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/environments/{cluster}/{namespace}/prepare": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Runs the Job again that checks and prepares the bucket and the database. Answers at once. */
        post: operations["prepareEnvironment"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/environments/{cluster}/{namespace}/network-preview": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Returns the network rules that a new or existing environment would get, and warns about what they would block or leave open. Changes nothing, and contacts none of the endpoints. */
        post: operations["previewEnvironmentNetwork"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/environments/{cluster}/{namespace}/trial": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        /** @description Returns the environment's latest trial run, and the current state of its network rules. */
        get: operations["getEnvironmentTrial"];
        put?: never;
        /** @description Starts a trial run, which replaces one that is still running. Returns at once, so poll while the state is Running. An emergency stop refuses it with 409. */
        post: operations["startEnvironmentTrial"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description The clusters' workloads, or with archived=true the history of all runs that ended; never a mix. Newest first unless sorted otherwise. */
        get: operations["listWorkloads"];
        put?: never;
        /** @description Launch a workload. With dryRun the API server and the pre-flight check everything and nothing is created. The same user and Idempotency-Key is the same launch as long as its workload exists: repeating it returns that workload. Without a key each call is a launch of its own. */
        post: operations["createWorkload"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/filters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description What the list can be filtered by, out of everything that the caller may read. */
        get: operations["listWorkloadFilters"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        /** @description One workload, live or else its newest archived attempt. */
        get: operations["getWorkload"];
        put?: never;
        post?: never;
        /** @description Deletes a workload from its cluster, which ends its run at once. Its attempts and artifacts stay in the archive. */
        delete: operations["deleteWorkload"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/run-again": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Asks for another attempt, with the caller as its requester. Gates ask again. Repeating the request starts no further attempt. */
        post: operations["runAgain"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/stop": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Ends the run of an attempt. From then on, nobody can approve at its gates. */
        post: operations["stopRun"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
            };
            cookie?: never;
        };
        /** @description The run's graph, steps not started included; live, or archived once Argo has removed the Workflow. */
        get: operations["getAttempt"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/artifacts": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
            };
            cookie?: never;
        };
        /** @description Files that the attempt's steps stored, from the steps' manifests. */
        get: operations["listArtifacts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/nodes/{nodeId}/artifacts/{artifact}": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                nodeId: string;
                artifact: string;
            };
            cookie?: never;
        };
        /** @description Streams one file. Ranges are honoured; the content type is a safe one, HTML comes as text. */
        get: operations["readArtifact"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/gates/{nodeId}": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                nodeId: string;
            };
            cookie?: never;
        };
        /** @description Everything about one gate: what the agent proposes, what the policy says about each action, what earlier attempts did, and what runs after an approval. Needs the permission to read the artifacts. */
        get: operations["getGate"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/gates/{nodeId}/attestation": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                nodeId: string;
            };
            cookie?: never;
        };
        /** @description The signed record of a decided or cancelled gate: an in-toto statement in a DSSE envelope, in a Sigstore bundle. 409 if the gate still waits, or if the portal can't prove what people saw and decided. */
        get: operations["getAttestation"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/signing-keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description The public keys of signed records, the current one first. Empty if the portal signs none. */
        get: operations["listSigningKeys"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/events": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
            };
            cookie?: never;
        };
        /** @description What Kubernetes and Argo reported about the attempt, newest first. A cluster deletes events after about an hour. */
        get: operations["listEvents"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/nodes/{nodeId}/log": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                /** @description A step, or one of its tries. A step stands for its last try. */
                nodeId: string;
            };
            cookie?: never;
        };
        /** @description Streams the log of a step, from its pod or from where Argo stored it. Known secrets and common token formats are masked, and very long lines are cut. Lines in square brackets that start with `portal:` are notes of the portal. */
        get: operations["readLog"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/proposals/{digest}": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                /** @description The `proposalDigest` of the gate. */
                digest: string;
            };
            cookie?: never;
        };
        /** @description What the agent proposes at a gate. The digest proves that it is the same as when the gate opened. */
        get: operations["getProposal"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/attempts/{attempt}/results": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
            };
            cookie?: never;
        };
        /** @description What the steps of an attempt say that they have done. */
        get: operations["listResults"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/decisions": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                nodeId: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Records a person's decision at a waiting gate. The same user, gate and Idempotency-Key is the same decision: repeating it returns what was recorded. Service principals and on-behalf-of tokens are refused. */
        post: operations["decideGate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/reminders": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                nodeId: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description The requester of a run reminds those who can decide at its gate, at most once an hour. */
        post: operations["remindApprovers"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/gates/{nodeId}/continuations": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                nodeId: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description An approver lets the portal run the approved actions that wait, with the rights of this approver. */
        post: operations["continueActions"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/approvals": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Asks people or the policy. The same caller and Idempotency-Key is the same request. Without a key, each call asks again. With dryRun the backend runs the same checks, and asks nobody. A caller with too many open requests gets 429. */
        post: operations["requestApproval"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/approvals/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        /** @description The answer to a request. */
        get: operations["getApproval"];
        put?: never;
        post?: never;
        /** @description Withdraws a request, and returns its answer. If the request had already ended, nothing changes and `isStopped` is false. A service can withdraw only its own requests. A person must be the requester, or have the permission to stop the workload. */
        delete: operations["withdrawApproval"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/workloads/{cluster}/{namespace}/{name}/approval": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        /** @description The same for a request that somebody launched as a workload. It is about the first gate of the first attempt. */
        get: operations["getWorkloadApproval"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/schedules": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description The schedules that the caller may read, by name. */
        get: operations["listSchedules"];
        put?: never;
        /** @description Creates a schedule, with the caller as the requester of its workloads. Refuses a workload that could not be launched now. The same user and Idempotency-Key is the same schedule: repeating it returns that schedule. */
        post: operations["createSchedule"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/schedules/{cluster}/{namespace}/{name}": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        get: operations["getSchedule"];
        put?: never;
        post?: never;
        /** @description Deletes a schedule. Its workloads stay. */
        delete: operations["deleteSchedule"];
        options?: never;
        head?: never;
        /** @description Changes when a schedule launches workloads, and what it launches. The caller becomes their requester. Replaces the whole timing. */
        patch: operations["changeSchedule"];
        trace?: never;
    };
    "/schedules/{cluster}/{namespace}/{name}/runs": {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Launches the workload of a schedule now, with the caller as its requester. It is a run of the schedule, so there is at most one in a minute: with the concurrency policy Allow, another call returns that run while it is active. Otherwise it gets a 409. The same user and Idempotency-Key is the same run: repeating it returns that run. */
        post: operations["runSchedule"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pull-requests": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description Up to 50 pull requests that runs opened for a catalog entity. The open ones come first, then the latest. */
        get: operations["listPullRequests"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pull-requests/refresh": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Asks the backend to read these pull requests soon, within the Git server's request budget. Skips those that are merged, or that the caller may not view. */
        post: operations["refreshPullRequests"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/batches": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description The batches that the caller created, newest first. */
        get: operations["listBatches"];
        put?: never;
        /** @description Launches one workload for each target. The same user and Idempotency-Key is the same batch. */
        post: operations["createBatch"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/batches/{id}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        /** @description The batch's creator sees every target. Others see the targets whose workloads they may read. */
        get: operations["getBatch"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/batches/{id}/targets/run": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Launches these targets, or runs them again, with the caller as their requester. It skips those that are under way. If one can't run, its message says why. */
        post: operations["runBatchTargets"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/batches/{id}/gates/reminders": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Sends one reminder to each person who can decide at a gate of the batch, at most once an hour. */
        post: operations["remindBatchApprovers"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/batches/{id}/{action}": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
                action: "launch" | "retry" | "stop";
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description launch: launches the targets that are NotLaunched. retry: runs Failed targets again, and launches Refused ones. stop: stops the targets that are Queued, Running or Waiting. Repeating a call is safe. If it fails for one target, that target's message says why. */
        post: operations["controlBatch"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/emergency-stops": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description The stops that are in force and that concern the caller, and those released in the last 7 days. */
        get: operations["listEmergencyStops"];
        put?: never;
        /** @description Stops everything, one environment or one pipeline. When it returns, nothing starts there any more. If that scope is already stopped, it returns that stop. */
        post: operations["createEmergencyStop"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/emergency-stops/{id}/release": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Restarts nothing, and catches up on no schedule. Repeating it is safe. */
        post: operations["releaseEmergencyStop"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/emergency-stops/{id}/approvals": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        /** @description Lists the approved requests that the stop holds and that the caller may read, newest first. It includes those whose workloads were deleted from the cluster. A released stop holds none. */
        get: operations["listHeldApprovals"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/emergency-stops/{id}/revocations": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** @description Revokes approvals that the stop holds, so that their requests become `Failed`. It can't be undone, and repeating it is safe. Returns 409 after the release. */
        post: operations["revokeHeldApprovals"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/emergency-stops/{id}/workloads": {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        /** @description The runs that the stop ended, and that the caller may read. */
        get: operations["listStoppedWorkloads"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        Error: {
            error: {
                name: string;
                message: string;
            };
            request?: {
                method?: string;
                url?: string;
            };
            response: {
                statusCode: number;
            };
        };
        /** @enum {string} */
        Phase: "Pending" | "Running" | "Suspended" | "Completed" | "Failed";
        /**
         * @description How a run stands, in one word. As its phase, but a run that ended because a gate did not let it pass is Rejected, not Failed.
         * @enum {string}
         */
        WorkloadState: "Pending" | "Running" | "Suspended" | "Completed" | "Failed" | "Rejected";
        /**
         * @description What people should see instead of the state, if there is something. Retrying: a step failed and is tried again. Blocked: the run or a step of it can't start. Differs: the run completed, but its steps did not do exactly what was approved. NothingFound: the run completed, but its agents proposed nothing. Stopped: a person ended the run. Expired: nobody decided at a gate in time.
         * @enum {string}
         */
        Standing: "Retrying" | "Blocked" | "Differs" | "NothingFound" | "Stopped" | "Expired";
        /**
         * @description The word that people see: the standing, or else the state.
         * @enum {string}
         */
        ShownState: "Pending" | "Running" | "Retrying" | "Blocked" | "Suspended" | "Completed" | "Differs" | "NothingFound" | "Failed" | "Rejected" | "Expired" | "Stopped";
        /**
         * @description `Answered` occurs only in connected namespaces: people supplied the outputs of the step, and the run continued with them.
         * @enum {string}
         */
        GateState: "Waiting" | "Approved" | "Answered" | "Rejected" | "TimedOut" | "Bypassed" | "Cancelled";
        SetupReport: {
            /** @description Of the backend plugin. */
            version?: string;
            sections: components["schemas"]["SetupSection"][];
        };
        SetupSection: {
            /** @description The cluster. Empty for the portal itself. */
            name: string;
            lines: components["schemas"]["SetupLine"][];
        };
        SetupLine: {
            /** @description What should be true. */
            what: string;
            /** @description Whether it is. */
            healthy: boolean;
            /** @description True if the portal could not find out. Then it is not healthy either. */
            unchecked?: boolean;
            /** @description True for something that needs attention but is no failure. The line is then healthy, and `what` states the finding. */
            warning?: boolean;
            reason?: string;
            /** @description What an administrator can do, e.g. commands. */
            cure?: string[];
        };
        Cluster: {
            name: string;
            /** @description Where workloads are watched and the caller may see environments. */
            namespaces: string[];
            healthy: boolean;
            /** @description Why it is not healthy. */
            message?: string;
            /** @description Namespaces that can't be read while the others can. */
            problems?: components["schemas"]["Gap"][];
            /** @description What templates may call a new namespace, e.g. `team-*`, where * stands for any characters. */
            newNamespaces?: string[];
            /** @description What the platform shares with environments: `s3`, `postgres`, `browserless` or `litellm`. */
            sharedServices?: string[];
            /** @description Whether forms offer to install services in an environment. */
            offerInstall?: boolean;
            /** @description What the platform uses for empty fields of the environment form, e.g. `proxyUrl`. Only for callers who may apply manifests. */
            environmentDefaults?: {
                [key: string]: string;
            };
            /** @description Why the portal changes nothing in this cluster, e.g. because another portal holds it. */
            writeProblem?: string;
        };
        /** @description What the portal can't read now. What it tells of it may be old, or missing though it exists. */
        Gap: {
            cluster: string;
            /** @description Absent for the whole cluster. */
            namespace?: string;
            message: string;
        };
        /** @description What is asked at gates, and whether it answers. It is asked anew at most every 15 seconds. */
        PolicyEngine: {
            /** @description `wasm` or `opa`. */
            engine: string;
            healthy: boolean;
            /** @description Why it is not healthy. */
            message?: string;
        };
        ObjectKey: {
            apiVersion: string;
            kind: string;
            /** @description Absent for what belongs to the whole cluster. */
            namespace?: string;
            name: string;
        };
        ManifestRequest: {
            /** @description Whole objects. A Secret may come without values: annotations say where they come from. */
            manifests: {
                [key: string]: unknown;
            }[];
            /** @description For namespaced objects that name none. */
            namespace?: string;
            /** @description Deletes what the same person, or the platform, applied earlier with these labels in the same namespaces and no longer asks for. */
            prune?: {
                labelSelector: string;
                /**
                 * @description keep: StatefulSets stay, with all objects of their names. delete: their volumes go too. Default: they go, and their volumes stay.
                 * @enum {string}
                 */
                data?: "keep" | "delete";
            };
            /** @description Replaces what somebody edited with kubectl. Fields that another tool applies stay protected. */
            replaceEdits?: boolean;
        };
        ManifestResult: {
            /** @description True when nothing failed. */
            complete: boolean;
            /** @description In the order in which they are applied. */
            objects: components["schemas"]["ManifestOutcome"][];
        };
        ManifestOutcome: components["schemas"]["ObjectKey"] & {
            /**
             * @description skipped: not tried, since another one failed before it.
             * @enum {string}
             */
            outcome: "created" | "configured" | "unchanged" | "pruned" | "failed" | "skipped";
            /** @description Why it failed, and what to do. */
            message?: string;
            /** @description Fields that belong to somebody else; they are never taken by force. */
            conflicts?: {
                field: string;
                manager: string;
            }[];
        };
        ObjectReadiness: components["schemas"]["ObjectKey"] & {
            /** @enum {string} */
            state: "Ready" | "Waiting" | "Failed" | "Missing";
            message?: string;
        };
        LintProblem: {
            /**
             * @description Errors would make runs fail or pass a gate unseen; warnings are advice.
             * @enum {string}
             */
            severity: "error" | "warning";
            /** @description Field, e.g. spec.templates[2].dag.tasks[0].depends. */
            path: string;
            /** @description Stable name of the rule. */
            rule?: string;
            message: string;
        };
        Environment: {
            cluster: string;
            namespace: string;
            title: string;
            description?: string;
            /** @description Entity ref. */
            owner?: string;
            /** @description Entity ref. */
            system?: string;
            bucket?: string;
            /** @description True when a repository registers its entity. */
            external?: boolean;
            /** @description Names of the WorkflowTemplates that may be launched there. */
            pipelines: string[];
            /** @description Whether the caller may launch there. */
            mayLaunch: boolean;
            /** @description Whether the caller may change and test the environment. Only in the list. */
            mayChange?: boolean;
            /** @description Whether the caller may apply a pipeline there. Only in the list. */
            mayAddPipeline?: boolean;
            /** @description Whether the caller may remove the environment. Only in the list. */
            mayRemove?: boolean;
        };
        PipelineActivityList: {
            /** @description Leaves out pipelines without runs that the caller may read. */
            items: {
                cluster: string;
                namespace: string;
                name: string;
                /** @description The number of unfinished runs in each state. */
                active: {
                    state: components["schemas"]["ShownState"];
                    count: number;
                }[];
                /** @description Up to five finished runs, most recently launched first. */
                lastRuns: {
                    name: string;
                    uid: string;
                    state: components["schemas"]["WorkloadState"];
                    standing?: components["schemas"]["Standing"];
                    /** @description Ref of the catalog entity that the run worked on. */
                    target?: string;
                    /** Format: date-time */
                    createdAt: string;
                }[];
            }[];
            /** @description True if the permission policy may hide runs from the caller. */
            restricted: boolean;
            incomplete: components["schemas"]["Gap"][];
        };
        EnvironmentDetail: components["schemas"]["Environment"] & {
            /** @description Absent if the portal could not read them. */
            limits?: {
                [key: string]: components["schemas"]["EnvironmentLimit"];
            };
            /**
             * @description Whether the environment is as today's template makes it.
             * @enum {string}
             */
            version?: "current" | "older";
            content?: components["schemas"]["EnvironmentContent"];
            /** @description Sentences that say which stored data a removal deletes and which it keeps. Only for callers who get `content`. */
            dataLoss?: string[];
            /** @description Installed services that have data, e.g. `postgres`. The environment may not use them any more. */
            dataServices?: string[];
            /** @description What runs need there. */
            checks: components["schemas"]["SetupLine"][];
            form?: components["schemas"]["TemplateForm"];
        };
        /** @description A trial run tests that steps start in an environment, reach its services and are isolated. */
        EnvironmentTrial: {
            /**
             * @description The state of the latest trial run.
             * @enum {string}
             */
            state: "NotRun" | "Running" | "Succeeded" | "Failed";
            /**
             * Format: date-time
             * @description When it started.
             */
            startedAt?: string;
            /** @description What it found. Empty until it has ended. */
            checks: components["schemas"]["SetupLine"][];
            /** @description Checks of the network rules as they are now, including whether the environment counts as isolated. */
            network: components["schemas"]["SetupLine"][];
            /** @description Whether the caller may start a trial run. */
            mayStart: boolean;
        };
        NetworkPreview: {
            /** @description The values of the environment template that depend on the cluster. */
            values: {
                /**
                 * @description An existing environment keeps its legacy rules unless the request asks for strict ones.
                 * @enum {string}
                 */
                networkRules: "strict" | "legacy";
                /** @description Whether steps count as isolated only after a trial run. */
                requireTrial: boolean;
                /** @description The current endpoints of the API server. Empty if they are unknown. */
                discoveredApiServer: {
                    /** @description One range for each address. */
                    cidrs: string[];
                    /** @description The ports on which it listens. */
                    ports: number[];
                };
            };
            /** @description Each names a problem and the value that fixes it. */
            warnings: string[];
        };
        EnvironmentLimit: {
            /** @description A quantity of Kubernetes, e.g. `24Gi`. */
            limit: string;
            used?: string;
        };
        /** @description What a change can disturb, and a removal ends besides the pipelines. Only callers who may change or remove the environment get it. */
        EnvironmentContent: {
            /** @description Names of workloads that wait for a decision, at most 50. */
            waiting: string[];
            /** @description How many other workloads have not ended. */
            running: number;
            /** @description Names of active schedules, at most 50. */
            schedules: string[];
        };
        /** @description What exists, as answers of the template that makes it. */
        TemplateForm: {
            /** @description Entity ref of the template. */
            template: string;
            answers: {
                [key: string]: unknown;
            };
            /** @description Values of the manifests for which the form has no field. The template keeps them. */
            values?: {
                [key: string]: unknown;
            };
            /** @description Version of what exists. The template refuses to change another version. */
            basis: string;
            /** @description Tools that own the objects, e.g. argocd-controller. The portal does not change these objects. */
            managers: string[];
            /** @description What the template would not make, in words. A change would replace it. */
            notInForm: string[];
            /** @description Parts of the template that somebody has deleted. A change makes them again. */
            missing?: string[];
            /** @description True if the caller isn't the pipeline's author, a member of its owner or a governor. Absent if a GitOps tool manages it. */
            locked?: boolean;
            /** @description Answers that the caller may not change. */
            lockedFields?: string[];
            /** @description Limits that the caller may lower, but not raise or remove. */
            cappedFields?: string[];
        };
        EnvironmentRemoval: {
            /** @enum {string} */
            state: "Planned" | "Removing" | "Removed";
            message?: string;
            /** @description What is still there, at most 50 of it. */
            remaining: components["schemas"]["ObjectKey"][];
            /** @description Sentences that say which stored data is deleted and which is kept. Absent once the environment is gone. */
            dataLoss?: string[];
        };
        PipelineRemoval: {
            /** @enum {string} */
            state: "Planned" | "Removed";
            /** @description The uid of the WorkflowTemplate. Absent if it was already gone. */
            uid?: string;
            /** @description Why the pipeline can't be removed now. */
            problems: string[];
            schedules: components["schemas"]["PipelineDependents"];
            runs: components["schemas"]["PipelineDependents"];
            /** @description True if it has batches. They can't launch or retry targets afterwards. */
            hasBatches?: boolean;
            /** @description True if approval requests use it by default. They fail afterwards. */
            handlesRequests?: boolean;
        };
        /** @description A pipeline's schedules, or its unfinished runs and requests. */
        PipelineDependents: {
            /** @description Those that the caller may read, at most 50. */
            items: {
                name: string;
                objective: string;
            }[];
            /** @description True if there are others. */
            hasMore: boolean;
        };
        PipelineParameter: {
            name: string;
            description?: string;
            default?: string;
            /** @description What the form for a new launch starts with and sends. A launch without the parameter gets `default`. */
            preselected?: string;
            enum?: string[];
            /**
             * @description How people enter it; text has several lines. Argo passes strings. Default: string.
             * @enum {string}
             */
            type?: "string" | "text" | "integer" | "number" | "boolean";
            /** @description True when it has no default and the portal does not fill it from the workload's own fields. */
            required: boolean;
            /** @description How many characters forms accept. Default: 768, or 32768 for the type text. */
            maxLength?: number;
            /**
             * @description The workload field it is filled from.
             * @enum {string}
             */
            filledFrom?: "jobId" | "targetUrls" | "objective" | "targetPrefix";
        };
        Pipeline: {
            cluster: string;
            namespace: string;
            name: string;
            /** @enum {string} */
            kind: "WorkflowTemplate" | "ClusterWorkflowTemplate";
            title: string;
            description?: string;
            parameters: components["schemas"]["PipelineParameter"][];
            /** @description Names of parameters that nobody can set, if the pipeline does not say which ones people may set. Its owner can open them. */
            fixedParameters?: string[];
            /** @description Names of its gates. */
            gates: string[];
            /** @description Entity ref. */
            owner?: string;
            /** @description Entity ref. */
            system?: string;
            /** @description Refs of the components it works for. */
            dependencyOf?: string[];
            /** @description The parameter that holds the ref of a component, if the pipeline works on one. The owner of that component must approve. */
            targetParameter?: string;
            /** @description True when the catalog shows it as a software template. */
            launchable?: boolean;
            /** @description True for a template of a connected namespace. App-config sets its owner and approval rules, and it has no policy, budget or timeouts. */
            connected?: boolean;
            /** @description Whether the caller may change the pipeline, as its author, a governor or a member of its owner. If it is part of its environment, whether they may change that. */
            mayChange?: boolean;
            /** @description Whether the caller may remove the pipeline. */
            mayRemove?: boolean;
            /** @description The field manager of the tool that applies the pipeline, such as `argocd-controller`. Backstage neither changes nor removes such a pipeline, and its form returns a manifest instead. */
            managedBy?: string;
            /** @description True if the pipeline was installed with its environment, and is changed and removed with it. */
            partOfEnvironment?: boolean;
            /** @description True when people don't start it themselves. */
            forPrograms?: boolean;
            /** @description True when a repository registers its entity. */
            external?: boolean;
            /** @description What holds at its gates when a launch asks for nothing else. */
            terms?: components["schemas"]["ApprovalRules"];
            /** @description Its limits on model usage. Absent if they can't be read. */
            budget?: {
                runUsd?: number;
                runTokens?: number;
                monthUsd?: number;
            };
            /** @description The `timeouts.execution` of a launch that names none. Absent if the pipeline sets no default. */
            runSeconds?: number;
            /** @description How long people have at each gate by default. Forms and templates send it as `timeouts.suspendGate`. A launch without that field gets 30 minutes. */
            gateSeconds?: number;
            /** @description Why the caller can't launch it; empty when they can. */
            problems: string[];
        };
        ApprovalRules: {
            /** @enum {string} */
            mode?: "Policy" | "PolicyThenManual" | "Manual";
            approvers?: string[];
            requiredApprovals?: number;
            /** @description Groups that must take part. */
            mustInclude?: string[];
            allowSelfApproval?: boolean;
            /**
             * @description Escalate: after the deadline the people in escalateTo can decide too, until a second deadline.
             * @enum {string}
             */
            onTimeout?: "Reject" | "Hold" | "Escalate";
            escalateTo?: string[];
            threshold?: string;
            /** @enum {string} */
            opaPolicy?: "strict" | "permissive";
        };
        GateTerms: components["schemas"]["ApprovalRules"] & {
            requester?: string;
        };
        WorkloadSummary: {
            cluster: string;
            namespace: string;
            name: string;
            uid: string;
            /** @description Whole in the detail of one workload; lists have its first 200 characters at most, with "…" at the end of a cut one. */
            objective: string;
            owner?: string;
            /** @description Absent when unknown or when its seal does not hold. */
            requester?: string;
            /** @description Ref of the catalog entity that the run works on. */
            target?: string;
            /** @description ID of the batch that launched it. */
            batch?: string;
            /** @description Name of the schedule that launched it. */
            schedule?: string;
            /** @description Set if the workload is in a connected namespace. */
            connection?: {
                /** @description The run's page in Argo's UI, if one is configured. */
                argoUrl?: string;
            };
            /** @description Set if the run started outside Backstage. */
            external?: {
                workflowName: string;
                /** @description Who started it, according to Argo's labels. It isn't verified. */
                creator?: string;
            };
            pipeline: {
                name: string;
                /** @enum {string} */
                kind: "WorkflowTemplate" | "ClusterWorkflowTemplate";
                /** @description For people; absent when the pipeline has none or is gone. */
                title?: string;
            };
            phase: components["schemas"]["Phase"];
            state: components["schemas"]["WorkloadState"];
            standing?: components["schemas"]["Standing"];
            argoPhase?: string;
            message?: string;
            progress?: {
                done: number;
                total: number;
            };
            /** @description Why the run, or a step of it, can't start. Absent if they can. */
            blocked?: string;
            attempt: number;
            /** Format: date-time */
            createdAt: string;
            /** Format: date-time */
            startedAt?: string;
            /** Format: date-time */
            finishedAt?: string;
            /** @description Waiting gates only. */
            gates: components["schemas"]["WaitingGate"][];
            archived: boolean;
        };
        /** @description In alphabetical order, at most 500 of each. */
        WorkloadFilters: {
            clusters: string[];
            namespaces: string[];
            /** @description Entity refs in lower case. */
            owners: string[];
            pipelines: {
                name: string;
                title?: string;
            }[];
        };
        WaitingGate: {
            nodeId: string;
            name: string;
            /** @description The name with the groups around it, such as `eu / approve`. Absent if that is only the name. */
            title?: string;
            /**
             * Format: date-time
             * @description `9999-12-31T00:00:00Z` if the gate has none.
             */
            deadline: string;
            /** @description True if the step has supplied outputs that an approver must answer. */
            hasQuestions?: boolean;
            waitingForMe: boolean;
            /** @description The users and groups whose decision is still needed. Absent if only the policy decides. */
            approvers?: string[];
            /** @description How many actions it asks for. Absent until the policy has judged them. */
            actions?: number;
        };
        WorkloadPage: {
            items: components["schemas"]["WorkloadSummary"][];
            /** @description Absent on the last page. */
            nextCursor?: string;
            /** @description Matches of the whole query. */
            total: number;
            /** @description With `groupBatches`: how many matching workloads of the batches on this page are in each state. */
            batches?: {
                id: string;
                state: components["schemas"]["ShownState"];
                count: number;
            }[];
            /** @description Waiting gates of all matches. With `waitingForMe`, only those that it asks for. */
            waitingGates?: number;
            /** @description For the summary strip, over everything the caller may read, whatever the filter. */
            counts: {
                /** @description Gates. A workload can have several. */
                waitingForMe: number;
                waiting: number;
                running: number;
                /** @description Runs whose state is Failed, also those that a person stopped. */
                failed24h: number;
                /** @description Without those that a person stopped. In a list of the archive, with those that are deleted. */
                failures24h: number;
            };
        };
        Condition: {
            type: string;
            status: string;
            reason: string;
            message: string;
            /** Format: date-time */
            lastTransitionTime: string;
        };
        WorkloadDetail: components["schemas"]["WorkloadSummary"] & {
            /** @description The resource's spec as applied. */
            spec: {
                [key: string]: unknown;
            };
            conditions: components["schemas"]["Condition"][];
            /** @description Newest first. */
            attempts: components["schemas"]["AttemptSummary"][];
            /** @description Gates of the current attempt, newest first. */
            gateHistory: components["schemas"]["Gate"][];
            /** @description The comment with which approvers sent back the attempt before. */
            feedback?: string;
            /** @description The attempt that follows this one in a moment, because approvers sent the run back or somebody wants to run it again. */
            nextAttempt?: number;
            usage?: components["schemas"]["ModelUsage"];
            /** @description Only in the response to a launch: warnings about its gates and approvers. */
            warnings?: string[];
            /** @description Set if the workload is a request whose approval was revoked. Its gate stays Approved. */
            revocation?: {
                /** @description A user, or `service SUBJECT`. */
                by: string;
                /**
                 * Format: date-time
                 * @description Absent if an earlier version stored the revocation, or a restored database had lost it.
                 */
                at?: string;
            };
            workflowArtifacts: {
                [key: string]: string;
            };
            controls?: components["schemas"]["RunControls"];
        };
        /** @description What the caller can do with a workload in a cluster. Archived workloads have none. */
        RunControls: {
            /** @description Of what the next attempt runs. */
            specDigest: string;
            /** @description Fields of the resource's spec that were changed since the shown attempt began. The next attempt runs with them. */
            specChanges: {
                [key: string]: unknown;
            };
            /** @description Why an action is not possible now. The others are. */
            refusals: {
                runAgain?: string;
                stop?: string;
                delete?: string;
            };
        };
        RunAgainRequest: {
            /** @description The newest attempt that the caller saw. */
            attempt: number;
            /** @description From the workload's `controls`: a spec that was changed since does not run in the caller's name. */
            specDigest: string;
            /** @description Other inputs for this attempt. Default: those of the last attempt. */
            changes?: {
                objective?: string;
                targetUrls?: string[];
                parameters?: {
                    [key: string]: string;
                };
            };
        };
        StopRequest: {
            /** @description The attempt that the caller saw. */
            attempt: number;
            /**
             * @description Stop runs exit handlers, Terminate does not.
             * @enum {string}
             */
            strategy: "Stop" | "Terminate";
        };
        RequestResult: {
            /** @description False if nothing was left to do, e.g. because somebody else was first. */
            changed: boolean;
            /** @description What happens now, or why nothing does. */
            message: string;
        };
        AttemptSummary: {
            attempt: number;
            phase: components["schemas"]["Phase"];
            state: components["schemas"]["WorkloadState"];
            standing?: components["schemas"]["Standing"];
            /** Format: date-time */
            startedAt?: string;
            /** Format: date-time */
            finishedAt?: string;
        };
        Gate: {
            nodeId: string;
            workflowUid: string;
            name: string;
            attempt: number;
            state: components["schemas"]["GateState"];
            reason?: string;
            /** Format: date-time */
            openedAt: string;
            /** @description The name with the groups around it, such as `eu / approve`. Absent if that is only the name. */
            title?: string;
            /**
             * Format: date-time
             * @description The deadline in effect, or `9999-12-31T00:00:00Z` if the gate has none.
             */
            deadline: string;
            /**
             * Format: date-time
             * @description Set if the first deadline has passed, and more people can decide.
             */
            escalatedAt?: string;
            /** @description Who should decide. Others can too. */
            claimedBy?: string;
            /** Format: date-time */
            resolvedAt?: string;
            terms: components["schemas"]["GateTerms"];
            /** @description Send it with a decision. While the gate waits, it changes if an action that was shown as allowed needs approval. */
            evidenceDigest: string;
            /** @description Set if the agent wrote its proposal to a file. Read it with `getProposal`. */
            proposalDigest?: string;
            /** @description One character for each action of the proposal: how many attempts ago a step reported it as done, to the base 36, or a dash. 17 more means that it was approved there, and that nobody can read whether it ran. A to Q: that attempt did an action with the same parameters and another id. These actions only run again if the selection includes them. R to Z: that attempt did the action with other parameters. */
            doneBefore?: string;
            /** @description Why nobody can approve, e.g. because the proposal is not valid. A rejection counts. */
            problem?: string;
            /** @description ID of the corrected batch that has replaced this run. Set while the gate still waits. */
            replacedByBatch?: string;
            /** @description What the gate opened with is not there any more: no approval counts, a rejection does. */
            evidenceChanged?: boolean;
            policy?: {
                /** @enum {string} */
                verdict: "allow" | "deny" | "review";
                engine: string;
                revision?: string;
                /** Format: date-time */
                evaluatedAt: string;
                inputDigest: string;
                /** @description Why the policy denies what would run after edits, exclusions, denials and answers. */
                deniedEdit?: string;
                /** @description One letter for each action of the proposal, in its order: a(llow), r(eview), d(eny). */
                actionVerdicts?: string;
                /** @description For each action the place of its reason in `reasons`, or -. */
                actionReasons?: string;
                reasons: {
                    code: string;
                    message: string;
                    wouldPass?: string;
                }[];
            };
            /** @description What the portal sealed when it ended the gate. Absent if somebody else ended the gate or changed its record. */
            outcome?: {
                /** @enum {string} */
                state: "Approved" | "Answered" | "Rejected" | "TimedOut";
                /** @description Users, or `policy`. */
                by: string[];
                comment?: string;
                /** @description True if another attempt follows. */
                sentBack?: boolean;
                selection?: components["schemas"]["Selection"];
                /** @description As in `policy`. An action with d must not run. Absent if there is none. */
                actionVerdicts?: string;
            };
            decisions: components["schemas"]["Decision"][];
            /** @description Who approved and counts. */
            given: string[];
            /** @description Whose approval no longer counts, because an action that they saw as allowed needs approval now. They can approve again. */
            outdated?: string[];
            /** @description What is still needed, in words. */
            missing: string[];
            /** @description Why approvers can't approve, e.g. that the catalog does not know them. Only of a gate that waits for people. */
            approverProblems?: string[];
            /** @description What the caller may do at this gate, told before the click. */
            viewer: {
                mayDecide: boolean;
                /** @enum {string} */
                code?: "resolved" | "self-approval" | "not-approver" | "no-permission" | "already-decided" | "policy-only" | "expired";
                reason?: string;
                /** @description True if the caller's approval counts. */
                mayWithdraw?: boolean;
            };
        };
        /** @description What a suspend step waits for, and what follows it. */
        SuspendDetails: {
            /** @description False if the step waits for time or a machine. Nobody is asked then. */
            isGate: boolean;
            /** @description The annotation `workflows.argoproj.io/description` of its template, or else of the run. */
            description?: string;
            /**
             * Format: date-time
             * @description When Argo continues without anybody.
             */
            continuesAt?: string;
            /** @description Its supplied outputs. */
            questions?: components["schemas"]["Question"][];
            /** @description What follows a decision. Each list has at most 100 steps. */
            next?: {
                afterApprove: components["schemas"]["NextStep"][];
                /** @description Empty if a rejection stops the run. */
                afterReject: components["schemas"]["NextStep"][];
                /** @description Exit handlers, which run after either decision. */
                handlers: string[];
                /** @description False if a rejection fails only this step, so that other branches continue. */
                rejectStopsRun: boolean;
                /** @description True if further steps may run, because a list was cut or the templates couldn't be followed. */
                isIncomplete?: boolean;
            };
        };
        NextStep: {
            name: string;
            /** @description Its condition, as the template has it. Absent if it has none, or if the decision settles it. */
            when?: string;
        };
        /** @description What a gate without a proposal asks about. The evidence digest covers these values and files, and secrets are masked as in logs. */
        GateContext: {
            suspend?: components["schemas"]["SuspendDetails"];
            /** @description The input parameters of the gate. */
            inputs: components["schemas"]["Parameter"][];
            /** @description The parameters of the run, including defaults. */
            parameters: components["schemas"]["Parameter"][];
            /** @description The outputs of earlier steps, nearest first. */
            outputs: {
                nodeId: string;
                step: string;
                parameters: components["schemas"]["Parameter"][];
            }[];
            /** @description The artifacts of earlier steps, nearest first. */
            files: {
                nodeId: string;
                step: string;
                artifact: string;
                /** @description The path inside a directory or an archive. */
                file?: string;
                /** @description The content of a text file. */
                text?: string;
                /** @description Why the file isn't shown, or only in part. */
                problem?: string;
                /** @description Where Argo's UI has a file that the backend may not read. */
                argoUrl?: string;
            }[];
            /** @description The steps right before the gate that have a log. */
            previousSteps: {
                nodeId: string;
                step: string;
            }[];
            /** @description What can't be shown, and why. */
            problem?: string;
        };
        GateDossier: {
            gate: components["schemas"]["Gate"];
            /** @description False if the agent wrote no proposal, or if nobody can read the one of this gate. */
            isReadable: boolean;
            summary?: string;
            confidence?: number;
            /**
             * @description What the confidences measure. `completeness`: how complete the data is.
             * @enum {string}
             */
            confidenceBasis?: "completeness";
            /** @description What is missing, if the agent stopped early, e.g. at its budget. Only a person can approve such a proposal. */
            incomplete?: string;
            questions: components["schemas"]["Question"][];
            /** @description About the templates of the actions and their values, e.g. a value that the form would not show. */
            warnings?: string[];
            context?: components["schemas"]["GateContext"];
            /** @description True if approved actions wait, and the caller can let them run. */
            mayContinue?: boolean;
            /** @description In the order of the proposal. */
            actions: {
                proposed: components["schemas"]["ProposedAction"];
                portal?: components["schemas"]["PortalAction"];
                /** @description True if the template that asks can run the action only as proposed. An approval can't exclude or edit it, and if the policy denies it, the task fails. */
                isRequired?: boolean;
                /** @enum {string} */
                verdict?: "allow" | "review" | "deny";
                reason?: {
                    code: string;
                    message: string;
                    wouldPass?: string;
                };
                /** @description What an earlier attempt has to do with the action. `done`: it did the action. `unclear`: it may have done it. `same`: it did an action with the same parameters and another id. These only run again if the selection includes them. `changed`: it did the action with other parameters or another kind. */
                before?: {
                    attempt: number;
                    /** @enum {string} */
                    kind: "done" | "unclear" | "same" | "changed";
                };
                objection?: components["schemas"]["Objection"];
                /** @description The action as it runs after an approval, with the changes of approvers. Before an approval, as the last approver wants it. Absent if it does not run. */
                runs?: components["schemas"]["ProposedAction"];
            }[];
        };
        /** @description The content of `out/proposal.json`. */
        Proposal: {
            summary?: string;
            confidence?: number;
            /**
             * @description What the confidences measure. `completeness`: how complete the data is.
             * @enum {string}
             */
            confidenceBasis?: "completeness";
            /** @description What is missing, if the agent stopped early, e.g. at its budget. Only a person can approve such a proposal. */
            incomplete?: string;
            actions: components["schemas"]["ProposedAction"][];
            questions?: components["schemas"]["Question"][];
        };
        /** @description A question of the agent. An approval needs an answer to each. */
        Question: {
            id: string;
            text: string;
            /** @enum {string} */
            type: "string" | "number" | "boolean";
            /** @description The possible answers. Those to a question of the type number are numbers, as texts. */
            enum?: string[];
            default?: string | number | boolean;
        };
        ProposedAction: {
            id: string;
            title: string;
            description?: string;
            /** @description What kind of action the agent says it is, such as the name of a tool. The executing step must choose what to run by it. */
            kind?: string;
            /** @description An action of Backstage that the portal runs, e.g. scaffolder:execute-template. The parameters are its input. */
            use?: string;
            /** @description True if it needs no other action. If the rules allow it, the portal then runs it before people decide about the others. */
            independent?: boolean;
            /** @description What the acting step gets, unchanged. */
            parameters?: {
                [key: string]: unknown;
            };
            /** @description A JSON Schema of the parameters. Approvers can edit those that it describes with simple keywords. */
            schema?: {
                [key: string]: unknown;
            };
            /** @description An evidence file that the acting step uses. Nobody can approve unless the file has this SHA-256. */
            evidence?: {
                file: string;
                sha256: string;
                /** @description The command that made the file. */
                command?: string;
                /** @description The prompt from which an agent made the file. */
                prompt?: string;
                /** @description True if comments can't change the file, so the page doesn't offer Send back. */
                ignoresFeedback?: boolean;
                /** @description What may go wrong after the approval. The gate shows each as a warning. */
                warnings?: string[];
                failedCheck?: {
                    message: string;
                    /** @description The evidence file with its output. */
                    file?: string;
                };
                /** @description If the file is a diff: paths in it that the gate collapses or flags. */
                paths?: {
                    generated?: string[];
                    outsideFolder?: string[];
                    otherComponent?: string[];
                };
            };
            confidence?: number;
            destructive?: boolean;
            group?: string;
        };
        /** @description What the portal runs for an action with `use`. The title is that of the registry or the template, not that of the agent. */
        PortalAction: {
            title: string;
            /** @description Entity ref. */
            template?: string;
            result?: components["schemas"]["PortalResult"];
            /** @description True if the rules allowed it, and the portal began it before people decided. Nobody can exclude or edit it. */
            isEarly?: boolean;
            /** @description True if the template reads `user`. That will be the last approver, not the requester. */
            readsUser?: boolean;
            /** @description Names of the other gates of the run that show this action. It runs once, and only if all of them approve it in the same form. */
            otherGates?: string[];
        };
        /** @description A person objected to the same action in this pipeline within the last 30 days, so the policy alone can't approve it. The optional fields are present only if the caller may read that run. */
        Objection: {
            /** @enum {string} */
            kind: "rejected" | "sentBack" | "excluded" | "edited";
            /** Format: date-time */
            at: string;
            by?: string;
            comment?: string;
            /** @description With `edited`: the parameters that the person wanted instead. */
            parameters?: {
                [key: string]: unknown;
            };
            gate?: components["schemas"]["GateLink"];
        };
        /** @description How far the portal is with an approved action. */
        PortalResult: {
            /**
             * @description `waiting`: until an approver selects Continue. `notDone`: the run ended before.
             * @enum {string}
             */
            state: "queued" | "running" | "waiting" | "done" | "failed" | "perhapsDone" | "notDone";
            /** @description With whose rights it runs: a user, or `policy` for the portal itself. */
            by?: string;
            message?: string;
            /** @description Id of the task of a template. */
            task?: string;
            /** @description What the action answered, if that has at most 16 KiB. Templates have none here. */
            output?: unknown;
        };
        ApprovalRequest: {
            /** @description What people decide about. */
            title: string;
            description?: string | null;
            /** @description For the policy. */
            confidence?: number | null;
            /** @description As in a proposal. */
            actions: {
                [key: string]: unknown;
            }[];
            /** @description As in a proposal. */
            questions?: {
                [key: string]: unknown;
            }[] | null;
            /** @description Evidence. Proposal and files have at most 512 KiB together. */
            files?: {
                name: string;
                text?: string | null;
                base64?: string | null;
            }[] | null;
            approvers?: string[] | null;
            requiredApprovals?: number | null;
            /** @description Groups that must take part. */
            mustInclude?: string[] | null;
            /**
             * @description Default: Manual, people always decide.
             * @enum {string|null}
             */
            mode?: "Manual" | "PolicyThenManual" | null;
            /** @description Seconds that people have. Default: those of the pipeline or the portal, three days. */
            timeout?: number | null;
            /** @description Gets the answer. The config of the portal must list its origin. */
            webhook?: string | null;
            /** @description Your own data, at most 4 KiB of JSON. It comes back in answers and webhooks. The gate and the policy do not get it. */
            metadata?: {
                [key: string]: unknown;
            } | null;
            /** @description Default: agentWorkloads.approvals of the config. */
            cluster?: string | null;
            namespace?: string | null;
            pipeline?: string | null;
            /** @description What the caller says about the template that asks. People and the policy see it. */
            origin?: {
                template?: string;
                task?: string;
                parameters?: {
                    [key: string]: unknown;
                };
                /** @description IDs of the actions that the template's later steps can run only as proposed. An approval can't exclude or edit them. */
                requiredActions?: string[];
                /** @description True if the template reads some actions only as part of the approval's whole output. The gate then shows a warning. */
                readsWholeOutput?: boolean;
            } | null;
        };
        AskedApproval: {
            id: string;
            /** @description The page of the gate. */
            url: string;
            workload: {
                cluster: string;
                namespace: string;
                name: string;
                uid: string;
            };
        };
        ApprovalReceipt: components["schemas"]["AskedApproval"] & {
            /** @description False if an earlier call with this key made the request, which may already be decided. */
            isNew: boolean;
            /** @description The same as in a dry run. */
            warnings: string[];
        };
        AnsweredAction: components["schemas"]["ProposedAction"] & {
            /** @description True if approvers changed its parameters. */
            isEdited: boolean;
            result?: components["schemas"]["PortalResult"];
        };
        Approval: components["schemas"]["AskedApproval"] & {
            title: string;
            /**
             * @description `Pending`: it may end without anybody. `Waiting`: for people. `Failed`: it ended without a decision, or its run was stopped or failed after the approval.
             * @enum {string}
             */
            state: "Pending" | "Waiting" | "Approved" | "Rejected" | "SentBack" | "Expired" | "Failed";
            /** @description What it waits for, or how it ended. */
            message: string;
            /** @description True if it is approved with nothing edited or excluded, was not stopped, is not held, and every action with `use` is `done`. */
            mayProceed: boolean;
            /** @description True if somebody withdrew the request, stopped its workload, or revoked it by deleting the workload. A deletion changes nothing once Backstage has carried out all approved actions. */
            isStopped: boolean;
            /** @description False while people decide, while it is held, and while an action runs, also after a stop. */
            isEnded: boolean;
            /** @description True while an emergency stop covers a request that is undecided or approved, or the stops can't be read. After the release, it stays true while the current policy denies the approval or is unavailable. `message` says why. `state` stays as it is, `mayProceed` and `isEnded` are false, and `actions` and `answers` are empty. */
            isHeld?: boolean;
            /** @description As in the request. */
            metadata?: {
                [key: string]: unknown;
            };
            /** @description Why the policy denies the request, single actions or the approvers' selection. With `Waiting`, also why it didn't approve. */
            policyReasons?: string[];
            /** @description Ids of the actions that approvers excluded from an approval or that the policy denied. */
            excluded: string[];
            changes?: components["schemas"]["Selection"];
            /** Format: date-time */
            deadline?: string;
            proposal?: components["schemas"]["Proposal"];
            /** @description Who decided: users, or `policy`. */
            by: string[];
            /** @description That of the outcome: of the first approver who wrote one, of who rejected, or of the policy. */
            comment?: string;
            comments: {
                by: string;
                text: string;
            }[];
            /** @description Only what is approved, with the changes of approvers. After a stop, only the actions with `use`, for their results. */
            actions: components["schemas"]["AnsweredAction"][];
            /** @description What the rules allowed, and the portal began before people decided. It is here in every state, also after a rejection. Don't run it again, and don't ask for it again if it is done. */
            early?: components["schemas"]["AnsweredAction"][];
            answers: {
                [key: string]: string | number | boolean;
            };
            /** @description Why the last call of the webhook failed. */
            webhookProblem?: string;
        };
        /** @description A Sigstore bundle. */
        SignedRecord: {
            mediaType: string;
            verificationMaterial: {
                publicKey: {
                    /** @description Id of the key. */
                    hint: string;
                };
            };
            dsseEnvelope: {
                payloadType: string;
                /** @description The statement, in Base64. */
                payload: string;
                signatures: {
                    sig: string;
                }[];
            };
        };
        SigningKey: {
            /** @description SHA-256 of the public key in DER. */
            keyId: string;
            /** @description In PEM. */
            publicKey: string;
            /** @description True if the portal signs no new records with it. */
            retired: boolean;
        };
        /** @description The content of `out/result.json` of a step. */
        StepResult: {
            nodeId: string;
            /** @description Display name of the step. */
            step: string;
            done: {
                /** @description Of the proposed action. */
                id: string;
                ok: boolean;
                /** @description An http or https link to what the action created, such as a pull request. */
                url?: string;
                /** @description The step has only written the action down, and changed nothing. */
                recorded?: boolean;
                message?: string;
            }[];
            /** @description Why the file is not readable. */
            problem?: string;
            /** @description For the owner of the workload. It is only sent from a step after an approved gate. */
            notification?: {
                title: string;
                text?: string;
            };
            /** @description Why the notification in the file is invalid and is not sent. */
            notificationProblem?: string;
            /** @description Only of the portal itself. Ids of actions that may have run. */
            perhapsDone?: string[];
        };
        Decision: {
            id: string;
            by: string;
            /**
             * @description sendBack rejects, and starts another attempt with the comment. withdraw takes back the own approval. claim says who should decide.
             * @enum {string}
             */
            decision: "approve" | "reject" | "sendBack" | "withdraw" | "claim" | "release";
            selection?: components["schemas"]["Selection"];
            /** @description Who should decide. Only of a claim for somebody else. */
            assignee?: string;
            comment?: string;
            /** Format: date-time */
            at: string;
        };
        DecisionRequest: {
            /**
             * @description sendBack rejects, and starts another attempt with the comment. withdraw takes back the own approval. claim says who should decide.
             * @enum {string}
             */
            decision: "approve" | "reject" | "sendBack" | "withdraw" | "claim" | "release";
            selection?: components["schemas"]["Selection"];
            /** @description Only with claim: somebody else who should decide. They must be able to. */
            assignee?: string;
            /** @description At most 1 KiB of UTF-8. */
            comment?: string;
            /** @description The evidence the caller has seen; another digest than the gate's is a conflict. */
            evidenceDigest: string;
            /** @description True if the person decides on the page of the gate, and not in a list. The form for a team rule says how many approvals came from a list. */
            onPage?: boolean;
        };
        /** @description What an approver changes about the proposal, at most 8 KiB of JSON. Approvals count together only if their selections are the same. With `sendBack`, the agent gets it as a request for changes. */
        Selection: {
            /** @description Ids of proposed actions that must not run. */
            excluded?: string[];
            /** @description Ids of proposed actions that must run again. An earlier attempt did them. */
            included?: string[];
            /** @description All parameters of an edited action by its id. They fit the schema of the action. */
            edited?: {
                [key: string]: {
                    [key: string]: unknown;
                };
            };
            /** @description The answer to each question of the agent by the id of the question. */
            answers?: {
                [key: string]: string | number | boolean;
            };
        };
        DecidedGate: {
            cluster: string;
            namespace: string;
            name: string;
            pipeline: string;
            objective: string;
            requester?: string;
            /** @description Ref of the catalog entity that the run worked on. */
            target?: string;
            /** @description Of the workload. Absent if the portal did not record it yet. */
            uid?: string;
            gateName?: string;
            /** @description True if the policy passed the gate because there was nothing to approve. */
            nothingProposed?: boolean;
            nodeId: string;
            attempt: number;
            /** @enum {string} */
            outcome: "Approved" | "Answered" | "Rejected" | "TimedOut";
            /** @description The outputs that people supplied. */
            answers?: {
                [key: string]: string;
            };
            by: string[];
            /** Format: date-time */
            at: string;
        };
        /** @description The times are those of people's decisions. */
        GateStatistics: {
            name: string;
            gates: number;
            /** @description Ended without people. */
            byPolicy: number;
            /** @description By people. */
            approved: number;
            /** @description Gates at which people supplied the outputs of a step. Absent if there is none. */
            answered?: number;
            /** @description By people. */
            rejected: number;
            expired: number;
            medianSeconds?: number;
            p95Seconds?: number;
        };
        GateReport: {
            all: components["schemas"]["GateStatistics"];
            pipelines: components["schemas"]["GateStatistics"][];
            approvers: components["schemas"]["GateStatistics"][];
            /** @description By the first reason of the policy. */
            rules: components["schemas"]["GateStatistics"][];
        };
        /** @description The gate that waited longest for people. */
        LongestWait: {
            cluster: string;
            namespace: string;
            name: string;
            uid: string;
            attempt: number;
            nodeId: string;
            /** @description The start of its first line. */
            objective: string;
            seconds: number;
            isWaiting?: boolean;
        };
        /** @description An attempt counts on the day that it started, and a gate once, on the day that it ended. */
        InsightFigures: {
            runs: number;
            /** @description Runs that failed. Not those that were rejected, expired or stopped. */
            failed?: number;
            /** @description Without the gates at which nothing was proposed. */
            autoApproved: number;
            rejectedByPolicy: number;
            /** @description By people, as proposed. */
            approved: number;
            /** @description Gates at which people supplied the outputs of a step. Absent if there is none. */
            answered?: number;
            /** @description Approved with edited or excluded actions, or sent back. */
            changed: number;
            /** @description By people. */
            rejected: number;
            expired: number;
            /** @description Pull requests, on the day of their merge. Absent if there is none. */
            merged?: number;
            /** @description Absent if no cost is known. */
            costUsd?: number;
            /** @description True if some or all of the cost is unknown. */
            isCostLowerBound: boolean;
            /** @description How long people took to decide, to within 5%. */
            medianSeconds?: number;
            longestWait?: components["schemas"]["LongestWait"];
        };
        Insights: {
            /** @description The first day, e.g. 2026-12-20. */
            from: string;
            /** @description The last day. */
            to: string;
            timeZone: string;
            /** @description Present if retention has deleted days of this week. They are not in `days`. */
            prunedBefore?: string;
            /** @description True while archived attempts are still being added, e.g. after an upgrade. */
            isCatchingUp: boolean;
            /** @description True if the caller's permissions use a custom rule that sums can't apply. Runs that depend on it are left out. */
            isPartial: boolean;
            /** @description How many have an unknown state, and may be missing from `merged`. */
            unknownPullRequests?: number;
            /** @description Clusters whose waiting gates may be missing. */
            incomplete: components["schemas"]["Gap"][];
            total: components["schemas"]["InsightFigures"];
            days: (components["schemas"]["InsightFigures"] & {
                day: string;
            })[];
            /** @description The 100 with the most runs. */
            pipelines: (components["schemas"]["InsightFigures"] & {
                cluster: string;
                namespace: string;
                pipeline: string;
                title?: string;
            })[];
            pipelineCount: number;
            /** @description The 100 owners with the most runs. */
            teams: (components["schemas"]["InsightFigures"] & {
                owner?: string;
            })[];
            teamCount: number;
        };
        PolicyDraft: {
            /** @description Rego. Without text, the pipeline has no own policy. */
            text: string;
            /** @description Rego with rules `test_…`. */
            tests: string;
        };
        PipelinePolicy: {
            text: string;
            tests: string;
            /** @description Send it when you save. */
            version: string;
            /** @description The gates that this text judged name it. */
            revision?: string;
            /** @description Why the portal can't use the policy that the pipeline has. Nothing passes until then. */
            problem?: string;
            /** @description Present if the policy was written for the engine of earlier releases, and OPA may decide differently. It auto-approves nothing until somebody corrects or confirms it. */
            upgradeReview?: {
                findings: {
                    line?: number;
                    message: string;
                    /** @description True if OPA can't compile the policy. */
                    isError?: boolean;
                }[];
            };
            /** @description Parts of the policy that fail or have no effect, e.g. an invalid pattern or a rule that nothing reads. A trial adds the errors at the gates that it evaluates. */
            warnings?: string[];
            mayEdit: boolean;
            /** @description The last changes in the portal, the newest first. */
            changes: {
                /** Format: date-time */
                at: string;
                author: string;
                revision: string;
                policy: string;
            }[];
            /** @description Policies of this environment whose pipeline is gone. Absent if there are none. */
            leftOvers?: {
                pipeline: string;
                /** @description Empty if the portal can't read it. */
                text: string;
                tests: string;
                /** @description True if this pipeline waits for people until somebody says whether the policy is for it. */
                isAsked: boolean;
            }[];
        };
        PolicyTrial: {
            /** @description What is wrong with the policy, with line and column. */
            problem?: string;
            /** @description Parts of the policy that fail or have no effect, e.g. an invalid pattern or a rule that nothing reads. A trial adds the errors at the gates that it evaluates. */
            warnings?: string[];
            tests: {
                name: string;
                passed: boolean;
            }[];
            past?: components["schemas"]["PolicyReplay"];
            proposed?: {
                /** @enum {string} */
                verdict: "allow" | "deny" | "review";
                actionVerdicts: string;
                reasons: {
                    code: string;
                    message: string;
                    wouldPass?: string;
                }[];
                /** @description What the author of the proposal should correct, although people can approve it. */
                notes?: string[];
            };
        };
        /** @description A past gate of a pipeline. */
        GateLink: {
            workload: string;
            /** @description Of the workload. */
            uid?: string;
            attempt: number;
            nodeId: string;
            /** Format: date-time */
            at: string;
        };
        DailyLimits: {
            amountPerDay: {
                value: string;
                currency: string;
            }[];
            actionsPerDay?: number;
        };
        PipelineRules: {
            mayEdit: boolean;
            /** @description The OPA server, or the name of another engine, if the portal has no text of the platform's policy. */
            server?: string;
            /** @description What the portal could not read. */
            problems: string[];
            rules: {
                /** @enum {string} */
                source: "platform" | "pipeline";
                /** @description Of the reasons that the rule gives. */
                codes: string[];
                /** @description From its METADATA. */
                title?: string;
                /** @description Of its last reason, if it has given one. */
                message?: string;
                wouldPass?: string;
                /**
                 * @description What the rule decides, if its source shows that.
                 * @enum {string}
                 */
                verdict?: "allow" | "review" | "deny";
                /** @description True if the frame lets team rules overrule it. */
                mayOverrule: boolean;
            }[];
            /** @description Up to which limits team rules may pass actions. Absent if they may pass none. */
            frame?: components["schemas"]["DailyLimits"] & {
                /** @description What was auto-approved. */
                today: {
                    actions: number;
                    sums: {
                        value: string;
                        currency: string;
                    }[];
                };
            };
            teamRules: components["schemas"]["TeamRule"][];
            /** @description Everything that the pipeline auto-approves, with or without a team rule. */
            autoApprovals?: {
                /** @description What was auto-approved. */
                today: {
                    actions: number;
                    sums: {
                        value: string;
                        currency: string;
                    }[];
                };
                /** @description How many of today's actions had neither an amount nor a cost, and are missing from the sums. */
                withoutAmount?: number;
                /** @description The `autoApprovalLimits` of the pipeline's and the platform's policy. Each applies. */
                limits: components["schemas"]["DailyLimits"][];
            };
        };
        /** @description A rule in the policy of a pipeline that lets actions pass alone. The reasons that it gives have the code `rule:NAME`. */
        TeamRule: components["schemas"]["DailyLimits"] & {
            name: string;
            title?: string;
            /** @description Its last day, e.g. 2027-03-26. */
            until?: string;
            /**
             * @description `unknownAuthor`: it counts when somebody saves the policy in the portal.
             * @enum {string}
             */
            state: "counts" | "ended" | "unknownAuthor" | "noFrame" | "paused";
            /** @description Who proposed, accepted or changed it. It does not pass their runs. */
            people: string[];
            /**
             * Format: date-time
             * @description It counts for gates that opened later.
             */
            since?: string;
            /** @description What was auto-approved. */
            week: {
                actions: number;
                sums: {
                    value: string;
                    currency: string;
                }[];
            };
            /** @description Some gates that it passed in the last seven days. Only for its people, and for who may govern. */
            examples: components["schemas"]["GateLink"][];
            /** @description The newest of the gates that it was made from. For the same people. */
            gates: components["schemas"]["GateLink"][];
            /** @description True for a rule from an earlier version that may approve more than people did, such as a command that they mostly rejected, until somebody keeps or renews it. */
            needsReview?: boolean;
            /** @description The last 30 spot checks that people decided. Absent if the rule has no spot checks. */
            spotChecks?: {
                /** @description The share of rejected actions that the authors accepted, from 0 to 1. */
                acceptedRate: number;
                gates: number;
                /** @description The rule's actions at these gates. */
                actions: number;
                /** @description How many of them people rejected, sent back, excluded or edited. */
                rejected: number;
                /** @description The gates with rejected actions. For the same people as the rule's examples. */
                examples: components["schemas"]["GateLink"][];
            };
        };
        /** @description What a person has changed in a rule. The backend fills in the rest. */
        RuleChoices: {
            /** @description Names of the parameters that may have any value. */
            free?: string[];
            /** @description IDs of the combinations to approve. They change with `free`. */
            combinations?: string[];
            /** @description Without `combinations`, selects those of the suggested rule. Otherwise the rule starts from the action's own values. */
            suggested?: boolean;
            /** @description The highest amount of one action. */
            limit?: number;
            /** @description An amount, or a number of actions if they have no amount. */
            dailyLimit?: number;
        };
        RuleSuggestions: {
            /** @description Why no rule is suggested for any kind. */
            reason?: string;
            kinds: {
                kind: string;
                /** @description How many such actions people decided. */
                decided: number;
                /** @description Why no rule is suggested. Absent if one is. */
                reason?: string;
                /** @description An action to preview a rule for. Only for those who may govern the pipeline. */
                action?: {
                    workflowUid: string;
                    nodeId: string;
                    actionId: string;
                };
            }[];
        };
        /** @description A rule that isn't saved yet, and what it would have done. */
        RuleOffer: components["schemas"]["DailyLimits"] & {
            id: string;
            /** @description The action of the gate that the rule is drafted for. */
            actionId: string;
            /** @description The template, `use` or `kind` of the actions, or their title with `#` for each number. */
            kind: string;
            /** @enum {string} */
            kindSource: "use" | "kind" | "title";
            /** @description For each action. Absent if they have no amount. */
            limit?: {
                value: string;
                currency: string;
            };
            /** @description In the currency of `limit`, or else a number of actions. */
            dailyLimit: number;
            /** @description What the rule does not limit to what people approved, e.g. `any customer`. */
            free?: string[];
            /** @description All but the amount and its currency. */
            parameters: {
                name: string;
                isFree: boolean;
            }[];
            /** @description Values that people approved together, at most 100. The rule approves only the selected ones. */
            combinations: {
                id: string;
                /** @description For display, e.g. `method: "card"`, `quantity: 1 to 3` or `up to 20.00 EUR`. Empty if nothing needs to match. */
                values: string[];
                approved: number;
                /** @description Includes rejections of the same command with other parameters. */
                rejected: number;
                isSelected: boolean;
            }[];
            /** @description Why the rule can't be saved with these choices. The figures of the replay are then 0. */
            problem?: string;
            /** @description The title of the rule that this one replaces. */
            replaces?: string;
            /** @description The title of another rule that approves the action already. */
            overlaps?: string;
            /** @description True if the rule that it replaces is paused. The new one is too, until somebody resumes it. */
            isPaused?: boolean;
            /** @description Of the actions that people decided and that the rule would have approved, how many people approved. */
            approved: number;
            /** @description How many they rejected, sent back, excluded or edited. */
            rejected: number;
            /** @description The share of its actions that people would probably reject, from 0 to 1. It can be higher than in the replay, because rare values may have been lucky, or people rejected the same command with other parameters. Saving the rule accepts it. Absent if the rule would have approved nothing that people approved. */
            expectedRate?: number;
            /** @description How many of the approved and the rejected actions the daily limit would have held back. */
            overDailyLimit: number;
            /** @description Of the approved and the rejected actions. */
            sums: {
                value: string;
                currency: string;
            }[];
            /** @description The newest 20 rejected actions, if the caller may read their workloads. */
            rejections: {
                title: string;
                amount?: {
                    value: string;
                    currency: string;
                };
                gate: components["schemas"]["GateLink"];
            }[];
            /** @description How many of the approved actions nobody approved on the page of their gate. */
            fromList: number;
            /** @description How many people approved them. */
            people: number;
            /** @description How many days the replay covers: 90, or fewer if the pipeline is newer or has more than 2,000 gates in them. */
            days: number;
            /** @description How many gates people decided in these days. */
            gates: number;
            /** @description How many of them the rule would have approved, without spot checks. */
            spared: number;
            /** @description Its last day, unless somebody renews it. */
            until: string;
            /** @description The rule in Rego. */
            text: string;
            /** @description True if the caller may govern the pipeline. Otherwise it becomes a request. */
            mayTake: boolean;
        };
        /** @description What a policy would have said at past gates, together with the platform's policy. */
        PolicyReplay: {
            gates: number;
            /** @description How many of them passed without people. */
            automatic: number;
            verdicts: {
                /** @description Number of gates by how they ended. */
                allow: {
                    Approved: number;
                    Rejected: number;
                    TimedOut: number;
                };
                /** @description Number of gates by how they ended. */
                review: {
                    Approved: number;
                    Rejected: number;
                    TimedOut: number;
                };
                /** @description Number of gates by how they ended. */
                deny: {
                    Approved: number;
                    Rejected: number;
                    TimedOut: number;
                };
            };
            /** @description Why gates would still wait for people, the most frequent reason first. A gate can have several. */
            waiting?: {
                code: string;
                /** @description The title of the rule, or else its last reason. */
                message: string;
                /** @enum {string} */
                source: "platform" | "pipeline" | "portal";
                count: number;
                /** @description The newest of them. */
                gates: components["schemas"]["GateLink"][];
            }[];
            /** @description Some gates that would end differently. */
            changed: {
                workload: string;
                /** @description Of the workload. */
                uid?: string;
                attempt: number;
                /** @description Of the gate. */
                nodeId?: string;
                at: string;
                /** @enum {string} */
                outcome: "Approved" | "Rejected" | "TimedOut";
                /** @enum {string} */
                verdict: "allow" | "deny" | "review";
                /** @description Why the policies would say so. */
                reasons?: string[];
            }[];
        };
        LaunchRequest: {
            cluster: string;
            namespace: string;
            /** @description Default: the pipeline's name and a suffix, which is the same for the same Idempotency-Key. */
            name?: string;
            objective: string;
            owner?: string;
            jobId?: string;
            targetUrls?: string[];
            targetBucket?: string;
            targetPrefix?: string;
            pipeline: {
                name: string;
                /** @enum {string} */
                kind?: "WorkflowTemplate" | "ClusterWorkflowTemplate";
            };
            parameters?: {
                [key: string]: string;
            };
            autoApproveThreshold?: string;
            /** @enum {string} */
            opaPolicy?: "strict" | "permissive";
            approval?: components["schemas"]["ApprovalRules"];
            timeouts?: {
                execution?: number;
                suspendGate?: number;
            };
        };
        BatchRequest: {
            /** @description What to launch for each target, without `name`, `jobId` and the target parameter of the pipeline. */
            launch: components["schemas"]["LaunchRequest"];
            /** @description Entity refs. */
            targets: string[];
            /** @description ID of the batch that this one corrects. The caller must have created it, or may run its targets again. The steps of both get the same `batch` in request.json. Launching a target stops its unfinished runs in the earlier batches, if the caller may stop them. */
            copiedFrom?: string;
            /** @description Launches only the first target. The action `launch` launches the rest. */
            tryFirst?: boolean;
        };
        BatchSummary: {
            id: string;
            /** @description Its first 200 characters at most. */
            objective: string;
            createdBy: string;
            /** Format: date-time */
            createdAt: string;
            targetCount: number;
        };
        BatchPage: {
            items: components["schemas"]["BatchSummary"][];
            /** @description Absent on the last page. */
            nextCursor?: string;
        };
        Batch: components["schemas"]["BatchSummary"] & {
            launch: components["schemas"]["LaunchRequest"];
            targets: components["schemas"]["BatchTarget"][];
            /** @description True if the caller created it, or has the permission to run some of its targets again. */
            canControl: boolean;
            /** @description True if it has other targets, which the caller may not read. */
            isPartial?: boolean;
        };
        BatchTarget: {
            entityRef: string;
            /**
             * @description Refused: the launch was refused. Unknown: its workload can't be read now.
             * @enum {string}
             */
            state: "NotLaunched" | "Refused" | "Queued" | "Running" | "Waiting" | "NothingToChange" | "Rejected" | "Expired" | "Stopped" | "Failed" | "Done" | "Unknown";
            /** @description Why it is in this state, or what its last step reported. */
            message?: string;
            /** @description Name of its workload, in the cluster and namespace of `launch`. */
            workload?: string;
            /** @description Refs of the approvers. */
            waitingFor?: string[];
            /** @description True if it waits for the caller. */
            canDecide?: boolean;
            /** @description The link that its last step reported, such as a pull request. */
            url?: string;
            pullRequest?: components["schemas"]["PullRequest"];
            /** @description How the check of its latest proposal failed. */
            failedCheck?: string;
            /** @description ID of the copy of the batch that has taken it over. */
            continuedIn?: string;
            /** @description True if the caller can launch it, or run it again. */
            canRun?: boolean;
            canStop?: boolean;
            canRemind?: boolean;
        };
        PullRequest: {
            url: string;
            number: number;
            /**
             * @description `conflicting` and `failing` (its checks) are open too.
             * @enum {string}
             */
            state: "open" | "conflicting" | "failing" | "merged" | "closed" | "unknown";
            /** @description Why the state is unknown, incomplete or outdated. */
            problem?: string;
            /** Format: date-time */
            openedAt: string;
            /**
             * Format: date-time
             * @description When it was merged or closed.
             */
            endedAt?: string;
            /**
             * Format: date-time
             * @description When the Git server last reported its state.
             */
            checkedAt?: string;
            /**
             * @description The CI result of an open pull request. `notFailing` includes running checks, and having none.
             * @enum {string}
             */
            ci?: "failing" | "notFailing" | "unread";
            /**
             * Format: date-time
             * @description When all of its checks were last read.
             */
            ciCheckedAt?: string;
            /** @description True if it must be updated from its base branch before it can be merged. */
            isBehind?: boolean;
            /** @description True if the last poll failed or the next is overdue. `state` is then the last known one, from `checkedAt`. */
            isOutdated?: boolean;
            /** @description True while a requested refresh is waiting. */
            isRefreshing?: boolean;
        };
        TargetPullRequest: components["schemas"]["PullRequest"] & {
            /** @description Of the last run that changed it. Its first 200 characters at most. */
            objective: string;
        };
        /** @description Empty: everything. With `cluster` and `namespace`: one environment. With `pipeline` too: one of its pipelines. */
        EmergencyStopScope: {
            cluster?: string;
            namespace?: string;
            pipeline?: string;
        };
        EmergencyStopRequest: {
            scope: components["schemas"]["EmergencyStopScope"];
            reason: string;
        };
        EmergencyStop: {
            id: string;
            scope: components["schemas"]["EmergencyStopScope"];
            reason: string;
            by: string;
            /** Format: date-time */
            at: string;
            /**
             * @description Draining: pods or runs in its scope have not ended yet, or that is unknown.
             * @enum {string}
             */
            state: "Draining" | "Stopped" | "Released";
            /** @description Absent if unknown. */
            remainingPods?: number;
            /** @description What it could not stop, such as a scaffolder task or a cluster that did not answer. */
            notStopped: {
                message: string;
                taskId?: string;
            }[];
            releasedBy?: string;
            /** Format: date-time */
            releasedAt?: string;
            canRelease: boolean;
        };
        HeldApprovalPage: {
            items: {
                /** @description The ID of the request. */
                id: string;
                /** @description The request's workload. */
                workload: {
                    cluster: string;
                    namespace: string;
                    name: string;
                    uid: string;
                };
                /** @description The title of the request. */
                title: string;
                /** @description The name of its pipeline. */
                pipeline: string;
                /** @description The entity ref of the user who asked. Absent for a service. */
                requester?: string;
                /** @description Entity refs of users, or `policy`. */
                approvedBy: string[];
                /**
                 * Format: date-time
                 * @description When the gate was approved.
                 */
                approvedAt?: string;
            }[];
            /** @description Absent on the last page. */
            nextCursor?: string;
            /** @description How many approvals the stop holds. For callers who may release it, this includes those that they may not read. */
            counts: {
                /** @description Approvals that no client has received yet. */
                notReceived: number;
                /** @description Approvals that a client has received, and may have used. */
                received: number;
            };
        };
        RevocationRequest: {
            /** @description The IDs of the requests to revoke, whether a client has received them or not. */
            ids?: string[];
            /** @description Revokes every held approval that no client has received. */
            allNotReceived?: boolean;
        };
        RevocationResult: {
            /** @description How many approvals this call revoked. */
            revoked: number;
            /** @description The given IDs that the stop doesn't hold, for example because they were already revoked. */
            notHeld: string[];
        };
        EmergencyStopList: {
            items: components["schemas"]["EmergencyStop"][];
            /** @description Clusters whose stops can't be read. Nothing starts there. */
            problems: string[];
            /** @description True if the caller may stop something. */
            canStop: boolean;
        };
        /** @description What the steps of an attempt reported about their model calls. */
        ModelUsage: {
            calls: number;
            inputTokens: number;
            outputTokens: number;
            /** @description Absent if no call has a known price. */
            costUsd?: number;
            /** @description True if the real figures may be higher: a step was killed, its file can't be read, or some calls have no price. */
            isLowerBound: boolean;
            /** @description True if a step stopped calling the model because of the run's budget. */
            limitReached?: boolean;
            /** @description Why the figures are a lower bound. */
            problem?: string;
        };
        /** @description When a schedule launches workloads. The fields are those of the resource AgentWorkloadSchedule. */
        ScheduleTiming: {
            /** @description Cron expression with five fields, or a word like `@daily`. */
            schedule: string;
            /** @description IANA name. Default: Etc/UTC. */
            timeZone?: string;
            /**
             * @description Default: Allow.
             * @enum {string}
             */
            concurrencyPolicy?: "Allow" | "Forbid" | "Replace";
            startingDeadlineSeconds?: number;
            suspend?: boolean;
            successfulWorkloadsHistoryLimit?: number;
            failedWorkloadsHistoryLimit?: number;
        };
        ScheduleRequest: {
            /** @description What each time launches. `name` is the name of the schedule. Default: made from the pipeline's name. */
            launch: components["schemas"]["LaunchRequest"];
            timing: components["schemas"]["ScheduleTiming"];
        };
        ScheduleChange: {
            /** @description Of the schedule that the caller saw. Another one is a conflict. */
            generation: number;
            timing: components["schemas"]["ScheduleTiming"];
            /** @description What each time launches from now on. `name` does nothing. Default: as before. */
            launch?: components["schemas"]["LaunchRequest"];
        };
        ScheduleRunRequest: {
            /** @description Of the schedule that the caller saw. Another one is a conflict. */
            generation: number;
        };
        SchedulePage: {
            items: components["schemas"]["Schedule"][];
            /** @description Where schedules may be missing here, and why. Absent if none are. */
            incomplete?: components["schemas"]["Gap"][];
            /** @description Absent on the last page. */
            nextCursor?: string;
            total: number;
        };
        Schedule: {
            cluster: string;
            namespace: string;
            name: string;
            uid: string;
            generation: number;
            /** Format: date-time */
            createdAt: string;
            /** @description Whole in the detail of one schedule; lists have its first 200 characters at most, with "…" at the end of a cut one. */
            objective: string;
            owner?: string;
            /** @description The spec of its workloads. Only in the detail of one schedule. */
            spec?: {
                [key: string]: unknown;
            };
            /** @description The spec of its workloads as YAML. Only in the detail of one schedule. Whoever changes the schedule becomes the requester of all this. */
            manifest?: string;
            /** @description Who last changed it in the portal. Absent after any other change: then its workloads have no requester. */
            requester?: string;
            pipeline: {
                name: string;
                /** @enum {string} */
                kind: "WorkflowTemplate" | "ClusterWorkflowTemplate";
                title?: string;
            };
            timing: components["schemas"]["ScheduleTiming"];
            /** @description The next times, at most five. Empty while it is suspended. */
            nextRuns: string[];
            /** @description The newest workload that is still in the cluster. */
            lastRun?: {
                name: string;
                state: components["schemas"]["WorkloadState"];
                standing?: components["schemas"]["Standing"];
                /** Format: date-time */
                createdAt: string;
            };
            /** @description How many of its workloads have not ended. */
            running: number;
            /** @description Why it launched nothing last time, or can launch nothing. */
            problem?: string;
            /** @description Why the caller can't do something now. The rest is possible. */
            refusals: {
                change?: string;
                delete?: string;
                run?: string;
            };
        };
        LaunchPreview: {
            /** @description Name of the workload. */
            name: string;
            /** @description The AgentWorkload as YAML. */
            manifest: string;
            terms: components["schemas"]["GateTerms"];
            /** @description Why the launch would fail; empty when it would not. */
            problems: {
                field?: string;
                message: string;
            }[];
            /** @description What may keep its gates from being approved. */
            warnings: string[];
        };
        Node: {
            /** @description Argo's node id, or `planned:<task>` for a task without a node. */
            id: string;
            name: string;
            displayName: string;
            /** @description What pages call the step, from the annotation `agent-workloads.io/title` of its template. Policies use `displayName`. */
            title?: string;
            /** @description Argo's node type: Pod, Suspend, DAG, Steps, StepGroup, TaskGroup, Retry, Skipped… */
            type: string;
            /** @enum {string} */
            phase: "NotStarted" | "Pending" | "Running" | "Waiting" | "Succeeded" | "Skipped" | "Failed" | "Error" | "Omitted";
            message?: string;
            templateName?: string;
            /** Format: date-time */
            startedAt?: string;
            /** Format: date-time */
            finishedAt?: string;
            children: string[];
            inputs?: components["schemas"]["Parameter"][];
            outputs?: components["schemas"]["Parameter"][];
            blocked?: components["schemas"]["Blocked"];
            suspend?: components["schemas"]["SuspendDetails"];
            exitCode?: string;
            /** @description How often the step was tried. */
            attempts?: number;
            /** @description The tries of a step that Argo may retry, oldest first. */
            tries?: components["schemas"]["Try"][];
        };
        Try: {
            /** @description Argo's node id. */
            id: string;
            /** @enum {string} */
            phase: "Pending" | "Running" | "Succeeded" | "Skipped" | "Failed" | "Error" | "Omitted";
            /** Format: date-time */
            startedAt?: string;
            /** Format: date-time */
            finishedAt?: string;
            /** @description Why the try failed, in plain words. */
            message?: string;
        };
        /** @description Why a step can't start. */
        Blocked: {
            /** @description In plain words, e.g. "The image ghcr.io/acme/agent:2 does not exist, or the cluster may not read it". */
            message: string;
            /** @description What to do. */
            suggestion?: string;
        };
        RunEvent: {
            /**
             * Format: date-time
             * @description When it happened last.
             */
            at: string;
            /** @description How often it happened. */
            count: number;
            /** @enum {string} */
            severity: "Normal" | "Warning";
            about: {
                /** @description E.g. Pod or Workflow. */
                kind: string;
                name: string;
                /** @description Display name of the step. */
                step?: string;
                nodeId?: string;
            };
            /** @description In plain words where the portal knows the event. */
            message: string;
            /** @description Reason and message as Kubernetes reported them, if `message` differs. */
            original?: string;
        };
        Parameter: {
            name: string;
            value?: string;
        };
        Attempt: {
            attempt: number;
            phase: components["schemas"]["Phase"];
            state: components["schemas"]["WorkloadState"];
            standing?: components["schemas"]["Standing"];
            workflowName?: string;
            workflowUid?: string;
            /** Format: date-time */
            startedAt?: string;
            /** Format: date-time */
            finishedAt?: string;
            message?: string;
            archived: boolean;
            /** @description Steps and gates only (groups are folded away); `children` are the steps and gates that come next. */
            nodes: components["schemas"]["Node"][];
        };
        Artifact: {
            nodeId: string;
            /** @description Display name of the step. */
            step: string;
            /** @description The output artifact's name. */
            artifact: string;
            /** @description The file inside a directory artifact. */
            file?: string;
            contentType: string;
            /** @enum {string} */
            view: "image" | "markdown" | "json" | "csv" | "diff" | "html" | "text" | "download";
            bytes?: number;
            /** @description Only if the step recorded it. */
            sha256?: string;
            /** @description What it shows, e.g. the URL of a screenshot. */
            title?: string;
            /** @description Why nobody can read it here. */
            problem?: string;
            /** @description Where Argo's UI has a file that the backend may not read. */
            argoUrl?: string;
        };
    };
    responses: {
        /** @description The request is recorded, or nothing was left to do. */
        Requested: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["RequestResult"];
            };
        };
        /** @description An error that says what happened, where and what to do. */
        Error: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Error"];
            };
        };
    };
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    listClusters: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["Cluster"][];
                        policy?: components["schemas"]["PolicyEngine"];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getSetup: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SetupReport"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getHealth: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        healthy: boolean;
                    };
                };
            };
            /** @description OK */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        healthy: boolean;
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listPipelines: {
        parameters: {
            query?: {
                cluster?: string;
                namespace?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["Pipeline"][];
                        incomplete: components["schemas"]["Gap"][];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listPipelineActivity: {
        parameters: {
            query: {
                /** @description Up to 30 pipelines as `cluster/namespace/name`, separated by commas. */
                pipelines: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PipelineActivityList"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getPolicy: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PipelinePolicy"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    putPolicy: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PolicyDraft"] & {
                    /** @description The version that the caller changed. */
                    version: string;
                    /** @description A pipeline that is gone, and whose policy this is from now on. */
                    replaces?: string;
                };
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PipelinePolicy"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    confirmPolicy: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description The version that the caller checked. */
                    version: string;
                };
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PipelinePolicy"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    deletePipeline: {
        parameters: {
            query?: {
                dryRun?: boolean;
                /** @description The uid from a dry run. Protects a later pipeline of the same name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PipelineRemoval"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getPipelineForm: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TemplateForm"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getRules: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PipelineRules"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    takeOffer: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    workflowUid: string;
                    nodeId: string;
                    /** @description Of the rule that the caller saw. It's a conflict if newer decisions have changed the rule. */
                    id: string;
                    /** @description As in the preview. Without it, the rule is the one that the gate suggests. */
                    actionId?: string;
                    choices?: components["schemas"]["RuleChoices"];
                };
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description Absent if the rule is in the policy now. */
                        request?: components["schemas"]["AskedApproval"];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    changeRule: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    rule: string;
                    /** @enum {string} */
                    change: "renew" | "remove" | "resume" | "keep";
                };
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PipelineRules"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getOffer: {
        parameters: {
            query: {
                workflowUid: string;
                nodeId: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description False until the portal has recorded the end of the gate. */
                        isKnown: boolean;
                        offer?: components["schemas"]["RuleOffer"];
                        /** @description The approved actions that a rule of the caller could have auto-approved. */
                        actionIds?: string[];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    previewRule: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    workflowUid: string;
                    nodeId: string;
                    actionId: string;
                    choices?: components["schemas"]["RuleChoices"];
                };
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RuleOffer"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listRuleSuggestions: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RuleSuggestions"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    tryPolicy: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PolicyDraft"] & {
                    /** @description The text of a `proposal.json`. */
                    proposal?: string;
                    /** @description How many of the last gates to judge. Default: 200. */
                    gates?: number;
                };
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PolicyTrial"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listDecidedGates: {
        parameters: {
            query?: {
                cursor?: string;
                cluster?: string;
                namespace?: string;
                pipeline?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["DecidedGate"][];
                        /** @description Absent on the last page. */
                        nextCursor?: string;
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getGateReport: {
        parameters: {
            query?: {
                days?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GateReport"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getInsights: {
        parameters: {
            query?: {
                /** @description 0 is the seven days that end today. */
                weeksAgo?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Insights"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    planManifests: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ManifestRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ManifestResult"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    applyManifests: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ManifestRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ManifestResult"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    readManifestStatus: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    objects: components["schemas"]["ObjectKey"][];
                };
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["ObjectReadiness"][];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    lintPipeline: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    manifest: {
                        [key: string]: unknown;
                    };
                    /** @description Where it would be applied; its references are looked up there. */
                    namespace?: string;
                };
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        problems: components["schemas"]["LintProblem"][];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listEnvironments: {
        parameters: {
            query?: {
                cluster?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["Environment"][];
                        /** @description False if the caller may not create an environment in any namespace. */
                        mayCreate?: boolean;
                        incomplete: components["schemas"]["Gap"][];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getEnvironment: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EnvironmentDetail"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    deleteEnvironment: {
        parameters: {
            query?: {
                dryRun?: boolean;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EnvironmentRemoval"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    prepareEnvironment: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Requested"];
            default: components["responses"]["Error"];
        };
    };
    previewEnvironmentNetwork: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description Values of the environment template. The platform's values fill in the missing ones. */
                    values: {
                        [key: string]: unknown;
                    };
                };
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NetworkPreview"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getEnvironmentTrial: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EnvironmentTrial"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    startEnvironmentTrial: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                cluster: string;
                namespace: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EnvironmentTrial"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listWorkloads: {
        parameters: {
            query?: {
                cluster?: string;
                namespace?: string;
                state?: components["schemas"]["WorkloadState"][];
                /** @description As `state`, but Failed includes rejected runs. */
                phase?: components["schemas"]["Phase"][];
                /** @description As `state`, but by the words that people see. */
                shown?: components["schemas"]["ShownState"][];
                owner?: string;
                requester?: string;
                pipeline?: string;
                /** @description Only runs of the schedule with this name. Use it with cluster and namespace. */
                schedule?: string;
                /** @description Only runs that work on the catalog entity with this ref. */
                target?: string;
                createdSince?: string;
                createdUntil?: string;
                /** @description Only runs that have ended since then. */
                finishedSince?: string;
                /** @description Requested by the caller or owned by the caller or a group of theirs. */
                mine?: boolean;
                /** @description With a waiting gate that the caller can decide. False: with one that only others can decide. */
                waitingForMe?: boolean;
                /** @description Text in name or objective. */
                q?: string;
                sort?: "created" | "-created" | "name" | "-name" | "owner" | "-owner" | "pipeline" | "-pipeline" | "state" | "-state" | "deadline" | "-deadline";
                cursor?: string;
                limit?: number;
                archived?: boolean;
                /** @description Lists only one workload of each batch. `batches` and `total` count all of them. */
                groupBatches?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WorkloadPage"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    createWorkload: {
        parameters: {
            query?: {
                dryRun?: boolean;
            };
            header?: {
                "Idempotency-Key"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LaunchRequest"];
            };
        };
        responses: {
            /** @description What would be created */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LaunchPreview"];
                };
            };
            /** @description Created, now or before */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WorkloadDetail"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listWorkloadFilters: {
        parameters: {
            query?: {
                archived?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WorkloadFilters"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getWorkload: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
                /** @description An earlier attempt, with its own spec and gates. */
                attempt?: number;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WorkloadDetail"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    deleteWorkload: {
        parameters: {
            query: {
                /** @description Of the workload that the caller saw. Another one of the same name stays. */
                uid: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Requested"];
            default: components["responses"]["Error"];
        };
    };
    runAgain: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RunAgainRequest"];
            };
        };
        responses: {
            200: components["responses"]["Requested"];
            default: components["responses"]["Error"];
        };
    };
    stopRun: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StopRequest"];
            };
        };
        responses: {
            200: components["responses"]["Requested"];
            default: components["responses"]["Error"];
        };
    };
    getAttempt: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Attempt"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listArtifacts: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["Artifact"][];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    readArtifact: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
                /** @description The file inside a directory artifact, as listed. */
                file?: string;
                download?: boolean;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                nodeId: string;
                artifact: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The whole file */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "*/*": string;
                };
            };
            /** @description The range asked for */
            206: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "*/*": string;
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getGate: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                nodeId: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GateDossier"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getAttestation: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                nodeId: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignedRecord"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listSigningKeys: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["SigningKey"][];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listEvents: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["RunEvent"][];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    readLog: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
                container?: string;
                /** @description Waits for new lines until the step has ended. */
                follow?: boolean;
                /** @description Only so many lines from the end, and at most 8 MiB of a stored log. */
                tail?: number;
                download?: boolean;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                /** @description A step, or one of its tries. A step stands for its last try. */
                nodeId: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The log */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getProposal: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
                /** @description The `proposalDigest` of the gate. */
                digest: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Proposal"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listResults: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                attempt: number;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["StepResult"][];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    decideGate: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header: {
                "Idempotency-Key": string;
            };
            path: {
                cluster: string;
                namespace: string;
                name: string;
                nodeId: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DecisionRequest"];
            };
        };
        responses: {
            /** @description Recorded, now or before */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Decision"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    remindApprovers: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                nodeId: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Requested"];
            default: components["responses"]["Error"];
        };
    };
    continueActions: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
                nodeId: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Requested"];
            default: components["responses"]["Error"];
        };
    };
    requestApproval: {
        parameters: {
            query?: {
                dryRun?: boolean;
            };
            header?: {
                "Idempotency-Key"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ApprovalRequest"];
            };
        };
        responses: {
            /** @description A dry run */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LaunchPreview"];
                };
            };
            /** @description Asked */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ApprovalReceipt"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getApproval: {
        parameters: {
            query?: {
                /** @description Seconds to wait for the final answer. More than 25 counts as 25. Repeat the call until `isEnded` or `mayProceed` is true. */
                wait?: number;
            };
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Approval"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    withdrawApproval: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Approval"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getWorkloadApproval: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Approval"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listSchedules: {
        parameters: {
            query?: {
                /** @description Only schedules of the pipeline with this name. */
                pipeline?: string;
                cluster?: string;
                namespace?: string;
                /** @description Text in name or objective. */
                q?: string;
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SchedulePage"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    createSchedule: {
        parameters: {
            query?: never;
            header?: {
                "Idempotency-Key"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ScheduleRequest"];
            };
        };
        responses: {
            /** @description Created */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Schedule"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getSchedule: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Schedule"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    deleteSchedule: {
        parameters: {
            query: {
                /** @description Of the schedule that the caller saw. Another one of the same name stays. */
                uid: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Requested"];
            default: components["responses"]["Error"];
        };
    };
    changeSchedule: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: never;
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ScheduleChange"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Schedule"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    runSchedule: {
        parameters: {
            query?: {
                /** @description Of the workload that is meant. Without it, the newest one of this name. */
                uid?: string;
            };
            header?: {
                "Idempotency-Key"?: string;
            };
            path: {
                cluster: string;
                namespace: string;
                name: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ScheduleRunRequest"];
            };
        };
        responses: {
            /** @description Created */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WorkloadDetail"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listPullRequests: {
        parameters: {
            query: {
                /** @description An entity ref. */
                target: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        items: components["schemas"]["TargetPullRequest"][];
                    };
                };
            };
            default: components["responses"]["Error"];
        };
    };
    refreshPullRequests: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    urls: string[];
                };
            };
        };
        responses: {
            200: components["responses"]["Requested"];
            default: components["responses"]["Error"];
        };
    };
    listBatches: {
        parameters: {
            query?: {
                /** @description Also those of others whose workloads the caller may read. */
                all?: boolean;
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BatchPage"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    createBatch: {
        parameters: {
            query?: never;
            header?: {
                "Idempotency-Key"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BatchRequest"];
            };
        };
        responses: {
            /** @description The batch */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Batch"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    getBatch: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The batch */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Batch"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    runBatchTargets: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description Entity refs. */
                    targets: string[];
                };
            };
        };
        responses: {
            /** @description The batch */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Batch"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    remindBatchApprovers: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["Requested"];
            default: components["responses"]["Error"];
        };
    };
    controlBatch: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
                action: "launch" | "retry" | "stop";
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The batch */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Batch"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listEmergencyStops: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EmergencyStopList"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    createEmergencyStop: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EmergencyStopRequest"];
            };
        };
        responses: {
            /** @description The stop */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EmergencyStop"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    releaseEmergencyStop: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The stop */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EmergencyStop"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listHeldApprovals: {
        parameters: {
            query?: {
                /** @description Lists the approvals that a client has already received, instead of the others. */
                received?: boolean;
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["HeldApprovalPage"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    revokeHeldApprovals: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RevocationRequest"];
            };
        };
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RevocationResult"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
    listStoppedWorkloads: {
        parameters: {
            query?: {
                cursor?: string;
                limit?: number;
            };
            header?: never;
            path: {
                id: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OK */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["WorkloadPage"];
                };
            };
            default: components["responses"]["Error"];
        };
    };
}
