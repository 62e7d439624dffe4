import type { WorkloadGate } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { sha256Hex } from '../digest';
import { listGroupsAround, type RunTrace } from '../run/runTrace';

// A trait is a short digest of a gate's step, of one of its approval rules, or of one of its values. Nothing says which
// parameter names the stage, so the runs to show are chosen such that each combination of shared traits is
// represented.

const STEP = 's';
const RULE = 'r';
const VALUE = 'v';
const MAX_VALUES = 100;
const DIGEST_LENGTH = 8;

/** Empty if the run doesn't have the gate. */
export function listGateTraits(
  { workflowName, trace }: { workflowName: string; trace?: RunTrace },
  { nodeId, terms }: Pick<WorkloadGate, 'nodeId' | 'terms'>,
): string[] {
  const gate = trace?.steps.find(({ id }) => id === nodeId);
  if (!trace || !gate) return [];
  const outermostFirst = [
    trace.parameters,
    ...listGroupsAround(trace, nodeId)
      .map(({ inputs }) => inputs)
      .reverse(),
    gate.inputs,
  ].flatMap(values => values?.items ?? []);
  const values = new Map(outermostFirst.map(each => [each.name, each.value]));
  // Without rows, tries and the items of loops, which differ between runs.
  const step = gate.name
    .slice(workflowName.length)
    .replace(/\([^()]*\)|\[\d+\]/g, '');
  return [
    toTrait(STEP, step),
    ...(terms.rules ?? []).map(({ name }) => toTrait(RULE, name)),
    ...[...values]
      .slice(-MAX_VALUES)
      .map(entry => toTrait(VALUE, JSON.stringify(entry))),
  ];
}

function toTrait(kind: string, text: string): string {
  return kind + sha256Hex(text).slice(0, DIGEST_LENGTH);
}

/** True if a gate with these traits may be at one of the same steps. One without traits can be anywhere. */
export function mayBeSameStep(
  own: ReadonlySet<string>,
  traits: readonly string[],
): boolean {
  return (
    traits.length === 0 ||
    traits.some(trait => trait.startsWith(STEP) && own.has(trait))
  );
}

/**
 * Chooses the runs under the same approval rules, then those that resemble the gate in a new way, then the most similar.
 * Of equal ones, the first wins.
 */
export function selectSimilar<T extends { traits: readonly string[] }>(
  own: ReadonlySet<string>,
  runs: readonly T[],
  count: number,
): T[] {
  const unseen = new Set(own);
  const pool = runs.map(run => {
    const shared = listShared(own, run);
    const rules = shared.filter(isRule).length;
    return { run, shared, rules, combination: shared.join() };
  });
  const combinations = new Set<string>();
  const chosen: T[] = [];
  while (chosen.length < count && pool.length > 0) {
    const best = pool
      .map((each, index) => ({
        ...each,
        index,
        isRepeat: Number(combinations.has(each.combination)),
        novel: each.shared.filter(trait => unseen.has(trait)).length,
      }))
      .reduce((a, b) =>
        (b.rules - a.rules ||
          b.novel - a.novel ||
          a.isRepeat - b.isRepeat ||
          b.shared.length - a.shared.length) > 0
          ? b
          : a,
      );
    pool.splice(best.index, 1);
    best.shared.forEach(trait => unseen.delete(trait));
    combinations.add(best.combination);
    chosen.push(best.run);
  }
  return chosen;
}

/** True if a run that is left out may resemble the gate in a way that none of the shown ones does. */
export function mayHideSimilar(
  own: ReadonlySet<string>,
  shown: ReadonlyArray<{ traits: readonly string[] }>,
  leftOut: ReadonlyArray<{ traits: readonly string[] }>,
): boolean {
  const seen = shown.map(run => listShared(own, run));
  const combinations = new Set(seen.map(shared => shared.join()));
  // Once a run under one of the gate's rules is shown, those under none of them don't matter.
  const isRuleShown = seen.some(shared => shared.some(isRule));
  return leftOut.some(run => {
    const shared = listShared(own, run);
    if (run.traits.length === 0) return true;
    if (isRuleShown && !shared.some(isRule)) return false;
    return !combinations.has(shared.join());
  });
}

function listShared(
  own: ReadonlySet<string>,
  { traits }: { traits: readonly string[] },
): string[] {
  return [...new Set(traits)].filter(trait => own.has(trait)).sort();
}

function isRule(trait: string): boolean {
  return trait.startsWith(RULE);
}
