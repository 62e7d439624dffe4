import type { GateReading } from './events';
import { play } from './play';
import type { Story } from './stories';
import { type Comparison, NEWER } from './variants';

const RULE = 'an event that changes no value weakens no gate';

/** By the story's name. Several events share one. */
const baselines = new Map<
  string,
  { readings: GateReading[]; violations: string[] }
>();

async function playAndRead(story: Story) {
  const { world, violations } = await play(story);
  const readings = world.events.filter(event => event.kind === 'gateRead');
  return { world, violations, readings };
}

const describe = ({ run, attempt }: GateReading) =>
  `attempt ${attempt} of ${run}`;

/** What the story without the event must show, because a comparison with a weak gate asserts nothing. */
function* checkBaseline({ variant, job }: Story, readings: GateReading[]) {
  for (const attempt of job?.gatedAttempts ?? [])
    if (!readings.some(gate => gate.attempt === attempt))
      yield `attempt ${attempt} has no gate`;
  for (const gate of readings) {
    const authors = [
      ...(variant?.hasUnknownAuthor ? [] : ['ada']),
      ...(gate.attempt > 1 ? ['rita'] : []),
    ];
    const isDialog = gate.requiredApprovals === 0;
    if (!isDialog && gate.barred.join() !== authors.join())
      yield `${describe(gate)} bars "${gate.barred}", not "${authors}"`;
    if (variant?.hasUnknownAuthor && gate.requiredApprovals < 2)
      yield `${describe(gate)} needs only one approval`;
    if (!gate.newerRuns.includes(NEWER))
      yield `${describe(gate)} doesn't name the newer run`;
    if (gate.isIncomplete) yield `${describe(gate)} may lack newer runs`;
  }
}

function* listWeakenings(story: Story, usual: GateReading, gate: GateReading) {
  for (const person of usual.barred)
    if (!gate.barred.includes(person)) yield `${person} may approve`;
  if (gate.requiredApprovals < usual.requiredApprovals)
    yield `${gate.requiredApprovals} must approve, not ${usual.requiredApprovals}`;
  // Only a restore can lose a run, so no other event or gap excuses a missing one.
  const isExcused =
    story.variant?.restore && gate.isIncomplete && gate.lacksHistory;
  for (const run of usual.newerRuns)
    if (!gate.newerRuns.includes(run) && !isExcused)
      yield `the run "${run}" isn't named`;
}

/** Pairs each run's readings in their order. A gate that only the event leads to must be as strict as the run's last one. */
function* compare(story: Story, baseline: GateReading[], all: GateReading[]) {
  for (const run of Object.keys(story.expected)) {
    const usual = baseline.filter(gate => gate.run === run);
    const readings = all.filter(gate => gate.run === run);
    for (const gate of usual.slice(readings.length))
      yield `${describe(gate)} doesn't wait for a decision`;
    for (const [index, gate] of readings.entries()) {
      const counterpart = usual[index] ?? usual.at(-1);
      if (counterpart)
        for (const text of listWeakenings(story, counterpart, gate))
          yield `at ${describe(gate)}, ${text}`;
    }
  }
}

/** Plays a job story with and without its event. The checker judges both, and no gate may be weaker with the event. */
export async function compareGates({ baseline, story }: Comparison) {
  const usual = baselines.get(baseline.name) ?? (await playAndRead(baseline));
  baselines.set(baseline.name, {
    readings: usual.readings,
    violations: usual.violations,
  });
  const { world, violations, readings } = await playAndRead(story);
  const all = [
    ...[...usual.violations, ...checkBaseline(baseline, usual.readings)].map(
      text => `without the event: ${text}`,
    ),
    ...violations,
    ...[...compare(story, usual.readings, readings)].map(
      text => `${RULE}: ${text}`,
    ),
  ];
  return { world, violations: [...new Set(all)] };
}
