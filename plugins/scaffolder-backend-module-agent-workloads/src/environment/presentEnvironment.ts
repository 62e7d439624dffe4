import { InputError, NotFoundError } from '@backstage/errors';
import type { ActionContext } from '@backstage/plugin-scaffolder-node';
import type { JsonObject, JsonValue } from '@backstage/types';
import {
  type EnvironmentRef,
  type EnvironmentValues,
  NO_PIPELINE,
  type TemplateForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { asInitiator, type Portal } from '../support';
import { withoutEmpty } from './chooseServices';

/** Lists of which the form shows only the first entry. */
const LISTS = ['approvers', 'litellmModels'];

/** Groups of values of which the form shows only some. */
const GROUPS = ['secrets', 'quota'];

/** Another value of these leaves files or checkpoints behind, or takes the environment from its team. */
const PLACES = ['owner', 'bucket', 's3Endpoint', 'postgresDsn'] as const;

/** What exists, as answers of the form. Undefined if nothing does. */
export async function readPresent(
  portal: Portal,
  ctx: Pick<ActionContext<{}>, 'getInitiatorCredentials' | 'signal'>,
  ref: EnvironmentRef,
): Promise<TemplateForm | undefined> {
  const environment = await portal.api
    .getEnvironment(ref, await asInitiator(portal, ctx))
    .catch(error => {
      if (NotFoundError.is(error)) return undefined;
      throw error;
    });
  if (!environment) return undefined;
  const { form, checks } = environment;
  if (form) return form;
  const reasons = checks.flatMap(({ unchecked, reason = '' }) =>
    unchecked ? [reason] : [],
  );
  throw new InputError(
    `The environment ${
      ref.namespace
    } exists, but Backstage can't read it for you: ${
      reasons.join('. ') || 'you may not change it'
    }`,
  );
}

/** For programs, which see no form: they may not move an environment. */
export function assertStays(
  values: EnvironmentValues,
  present: TemplateForm,
): void {
  const before = { ...present.answers, ...present.values };
  const moved = PLACES.filter(name => (before[name] ?? '') !== values[name]);
  if (moved.length > 0)
    throw new InputError(
      `The environment ${values.namespace} exists. This would change ${moved
        .map(name => `${name} from ${before[name]} to ${values[name]}`)
        .join(
          ' and ',
        )}. Nothing was changed. To do this, select "Change" on its page in the catalog`,
    );
}

/** Pipelines of one kind of environment must never get the Secrets of the other. */
export function assertSamePipeline(
  { namespace, pipeline = 'visual-analysis-template' }: JsonObject,
  { answers }: TemplateForm,
): void {
  if (answers.pipeline === undefined || answers.pipeline === pipeline) return;
  const describe = (name: unknown) =>
    name === NO_PIPELINE ? 'without a pipeline' : `for the pipeline ${name}`;
  throw new InputError(
    `The environment ${namespace} was set up ${describe(
      answers.pipeline,
    )}, and that can't be changed. Set up another environment ${describe(
      pipeline,
    )}`,
  );
}

/** The entries of a list that may be missing. */
const listOf = (value: JsonValue | undefined): JsonValue[] =>
  Array.isArray(value) ? value : [];

/** Adds what exists, and the form does not show. */
export function withPresent(
  answers: JsonObject,
  { values = {} }: Pick<TemplateForm, 'values'>,
): JsonObject {
  const kept = values as JsonObject;
  const merged: JsonObject = { ...kept, ...answers };
  for (const name of LISTS)
    merged[name] = [...listOf(answers[name]), ...listOf(kept[name]).slice(1)];
  for (const name of GROUPS)
    merged[name] = {
      ...(kept[name] as JsonObject | undefined),
      ...withoutEmpty((answers[name] ?? {}) as JsonObject),
    };
  merged.external = Boolean(answers.external || kept.external);
  return merged;
}
