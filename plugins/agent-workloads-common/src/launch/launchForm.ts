import type { PipelineView } from '../api';
import type { LaunchField, LaunchFormPage } from './LaunchField';
import { ownParameters, parameterFields, takesField } from './parameters';
import { matching, minutesUpTo, named, upTo } from './rules';
import { LAUNCH_PROBLEMS, LAUNCH_TEXTS, MAX_TARGET_URLS } from './texts';

type Name = keyof typeof LAUNCH_TEXTS;

/** A day, and a week. */
const MAX_RUN_MINUTES = 1440;
const MAX_GATE_MINUTES = 10_080;

function textsOf(name: Name): Pick<LaunchField, 'title' | 'description'> {
  const { title, description } = LAUNCH_TEXTS[name];
  return { title, ...(description && { description }) };
}

const field = (name: Name, rules: Omit<LaunchField, 'title'>): LaunchField => ({
  ...textsOf(name),
  ...rules,
});

const choice = (name: Name, values: string[]): LaunchField =>
  field(name, { type: 'string', ...named(values) });

const people = (
  name: Name,
  kinds: string[],
  limits: Pick<LaunchField, 'contains' | 'maxItems' | 'errorMessage'>,
): LaunchField =>
  field(name, {
    type: 'array',
    ...limits,
    uniqueItems: true,
    items: {
      type: 'string',
      pattern: `^(${kinds
        .join('|')
        .toLowerCase()}):[a-zA-Z0-9][-a-zA-Z0-9_.]*/[a-zA-Z0-9][-a-zA-Z0-9_.]*$`,
    },
    'ui:field': 'AgentWorkloadEntityPicker',
    'ui:options': {
      allowArbitraryValues: false,
      catalogFilter: { kind: kinds },
    },
  });

const LABEL = matching('label', '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$');
const FOLDER = '[a-zA-Z0-9_][-a-zA-Z0-9_]*(\\.[-a-zA-Z0-9_]+)*';

const TASK = {
  objective: field('objective', {
    type: 'string',
    minLength: 1,
    maxLength: 32_768,
    'ui:widget': 'textarea',
    'ui:autofocus': true,
  }),
  targetUrls: field('targetUrls', {
    type: 'array',
    contains: { type: 'string' },
    errorMessage: { contains: LAUNCH_PROBLEMS.noUrl },
    maxItems: MAX_TARGET_URLS,
    uniqueItems: true,
    items: { type: 'string', maxLength: 1024, pattern: '^https?://\\S+$' },
    'ui:field': 'AgentWorkloadUrls',
    'ui:hideError': true,
  }),
  name: field('name', { type: 'string', maxLength: 52, ...LABEL }),
  owner: field('owner', { type: 'string', 'ui:field': 'MyGroupsPicker' }),
};

/** In a connected namespace no step reads the objective, and app-config sets the owner. */
const CONNECTED_TASK: LaunchFormPage = {
  ...textsOf('task'),
  properties: {
    objective: field('runTitle', { type: 'string', maxLength: 32_768 }),
    name: TASK.name,
  },
};

const STORAGE: LaunchFormPage = {
  ...textsOf('storage'),
  properties: {
    jobId: field('jobId', { type: 'string', maxLength: 63, ...LABEL }),
    targetPrefix: field('targetPrefix', {
      type: 'string',
      maxLength: 200,
      ...matching('prefix', `^${FOLDER}(/${FOLDER})*$`),
    }),
  },
};

/** Portals without `gateSeconds` let a gate wait for 30 minutes. */
const approvalPage = ({
  gateSeconds = 1800,
  runSeconds = 1800,
}: Pick<PipelineView, 'gateSeconds' | 'runSeconds'>): LaunchFormPage => ({
  ...textsOf('approval'),
  properties: {
    mode: choice('mode', ['PolicyThenManual', 'Manual', 'Policy']),
    opaPolicy: choice('opaPolicy', ['strict', 'permissive']),
    autoApproveThreshold: field('autoApproveThreshold', {
      type: 'string',
      ...matching('threshold', '^(0?[.,][0-9]{1,2}|0|1([.,]0{1,2})?)$'),
    }),
    requiredApprovals: field('requiredApprovals', upTo(10)),
    mustInclude: people('mustInclude', ['Group'], { maxItems: 4 }),
    runMinutes: {
      ...field('runMinutes', minutesUpTo(MAX_RUN_MINUTES)),
      description: `Default: ${Math.ceil(runSeconds / 60)}.`,
    },
    gateMinutes: {
      ...field('gateMinutes', minutesUpTo(MAX_GATE_MINUTES)),
      description: `${
        LAUNCH_TEXTS.gateMinutes.description
      } Default: ${Math.ceil(gateSeconds / 60)}.`,
    },
    onTimeout: choice('onTimeout', ['Reject', 'Hold', 'Escalate']),
  },
  if: {
    required: ['onTimeout'],
    properties: { onTimeout: { const: 'Escalate' } },
  },
  then: {
    required: ['escalateTo'],
    properties: {
      escalateTo: people('escalateTo', ['User', 'Group'], {
        contains: { type: 'string' },
        errorMessage: { contains: LAUNCH_PROBLEMS.nobody },
        maxItems: 16,
      }),
    },
  },
});

/**
 * Builds the JSON Schemas for the pages of a pipeline's launch form. Text from the pipeline is used only in
 * titles, descriptions, defaults and choices, never as a keyword that the form or the scaffolder interprets.
 * @public
 */
export function launchForm(
  pipeline: Pick<
    PipelineView,
    'parameters' | 'connected' | 'gateSeconds' | 'runSeconds'
  >,
): {
  task: LaunchFormPage;
  parameters?: LaunchFormPage;
  storage?: LaunchFormPage;
  approval: LaunchFormPage;
} {
  const { targetUrls, ...task } = TASK;
  const own = ownParameters(pipeline);
  const takesUrls = takesField(pipeline, 'targetUrls');
  return {
    task: pipeline.connected
      ? CONNECTED_TASK
      : {
          ...textsOf('task'),
          required: ['objective', ...(takesUrls ? ['targetUrls'] : [])],
          properties: takesUrls ? TASK : task,
        },
    ...(own.length > 0 && {
      parameters: {
        ...textsOf('parameters'),
        required: own
          .filter(({ required }) => required)
          .map(({ name }) => name),
        properties: Object.fromEntries(
          parameterFields(pipeline).map(each => [
            each.parameter.name,
            each.field,
          ]),
        ),
      },
    }),
    ...(takesField(pipeline, 'targetPrefix') && { storage: STORAGE }),
    approval: pipeline.connected
      ? { ...textsOf('approval'), properties: {} }
      : approvalPage(pipeline),
  };
}
