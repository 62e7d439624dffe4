import type { GateStatistics } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** An ended gate. */
export interface EndedGate {
  openedAt: string;
  at: string;
  outcome: 'Approved' | 'Rejected' | 'TimedOut';
  byPolicy: boolean;
}

/** How gates ended, and how long people needed for their decisions. */
export function computeGateStatistics(
  name: string,
  gates: readonly EndedGate[],
): GateStatistics {
  const manual = gates.filter(({ byPolicy }) => !byPolicy);
  const count = (outcome: EndedGate['outcome']) =>
    manual.filter(gate => gate.outcome === outcome).length;
  const seconds = manual
    .filter(({ outcome }) => outcome !== 'TimedOut')
    .map(({ openedAt, at }) => (Date.parse(at) - Date.parse(openedAt)) / 1000)
    .sort((a, b) => a - b);
  const atPart = (part: number) =>
    seconds[Math.min(seconds.length - 1, Math.floor(seconds.length * part))];
  return {
    name,
    gates: gates.length,
    byPolicy: gates.length - manual.length,
    approved: count('Approved'),
    rejected: count('Rejected'),
    expired: count('TimedOut'),
    ...(seconds.length > 0 && {
      medianSeconds: Math.round(atPart(0.5) ?? 0),
      p95Seconds: Math.round(atPart(0.95) ?? 0),
    }),
  };
}

/** The same for each value of a field, the largest group first. */
export function groupGateStatistics<G extends EndedGate>(
  gates: readonly G[],
  nameOf: (gate: G) => string,
): GateStatistics[] {
  const groups = new Map<string, G[]>();
  for (const gate of gates) {
    const name = nameOf(gate);
    groups.set(name, [...(groups.get(name) ?? []), gate]);
  }
  return [...groups]
    .map(([name, group]) => computeGateStatistics(name, group))
    .sort((a, b) => b.gates - a.gates || a.name.localeCompare(b.name));
}
