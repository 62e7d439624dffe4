import {
  type AgentWorkloadSpec,
  fillScheduledTime,
  isSecretValue,
  type ScheduledRun,
  toSearchText,
  withoutTerminalCodes,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { toText } from '../argo/nodes/valueSources';
import { createSecretMask } from '../run/masking/createSecretMask';
import { maskAssignments } from '../run/masking/maskAssignments';
import { listRunSecrets } from '../run/masking/runSecrets';
import type { RunKind } from '../run/runKind';
import {
  omitSuppliedParameters,
  type RunParameter,
} from '../run/runParameters';

const MAX_VALUE_LENGTH = 200;
/** Bounds the memory of a run. */
const MAX_VALUES = 256;

interface Source extends ScheduledRun {
  kind: Pick<RunKind, 'usesConnection'>;
  spec: AgentWorkloadSpec;
  /** With the defaults. Undefined if they aren't known. */
  parameters?: readonly RunParameter[];
  /** The values of its steps and outputs, whose names can show that a parameter is a secret. */
  listOtherValues?(): readonly RunParameter[];
}

export interface SearchValues {
  /** One on each line. */
  values: string;
  /** Each as `toSearchPair` writes it. */
  pairs: string;
}

/** It has both of its ends, so `shard=1` finds neither `shard=10` nor `max-shard=1`. A value's first words are enough. */
export function toSearchPair(pair: { name: string; value: string }): string {
  return `\n${toSearchText(`${pair.name}=${pair.value.trim()}`)} `;
}

/**
 * The parameters of a run as a search compares them. A value that would be masked even in part is
 * left out, because the number of results would give it away letter by letter. `secrets` are the backend's own.
 */
export function toSearchValues(
  { kind, spec, parameters, listOtherValues, ...run }: Source,
  secrets: readonly string[],
): SearchValues {
  const chosen = Object.entries(spec.orchestration.parameters ?? {}).map(
    ([name, value]) => ({ name, value }),
  );
  // The other parameters of an agent's run are its environment's settings.
  const values: readonly RunParameter[] = kind.usesConnection
    ? (parameters ?? chosen)
    : omitSuppliedParameters(chosen);
  if (values.length === 0) return { values: '', pairs: '' };
  const mask = createSecretMask([
    ...secrets,
    ...listRunSecrets([...chosen, ...values, ...(listOtherValues?.() ?? [])]),
  ]);
  const hasSecret = (text: string) => {
    // The masks work on bytes.
    const bytes = Buffer.from(text).toString('latin1');
    return (
      text.includes('PRIVATE KEY-----') ||
      maskAssignments(mask(bytes)) !== bytes
    );
  };
  const found = values.flatMap(({ name, value, source }) => {
    const text = source ? undefined : toText(value);
    if (!text || text.length > MAX_VALUE_LENGTH || isSecretValue(name, text))
      return [];
    const shown = withoutTerminalCodes(text);
    return hasSecret(shown)
      ? []
      : { name, value: fillScheduledTime(shown, run) };
  });
  const limit = (texts: string[]) => [...new Set(texts)].slice(0, MAX_VALUES);
  return {
    values: limit(found.map(({ value }) => toSearchText(value))).join('\n'),
    pairs: limit(found.map(toSearchPair)).join(''),
  };
}
