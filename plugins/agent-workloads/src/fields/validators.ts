import { translationApiRef } from '@backstage/core-plugin-api/alpha';
import type { CustomFieldValidator } from '@backstage/plugin-scaffolder-react';
import {
  type AgentWorkloadsApi,
  parameterFields,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { agentWorkloadsApiRef } from '../api';
import { getUrlProblems } from '../launch/getLaunchProblems';
import { getParameterProblem } from '../form/getParameterProblem';
import { getParameterValue } from '../form/getParameterValue';
import { formatProblem } from '../form/formatProblem';
import type { Text } from '../shared/hooks/useText';
import { agentWorkloadsTranslationRef } from '../translation';
import { checkArgoNamespace } from './checkArgoNamespace';
import {
  checkNamespace,
  MAX_LENGTH,
  getNamespaceNameProblem,
} from './checkNamespace';
import { listRefs, loadTitles, withTitles } from './entityTitles';
import {
  type LinkedValues,
  type FormSources,
  isVersion,
  LOADING,
  NEW,
  readLinkedValues,
  TAKEN,
  UNCONFIRMED,
  UNREAD,
} from './fieldProps';
import { findForbiddenChanges, isApplied } from './findForbiddenChanges';
import type { Answers } from './listChanges';
import type { Named } from './NamedList';
import type { ParameterValues } from './ParametersField';
import { findSelectedPipeline, acceptsTargetUrls } from './filterPipelines';
import { listLinkedPipelines } from './useLinkedPipelines';
import { exists } from './useExistingResource';

type ValidatorContext = {
  api: AgentWorkloadsApi;
  t: Text;
  linked: LinkedValues;
  options: FormSources;
  answers: Answers;
};

/** Makes a validator from a function that finds problems. It runs outside of React. */
const createValidator =
  <T>(
    findProblems: (
      value: T | undefined,
      context: ValidatorContext,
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
    const linked = readLinkedValues(formData, options);
    const problems = await findProblems(value, {
      api,
      t: texts.t,
      linked,
      options,
      answers: formData,
    });
    const messages = [...new Set(problems)].filter(text => text !== undefined);
    const titles = await loadTitles(apiHolder, listRefs(messages));
    for (const message of messages)
      validation.addError(withTitles(message, titles));
  };

/** Refuses a pipeline that does not exist any more or can't be launched. */
export const validatePipeline = createValidator<string>(
  async (name, { api, t, linked }) => {
    if (!name) return [];
    const { items } = await listLinkedPipelines(api, linked);
    const pipeline = findSelectedPipeline(items, { ...linked, pipeline: name });
    if (!pipeline) return [t('fields.pipeline.unknown', { name })];
    const problems = pipeline.problems.join(' ');
    return problems ? [t('fields.pipeline.broken', { name, problems })] : [];
  },
);

/** Reports missing parameters and values of the wrong type. */
export const validateParameters = createValidator<ParameterValues>(
  async (values = {}, { api, t, linked }) => {
    const { items } = await listLinkedPipelines(api, linked);
    const pipeline = findSelectedPipeline(items, linked);
    return (pipeline ? parameterFields(pipeline) : []).map(
      ({ parameter, field }) => {
        const { title: name = parameter.name } = field;
        const value = getParameterValue(values, parameter.name);
        const problem = formatProblem(t, getParameterProblem(parameter, value));
        return problem && t('fields.parameters.problem', { name, problem });
      },
    );
  },
);

/** Reports invalid URLs and an empty list. */
export const validateUrls = createValidator<string[]>(
  async (urls = [], { api, t, linked }) => {
    const { items } = await listLinkedPipelines(api, linked);
    if (!acceptsTargetUrls(items, linked)) return [];
    const problems = getUrlProblems(urls.filter(Boolean));
    return Object.values(problems).map(problem => formatProblem(t, problem));
  },
);

/** Refuses a name that is invalid or taken, or that the portal may not create. */
export const validateNamespaceName = createValidator<string>(
  async (
    namespace,
    { api, t, linked: { cluster, owner, basis, delivery } },
  ) => {
    if (!namespace) return [];
    const problem = getNamespaceNameProblem(namespace);
    if (problem)
      return [t(`fields.namespace.${problem}`, { max: String(MAX_LENGTH) })];
    if (!cluster) return [];
    const request = { cluster, namespace, owner, basis, delivery };
    const { state, detail = '' } = await checkNamespace(api, request);
    return state === 'taken' || state === 'refused'
      ? [t(`fields.namespace.${state}`, { detail })]
      : [];
  },
);

/** Refuses the name of an Argo namespace that is taken, or fits no pattern. */
export const validateArgoNamespaceName = createValidator<string>(
  async (namespace, { api, t, linked }) => {
    const { state, detail = '' } =
      (await checkArgoNamespace(api, { ...linked, namespace })) ?? {};
    return state === 'refused'
      ? [t('fields.namespace.refused', { detail })]
      : [];
  },
);

async function checkPermissions({
  api,
  t,
  linked,
  answers,
}: ValidatorContext): Promise<string[]> {
  if (!isApplied(answers)) return [];
  const { cluster = '', namespace = '', pipeline: name = '' } = linked;
  // The task reads it again, and reports why that fails.
  const form = await api
    .getPipelineForm({ cluster, namespace, name })
    .catch(() => undefined);
  if (form?.locked) return [t('fields.changes.notYours')];
  return findForbiddenChanges(t, form, answers).size > 0
    ? [t('fields.changes.forbidden')]
    : [];
}

/**
 * Blocks the form until the user has reviewed the changes, or if they lack
 * permission to make them.
 */
export const validateChanges = createValidator<string>(
  async (value = UNREAD, context) => {
    const { api, t, linked, options } = context;
    const isPipeline = options.pipelineField !== undefined;
    // People can submit a name before the field has looked it up.
    const isTaken =
      value === NEW ? await exists(api, linked, isPipeline) : value === TAKEN;
    if (isTaken === undefined) return [t('fields.changes.notNew')];
    if (isTaken) return [t('fields.changes.taken')];
    if (isPipeline && isVersion(value)) return checkPermissions(context);
    if (value === UNREAD || value === LOADING)
      return [t('fields.changes.unread')];
    return value === UNCONFIRMED ? [t('fields.changes.unconfirmed')] : [];
  },
);

/** Refuses two items with one name. */
export const validateNames = createValidator<Named>(
  async (items = [], { t }) => {
    const names = items.map(({ name }) => name);
    return names.map((name, at) =>
      name && names.indexOf(name) < at
        ? t('fields.names.twice', { name })
        : undefined,
    );
  },
);

/** Refuses a name that is not that of the chosen environment. */
export const validateRemoval = createValidator<string>(
  async (name, { t, linked: { namespace = '' } }) =>
    !name || name.trim() === namespace
      ? []
      : [t('fields.removal.differs', { name, namespace })],
);

/** The schema can't require a repository, because the platform may name one. */
export const validateRepository = createValidator<string>(
  async (value = '', { api, t, linked, answers }) => {
    // The form also validates the fields of choices that aren't selected.
    if (answers.delivery === 'apply' || answers.delivery === 'show') return [];
    if (
      /^https?:\/\/|[?&]project=[^&]/.test(value) ||
      (/[?&]owner=[^&]/.test(value) && /[?&]repo=[^&]/.test(value))
    )
      return [];
    const cluster = (await api.listClusters({ summary: true })).find(
      ({ name }) => name === linked.cluster,
    );
    return cluster?.hasRepository && answers.delivery !== 'repository'
      ? []
      : [t('fields.repository')];
  },
);
