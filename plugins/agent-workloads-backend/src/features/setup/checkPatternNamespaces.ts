import {
  ANNOTATIONS,
  ARCHIVE_FINALIZER,
  LABELS,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { readNamespaceOwner } from '../../core/domain/pipeline/connected/patterns';
import type { ClusterStore, AccessProblem } from '../../core/kube/ClusterStore';
import { listNamespaces } from '../../core/kube/namespaces/listNamespaces';
import type { PatternStatus } from '../../core/kube/patterns/PatternStatus';
import { CREATING_LABEL } from '../provisioning';
import { formatFinalizerRemoval } from './checkReadOnly';
import { formatSubjectFlag, getConnectionRole } from './checkRbac';

/** Each kind of mistake gets this many lines, and one more that names the rest. */
const MAX_LINES = 10;
const MAX_NAMES = 100;

type Namespace = PatternStatus['namespaces'][number];

/** Names the namespaces that match a pattern, but need attention. It reads only caches. */
export function checkPatternNamespaces(
  store: ClusterStore,
  status: PatternStatus,
  user: string,
): SetupLine[] {
  const hanging = status.namespaces.filter(
    each => each.metadata.deletionTimestamp && isHanging(store, each),
  );
  const withoutOwner = status.namespaces.filter(
    ({ metadata }) =>
      store.connections.has(metadata.name) &&
      metadata.annotations?.[ANNOTATIONS.owner] !== undefined &&
      !readNamespaceOwner(metadata),
  );
  const unfinished = status.namespaces.filter(
    ({ metadata }) =>
      metadata.labels?.[CREATING_LABEL] && !metadata.deletionTimestamp,
  );
  return [
    ...report(
      unfinished.map(({ metadata }) => metadata.name),
      describeUnfinished,
    ),
    ...report(listWithProblem(store, 'Unbound'), name =>
      describeUnbound(store, name, user),
    ),
    ...report(status.environments, name => describeEnvironment(store, name)),
    ...report(
      hanging.map(({ metadata }) => metadata.name),
      describeHanging,
    ),
    ...report(
      withoutOwner.map(({ metadata }) => metadata.name),
      name => describeOwner(store, name),
    ),
  ];
}

/** Names the other namespaces whose deletion has taken the backend's access. It can't see whether one hangs. */
export function checkDeletedNamespaces(store: ClusterStore): SetupLine[] {
  const deleted = listWithProblem(store, 'Terminating').filter(
    name => !store.findPattern(name),
  );
  return report(deleted, name => ({
    ...describeHanging(name),
    reason: `The namespace is being deleted, or is gone. If its deletion doesn't end, remove the finalizer ${ARCHIVE_FINALIZER} from its runs. If app-config names it, remove it there`,
  }));
}

function listWithProblem(store: ClusterStore, reason: AccessProblem['reason']) {
  return listNamespaces(store).filter(
    name => store.resolve(name, ['workloads']).problem?.reason === reason,
  );
}

function report(
  names: readonly string[],
  describe: (name: string) => SetupLine,
): SetupLine[] {
  const sorted = names.toSorted();
  const lines = sorted.slice(0, MAX_LINES).map(name => {
    const line = describe(name);
    return { ...line, what: `${name}: ${line.what}` };
  });
  const [next, ...others] = sorted.slice(MAX_LINES);
  if (next === undefined) return lines;
  const { what, healthy, warning } = describe(next);
  const named = [next, ...others].slice(0, MAX_NAMES).join(', ');
  const unnamed = others.length + 1 - MAX_NAMES;
  const reason = `The same applies to ${named}${
    unnamed > 0 ? ` and ${unnamed} more` : ''
  }`;
  return [
    ...lines,
    { what: `Other namespaces: ${what}`, healthy, warning, reason },
  ];
}

/** Kubernetes deletes the RoleBinding too, and the backend then can't remove its finalizers. */
function isHanging(store: ClusterStore, { metadata, status }: Namespace) {
  const condition = status?.conditions?.find(
    ({ type }) => type === 'NamespaceFinalizersRemaining',
  );
  if (condition) return condition.message?.includes(ARCHIVE_FINALIZER) ?? false;
  return store.workloads
    .list(metadata.name)
    .some(each => each.metadata.finalizers?.includes(ARCHIVE_FINALIZER));
}

function describeUnfinished(): SetupLine {
  return {
    what: 'Creation',
    healthy: true,
    warning: true,
    reason:
      "Backstage hasn't finished creating the namespace. If this lasts, submit the Argo namespace form again with the same name and owner, or delete the namespace",
  };
}

function describeUnbound(
  store: ClusterStore,
  name: string,
  user: string,
): SetupLine {
  const role = getConnectionRole(store.findPattern(name));
  return {
    what: 'RoleBinding',
    healthy: false,
    reason: `The namespace has its pattern's label, but ${user} has no permissions there, so nothing is launched, recorded or approved. Bind the ClusterRole ${role}, or remove the label. The backend keeps checking`,
    cure: [
      `kubectl -n ${name} create rolebinding ${role} --clusterrole=${role} ${formatSubjectFlag(
        user,
      )}`,
    ],
  };
}

function describeEnvironment(store: ClusterStore, name: string): SetupLine {
  return {
    what: 'Environment',
    healthy: false,
    reason: `Its name matches the pattern ${
      store.findPattern(name)?.namespace
    }, so it can't be an environment, and nothing launches there. Narrow the pattern in agentWorkloads.connectedNamespaces. Or, to connect it, give it the pattern's label, and remove the label ${
      LABELS.environment
    } and any RoleBinding of the provisioner`,
  };
}

function describeHanging(name: string): SetupLine {
  return {
    what: 'Deletion',
    healthy: false,
    reason: `The namespace is being deleted, but some of its runs still have the finalizer ${ARCHIVE_FINALIZER}. If this lasts, remove it`,
    cure: [
      formatFinalizerRemoval(name, 'agentworkloads,workflows.argoproj.io'),
    ],
  };
}

function describeOwner(store: ClusterStore, name: string): SetupLine {
  return {
    what: 'Owner',
    healthy: true,
    warning: true,
    reason: `Its annotation ${ANNOTATIONS.owner} names no group, so ${
      store.connections.get(name)?.owner
    } owns it. Use a ref such as group:default/payments`,
  };
}
