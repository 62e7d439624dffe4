import {
  ANNOTATIONS,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isRecord } from '../../../core/domain/isRecord';
import { matchesGlob } from '../../../core/domain/matchesGlob';
import { ENVIRONMENT_KINDS } from './environmentKinds';
import { NAMESPACE_NAME } from './objectNames';
import type { Manifest, ManifestProblem } from './manifests';

/** What templates may touch, from config. */
export interface ProvisioningAllowlist {
  /** Globs. */
  namespaces: readonly string[];
  /** In addition to ENVIRONMENT_KINDS. */
  kinds: ReadonlyArray<{ apiVersion: string; kind: string }>;
}

const PSA_ENFORCE_LABEL = 'pod-security.kubernetes.io/enforce';
const PSA_VERSION_LABEL = 'pod-security.kubernetes.io/enforce-version';
/** Older versions of `restricted` demand less, and v1.0 hardly anything. */
const ALLOWED_PSA_VERSION = /^(latest|v1\.(2[5-9]|[3-9][0-9]))$/;
/** The namespace of the backend's service accounts in install/. */
const SYSTEM_NAMESPACE = 'agent-workloads-system';
type Subject = { kind?: unknown; name?: unknown; namespace?: unknown };

/** The platform's values for the cluster. Only app-config can name these users, never a request. */
export interface BackendUsers {
  portalUser?: unknown;
  provisionerUser?: unknown;
}

interface AllowedSubjects {
  who: string;
  mayHave(subject: Subject, namespace: string): boolean;
}

/** ClusterRoles of install/ that an environment may bind, and who may get them. */
function listBindableRoles(users: BackendUsers) {
  const portal = forBackendIdentity(users, 'portalUser');
  const provisioner = forBackendIdentity(users, 'provisionerUser');
  return new Map<string, AllowedSubjects>([
    ['agent-workloads-portal-environment', portal],
    ['agent-workloads-portal-object-store', portal],
    ['agent-workloads-provisioner-environment', provisioner],
    ['agent-workloads-workflow', forLocalServiceAccounts()],
    ['agent-workloads-reader', forNamedSubjects()],
    ['agent-workloads-viewer', forNamedSubjects()],
    ['agent-workloads-launcher', forNamedSubjects()],
  ]);
}

function forBackendIdentity(
  users: BackendUsers,
  key: keyof BackendUsers,
): AllowedSubjects {
  const user = users[key];
  if (user)
    return {
      who: `the user ${user} (${key} in agentWorkloads.provisioning.sharedServices)`,
      mayHave: ({ kind, name }) => kind === 'User' && name === String(user),
    };
  return {
    who: `ServiceAccounts of ${SYSTEM_NAMESPACE}`,
    mayHave: ({ kind, namespace }) =>
      kind === 'ServiceAccount' && namespace === SYSTEM_NAMESPACE,
  };
}

function forLocalServiceAccounts() {
  return {
    who: 'ServiceAccounts of the same namespace',
    mayHave: ({ kind, namespace }: Subject, own: string) =>
      kind === 'ServiceAccount' && namespace === own,
  };
}

function forNamedSubjects() {
  return {
    who: 'users, ServiceAccounts and groups whose names do not start with system:',
    mayHave: ({ name }: Subject) =>
      typeof name === 'string' && !name.startsWith('system:'),
  };
}

/** Problems with an object's kind or namespace, by the limits in config. */
export function checkAllowlist(
  manifest: Manifest,
  path: string,
  limits: ProvisioningAllowlist,
): ManifestProblem[] {
  return [
    ...checkKindAllowed(manifest, path, limits),
    ...checkNamespaceAllowed(manifest, path, limits),
  ];
}

const CHECKS: Record<
  string,
  | ((
      manifest: Manifest,
      path: string,
      users: BackendUsers,
    ) => ManifestProblem[])
  | undefined
> = {
  Namespace: checkNamespace,
  RoleBinding: checkRoleBinding,
  Secret: checkSecret,
  Service: checkService,
};

/** Problems with the content of an allowed object. */
export function checkManifestSafety(
  manifest: Manifest,
  path: string,
  users: BackendUsers = {},
): ManifestProblem[] {
  return CHECKS[manifest.kind]?.(manifest, path, users) ?? [];
}

function checkKindAllowed(
  { apiVersion, kind }: Manifest,
  path: string,
  limits: ProvisioningAllowlist,
): ManifestProblem[] {
  const allowed = [...ENVIRONMENT_KINDS, ...limits.kinds];
  if (
    allowed.some(type => type.apiVersion === apiVersion && type.kind === kind)
  )
    return [];
  const versions = allowed
    .filter(type => type.kind === kind)
    .map(type => type.apiVersion);
  const message =
    versions.length > 0
      ? `${kind} must have the apiVersion ${versions.join(
          ' or ',
        )}, not ${apiVersion}`
      : `templates may not apply the kind ${kind} (${apiVersion}). ${formatKindHint(
          kind,
        )}`;
  return [{ path: `${path}.kind`, message, forbidden: true }];
}

function formatKindHint(kind: string): string {
  return kind.startsWith('Cluster') || kind === 'CustomResourceDefinition'
    ? 'An administrator applies cluster-wide objects once, with install/'
    : 'To allow it, add it to agentWorkloads.provisioning.kinds in app-config';
}

