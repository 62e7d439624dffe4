/** A namespace with a team's own Argo workflows, from `agentWorkloads.connectedNamespaces`. It is not an environment. */
export interface Connection {
  cluster: string;
  namespace: string;
  /** Set if an entry with this pattern connects the namespace. */
  pattern?: string;
  /** Set with `pattern`. This and the next tell a namespace from a deleted one with the same name. */
  namespaceUid?: string;
  namespaceCreatedAt?: string;
  /** With `pattern`: the title in the Namespace's annotation. */
  title?: string;
  owner: string;
  /** Set if the Namespace names its owner: when it was created. An earlier one of its name may have been another team's. */
  ownedSince?: string;
  /** If true, the backend never writes to its Workflows. It then has no approvers, rules or templates, and shows all runs. */
  readOnly?: boolean;
  approvers: string[];
  requiredApprovals: number;
  approvalRules: ApprovalRule[];
  /** With a pattern: these settings before the Namespace's owner was put into them. */
  asConfigured?: Pick<Connection, 'approvers' | 'approvalRules'>;
  /** Replaces the installation's setting. */
  unknownRequester?: 'allow' | 'twoApprovers' | 'refuse';
  /** The templates that can be launched, by name or pattern, with the parameters that launchers may set. `*` stands for all parameters. */
  templates: Array<{
    name: string;
    clusterScope?: boolean;
    parameters: string[];
    /** Entity refs of users and groups, `*`, and subjects of services. Without it, the owner launches. */
    launchers?: string[];
  }>;
  /** Suspend steps that are gates although they have a duration. */
  timedGates: string[];
  /** Suspend steps that are never gates. */
  excludedSteps: string[];
  /** If true, runs that start elsewhere are recorded even if they reach no gate. */
  showAllRuns?: boolean;
  /** The users and groups who may run its CronWorkflows, and repeat its failed outside runs. */
  operators?: string[];
  /** Patterns for the templates and CronWorkflows whose runs `showAllRuns` leaves out. */
  excludedRuns?: string[];
  /** Whether its templates are in the catalog. By default, only those of an exact entry are. */
  catalogEntities?: boolean;
  /** What the backend may read. The prefix is empty or ends with a slash. */
  artifacts?: { bucket: string; prefix: string; endpoint?: string };
  /** The `instanceID` of the Argo controller that runs what Backstage launches. */
  instanceID?: string;
  /** The base URL of Argo's UI, without a slash at the end. */
  argoUrl?: string;
  /** The address of a step's log in the company's log system, with placeholders. */
  logUrl?: string;
}

/** Requires approvals from certain people at the gates that it matches. */
export interface ApprovalRule {
  name: string;
  /** If true, it holds a launched run at a start gate, and applies at no other gate. */
  beforeStart?: boolean;
  /** Every condition must hold, each for one of its patterns. */
  match: {
    template?: string[];
    step?: string[];
    parameters: Record<string, ValueCondition>;
  };
  approvers: string[];
  requiredApprovals: number;
}

/** The patterns that a value must match, or those that exempt it. */
export type ValueCondition = string[] | { except: string[] };
