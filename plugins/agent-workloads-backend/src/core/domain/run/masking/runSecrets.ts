import {
  isReadableName,
  isSecretValue,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Run } from '../Run';
import type { RunParameter } from '../runParameters';
import { createSecretMask } from './createSecretMask';
import { maskAssignments } from './maskAssignments';

/** Shorter texts occur by chance, and one with spaces could be a line of a plan. */
const SEARCHABLE = /^[^\s\p{Cs}]{8,4096}$/u;
const MIN_PASSPHRASE_LENGTH = 16;
/** They all become one regular expression. */
const MAX_TOTAL_LENGTH = 32_768;

/**
 * The secrets to mask wherever a run passes them on. Short words are left out, because the password `production` would
 * otherwise hide where the run deploys.
 */
export function listRunSecrets(values: readonly RunParameter[]): string[] {
  const lines = values
    // Argo keeps an unquoted number as it is written.
    .map(({ name, value }) => ({ name, text: String(value ?? '') }))
    .filter(({ name, text }) => isSecretValue(name, text))
    .flatMap(({ text }) => text.split('\n').map(line => line.trim()))
    // Argo takes the parentheses out of an item before it names a step after it.
    .flatMap(line => [line, line.replace(/[()]/g, '')]);
  let remaining = MAX_TOTAL_LENGTH;
  return [...new Set(lines)]
    .filter(line => SEARCHABLE.test(line))
    .filter(
      line => line.length >= MIN_PASSPHRASE_LENGTH || !isReadableName(line),
    )
    .filter(line => (remaining -= line.length) >= 0)
    .sort((a, b) => b.length - a.length);
}

/** Without the outputs of gates, which are the approvers' answers. */
export function listStepValues(steps: readonly NodeView[]): RunParameter[] {
  return steps.flatMap(({ type, inputs = [], outputs = [] }) =>
    type === 'Suspend' ? inputs : [...inputs, ...outputs],
  );
}

/** A status quotes what a failed step said. It is masked before it is stored, because lists and notifications repeat it. */
export function createStatusMask(
  run: Run | undefined,
): (text: string) => string {
  if (!run?.kind.usesConnection) return text => text;
  const secrets = listRunSecrets([
    ...(run.listParameters() ?? []),
    ...listStepValues(run.graph),
  ]);
  const maskFormats = createSecretMask([]);
  return text =>
    maskAssignments(
      maskFormats(
        secrets.reduce((rest, secret) => rest.replaceAll(secret, '***'), text),
      ),
    );
}
