import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatNames } from '../formatNames';
import { formatNodeTitle } from '../argo/nodes/formatNodeTitle';
import { formatBlockedStep } from '../argo/pods/findPodStartProblem';
import {
  formatExitHandler,
  isExitHandler,
  isExitHandlerStep,
} from './addStepTitles';
import { listStepFailures, type StepFailure } from './listStepFailures';
import {
  joinMessages,
  plain,
  quote,
  type RunMessage,
} from './masking/RunMessage';
import type { Run } from './Run';

/** Items can be whole objects. A longer list would fill a phone's screen, and the page below it names them too. */
const MAX_NAMES_LENGTH = 200;

/** A step's message that quotes nothing. */
const EXIT_CODE =
  /^Exit code (\d{1,3}(?: in container [-\w]+)?(?: \(tried \d+ times\))?)$/;

type FailedRun = Pick<Run, 'name' | 'graph' | 'endedBy'>;

/** The step that explains a run's failure: one that couldn't start, or else the last to fail. */
export function findEndingStep(run: FailedRun): NodeView | undefined {
  const { graph, endedBy } = run;
  return (
    graph.find(({ id, blocked }) => blocked && endedBy.includes(id)) ??
    graph.find(({ id }) => id === endedBy[0])
  );
}

/** Says which steps ended a run, and which others failed. Undefined if no step ended it. */
export function describeEndingSteps(run: FailedRun): RunMessage | undefined {
  const last = findEndingStep(run);
  if (!last) return undefined;
  const formatName = createNameFormatter(run);
  const failures = listStepFailures(run.graph, run.endedBy);
  const ending = failures.filter(({ effect }) => effect === 'EndedRun');
  const others = ending
    .flatMap(({ loop, nodeIds }) => (loop ? [] : nodeIds))
    .filter(id => id !== last.id);
  const tolerated = failures.flatMap(({ effect, nodeIds }) =>
    effect === 'Tolerated' ? nodeIds : [],
  );
  const toleratedNames = formatNames(tolerated.map(formatName));
  const first = ending.find(({ nodeIds }) => nodeIds.includes(last.id));
  const opening = first?.loop
    ? plain(
        `${first.loop.name}: ${first.nodeIds.length} of ${first.loop.total} failed`,
      )
    : describeStep(last, formatName(last.id));
  const rest = joinSentences([
    ...ending.map(failure => failure !== first && countFailedItems(failure)),
    others.length > 0 &&
      `${others.length === 1 ? 'Step' : 'Steps'} ${formatNames(
        others.map(formatName),
      )} also failed`,
    tolerated.length > 0 &&
      `${
        toleratedNames.length > MAX_NAMES_LENGTH
          ? `${tolerated.length} other ${
              tolerated.length === 1 ? 'step' : 'steps'
            }`
          : `${tolerated.length === 1 ? 'Step' : 'Steps'} ${toleratedNames}`
      } failed without ending the run`,
  ]);
  return joinMessages(opening, rest);
}

export function describeStep(step: NodeView, name: string): RunMessage {
  if (step.blocked)
    return quote(
      `Step ${name} couldn’t start`,
      'Value',
      formatBlockedStep(step.blocked),
    );
  if (!step.message) return plain(`${name} failed`);
  const [, code] = EXIT_CODE.exec(step.message) ?? [];
  if (code) return plain(`${name} failed with exit code ${code}`);
  return quote(`Step ${name}`, 'Log', step.message);
}

/** Names the failed steps of a run that completed anyway. Undefined if it has none. */
export function describeToleratedSteps(run: FailedRun): RunMessage | undefined {
  const tolerated = listStepFailures(run.graph, []).filter(
    ({ effect }) => effect === 'Tolerated',
  );
  if (tolerated.length === 0) return undefined;
  const formatName = createNameFormatter(run);
  const steps = tolerated.flatMap(({ loop, nodeIds }) => (loop ? [] : nodeIds));
  return joinSentences([
    ...tolerated.map(failure => describeLoop(failure, formatName)),
    steps.length > 0 &&
      `${steps.length === 1 ? 'Step' : 'Steps'} ${formatNames(
        steps.map(formatName),
      )} failed without ending the run`,
  ]);
}

function countFailedItems({ loop, nodeIds }: StepFailure): string | false {
  return (
    loop !== undefined &&
    `In ${loop.name}, ${nodeIds.length} of ${loop.total} failed`
  );
}

function describeLoop(
  failure: StepFailure,
  formatName: (id: string) => string,
): string | false {
  const count = countFailedItems(failure);
  if (!count) return false;
  const names = formatNames(failure.nodeIds.map(formatName));
  return names.length > MAX_NAMES_LENGTH ? count : `${count}: ${names}`;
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
    const step = steps.get(id);
    if (!step) return id;
    const { name, displayName, templateName } = step;
    if (isExitHandler(step)) return formatExitHandler(step);
    if (name === run.name) return templateName ?? displayName;
    if (counts.get(displayName) === 1)
      return isExitHandlerStep(step) ? formatExitHandler(step) : displayName;
    // The mask would miss a secret in an item that is cut.
    return formatNodeTitle(run.name, name, Infinity) ?? displayName;
  };
}

function joinSentences(
  sentences: ReadonlyArray<string | false>,
): RunMessage | undefined {
  const [first, ...others] = sentences.flatMap(text =>
    text ? plain(text) : [],
  );
  return first && joinMessages(first, ...others);
}
