import { useEffect, useState } from 'react';
import {
  NavigationType,
  useNavigationType,
  useSearchParams,
} from 'react-router-dom';
import type { PipelineView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getDefaultTiming, type TimingForm } from '../schedules/timingForm';
import { newIdempotencyKey } from '../shared/idempotencyKey';
import {
  omitSecrets,
  omitSecretsFromKey,
  restoreSecrets,
  type WithoutSecrets,
} from './draftSecrets';
import { EMPTY_FORM, type LaunchForm } from './launchForm';
import { getFormParams } from './initialForm';

export type LaunchInput = {
  typed: LaunchForm;
  /** Undefined if the workload is launched once. */
  repeat?: TimingForm;
  /** The parameters that were emptied because the user chose another pipeline, or reloaded the page with a secret. */
  cleared?: LaunchForm['parameters'];
  /** The user has given up the approvers of the copied run or the schedule, which have no field. */
  usesPipelineRules?: boolean;
};
type StoredDraft = LaunchInput & { idempotencyKey: string };

const KEY_PREFIX = 'agent-workloads.launch ';
/** Part of the key in the browser's store, because another version of the page may have other fields. */
const FIELDS = Object.keys({ ...EMPTY_FORM, ...getDefaultTiming() }).join();

/** The user's input in the launch form. It survives a reload, except for typed secrets. A link with values starts a new form. */
export function useLaunchDraft(
  user: string,
  start: LaunchInput,
  pipeline: PipelineView | undefined,
): StoredDraft & { change(input: Partial<LaunchInput>): void; clear(): void } {
  const query = getFormParams(useSearchParams()[0]).toString();
  const isNewForm = useNavigationType() === NavigationType.Push && query !== '';
  const storageKey = omitSecretsFromKey(
    `${KEY_PREFIX}${user}?${query}#${FIELDS}`,
  );
  const { parameters } = start.typed;
  const [draft, setDraft] = useState<StoredDraft>(() => {
    const stored = isNewForm ? undefined : read(storageKey);
    return stored
      ? restoreSecrets(stored, parameters)
      : { ...start, idempotencyKey: newIdempotencyKey() };
  });
  const text = JSON.stringify(omitSecrets(draft, parameters, pipeline));
  useEffect(() => write(storageKey, text), [storageKey, text]);
  // Changed input is a different launch, so it needs a new idempotency key.
  const change = (input: Partial<LaunchInput>) =>
    setDraft({ ...draft, ...input, idempotencyKey: newIdempotencyKey() });
  return { ...draft, change, clear: () => write(storageKey, 'null') };
}

/** Browsers may refuse to store, e.g. in private windows. Then a reload loses the input. */
function read(storageKey: string): WithoutSecrets<StoredDraft> | undefined {
  try {
    return JSON.parse(sessionStorage.getItem(storageKey) ?? '') ?? undefined;
  } catch {
    return undefined;
  }
}

function write(storageKey: string, text: string): void {
  try {
    sessionStorage.setItem(storageKey, text);
  } catch {
    // Everything else works without it.
  }
}
