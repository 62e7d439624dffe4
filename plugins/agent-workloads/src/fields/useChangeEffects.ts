import { useRef } from 'react';
import type { PipelineChangePreview } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useServerQuery } from '../shared/hooks/useServerQuery';
import { type Text, useText } from '../shared/hooks/useText';
import type { LinkedValues } from './fieldProps';
import type { Answers } from './listChanges';

/** The sentences become part of the draft in the URL. */
const MAX_TITLE_LENGTH = 60;

export interface ChangeEffects {
  /** Undefined before the first response. */
  effects?: string[];
  /** True while `effects` may not match the answers. */
  isChecking: boolean;
}

/** Asks the backend which runs and schedules the answers affect. Does nothing without a pipeline. */
export function useChangeEffects(
  { cluster = '', namespace = '', pipeline: name = '' }: LinkedValues,
  { parameters, mode, approvers, requiredApprovals }: Answers,
): ChangeEffects {
  const t = useText();
  const ref = { cluster, namespace, name };
  const answers = { parameters, mode, approvers, requiredApprovals };
  const { data, error } = useServerQuery(
    ['pipelineChange', ref, answers],
    (api, options) => api.previewPipelineChange(ref, { answers }, options),
    { enabled: name !== '', poll: true },
  );
  // Keeps the list from flickering while the user types.
  const last = useRef(data);
  last.current = name ? (data ?? last.current) : undefined;
  if (error) {
    const reason = error.message;
    return {
      effects: [t('fields.changes.effects.failed', { reason })],
      isChecking: false,
    };
  }
  return {
    effects: last.current && formatEffects(t, last.current),
    // Only the effects on schedules depend on the answers.
    isChecking: name !== '' && !data && last.current?.hasSchedules !== false,
  };
}

function formatEffects(
  t: Text,
  { runs, schedules }: PipelineChangePreview,
): string[] {
  return [
    ...schedules.items.map(
      ({ problem, ...schedule }) =>
        problem !== undefined &&
        t('fields.changes.effects.broken', {
          title: formatTitle(schedule),
          problem,
        }),
    ),
    runs.items.length > 0 &&
      t('fields.changes.effects.runs', {
        names: runs.items.map(formatTitle).join(', '),
      }),
    runs.hasMore && t('fields.changes.effects.moreRuns'),
    ...schedules.items.flatMap(schedule => {
      const {
        newDefaults = [],
        keptParameters = [],
        keepsApproval = false,
      } = schedule;
      const title = formatTitle(schedule);
      return [
        newDefaults.length > 0 &&
          t('fields.changes.effects.newDefaults', {
            title,
            names: newDefaults.join(', '),
          }),
        keptParameters.length > 0 &&
          t('fields.changes.effects.keptParameters', {
            title,
            names: keptParameters.join(', '),
          }),
        keepsApproval && t('fields.changes.effects.keptApproval', { title }),
      ];
    }),
    schedules.hasMore && t('fields.changes.effects.moreSchedules'),
  ].filter(text => text !== false);
}

function formatTitle({
  name,
  objective,
}: {
  name: string;
  objective: string;
}): string {
  const letters = Array.from(objective || name);
  const end = letters.length > MAX_TITLE_LENGTH ? '…' : '';
  return `“${letters.slice(0, MAX_TITLE_LENGTH).join('')}${end}”`;
}
