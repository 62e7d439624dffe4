/** Brings the installed variant of the manifests to this installer's version. */
import { formatPrintCommand, readContents } from '../contents';
import {
  VERSION_LABEL,
  findManager,
  hasContent,
  hasMarks,
  hasSameMark,
  listDroppedMarks,
  listEditedMarks,
  withLiveMarks,
} from './compareObjects';
import {
  ACCOUNT,
  PROVISIONER,
  withIdentities,
  type Identities,
} from './identity';
import { ManifestHistory } from './ManifestHistory';
import { readManifests } from './manifests';
import { getErrorMessage, quoteForShell } from '../text';
import type { Kubectl, KubeObject, Subject } from './Kubectl';

interface Upgrade {
  added: KubeObject[];
  changed: KubeObject[];
  /** The labels and annotations that keep their owner's edit. */
  kept?: string[];
  /** Why it leaves the manifests alone, with the command for their owner. */
  refusal?: string;
}

export const CONNECTED_ONLY = 'install/connected-only';
const APPROVALS_NAMESPACE = 'agent-workloads-approvals';
/** Optional files, by the ClusterRoleBinding that shows that they are installed. */
const EXTRAS = {
  [`${ACCOUNT}-patterns`]: 'install/connected-patterns.yaml',
  'agent-workloads-argo-namespaces': 'install/argo-namespaces.yaml',
};
/** The content was checked, so a conflict is only with the manager of an earlier `kubectl` command. */
export const APPLY_FLAGS = ['--server-side', '--force-conflicts'];
const UNKNOWN_VERSION = 'is in no version that this installer knows';

export const formatObject = ({
  kind,
  metadata: { name, namespace },
}: KubeObject): string => `${kind} ${namespace ? `${namespace}/` : ''}${name}`;

function readInstallation(kubectl: Kubectl): {
  sources: string[];
  identities: Identities;
} {
  const bindings = new Map(
    kubectl.list('clusterrolebindings').map(one => [one.metadata.name, one]),
  );
  // A removal leaves the namespace, so only the backend's access shows that it belongs to this installation.
  const hasApprovals = bindings.has(`${ACCOUNT}-everywhere`)
    ? kubectl.get('namespace', APPROVALS_NAMESPACE)
    : kubectl.get('rolebinding', ACCOUNT, APPROVALS_NAMESPACE);
  let variant = hasApprovals ? 'install/approvals-only' : CONNECTED_ONLY;
  if (bindings.has(PROVISIONER))
    variant = hasApprovals ? 'install/approvals' : 'install';
  const optional = Object.entries({
    [`${ACCOUNT}-everywhere`]: bindings.has(PROVISIONER)
      ? 'install/cluster-wide'
      : 'install/cluster-wide/bindings.yaml',
    ...EXTRAS,
  });
  return {
    sources: [
      variant,
      ...optional.flatMap(([name, source]) =>
        bindings.has(name) ? source : [],
      ),
    ],
    identities: Object.fromEntries(
      [ACCOUNT, PROVISIONER].map(name => [
        name,
        bindings.get(name)?.subjects?.[0],
      ]),
    ),
  };
}

