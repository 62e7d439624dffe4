import {
  launchForm,
  type LaunchPreview,
  MAX_TARGET_URLS,
  ownParameters,
  type PipelineView,
  takesField,
  validateTargetUrl,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { FieldProblem } from '../form/fieldProblem';
import {
  listVisibleFields,
  type LaunchForm,
  normalizeUrls,
} from './launchForm';
import {
  getParameterProblem,
  getSchemaProblem,
} from '../form/getParameterProblem';
import { getParameterValue } from '../form/getParameterValue';
import { normalizeUrl } from './siteUrls';

/** Problems by field: `name`, `targetUrls`, `targetUrls.0`, `parameters.max_pages`… */
export type LaunchProblems = Readonly<Record<string, FieldProblem>>;

type Check = [field: string, problem: FieldProblem | undefined];

/** All problems that the page can find without the server. */
export function getLaunchProblems(
  pipeline: PipelineView,
  form: LaunchForm,
  /** Parameters that the form started with. */
  given: LaunchForm['parameters'] = {},
): LaunchProblems {
  const { parameters: _own, ...pages } = launchForm(pipeline);
  const fields = Object.values(pages).flatMap(page =>
    listVisibleFields(page, form),
  );
  return collectProblems([
    ...fields.flatMap(({ name, schema, required }): Check[] => {
      if (name === 'targetUrls') return checkUrls(form.targetUrls);
      const value = form[name];
      const sent = typeof value === 'string' ? value.trim() : value;
      return [[name, getSchemaProblem(schema, sent, { required })]];
    }),
    ...ownParameters(pipeline).map((each): Check => {
      const value = getParameterValue(form.parameters, each.name);
      const before = getParameterValue(given, each.name);
      return [
        `parameters.${each.name}`,
        getParameterProblem(each, value, before),
      ];
    }),
  ]);
}

/** Assigns the problems of a dry run to the fields that the form shows. The others belong to the whole launch. */
export function groupDryRunProblems(
  problems: LaunchPreview['problems'],
  { pipeline, hasName }: { pipeline?: PipelineView; hasName: boolean },
): { byField: Map<string, string>; others: string[] } {
  const shown = pipeline && [
    ...(hasName ? ['name'] : []),
    ...(takesField(pipeline, 'targetUrls') ? ['targetUrls'] : []),
    ...ownParameters(pipeline)
      // A refused target is explained next to the buttons.
      .filter(({ name }) => name !== pipeline.targetParameter)
      .map(({ name }) => `parameters.${name}`),
  ];
  const byField = new Map<string, string>();
  const others: string[] = [];
  for (const { field: path = '', message } of problems) {
    const field = path.replace(/^spec\.(orchestration\.)?/, '');
    if (shown?.includes(field) && !byField.has(field))
      byField.set(field, message);
    else others.push(message);
  }
  return { byField, others };
}

/** Problems of the URLs only: `targetUrls`, `targetUrls.0`… */
export function getUrlProblems(urls: readonly string[]): LaunchProblems {
  return collectProblems(checkUrls(urls));
}

function collectProblems(checks: readonly Check[]): LaunchProblems {
  return Object.fromEntries(
    checks.flatMap(([field, problem]) => (problem ? [[field, problem]] : [])),
  );
}

function checkUrls(urls: readonly string[]): Check[] {
  const addresses = urls.map(normalizeUrl);
  const count = normalizeUrls(urls).length;
  return [
    ['targetUrls', count === 0 ? { key: 'noUrl' } : undefined],
    [
      'targetUrls',
      count > MAX_TARGET_URLS
        ? { key: 'tooManyUrls', max: MAX_TARGET_URLS }
        : undefined,
    ],
    ...addresses.map((url, i): Check => {
      const isDuplicate = url !== '' && addresses.indexOf(url) < i;
      if (isDuplicate) return [`targetUrls.${i}`, { key: 'duplicateUrl' }];
      const text = url && validateTargetUrl(url);
      return [`targetUrls.${i}`, text ? { key: 'said', text } : undefined];
    }),
  ];
}
