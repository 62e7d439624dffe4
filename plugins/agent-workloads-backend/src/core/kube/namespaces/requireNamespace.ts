import { ANNOTATIONS } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  ConflictError,
  InputError,
  NotFoundError,
  ServiceUnavailableError,
} from '@backstage/errors';
import { formatLabel } from '../../domain/pipeline/connected/patterns';
import {
  describeReadOnly,
  type WorkflowOperation,
} from '../../domain/pipeline/connected/readOnly';
import type { ClusterStore } from '../ClusterStore';
import { findEnvironment } from '../templates';
import { createUnknownNamespaceError } from './getConnection';
import type { CachedKind, ResolvedNamespace } from './ResolvedNamespace';

/**
 * What a caller does in a namespace:
 * - `read` looks objects up in the caches, or with empty `kinds` in the cluster.
 * - `write` changes an object that it reads from the cluster, so it works before the caches are filled.
 * - `launch` does both, to start a run.
 */
type Access = 'read' | 'write' | 'launch';

interface Options {
  /** The caches that a read needs. By default, those of workloads, templates and environments. */
  kinds?: readonly CachedKind[];
  /** Also refuses a read while these caches may be out of date. */
  mustBeCurrent?: boolean;
  /** What a write makes the backend do to a Workflow. A read-only connection refuses that. */
  operation?: WorkflowOperation;
  /** Refuses a namespace that the backend doesn't watch, with the error of a missing object. */
  notFound?: () => Error;
  /** True if the caller may not read the object. `notFound` then also hides that the backend has no access. */
  isHidden?: () => boolean;
}

const LOOKUP_KINDS = ['workloads', 'templates', 'environments'] as const;

/** Throws unless the backend can do this in the namespace now. The error has the status and the message for the caller. */
export function requireNamespace(
  store: ClusterStore,
  name: string,
  access: Access,
  options: Options = {},
): ResolvedNamespace {
  const { notFound, isHidden, operation } = options;
  const { kinds = access === 'write' ? [] : LOOKUP_KINDS } = options;
  const namespace = store.resolve(name, kinds);
  if (access === 'launch') assertAcceptsRuns(store, name, namespace);
  assertReadable(store, name, namespace, options);
  const refusal =
    access === 'read'
      ? kinds.length === 0 && findAccessRefusal(store, name)
      : findWriteRefusal(store, name, operation);
  const isMissing = refusal
    ? !store.writeProblem && isHidden?.()
    : namespace.kind === 'unmanaged';
  if (notFound && isMissing) throw notFound();
  if (refusal) throw refusal;
  return namespace;
}

/** Why the backend can't change the objects of a namespace. Pages show this beside a disabled control. */
export function findWriteRefusal(
  store: ClusterStore,
  name: string,
  operation?: WorkflowOperation,
): Error | undefined {
  if (store.writeProblem)
    return new ServiceUnavailableError(store.writeProblem);
  const namespace = store.resolve(name, []);
  if (namespace.kind === 'unmanaged' && namespace.pattern)
    return new NotFoundError(
      `The namespace ${name} isn't connected, so Backstage can't change its runs. Give it its pattern's label, or use Argo`,
    );
  const readOnly =
    operation &&
    namespace.kind === 'connected' &&
    describeReadOnly(namespace.connection, operation);
  if (readOnly) return new ConflictError(readOnly);
  return findAccessRefusal(store, name);
}

/** Why the API server would refuse any request in the namespace. */
function findAccessRefusal(
  store: ClusterStore,
  name: string,
): Error | undefined {
  const { pattern, problem } = store.resolve(name, ['workloads']);
  if (problem?.reason === 'Terminating') return createTerminatingError(name);
  // A pattern's watches have a role of their own, so their refusal says nothing about the namespace.
  if (problem?.reason !== (pattern ? 'Unbound' : 'Forbidden')) return undefined;
  return new ServiceUnavailableError(
    `The backend has no access to the namespace ${name}. Ask an administrator to check the Setup page`,
  );
}

/** Throws while the first lists are missing. Unlike `requireNamespace`, it tells a caller without permissions no reason. */
export function assertOwnerKnown(store: ClusterStore, name: string): void {
  const { kind, problem } = store.resolve(name, ['environments']);
  if (kind !== 'connected' && problem?.reason === 'NotListed')
    throw new ServiceUnavailableError(
      `The backend doesn't know yet who owns the namespace ${name}, so it can't check your permissions. Try again in a moment. If this continues, ask an administrator to check the Setup page`,
    );
}

/** Requires read access for what only an environment supports. */
export function requireEnvironment(
  store: ClusterStore,
  name: string,
  operation?: string,
): void {
  assertNotConnected(store, name, operation);
  requireNamespace(store, name, 'read');
}

/** Refuses what only an environment supports. App-config decides, so the namespace need not exist. */
export function assertNotConnected(
  store: ClusterStore,
  name: string,
  operation: string = 'set up, change, test or remove anything',
): void {
  const { kind, pattern } = store.resolve(name, []);
  if (kind === 'connected')
    throw new ConflictError(
      `${name} is a connected namespace, not an environment, so Backstage can't ${operation} there. Choose another namespace`,
    );
  if (pattern)
    throw new ConflictError(
      `${name} matches the pattern ${pattern.namespace} in agentWorkloads.connectedNamespaces, so it is no environment, and Backstage can't ${operation} there. Choose another namespace`,
    );
}

function assertReadable(
  store: ClusterStore,
  name: string,
  { kind, pattern, problem, isListed }: ResolvedNamespace,
  { mustBeCurrent }: Options,
): void {
  if (!problem || (isListed && !mustBeCurrent)) return;
  if (kind === 'unknown' && pattern)
    throw createUnknownNamespaceError(store, name);
  const place = describe(store, name);
  // The errors of a cluster that is down as a whole can name other namespaces.
  throw new ServiceUnavailableError(
    problem.reason === 'NotListed' || !store.workloads.synced
      ? `The cluster "${store.name}" hasn't responded yet. Try again in a moment. If this continues, ask an administrator to check the backend's log`
      : `Can't read ${place}: ${problem.message}. The backend will retry. If this continues, ask an administrator to check the Setup page`,
  );
}

function assertAcceptsRuns(
  store: ClusterStore,
  name: string,
  { kind, pattern, isTerminating }: ResolvedNamespace,
): void {
  const label = pattern && formatLabel(pattern);
  if (kind === 'unmanaged')
    throw new InputError(
      pattern
        ? `The namespace "${name}" of the cluster "${store.name}" isn't connected. It matches the pattern ${pattern.namespace}, so it must have the label ${label}, and can't be an environment`
        : `There is no environment "${name}" in the cluster "${store.name}". It was removed, or the backend doesn't watch its namespace. Choose another environment`,
    );
  const environment = findEnvironment(store, name);
  const since = environment?.metadata.annotations?.[ANNOTATIONS.removing];
  if (since)
    throw new ConflictError(
      `Somebody started to remove the environment ${name} of cluster "${store.name}" at ${since}, so you can't launch runs there. Choose another environment`,
    );
  if (isTerminating) throw createTerminatingError(name);
  if (store.manifestProblem)
    throw new ServiceUnavailableError(store.manifestProblem);
}

function createTerminatingError(name: string): Error {
  return new ConflictError(
    `Kubernetes is deleting the namespace ${name} with all of its runs. If that doesn't end, ask an administrator to check the Setup page`,
  );
}

function describe(store: ClusterStore, name: string): string {
  return `the namespace "${name}" of the cluster "${store.name}"`;
}
