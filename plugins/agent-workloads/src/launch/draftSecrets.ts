import {
  isSecretName,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSecretParameter, MASK } from '../form/secretValues';
import type { LaunchForm } from './launchForm';

type Values = LaunchForm['parameters'];
type Draft = { typed: LaunchForm; cleared?: Values };

/** A draft as the browser stores it. */
export type WithoutSecrets<T> = T & {
  /** The secrets that the form started with, and gets from there again. */
  untouched: string[];
};

/** Takes the secrets out of a draft. Those that the user typed count as cleared, so that the form asks for them again. */
export function omitSecrets<T extends Draft>(
  draft: T,
  start: Values,
  pipeline: Pick<PipelineView, 'parameters'> | undefined,
): WithoutSecrets<T> {
  const isSecret = ([name, value]: [string, string]) =>
    value !== '' &&
    isSecretParameter(
      pipeline?.parameters.find(each => each.name === name) ?? { name },
    );
  const values = Object.entries(draft.typed.parameters);
  const secrets = values.filter(isSecret);
  const untouched = secrets.filter(([name, value]) => start[name] === value);
  const cleared = [
    ...Object.entries(draft.cleared ?? {}),
    ...secrets.filter(entry => !untouched.includes(entry)),
  ];
  const parameters = values.filter(entry => !secrets.includes(entry));
  return {
    ...draft,
    typed: { ...draft.typed, parameters: Object.fromEntries(parameters) },
    cleared: Object.fromEntries(
      cleared.map(([name, value]) => [name, isSecretName(name) ? MASK : value]),
    ),
    untouched: untouched.map(([name]) => name),
  };
}

/** Without this, a reload would take the password out of the schedule that the user edits. */
export function restoreSecrets<T extends Draft>(
  draft: WithoutSecrets<T>,
  start: Values,
): T {
  const restored = Object.entries(start).filter(([name]) =>
    draft.untouched.includes(name),
  );
  const parameters = {
    ...draft.typed.parameters,
    ...Object.fromEntries(restored),
  };
  return { ...draft, typed: { ...draft.typed, parameters } };
}

/** A draft's key has the query of its link, which can set parameters. */
export function omitSecretsFromKey(key: string): string {
  return key.replace(
    /([?&]parameters\.([^=&#]+)=)[^&#]*/g,
    (pair, prefix: string, name: string) =>
      isSecretName(name) ? prefix : pair,
  );
}
