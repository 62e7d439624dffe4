/**
 * The fields of Argo's resources that the backend reads (argoproj.io/v1alpha1, v3.6 to v4). When the backend writes an
 * object back, it keeps all other fields.
 */
import type { ObjectMeta } from '@agent-workloads/backstage-plugin-agent-workloads-common';

export type ArgoNodePhase =
  | 'Pending'
  | 'Running'
  | 'Succeeded'
  | 'Skipped'
  | 'Failed'
  | 'Error'
  | 'Omitted';

export interface ArgoParameter {
  name: string;
  value?: string;
  default?: string;
  description?: string;
  enum?: string[];
  valueFrom?: {
    supplied?: Record<string, never>;
    default?: string;
    path?: string;
    configMapKeyRef?: { name: string; key: string; optional?: boolean };
    [other: string]: unknown;
  };
  globalName?: string;
}

export interface ArgoArtifact {
  name: string;
  path?: string;
  from?: string;
  archive?: { none?: object; [other: string]: unknown };
  artifactGC?: { strategy?: string };
  s3?: { key?: string; bucket?: string; endpoint?: string };
  [other: string]: unknown;
}

export interface ArgoInputsOutputs {
  parameters?: ArgoParameter[];
  artifacts?: ArgoArtifact[];
  exitCode?: string;
  result?: string;
}

export interface ArgoNode {
  /** A step whose result came from the cache has no pod. */
  memoizationStatus?: { hit?: boolean };
  id: string;
  name: string;
  displayName: string;
  type: string;
  phase: ArgoNodePhase;
  templateName?: string;
  /** Set instead of `templateName` if the step's template is in another WorkflowTemplate. */
  templateRef?: { name?: string; template?: string; clusterScope?: boolean };
  templateScope?: string;
  boundaryID?: string;
  message?: string;
  startedAt?: string | null;
  finishedAt?: string | null;
  children?: string[];
  outboundNodes?: string[];
  inputs?: ArgoInputsOutputs;
  outputs?: ArgoInputsOutputs;
  [other: string]: unknown;
}

/** A lifecycle hook of a step or of the run, e.g. an exit handler. */
export interface ArgoHook {
  expression?: string;
  template?: string;
  templateRef?: ArgoTask['templateRef'];
  arguments?: ArgoInputsOutputs;
}

export interface ArgoTask {
  name: string;
  template?: string;
  templateRef?: { name: string; template: string; clusterScope?: boolean };
  inline?: unknown;
  depends?: string;
  dependencies?: string[];
  arguments?: ArgoInputsOutputs;
  when?: string;
  onExit?: string;
  hooks?: Record<string, ArgoHook>;
  [other: string]: unknown;
}

export interface ArgoTemplate {
  name: string;
  inputs?: ArgoInputsOutputs;
  outputs?: ArgoInputsOutputs;
  dag?: { tasks: ArgoTask[]; failFast?: boolean };
  steps?: ArgoTask[][];
  suspend?: { duration?: string };
  container?: Record<string, unknown>;
  script?: Record<string, unknown>;
  containerSet?: { containers: Array<{ name: string }> };
  retryStrategy?: Record<string, unknown>;
  memoize?: Record<string, unknown>;
  synchronization?: Record<string, unknown>;
  volumes?: unknown;
  /** Replaces the run's artifact repository. */
  archiveLocation?: Pick<ArgoArtifact, 's3'> & Record<string, unknown>;
  [other: string]: unknown;
}

export interface ArgoWorkflowSpec {
  entrypoint?: string;
  onExit?: string;
  hooks?: Record<string, ArgoHook>;
  arguments?: ArgoInputsOutputs;
  templates?: ArgoTemplate[];
  /** Argo merges these into every template. */
  templateDefaults?: Partial<ArgoTemplate>;
  /** For all templates without their own, including suspend steps and groups. */
  retryStrategy?: Record<string, unknown>;
  workflowTemplateRef?: { name: string; clusterScope?: boolean };
  workflowMetadata?: {
    labels?: Record<string, string>;
    [other: string]: unknown;
  };
  shutdown?: 'Stop' | 'Terminate';
  suspend?: boolean;
  activeDeadlineSeconds?: number;
  artifactGC?: { strategy?: string };
  ttlStrategy?: { secondsAfterCompletion?: number };
  [other: string]: unknown;
}

export interface ArgoWorkflowStatus {
  phase?: '' | 'Pending' | 'Running' | 'Succeeded' | 'Failed' | 'Error';
  message?: string;
  /** Argo writes null for a time that hasn't come, and its minimal CRDs keep that. */
  startedAt?: string | null;
  finishedAt?: string | null;
  progress?: string;
  nodes?: Record<string, ArgoNode>;
  /** `nodes` above 1 MiB: their JSON, packed with gzip, zstd or brotli, as base64. */
  compressedNodes?: string;
  /** Set if Argo keeps the nodes in its database. */
  offloadNodeStatusVersion?: string;
  artifactRepositoryRef?: { artifactRepository?: Partial<ArgoArtifact> };
  storedTemplates?: Record<string, ArgoTemplate>;
  storedWorkflowTemplateSpec?: ArgoWorkflowSpec;
  outputs?: ArgoInputsOutputs;
  [other: string]: unknown;
}

/** A run. It has no status subresource: a plain patch also writes status (crds/full/argoproj.io_workflows.yaml). */
export interface Workflow {
  apiVersion: string;
  kind: 'Workflow';
  metadata: ObjectMeta;
  spec: ArgoWorkflowSpec;
  status?: ArgoWorkflowStatus;
}

/** A pipeline. `metadata.namespace` is empty for a ClusterWorkflowTemplate. */
export interface WorkflowTemplate {
  apiVersion: string;
  kind: 'WorkflowTemplate' | 'ClusterWorkflowTemplate';
  metadata: ObjectMeta;
  spec: ArgoWorkflowSpec;
}
