import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatStepNames } from '../formatStepNames';
import { formatNodeTitle } from '../argo/nodes/formatNodeTitle';
import { listStepFailures, type StepFailure } from './listStepFailures';
import type { Run } from './Run';

/** Items can be whole objects. A longer list would fill a phone's screen, and the page below it names them too. */
const MAX_NAMES_LENGTH = 200;

type FailedRun = Pick<Run, 'name' | 'graph' | 'endedBy'>;

/** Says which steps ended a run, and counts its other failures. Undefined if no step ended it. */
export function describeEndingSteps(run: FailedRun): string | undefined {
  const [lastId] = run.endedBy;
  const last = run.graph.find(({ id }) => id === lastId);
  if (!last) return undefined;
  const formatName = createNameFormatter(run);
  const failures = listStepFailures(run.graph, run.endedBy);
  const ending = failures.filter(({ effect }) => effect === 'EndedRun');
  const others = ending
    .flatMap(({ loop, nodeIds }) => (loop ? [] : nodeIds))
    .filter(id => id !== lastId);
  const tolerated = failures.flatMap(({ effect, nodeIds }) =>
    effect === 'Tolerated' ? nodeIds : [],
  ).length;
  const sentences = [
    ...ending.flatMap(failure => describeLoop(failure, formatName, lastId)),
    others.length > 0 &&
      `${others.length === 1 ? 'Step' : 'Steps'} ${formatStepNames(
        others.map(formatName),
      )} also failed`,
    tolerated > 0 &&
      `${tolerated} other ${
        tolerated === 1 ? 'step' : 'steps'
      } failed without ending the run`,
  ];
  return joinSentences([
    `Step ${formatName(last.id)}: ${last.message ?? last.phase}`,
    ...sentences,
  ]);
}

/** Names the failed steps of a run that completed anyway. Undefined if it has none. */
export function describeToleratedSteps(run: FailedRun): string | undefined {
  const tolerated = listStepFailures(run.graph, []).filter(
    ({ effect }) => effect === 'Tolerated',
  );
  if (tolerated.length === 0) return undefined;
  const formatName = createNameFormatter(run);
  const steps = tolerated.flatMap(({ loop, nodeIds }) => (loop ? [] : nodeIds));
  return joinSentences([
    ...tolerated.flatMap(failure => describeLoop(failure, formatName)),
    steps.length > 0 &&
      `${steps.length === 1 ? 'Step' : 'Steps'} ${formatStepNames(
        steps.map(formatName),
      )} failed without ending the run`,
  ]);
}

function describeLoop(
  { loop, nodeIds }: StepFailure,
  formatName: (id: string) => string,
  /** A step that the message has named already. */
  namedId?: string,
): string[] {
  if (!loop) return [];
  const count = `In ${loop.name}, ${nodeIds.length} of ${loop.total} failed`;
  const names = formatStepNames(nodeIds.map(formatName));
  const isNamed = nodeIds.every(id => id === namedId);
  return [
    isNamed || names.length > MAX_NAMES_LENGTH ? count : `${count}: ${names}`,
  ];
}

/** Steps that share a name get their groups. An entrypoint that is a single step is named after its template. */
function createNameFormatter(run: FailedRun): (id: string) => string {
  const steps = new Map<string, NodeView>();
  const counts = new Map<string, number>();
  for (const step of run.graph) {
    steps.set(step.id, step);
    counts.set(step.displayName, (counts.get(step.displayName) ?? 0) + 1);
  }
  return id => {
    const { name = id, displayName = id, templateName } = steps.get(id) ?? {};
    if (name === run.name) return templateName ?? displayName;
    if (counts.get(displayName) === 1) return displayName;
    // The mask would miss a secret in an item that is cut.
    return formatNodeTitle(run.name, name, Infinity) ?? displayName;
  };
}

function joinSentences(sentences: ReadonlyArray<string | false>): string {
  return sentences
    .flatMap(text => text || [])
    .reduce((text, next) => `${text.replace(/\.$/, '')}. ${next}`);
}