function checkNamespaceAllowed(
  { kind, metadata }: Manifest,
  path: string,
  { namespaces }: ProvisioningAllowlist,
): ManifestProblem[] {
  if (kind === 'Namespace' && metadata.namespace !== undefined)
    return [
      {
        path: `${path}.metadata.namespace`,
        message: "a Namespace can't have a namespace. Remove this field",
      },
    ];
  const name = kind === 'Namespace' ? metadata.name : metadata.namespace;
  const field = kind === 'Namespace' ? 'name' : 'namespace';
  if (name === undefined)
    return [
      {
        path: `${path}.metadata.namespace`,
        message:
          'is missing. Set it here, or set `namespace` for all manifests',
      },
    ];
  if (isProvisionableNamespace(namespaces, name)) return [];
  return [
    {
      path: `${path}.metadata.${field}`,
      message: formatNamespaceDenial(name, namespaces),
      forbidden: true,
    },
  ];
}

/** Whether templates may touch a namespace. Globs never match the cluster's system namespaces or the backend's own. */
export function isProvisionableNamespace(
  globs: readonly string[],
  name: string,
): boolean {
  const reserved =
    name === SYSTEM_NAMESPACE || name === 'default' || name.startsWith('kube-');
  return !reserved && NAMESPACE_NAME.test(name) && matchesGlob(globs, name);
}

/** Says why a namespace is not allowed, and who can change that. */
export function formatNamespaceDenial(
  name: string,
  globs: readonly string[],
): string {
  const allowed = globs.length > 0 ? globs.join(', ') : 'none';
  return `templates may not use the namespace ${name}. Allowed namespaces: ${allowed} (agentWorkloads.provisioning.namespaces in app-config)`;
}

/** The cluster enforces the same (install/base/provisioner.yaml). This check also names the field. */
function checkNamespace(
  { metadata: { labels = {} } }: Manifest,
  path: string,
): ManifestProblem[] {
  const requiredLabels = {
    [LABELS.environment]: 'true',
    [PSA_ENFORCE_LABEL]: 'restricted',
  };
  const problems = Object.entries(requiredLabels)
    .filter(([label, value]) => labels[label] !== value)
    .map(([label, value]) => ({
      path: `${path}.metadata.labels`,
      message: `must have ${label}: "${value}", because this is an environment`,
    }));
  const version = labels[PSA_VERSION_LABEL];
  if (version !== undefined && !ALLOWED_PSA_VERSION.test(version))
    problems.push({
      path: `${path}.metadata.labels["${PSA_VERSION_LABEL}"]`,
      message:
        'must be latest, or v1.25 or later. Older versions are less strict',
    });
  return problems;
}

function checkRoleBinding(
  { roleRef, subjects, metadata }: Manifest,
  path: string,
  users: BackendUsers,
): ManifestProblem[] {
  const roles = listBindableRoles(users);
  const { kind, name } = isRecord(roleRef) ? roleRef : {};
  const role =
    kind === 'ClusterRole' && typeof name === 'string'
      ? roles.get(name)
      : undefined;
  if (!role)
    return [
      {
        path: `${path}.roleRef`,
        message: `must be one of the ClusterRoles of install/: ${[
          ...roles.keys(),
        ].join(', ')}`,
        forbidden: true,
      },
    ];
  const subjectList: unknown[] = Array.isArray(subjects) ? subjects : [];
  return subjectList.flatMap((subject, index) =>
    isRecord(subject) && role.mayHave(subject, metadata.namespace ?? '')
      ? []
      : [
          {
            path: `${path}.subjects[${index}]`,
            message: `${String(
              name,
            )} can't have this role. Only these can have it: ${role.who}`,
            forbidden: true,
          },
        ],
  );
}

/** Values would stay in the task's record and in the repository. */
function checkSecret(
  { data, stringData }: Manifest,
  path: string,
): ManifestProblem[] {
  return (
    Object.entries({ data, stringData })
      .filter(([, value]) => value !== undefined && value !== null)
      // Also reject values that are not maps: the API server would repeat them in its error.
      .filter(([, value]) => !isRecord(value) || Object.keys(value).length > 0)
      .map(([field]) => ({
        path: `${path}.${field}`,
        message: `manifests must not contain secret values. Remove them, and name their source in the annotation ${ANNOTATIONS.secretSource} (generate, config:<name>), or create the Secret yourself`,
      }))
  );
}

/** These Services take traffic that belongs to others, or redirect it to them. */
function checkService({ spec }: Manifest, path: string): ManifestProblem[] {
  const { externalIPs, type } = isRecord(spec) ? spec : {};
  const problems: ManifestProblem[] = [];
  if (Array.isArray(externalIPs) && externalIPs.length > 0)
    problems.push({
      path: `${path}.spec.externalIPs`,
      message: 'is not allowed in templates. Remove this field',
      forbidden: true,
    });
  // The backend reads an environment's S3 bucket through its Service. An ExternalName could send it to any host.
  if (type !== undefined && type !== 'ClusterIP')
    problems.push({
      path: `${path}.spec.type`,
      message:
        "must be ClusterIP. Services of an environment can't be open to the outside, or point to outside hosts",
      forbidden: true,
    });
  return problems;
}
