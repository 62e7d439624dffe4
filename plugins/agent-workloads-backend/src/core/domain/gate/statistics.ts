import type { GateStatistics } from '@agent-workloads/backstage-plugin-agent-workloads-common';

export interface EndedGate {
  openedAt: string;
  at: string;
  outcome: 'Approved' | 'Answered' | 'Rejected' | 'TimedOut' | 'Bypassed';
  byPolicy: boolean;
}

/** How gates ended, and how long approvers took to decide. */
export function computeGateStatistics(
  name: string,
  gates: readonly EndedGate[],
): GateStatistics {
  const manual = gates.filter(({ byPolicy }) => !byPolicy);
  const count = (outcome: EndedGate['outcome']) =>
    manual.filter(gate => gate.outcome === outcome).length;
  const seconds = manual
    .filter(({ outcome }) => outcome !== 'TimedOut' && outcome !== 'Bypassed')
    .map(({ openedAt, at }) => (Date.parse(at) - Date.parse(openedAt)) / 1000)
    .sort((a, b) => a - b);
  const percentile = (fraction: number) =>
    seconds[
      Math.min(seconds.length - 1, Math.floor(seconds.length * fraction))
    ];
  return {
    name,
    gates: gates.length,
    byPolicy: gates.length - manual.length,
    approved: count('Approved'),
    ...(count('Answered') > 0 && { answered: count('Answered') }),
    rejected: count('Rejected'),
    expired: count('TimedOut'),
    ...(count('Bypassed') > 0 && { bypassed: count('Bypassed') }),
    ...(seconds.length > 0 && {
      medianSeconds: Math.round(percentile(0.5) ?? 0),
      p95Seconds: Math.round(percentile(0.95) ?? 0),
    }),
  };
}

/** Statistics grouped by name, the largest group first. */
export function groupGateStatistics<G extends EndedGate>(
  gates: readonly G[],
  getName: (gate: G) => string,
): GateStatistics[] {
  const groups = new Map<string, G[]>();
  for (const gate of gates) {
    const name = getName(gate);
    groups.set(name, [...(groups.get(name) ?? []), gate]);
  }
  return [...groups]
    .map(([name, group]) => computeGateStatistics(name, group))
    .sort((a, b) => b.gates - a.gates || a.name.localeCompare(b.name));
}
