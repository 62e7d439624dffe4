import type { RunAgainRequest } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { JOB_STORIES } from './jobStories';
import { VERSION } from './manifests';
import type { Story } from './stories';

/** The run that deploys another version, right after the story's runs were launched. */
export const NEWER = 'newer';

/** Something that changes no value of a run. */
interface NeutralEvent {
  /** Run again takes the place of Retry. This returns its changes. */
  runAgain?(run: string): RunAgainRequest['changes'];
  /** When the database goes back to a backup that lacks the newer run. */
  restore?: 'afterNewerRun' | 'afterRetry';
  /** After the newer run, an exact entry replaces the pattern that connects the namespace. */
  replacesPattern?: boolean;
}

export interface Variant extends NeutralEvent {
  /** The runs are created with kubectl instead of being launched. */
  hasUnknownAuthor: boolean;
}

export interface Comparison {
  /** STORY/same-values/EVENT */
  id: string;
  /** Without the event. Those with the same name are the same. */
  baseline: Story;
  story: Story;
}

const EVENTS: Record<string, NeutralEvent> = {
  'run-again': { runAgain: () => undefined },
  'new-title': { runAgain: run => ({ objective: `${run}: second try` }) },
  'written-default': {
    runAgain: () => ({ parameters: { [VERSION.name]: VERSION.value } }),
  },
  'early-restore': { restore: 'afterNewerRun' },
  'late-restore': { restore: 'afterRetry' },
  'exact-entry': { replacesPattern: true },
};

function listComparisons(
  original: Story,
  hasUnknownAuthor: boolean,
): Comparison[] {
  const { name, job } = original;
  const author = hasUnknownAuthor ? '-unknown-author' : '';
  return Object.entries(EVENTS).flatMap(([eventName, event]) => {
    // Without the rule, a new Workflow has no start gate, as at a new launch. The administrator decided that, not the event.
    if (event.runAgain && job?.losesStartRule) return [];
    const hasPattern = event.replacesPattern;
    const baseline = {
      ...original,
      name: `${name}${author}${hasPattern ? '-pattern' : ''}`,
      hasPattern,
      // Like every first attempt, it fails after its deploy has started.
      expected: { ...original.expected, [NEWER]: 'Failed' },
      variant: { hasUnknownAuthor },
    };
    const story = {
      ...baseline,
      variant: { ...event, hasUnknownAuthor },
      // Run again repeats the job's own gates, so only a rule gives it a start gate.
      ...(event.runAgain && {
        job: { ...job, gatedAttempts: job?.hasStartRule ? [1, 2] : [] },
      }),
    };
    return { id: `${name}/same-values/${eventName}${author}`, baseline, story };
  });
}

/** Each job story with each event. An unknown author only matters where a gate needs one approval. */
export const COMPARISONS: Comparison[] = JOB_STORIES.filter(
  // Apart from its stop, which would end a workload from kubectl, it has the gates of job-approved.
  story => !story.calls,
).flatMap(story => [
  ...listComparisons(story, false),
  ...(story.job?.hasStartRule ? listComparisons(story, true) : []),
]);
