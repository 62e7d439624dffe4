import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  buildStepGraph,
  MAX_EDGES,
  type StepGraphOptions,
} from './buildStepGraph';
import { withoutTries } from '../argo/nodes/tries';
import { getGateName } from './getGateName';

/** Limits the work for a run whose groups have very many edges. */
const MAX_VISITS = 500_000;

interface Options extends StepGraphOptions {
  workflowName: string;
  /** In an environment, an exit handler doesn't count as a step after an approval. */
  linksExitHandler: boolean;
}

const isInside = (name: string, group: string) =>
  name.startsWith(group) && /^[.([]?$/.test(name.charAt(group.length));

/**
 * Corrects the planned graph where Argo's nodes differ from the plan: in loops over groups, recursion, retried groups
 * and gates, templates that a parameter chooses, and exit handlers.
 */
export function correctStepGraph(
  planned: NodeView[],
  options: Options,
): NodeView[] {
  const { nodes, plan, workflowName } = options;
  const steps = new Map(plan.map(step => [workflowName + step.path, step]));
  const started = new Map(
    Object.values(nodes).map(node => [withoutTries(node.name), node]),
  );
  const hasEntered = (path: string) =>
    (started.get(workflowName + path)?.type ?? 'Skipped') !== 'Skipped';
  const loops = new Set([...started.keys()].map(name => name.split('(')[0]));
  const isPhantom = ({ id, name, type }: NodeView) => {
    if (nodes[id])
      return (
        nodes[id].type === 'Retry' && ['DAG', 'Steps', 'Suspend'].includes(type)
      );
    const { recursion, groups = [] } = steps.get(name) ?? {};
    return (
      loops.has(name) ||
      (recursion !== undefined && !hasEntered(recursion)) ||
      groups.some(path => {
        // In a retried group, the skipped group has its own view.
        const group = started.get(workflowName + path);
        return group?.type === 'Skipped' && group.name !== workflowName + path;
      })
    );
  };
  const phantoms = new Set(planned.filter(isPhantom));
  const isPlanned = ({ name }: NodeView) =>
    steps.has(name.replace(/\([^()]*\)$/, ''));
  if (phantoms.size === 0 && planned.every(isPlanned)) return planned;

  const views = planned.flatMap(view =>
    phantoms.has(view) ? listGateTries(view, options) : view,
  );
  if (nodes[workflowName]?.type === 'Retry')
    sortByPlan(views, [...steps.keys()]);
  const edges = followArgoEdges(views, options);
  addPlannedEdges(edges, { planned, views }, options);
  if (options.linksExitHandler) linkExitHandler(edges, views, workflowName);
  return views.map(view => ({ ...view, children: [...edges.from(view.id)] }));
}

/** Under a retried entrypoint, no node has its planned name, so the steps would be in the order of their IDs. */
function sortByPlan(views: NodeView[], names: readonly string[]): void {
  const positions = new Map(names.map((name, index) => [name, index]));
  const getPosition = ({ name }: NodeView) =>
    positions.get(withoutTries(name).replace(/\(.*/s, '')) ?? names.length;
  views.sort((a, b) => getPosition(a) - getPosition(b));
}

class Edges {
  readonly #children = new Map<string, Set<string>>();
  #remaining = MAX_EDGES;

  from(id: string): Set<string> {
    return this.#children.get(id) ?? new Set();
  }

  add(sources: readonly string[], targets: readonly string[]): void {
    for (const source of sources)
      for (const target of targets) {
        if (this.#remaining-- <= 0) return;
        if (source !== target)
          this.#children.set(source, this.from(source).add(target));
      }
  }

  /** Those of the steps that none of the others follows. */
  listLast(ids: readonly string[]): string[] {
    const all = new Set(ids);
    return ids.filter(id => ![...this.from(id)].some(next => all.has(next)));
  }
}

/** Each try of a suspend step is a gate of its own. */
function listGateTries(
  { type, tries = [] }: NodeView,
  { nodes, workflowName }: Options,
): NodeView[] {
  if (type !== 'Suspend') return [];
  const own = tries.flatMap(({ id }) => nodes[id] ?? []);
  return buildStepGraph({
    workflowName,
    nodes: Object.fromEntries(own.map(node => [node.id, node])),
    plan: [],
  }).map(view => ({ ...view, displayName: getGateName(view) }));
}

function followArgoEdges(
  views: readonly NodeView[],
  { nodes }: Options,
): Edges {
  const edges = new Edges();
  const shown = new Set(views.map(({ id }) => id));
  let visits = 0;
  for (const { id } of views) {
    const reached = new Set(nodes[id]?.children);
    for (const next of reached) {
      const children = shown.has(next) ? [] : (nodes[next]?.children ?? []);
      visits += 1 + children.length;
      if (visits > MAX_VISITS) return edges;
      if (shown.has(next)) edges.add([id], [next]);
      children.forEach(child => reached.add(child));
    }
  }
  return edges;
}

/** Argo has no edges for the steps that haven't started. */
function addPlannedEdges(
  edges: Edges,
  { planned, views }: Record<'planned' | 'views', readonly NodeView[]>,
  { nodes }: Options,
): void {
  const shown = new Map(views.map(({ id, name }) => [id, withoutTries(name)]));
  const parents = new Map(
    planned.map(({ id }): [string, NodeView[]] => [id, []]),
  );
  for (const view of planned)
    for (const child of view.children) parents.get(child)?.push(view);
  let visits = 0;
  const listStandIns = ({ id, name }: NodeView): string[] => {
    if (shown.has(id)) return [id];
    visits += shown.size;
    return [...shown].flatMap(([other, path]) =>
      isInside(path, name) ? other : [],
    );
  };
  for (const view of views.filter(({ id }) => !nodes[id])) {
    edges.add(
      [view.id],
      view.children.filter(id => nodes[id] && shown.has(id)),
    );
    const sources: string[][] = [];
    const before = new Set(parents.get(view.id));
    for (const parent of before) {
      if (visits > MAX_VISITS) break;
      const standIns = listStandIns(parent);
      sources.push(standIns);
      if (standIns.length === 0)
        parents.get(parent.id)?.forEach(other => before.add(other));
    }
    edges.add(edges.listLast(sources.flat()), [view.id]);
  }
}

/** Argo gives the exit handler of a run no parent. */
function linkExitHandler(
  edges: Edges,
  views: readonly NodeView[],
  workflowName: string,
): void {
  const handler = new Set(
    views
      .filter(({ name }) => isInside(name, `${workflowName}.onExit`))
      .map(({ id }) => id),
  );
  const followers = new Set(views.flatMap(({ id }) => [...edges.from(id)]));
  edges.add(
    edges.listLast(views.map(({ id }) => id).filter(id => !handler.has(id))),
    [...handler].filter(id => !followers.has(id)),
  );
}
