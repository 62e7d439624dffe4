import {
  agentWorkloadArtifactReadPermission,
  agentWorkloadGateDecidePermission,
  agentWorkloadLogReadPermission,
  agentWorkloadReadPermission,
  agentWorkloadRerunPermission,
  agentWorkloadStopPermission,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  getLauncherRefs,
  includesLauncher,
  isUserOrGroup,
  type Launcher,
} from '../../../domain/pipeline/connected/launchers';
import {
  listRequesterReaders,
  REQUESTER_READER,
  SERVICE_READER,
  UNKNOWN_SERVICE_READER,
} from '../../../domain/workload/runReaders';
import type {
  HistoryColumn,
  HistoryFilter,
} from '../../../storage/history/History';
import type { WorkloadResource } from '../resource';
import {
  EVERY_CALLER,
  isApprovalsPipeline,
  type Holders,
  type RuleConfig,
} from './Holders';
import { listOwners } from './namespaceRule';
import type { Team } from './Team';

// The ownership rule for runs and schedules. Like a permission rule, it has one form for a single run and one for the
// database.

/** `everybody` applies only in a connected namespace. */
type Role = 'operators' | 'readers' | 'everybody';

/** Who has a permission, besides the owners and the requester. */
const ROLES: Partial<Record<string, readonly Role[]>> = {
  [agentWorkloadReadPermission.name]: ['operators', 'readers', 'everybody'],
  [agentWorkloadArtifactReadPermission.name]: ['operators', 'readers'],
  [agentWorkloadLogReadPermission.name]: ['operators', 'readers'],
  [agentWorkloadStopPermission.name]: ['operators'],
  [agentWorkloadRerunPermission.name]: ['operators'],
};

/** SQLite limits the depth of an expression, and counts each `or`. */
const MAX_ALTERNATIVES = 100;

/** Each gate names its approvers, and no role replaces that. */
const isLeftToGate = (permission: string) =>
  permission === agentWorkloadGateDecidePermission.name;

export function listRunHolders(
  permission: string,
  { team, run }: { team: Team; run: WorkloadResource },
  approvals: RuleConfig,
): Holders {
  const roles = ROLES[permission] ?? [];
  const isRequest =
    run.privateKind === 'request' ||
    isApprovalsPipeline(approvals, run, run.pipeline);
  const isPublic = team.connection && !run.privateKind && !isRequest;
  if (isLeftToGate(permission) || (isPublic && roles.includes('everybody')))
    return EVERY_CALLER;
  const { pipeline: name = '', createdAt } = run;
  const hasRole = (since = '') => !isRequest && (createdAt ?? since) >= since;
  // A user stays the owner of a request when somebody else repeats it.
  const isOwned = !isRequest || /^user:/i.test(run.owner ?? '');
  const owners = [
    hasRole(team.since) && team.owner,
    hasRole(team.findPipelineCreation(name)) &&
      team.findPipelineOwner({ name }),
    isOwned && run.owner,
  ].flatMap(owner => (owner && isUserOrGroup(owner) ? owner : []));
  const holders = [
    ...owners,
    ...listRequesters(run),
    ...(roles.includes('operators') && hasRole(team.since)
      ? team.operators
      : []),
    ...(roles.includes('readers') ? toReaderEntries(run, approvals) : []),
  ];
  return { lists: [holders], contacts: owners };
}

function listRequesters({
  requester = '',
  readers = [],
}: WorkloadResource): string[] {
  const others = readers
    .filter(reader => reader.startsWith(REQUESTER_READER))
    .map(reader => reader.slice(REQUESTER_READER.length));
  return [requester, ...others].filter(ref => /^user:/i.test(ref));
}

function toReaderEntries(
  { readers = [] }: WorkloadResource,
  { services }: RuleConfig,
): string[] {
  return readers.flatMap(reader => {
    if (reader === UNKNOWN_SERVICE_READER) return services;
    if (reader.startsWith(REQUESTER_READER)) return [];
    if (!reader.startsWith(SERVICE_READER)) return reader;
    const subject = reader.slice(SERVICE_READER.length);
    return isUserOrGroup(subject) ? [] : subject;
  });
}

