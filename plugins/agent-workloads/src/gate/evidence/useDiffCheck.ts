import { useCallback, useState } from 'react';
import { MAX_PREVIOUS_DIFF_BYTES } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type Artifact,
  getArtifactKey,
  getArtifactTitle,
  isDiff,
  groupDocuments,
} from '../../files/artifacts';
import { useText } from '../../shared/hooks/useText';

/** Undefined while it loads. */
type DiffState = 'shown' | 'tooLarge' | 'failed' | undefined;
export type OnDiffState = (key: string, state: DiffState) => void;

/** Nobody may approve a diff that the page doesn't show whole. `problems` has the reasons. */
export function useDiffCheck(
  /** Undefined if the list didn't load. */
  artifacts: readonly Artifact[] | undefined,
  /** A run with a target is likely to have a diff, so an incomplete list of files isn't enough. */
  hasTarget: boolean,
): {
  isLoading: boolean;
  /** Too large for the agent to get it after Send back. */
  isLarge: boolean;
  problems: string[];
  onState: OnDiffState;
} {
  const t = useText();
  const [states, setStates] = useState<Record<string, DiffState>>({});
  const onState: OnDiffState = useCallback(
    (key, state) => setStates(before => ({ ...before, [key]: state })),
    [],
  );
  const diffs = groupDocuments(artifacts ?? []).evidence.filter(isDiff);
  const problems: string[] = diffs.flatMap(diff => {
    const state = states[getArtifactKey(diff)];
    return state && state !== 'shown'
      ? t(`gate.decide.diff.${state}`, { name: getArtifactTitle(diff) })
      : [];
  });
  const isListed = artifacts?.every(({ file, problem }) => file || !problem);
  if (hasTarget && !isListed) problems.push(t('gate.decide.diff.unlisted'));
  const isLoading = diffs.some(diff => !states[getArtifactKey(diff)]);
  const isLarge = diffs.some(
    ({ bytes = 0 }) => bytes > MAX_PREVIOUS_DIFF_BYTES,
  );
  return { isLoading, isLarge, problems, onState };
}
