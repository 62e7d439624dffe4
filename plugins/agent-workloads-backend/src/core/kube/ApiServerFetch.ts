/** The parts of an OpenAPI schema that the checks read. */
export interface Schema {
  'x-kubernetes-group-version-kind'?: Array<{ kind: string }>;
  properties?: Record<string, Schema>;
  items?: Schema;
  additionalProperties?: Schema;
  enum?: unknown[];
  maxLength?: number;
  maxItems?: number;
  maxProperties?: number;
  maximum?: number;
}

/** What is missing, and the commands that repair it. */
export interface SetupProblem {
  what: string;
  cure: string[];
  /** True if workloads run in spite of it. */
  isOptional?: true;
}

/** What one RBAC rule allows. */
export interface ResourceRule {
  verbs?: string[];
  apiGroups?: string[];
  resources?: string[];
  resourceNames?: string[];
}

/** The parts of the API server's answers that the checks read. */
interface ApiServerResponseBody {
  message?: string;
  status?: {
    allowed?: boolean;
    userInfo?: { username?: string };
    resourceRules?: ResourceRule[] | null;
  };
  resources?: Array<{ kind: string }>;
  components?: { schemas?: Record<string, Schema> };
  items?: Array<{
    data?: Record<string, string>;
    metadata?: { labels?: Record<string, string> };
  }>;
}

/** Sends a request to the API server. Rejects only if it is unreachable. */
export type ApiServerFetch = (
  method: 'GET' | 'POST',
  path: string,
  body?: object,
) => Promise<{ status: number; body?: ApiServerResponseBody }>;
