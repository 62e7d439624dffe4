import { z } from 'zod';
import { fieldOf } from '../proposal/problemOf';
import { CIDR, flag, list, object, objects, text, url } from './valueSchemas';

/**
 * Settings that administrators make in app-config for every pipeline environment and pipeline of a cluster, such as
 * labels, node selectors and image pull Secrets. Teams can't override them in the forms, but the backend doesn't
 * enforce them on a WorkflowTemplate that a team writes itself.
 * @public
 */
export interface PlatformValues {
  /**
   * Labels for the Namespace and every pod. Keys that the environment's rules, Argo or Pod Security depend on are
   * refused. In values, `{namespace}` and `{owner}` stand for the namespace and the owner's name.
   */
  labels: Record<string, string>;
  /**
   * Annotations for the Namespace and every pod. They have the same reserved keys and placeholders as `labels`.
   * Values that contain `{{` are refused.
   */
  annotations: Record<string, string>;
  /** The labels that a node must have to run the environment's pods. If empty, any node can. */
  nodeSelector: Record<string, string>;
  /** The tolerations of every pod, as in a pod's spec. They let the pods run on tainted nodes. */
  tolerations: Array<Record<string, string | number | undefined>>;
  /**
   * The names of Secrets with registry credentials. With `config:<name>`, the backend creates the Secret from
   * `agentWorkloads.provisioning.secrets`. Others must exist in the namespace.
   */
  imagePullSecrets: string[];
  /** The `instanceID` of Argo's controller. */
  instanceID: string;
  /** Lets the cluster assign user and group IDs, as OpenShift does. */
  omitUserIds: boolean;
  /** Requests all the disk space that a container may use, because GKE Autopilot turns requests into limits. */
  reserveDisk: boolean;
  /** The Kubernetes user of the backend. Empty for its service account. */
  portalUser: string;
  /** The Kubernetes user of the provisioner. Empty for its service account. */
  provisionerUser: string;
  /** Set if pods get their credentials for the shared S3 store from their service account. */
  s3Identity?: {
    credentialsUrl: string;
    cidrs: string[];
    serviceAccountAnnotations: Record<string, string>;
  };
}

const KEY =
  /^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?\/)?[a-zA-Z0-9]([-\w.]{0,61}[a-zA-Z0-9])?$/;
const LABEL_VALUE = /^[a-zA-Z0-9]([-\w.]{0,61}[a-zA-Z0-9])?$/;
const LABEL_WITH_PLACEHOLDERS =
  /^(?![-_.]|.*[-_.]$)([-\w.]|\{(namespace|owner)\}){1,63}$/;
/** Network policies, Services, pruning, Pod Security and Argo select objects by these keys. */
const RESERVED_KEY =
  /^((agent-workloads\.io|workflows\.argoproj\.io|pod-security\.kubernetes\.io)\/|app\.kubernetes\.io\/(name|part-of)$|kubernetes\.io\/metadata\.name$)/;

/** YAML reads an unquoted `true` as a boolean, and Kubernetes wants strings. */
const scalar = (form: RegExp) =>
  z.preprocess(
    given => (typeof given === 'boolean' ? String(given) : given),
    text(form, ''),
  );

const stringMap = (form: RegExp, reserved?: RegExp) =>
  z
    .record(z.string(), scalar(form), 'must be a map from keys to strings')
    .superRefine((map, context) => {
      for (const key of Object.keys(map)) {
        if (!KEY.test(key))
          context.addIssue(`${JSON.stringify(key)} is not a valid key`);
        else if (reserved?.test(key))
          context.addIssue(
            `${key} can't be set, because the environment's own rules depend on it`,
          );
      }
    })
    .default({});

export const PLATFORM_FIELDS = {
  labels: stringMap(LABEL_WITH_PLACEHOLDERS, RESERVED_KEY),
  annotations: stringMap(/^/, RESERVED_KEY).refine(
    map => !Object.values(map).some(value => value.includes('{{')),
    "can't contain {{, because Argo would treat it as a template expression",
  ),
  nodeSelector: stringMap(LABEL_VALUE),
  tolerations: objects('tolerations', {
    key: text(KEY).optional(),
    operator: text(/^(Exists|Equal)$/).optional(),
    value: scalar(LABEL_VALUE),
    effect: text(/^(NoSchedule|PreferNoSchedule|NoExecute)$/).optional(),
    tolerationSeconds: text(/^\d+$/).transform(Number).optional(),
  }),
  imagePullSecrets: list(/^(config:)?[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/),
  instanceID: text(LABEL_VALUE, ''),
  omitUserIds: flag,
  reserveDisk: flag,
  portalUser: text(/^/, ''),
  provisionerUser: text(/^/, ''),
  s3Identity: z
    .object({
      credentialsUrl: url(['https:', 'http:']),
      cidrs: list(CIDR),
      serviceAccountAnnotations: stringMap(/^/, RESERVED_KEY),
    })
    .optional(),
};

/** @internal */
export const PLATFORM_KEYS: readonly string[] = Object.keys(PLATFORM_FIELDS);

/** Validates the platform's rules among a cluster's shared values, and adds their defaults. @internal */
export function completePlatformValues(
  shared: unknown,
): { values: PlatformValues } | { problems: string[] } {
  const parsed = object(PLATFORM_FIELDS).safeParse(shared);
  if (parsed.success) return { values: parsed.data };
  return {
    problems: parsed.error.issues.map(
      ({ path, message }) => `${fieldOf(path)}: ${message}`,
    ),
  };
}
