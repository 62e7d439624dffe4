import { REQUEST_FILE_PLACEHOLDER } from '../argo/templateSyntax';
import { computeDigest } from '../digest';
import { isResourceParameter } from '../pipeline/preflightParameters';
import {
  omitSuppliedParameters,
  type RunParameter,
} from '../run/runParameters';
import type { RunSpec } from './spec';

const DIGEST_LENGTH = 12;

/** What an attempt runs with. */
export interface AttemptValues {
  spec: RunSpec;
  /** Including defaults. Undefined if they weren't recorded. */
  parameters?: readonly RunParameter[];
}

export interface ChangedValue {
  name: string;
  value?: string;
  previousValue?: string;
  /** True if the specs differ in it, and both attempts are known to have the parameter. */
  isChosen: boolean;
}

/** The parameters that people see of a run. If its defaults aren't known, only those in its spec. */
export function listShownParameters(
  { spec, parameters }: AttemptValues,
  isConnected: boolean,
): readonly RunParameter[] {
  const chosen = new Map(Object.entries(spec.orchestration.parameters ?? {}));
  const all: readonly RunParameter[] =
    parameters ?? [...chosen].map(([name, value]) => ({ name, value }));
  if (isConnected) return all;
  return omitSuppliedParameters(all)
    .filter(
      ({ name, value }) =>
        chosen.has(name) || (value !== undefined && !isResourceParameter(name)),
    )
    .map(({ name, value }) => ({
      name,
      value:
        value === REQUEST_FILE_PLACEHOLDER
          ? (chosen.get(name) ?? value)
          : value,
    }));
}

/** Compares the effective values of two attempts, so a default that is written out is no change. */
export function listChangedValues(
  earlier: AttemptValues,
  later: AttemptValues,
  isConnected: boolean,
): ChangedValue[] {
  const before = indexValues(earlier, isConnected);
  const after = indexValues(later, isConnected);
  const setBefore = indexValues({ spec: earlier.spec }, isConnected);
  const setAfter = indexValues({ spec: later.spec }, isConnected);
  return [...new Set([...after.keys(), ...before.keys()])]
    .filter(name => before.get(name) !== after.get(name))
    .map(name => ({
      name,
      value: after.get(name),
      previousValue: before.get(name),
      isChosen:
        setBefore.get(name) !== setAfter.get(name) &&
        before.has(name) &&
        after.has(name),
    }));
}

/**
 * Identifies the values of a spec without storing them: two specs have the same values if they share a digest. One digest
 * leaves out the defaults that are written out, and the other still fits after a default has changed.
 */
export function digestValues(
  spec: RunSpec,
  declared: ReadonlyArray<{ name: string; default?: string }> | undefined,
  isConnected: boolean,
): string[] {
  const { workflowTemplateRef, parameters = {} } = spec.orchestration;
  const defaults = new Map(declared?.map(each => [each.name, each.default]));
  // Removing a value for which the pipeline has no parameter any more is no choice.
  const written = [...indexValues({ spec }, isConnected)].filter(
    ([name]) => !declared || defaults.has(name) || !parameters?.[name],
  );
  const chosen = written.filter(
    ([name, value]) => value !== defaults.get(name),
  );
  const digests = [written, chosen].map(values =>
    computeDigest([workflowTemplateRef.name, Object.fromEntries(values)]),
  );
  return [...new Set(digests.map(digest => digest.slice(-DIGEST_LENGTH)))];
}

function indexValues(
  values: AttemptValues,
  isConnected: boolean,
): Map<string, string | undefined> {
  const { objective, targetUrls } = values.spec;
  // In a connected namespace, the objective is only a title.
  const instructions: RunParameter[] = isConnected
    ? []
    : [
        { name: 'objective', value: objective },
        { name: 'targetUrls', value: targetUrls?.join(' ') || undefined },
      ];
  return new Map(
    [...instructions, ...listShownParameters(values, isConnected)].map(
      ({ name, value }) => [name, value],
    ),
  );
}
