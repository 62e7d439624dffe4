import { useState } from 'react';
import type { QueryKey } from '@tanstack/react-query';
import type {
  AgentWorkloadsApi,
  RequestOptions,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useDebouncedValue } from './useDebouncedValue';
import { useServerQuery } from './useServerQuery';
import { useLastValue } from './useStableValue';

/** How many options a picker loads at once. */
export const MAX_OPTIONS = 50;
/** The API's limit. */
const MAX_TEXT_LENGTH = 200;
const TYPING_PAUSE_MS = 200;

/** The first options of a picker, or of a search. */
export type OptionPage<T> = { items: readonly T[]; hasMore: boolean };

export type OptionSearch<T> = OptionPage<T> & {
  /** What the user has typed. */
  text: string;
  isLoading: boolean;
  error?: Error;
  setText(text: string): void;
};

/**
 * Searches on the server, unless the first page has all options. Until the answer arrives, it returns the previous
 * options, so the picker must filter them by `text` too.
 */
export function useOptionSearch<T>(
  key: QueryKey,
  first: OptionPage<T>,
  search: (
    api: AgentWorkloadsApi,
    text: string,
    options: RequestOptions,
  ) => Promise<OptionPage<T>>,
): OptionSearch<T> {
  const [typed, setText] = useState('');
  const text = typed.trim().slice(0, MAX_TEXT_LENGTH);
  const settled = useDebouncedValue(text, TYPING_PAUSE_MS);
  const isNeeded = first.hasMore && text !== '';
  const { data, error } = useServerQuery(
    [...key, settled],
    (api, options) => search(api, settled, options),
    { enabled: first.hasMore && settled !== '' },
  );
  const found = useLastValue(data);
  if (!isNeeded) return { ...first, text, isLoading: false, setText };
  const isLoading = settled !== text || (!data && !error);
  return {
    ...(found ?? first),
    text,
    isLoading,
    ...(error && { error }),
    setText,
  };
}
