import { translationApiRef } from '@backstage/core-plugin-api/alpha';
import type { CustomFieldValidator } from '@backstage/plugin-scaffolder-react';
import {
  type AgentWorkloadsApi,
  parameterFields,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import { urlProblems } from '../launch/launchProblems';
import { parameterProblem } from '../form/parameterProblem';
import { parameterValue } from '../form/parameterValue';
import { formatProblem } from '../form/formatProblem';
import type { Text } from '../shared/hooks/useText';
import { agentWorkloadsTranslationRef } from '../translation';
import {
  checkNamespace,
  MAX_LENGTH,
  namespaceNameProblem,
} from './checkNamespace';
import {
  type FormPlace,
  type FormSources,
  isVersion,
  NEW,
  placeIn,
  TAKEN,
  UNCONFIRMED,
  UNREAD,
} from './fieldProps';
import { findForbiddenChanges, isApplied } from './findForbiddenChanges';
import type { Answers } from './listChanges';
import type { Named } from './NamedList';
import type { ParameterValues } from './ParametersField';
import { pipelineAt, takesPages } from './pipelinesIn';
import { isAbsent } from './useExisting';

type Tools = {
  api: AgentWorkloadsApi;
  t: Text;
  place: FormPlace;
  options: FormSources;
  answers: Answers;
};

/** Makes a validator from a function that finds problems. It runs outside of React. */
const validator =
  <T>(
    find: (
      value: T | undefined,
      tools: Tools,
    ) => Promise<Array<string | undefined>>,
  ): CustomFieldValidator<T, FormSources> =>
  async (value, validation, { apiHolder, formData, uiSchema }) => {
    const api = apiHolder.get(agentWorkloadsApiRef);
    const texts = apiHolder
      .get(translationApiRef)
      ?.getTranslation(agentWorkloadsTranslationRef);
    // The fields on the page have already loaded them.
    if (!api || !texts?.ready)
      throw new Error('The texts of this form are not loaded yet. Try again.');
    const options = uiSchema?.['ui:options'] ?? {};
    const place = placeIn(formData, options);
    const problems = await find(value, {
      api,
      t: texts.t,
      place,
      options,
      answers: formData,
    });
    for (const problem of new Set(problems))
      if (problem !== undefined) validation.addError(problem);
  };

/** Refuses a pipeline that does not exist any more or can't be launched. */
export const validatePipeline = validator<string>(
  async (name, { api, t, place }) => {
    if (!name) return [];
    const { items } = await api.listPipelines();
    const pipeline = pipelineAt(items, { ...place, pipeline: name });
    if (!pipeline) return [t('fields.pipeline.unknown', { name })];
    const problems = pipeline.problems.join(' ');
    return problems ? [t('fields.pipeline.broken', { name, problems })] : [];
  },
);

/** Reports missing parameters and values of the wrong type. */
export const validateParameters = validator<ParameterValues>(
  async (values = {}, { api, t, place }) => {
    const { items } = await api.listPipelines();
    const pipeline = pipelineAt(items, place);
    return (pipeline ? parameterFields(pipeline) : []).map(
      ({ parameter, field }) => {
        const { title: name = parameter.name } = field;
        const value = parameterValue(values, parameter.name);
        const problem = formatProblem(t, parameterProblem(parameter, value));
        return problem && t('fields.parameters.problem', { name, problem });
      },
    );
  },
);

/** Reports invalid URLs, and that there is none. */
export const validateUrls = validator<string[]>(
  async (urls = [], { api, t, place }) => {
    const { items } = await api.listPipelines();
    if (!takesPages(items, place)) return [];
    const problems = urlProblems(urls.filter(Boolean));
    return Object.values(problems).map(problem => formatProblem(t, problem));
  },
);

/** Refuses a name that is invalid or taken, or that the portal may not create. */
export const validateNamespaceName = validator<string>(
  async (namespace, { api, t, place: { cluster, owner, basis } }) => {
    if (!namespace) return [];
    const problem = namespaceNameProblem(namespace);
    if (problem)
      return [t(`fields.namespace.${problem}`, { max: String(MAX_LENGTH) })];
    if (!cluster) return [];
    const place = { cluster, namespace, owner, basis };
    const { state, detail = '' } = await checkNamespace(api, place);
    return state === 'taken' || state === 'refused'
      ? [t(`fields.namespace.${state}`, { detail })]
      : [];
  },
);

async function checkPermissions({
  api,
  t,
  place,
  answers,
}: Tools): Promise<string[]> {
  if (!isApplied(answers)) return [];
  const { cluster = '', namespace = '', pipeline: name = '' } = place;
  // The task reads it again, and reports why that fails.
  const form = await api
    .getPipelineForm({ cluster, namespace, name })
    .catch(() => undefined);
  if (form?.locked) return [t('fields.changes.notYours')];
  return findForbiddenChanges(t, form, answers).size > 0
    ? [t('fields.changes.forbidden')]
    : [];
}

/** Refuses to go on while the user does not know what changes, or may not change it. */
export const validateChanges = validator<string>(
  async (value = UNREAD, tools) => {
    const { api, t, place, options } = tools;
    const isPipeline = options.pipelineField !== undefined;
    // People can submit a name before the field has looked it up.
    if (value === NEW && !(await isAbsent(api, place, isPipeline)))
      return [t('fields.changes.notNew')];
    if (isPipeline && isVersion(value)) return checkPermissions(tools);
    if (value === TAKEN) return [t('fields.changes.taken')];
    if (value === UNREAD) return [t('fields.changes.unread')];
    return value === UNCONFIRMED ? [t('fields.changes.unconfirmed')] : [];
  },
);

/** Refuses two items with one name. */
export const validateNames = validator<Named>(async (items = [], { t }) => {
  const names = items.map(({ name }) => name);
  return names.map((name, at) =>
    name && names.indexOf(name) < at
      ? t('fields.names.twice', { name })
      : undefined,
  );
});

/** Refuses a name that is not that of the chosen environment. */
export const validateRemoval = validator<string>(
  async (name, { t, place: { namespace = '' } }) =>
    !name || name.trim() === namespace
      ? []
      : [t('fields.removal.differs', { name, namespace })],
);
