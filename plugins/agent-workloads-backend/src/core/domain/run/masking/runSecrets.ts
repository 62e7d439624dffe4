import {
  isReadableName,
  isSecretValue,
  type NodeView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { Run } from '../Run';
import type { RunParameter } from '../runParameters';
import { createSecretMask } from './createSecretMask';
import { listItemFields, maskLoopItems } from './loopItems';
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
  const secrets = values
    // Argo keeps an unquoted number as it is written.
    .map(({ name, value }) => ({ name, text: String(value ?? '') }))
    .filter(({ name, text }) => isSecretValue(name, text));
  // A gate's message quotes its answers like this, and `maskAssignments` stops at the first space.
  const phrases = secrets
    .filter(({ text }) => /^.{0,256}\S\s+\S.{0,256}$/s.test(text))
    .map(({ name, text }) => `${name}=${text.replace(/\s+/g, ' ')}`.trim());
  const lines = secrets
    .flatMap(({ text }) => text.split('\n').map(line => line.trim()))
    // Argo takes the parentheses out of an item before it names a step after it.
    .flatMap(line => [line, line.replace(/[()]/g, '')]);
  let remaining = MAX_TOTAL_LENGTH;
  return [...new Set(lines)]
    .filter(line => SEARCHABLE.test(line))
    .filter(
      line => line.length >= MIN_PASSPHRASE_LENGTH || !isReadableName(line),
    )
    .concat(phrases)
    .filter(line => (remaining -= line.length) >= 0)
    .sort((a, b) => b.length - a.length);
}

/** The outputs of a gate are the approvers' answers. */
export function listStepValues(steps: readonly NodeView[]): RunParameter[] {
  return steps.flatMap(({ displayName, inputs = [], outputs = [] }) => [
    ...listItemFields(displayName),
    ...inputs,
    ...outputs,
  ]);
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
  const mask = (text: string, name = '') =>
    isSecretValue(name, text)
      ? '***'
      : maskAssignments(
          maskFormats(
            secrets.reduce(
              (rest, secret) => rest.replaceAll(secret, '***'),
              text,
            ),
          ),
        );
  return text => mask(maskLoopItems(text, mask));
}