/** Sorts the wanted objects by what the cluster has. Any problem means that somebody else decides about the manifests. */
function compareInstallation(
  shipped: KubeObject[],
  live: Map<string, KubeObject>,
  identities: [wanted: Identities, ...others: Identities[]],
): Upgrade & { problems: string[] } {
  const history = new ManifestHistory();
  const result: Upgrade & { kept: string[]; problems: string[] } = {
    added: [],
    changed: [],
    kept: [],
    problems: [],
  };
  const isVersion = (found: KubeObject, version: KubeObject): boolean =>
    identities.some(one => hasContent(found, withIdentities(version, one)));
  const findVersion = (
    found: KubeObject,
    current: KubeObject,
  ): KubeObject | undefined => {
    if (isVersion(found, current)) return current;
    for (const { object } of history.listVersions(current))
      if (isVersion(found, object)) return object;
    return undefined;
  };
  const listSameVersions = (found: KubeObject): KubeObject[] =>
    [...history.listVersions(found)]
      .map(({ object }) => object)
      .filter(object => isVersion(found, object));
  const listEdits = (found: KubeObject, current: KubeObject): string[] =>
    hasMarks(found, current)
      ? []
      : listEditedMarks(found, current, listSameVersions(found));
  // A label or annotation that an earlier release shipped with this value is ours to remove.
  const findOverlayMark = (
    found: KubeObject,
    current: KubeObject,
  ): string | undefined =>
    listDroppedMarks(found, current).find(
      key => !listSameVersions(found).some(one => hasSameMark(found, one, key)),
    );

  for (const object of shipped) {
    const name = formatObject(object);
    const wanted = withIdentities(object, identities[0]);
    const found = live.get(name);
    if (!found) {
      // Deleting the token's Secret revokes it, which an upgrade must not undo.
      if (object.kind !== 'Secret') result.added.push(wanted);
      continue;
    }
    const version = findVersion(found, object);
    const manager = findManager(found);
    const mark = findOverlayMark(found, object);
    const edits = listEdits(found, object);
    result.kept.push(...edits.map(key => `${key} of ${name}`));
    const merged = withLiveMarks(wanted, found, edits);
    if (!hasContent(found, merged) || !hasMarks(found, merged))
      result.changed.push(merged);
    if (manager)
      result.problems.push(`${name} is managed by another tool (${manager})`);
    else if (!version) result.problems.push(`${name} ${UNKNOWN_VERSION}`);
    else if (mark) result.problems.push(`${name} has ${mark} from an overlay`);
  }
  if (result.added.length === 0 || result.problems.length > 0) return result;

  // A missing object that is older than an installed one is not new: its owner left it out. CRDs are slow to parse.
  const installedAt = Math.max(
    ...[...live.values()]
      .filter(({ kind }) => kind !== 'CustomResourceDefinition')
      .map(
        found =>
          [...history.listVersions(found)].findLast(({ object }) =>
            isVersion(found, object),
          )?.time ?? 0,
      ),
  );
  for (const object of result.added)
    if (
      [...history.listVersions(object)].some(({ time }) => time <= installedAt)
    )
      result.problems.push(`${formatObject(object)} was deleted, or left out`);
  return result;
}

const describeRefusal = (
  kubectl: Kubectl,
  sources: string[],
  problems: string[],
): string =>
  [
    "The installer leaves the cluster's CRDs and roles as they are:",
    ...problems.slice(0, 5).map(problem => `  ${problem}`),
    ...(problems.length > 5 ? [`  and ${problems.length - 5} more`] : []),
    ...(problems.some(problem => problem.endsWith(UNKNOWN_VERSION))
      ? [
          "If the cluster's manifests are newer than this installer, use the newer one. Don't apply older manifests, which would remove fields and permissions.",
        ]
      : []),
    'Before you start a newer backend, update them in your overlay or GitOps repository. Without one, run this. It restores the shipped service accounts, so repeat your --service-account afterwards, if you chose one:',
    ...sources.map(
      source =>
        `  ${formatPrintCommand(source)} | kubectl apply --server-side --context ${quoteForShell(kubectl.context)} -f -`,
    ),
  ].join('\n');

/** Somebody who may only connect namespaces can still do that, so a denied request is a refusal and no error. */
export function planUpgrade(kubectl: Kubectl, account?: Subject): Upgrade {
  let sources = ['install/YOUR-VARIANT'];
  const refuse = (problems: string[]): Upgrade => ({
    added: [],
    changed: [],
    refusal: describeRefusal(kubectl, sources, problems),
  });
  try {
    const installation = readInstallation(kubectl);
    sources = installation.sources;
    const rendered = sources.flatMap(readManifests);
    const shipped = [
      ...new Map(rendered.map(one => [formatObject(one), one])).values(),
    ];
    const live = new Map(
      kubectl.getAll(shipped).map(one => [formatObject(one), one]),
    );
    const { identities } = installation;
    const { problems, ...upgrade } = compareInstallation(shipped, live, [
      { ...identities, ...(account && { [ACCOUNT]: account }) },
      identities,
      {},
    ]);
    const { added, changed } = upgrade;
    if (added.length + changed.length === 0) return upgrade;
    if (problems.length > 0) return refuse(problems);
    // Release files have this label, which would be lost or wrong.
    const { version } = readContents();
    for (const object of changed)
      if (live.get(formatObject(object))?.metadata.labels?.[VERSION_LABEL])
        object.metadata.labels = {
          ...object.metadata.labels,
          [VERSION_LABEL]: version,
        };
    kubectl.apply([...added, ...changed], [...APPLY_FLAGS, '--dry-run=server']);
    return upgrade;
  } catch (error) {
    return refuse([getErrorMessage(error)]);
  }
}
