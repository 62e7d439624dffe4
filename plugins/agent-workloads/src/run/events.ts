import type { RunEvent } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** An event with a key that stays the same when newer events come. */
export type KeyedEvent = RunEvent & { key: string };

/** Separates the warnings from the other events. Keeps their order. */
export function splitEvents(events: readonly RunEvent[]): {
  warnings: KeyedEvent[];
  others: KeyedEvent[];
} {
  const counts = new Map<string, number>();
  // Events have no id, and some are equal. So count from the oldest.
  const keyed = [...events].reverse().map(event => {
    const { about, message, original } = event;
    const fingerprint = [about.kind, about.name, original ?? message].join('/');
    const count = (counts.get(fingerprint) ?? 0) + 1;
    counts.set(fingerprint, count);
    return { ...event, key: `${fingerprint}/${count}` };
  });
  keyed.reverse();
  return {
    warnings: keyed.filter(({ severity }) => severity === 'Warning'),
    others: keyed.filter(({ severity }) => severity !== 'Warning'),
  };
}