/** The archived runs whose holders include the caller, as far as they are in these teams' namespaces. Undefined for all. */
export function buildRunFilter(
  permission: string,
  { teams, caller }: { teams: readonly Team[]; caller: Launcher },
  approvals: RuleConfig,
): HistoryFilter | undefined {
  if (isLeftToGate(permission)) return undefined;
  const roles = ROLES[permission] ?? [];
  const refs = [...getLauncherRefs(caller)].filter(isUserOrGroup);
  const users = refs.filter(ref => ref.startsWith('user:'));
  const isMember = (team: Team) =>
    includesLauncher(listOwners(team), caller) ||
    (roles.includes('operators') && includesLauncher(team.operators, caller));
  const shared: HistoryFilter[] = [
    ...whereOneOf('owner', refs),
    ...whereOwned(teams.filter(isMember)),
    ...teams.flatMap(team => wherePipelineIsOwned(team, caller)),
    ...(roles.includes('everybody') ? wherePublic(teams) : []),
  ];
  const readers = [
    ...users.flatMap(listRequesterReaders),
    ...(roles.includes('readers')
      ? listReaderKeys(caller, refs, approvals)
      : []),
  ];
  return {
    anyOf: [
      { allOf: [{ anyOf: shared }, { not: whereRequest(approvals) }] },
      ...whereOneOf('requester', users),
      ...whereOneOf('owner', users),
      ...(readers.length > 0 ? [{ readers }] : []),
    ],
  };
}

function listReaderKeys(
  caller: Launcher,
  refs: string[],
  { services }: RuleConfig,
): string[] {
  if (!('service' in caller)) return refs;
  // The subject must be one that a list could name.
  if (!includesLauncher([caller.service], caller)) return [];
  return [
    `${SERVICE_READER}${caller.service}`,
    ...(services.includes(caller.service) ? [UNKNOWN_SERVICE_READER] : []),
  ];
}

function whereOneOf(column: HistoryColumn, values: string[]): HistoryFilter[] {
  return values.length > 0 ? [{ column, values }] : [];
}

function whereInNamespaces(teams: readonly Team[]): HistoryFilter[] {
  return Array.from(
    Map.groupBy(teams, each => each.cluster),
    ([cluster, own]) => ({
      allOf: [
        { column: 'cluster', values: [cluster] },
        { column: 'namespace', values: own.map(each => each.namespace) },
      ],
    }),
  );
}

function wherePipelineIsOwned(team: Team, caller: Launcher): HistoryFilter[] {
  if (includesLauncher(listOwners(team), caller)) return [];
  const anyOf = team
    .listPipelineOwners()
    .filter(({ owner }) => includesLauncher([owner], caller))
    .map(({ pipeline }) => ({
      allOf: [
        ...whereOneOf('pipeline', [pipeline]),
        ...whereSince(team.findPipelineCreation(pipeline)),
      ],
    }));
  return anyOf.length > 0
    ? [{ allOf: [...whereInNamespaces([team]), { anyOf }] }]
    : [];
}

/** The runs of these teams' namespaces, without those of earlier namespaces with their names. */
function whereOwned(teams: readonly Team[]): HistoryFilter[] {
  const groups = Array.from(
    Map.groupBy(teams, each => each.since),
    ([since, own]) => ({
      allOf: [{ anyOf: whereInNamespaces(own) }, ...whereSince(since)],
    }),
  );
  return Array.from(
    Map.groupBy(groups, (_, index) =>
      Math.floor(index / MAX_ALTERNATIVES),
    ).values(),
    anyOf => ({ anyOf }),
  );
}

function whereSince(ownedSince: string | undefined): HistoryFilter[] {
  return ownedSince ? [{ ownedSince }] : [];
}

/** The runs of an environment stay private if its name is later used for a connected namespace. */
function wherePublic(teams: readonly Team[]): HistoryFilter[] {
  return whereInNamespaces(teams.filter(({ connection }) => connection)).map(
    filter => ({ allOf: [filter, { not: { privateKind: 'environment' } }] }),
  );
}

/** Sums have no kind of run, so this also names the pipeline that has nothing but requests. */
function whereRequest({
  cluster,
  namespace,
  pipeline,
}: RuleConfig): HistoryFilter {
  const ofPipeline = namespace && {
    allOf: [
      ...whereOneOf('cluster', cluster ? [cluster] : []),
      ...whereOneOf('namespace', [namespace]),
      ...whereOneOf('pipeline', [pipeline]),
    ],
  };
  return {
    anyOf: [{ privateKind: 'request' }, ...(ofPipeline ? [ofPipeline] : [])],
  };
}
