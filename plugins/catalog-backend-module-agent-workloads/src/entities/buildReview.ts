import type { JsonObject } from '@backstage/types';
import {
  isSecretName,
  type LaunchField,
  type LaunchFormPage,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';

const PEOPLE_FIELDS = ['owner', 'mustInclude', 'escalateTo'];
const NOT_IN_REVIEW = { 'ui:backstage': { review: { show: false } } };

type Fields = LaunchFormPage['properties'];
type Page = Pick<LaunchFormPage, 'properties' | 'if' | 'then'>;

const listPeopleFields = (fields: Fields = {}) =>
  Object.entries(fields).filter(([name]) => PEOPLE_FIELDS.includes(name));

/** The parameters that are meant for several lines, by their path in the answers. */
const listTextParameters = (fields: Fields = {}) =>
  Object.entries(fields)
    .filter(
      ([name, field]) =>
        Number(field['ui:options']?.rows) > 1 && !isSecretName(name),
    )
    .map(([name, field]): [string, LaunchField] => [
      `parameters.${name}`,
      field,
    ]);

const toTitles = (fields: Array<[string, LaunchField]>) =>
  Object.fromEntries(fields.map(([path, { title }]) => [path, { title }]));

/** Hides an answer in the review once the field `review` repeats it. */
function hideIfRepeated(path: string, condition?: Page['if']): JsonObject {
  return {
    if: {
      required: ['review'],
      properties: { ...condition?.properties, review: { required: [path] } },
    },
    then: path
      .split('.')
      .reduceRight<JsonObject>(
        (schema, name) => ({ properties: { [name]: schema } }),
        NOT_IN_REVIEW,
      ),
  };
}

/**
 * What to add to the pages of a launch form, so that the scaffolder's review shows people by their names, and texts
 * with their lines.
 */
export function buildReview(form: {
  task: Page;
  parameters?: Page;
  approval: Page;
}): Record<'task' | 'parameters' | 'approval', JsonObject> {
  const { approval } = form;
  const people = listPeopleFields(form.task.properties);
  const texts = listTextParameters(form.parameters?.properties);
  const groups = listPeopleFields(approval.properties);
  const escalation = listPeopleFields(approval.then?.properties);
  const hide = (fields: typeof people, condition?: Page['if']) =>
    fields.map(([path]) => hideIfRepeated(path, condition));
  const toPart = (allOf: JsonObject[]) => (allOf.length > 0 ? { allOf } : {});
  const review = {
    type: 'object',
    'ui:field': 'AgentWorkloadSummary',
    'ui:widget': 'hidden',
    properties: toTitles([...people, ...texts, ...groups]),
  };
  return {
    task: toPart(hide(people)),
    parameters: toPart(hide(texts)),
    approval: {
      properties: { ...approval.properties, review },
      // The review finds a conditional field only if the page mentions it without a condition.
      patternProperties: { '^escalateTo$': NOT_IN_REVIEW },
      ...toPart([
        ...hide(groups),
        ...(approval.if
          ? [
              {
                if: approval.if,
                then: {
                  properties: { review: { properties: toTitles(escalation) } },
                },
              },
            ]
          : []),
        ...hide(escalation, approval.if),
      ]),
    },
  };
}
