import { aTemplate, aWorkload } from '../../../../testUtils';
import type { ArgoParameter } from '../../argo/types';
import { repeatValues } from './repeatValues';
import { applyRunChanges } from '../spec';

const DRY = { name: 'dry_run', value: 'true' };
const REAL = { name: 'dry_run', value: 'false' };

interface Case {
  last?: ArgoParameter[];
  now: ArgoParameter[];
  chosenBefore?: Record<string, string>;
  chosen?: Record<string, string>;
  effects?: string[];
  values?: Record<string, string>;
  mustSet?: string;
}

const CASES: Record<string, Case> = {
  'a changed default': {
    last: [DRY],
    now: [REAL],
    effects: ['kept'],
    values: { dry_run: 'true' },
  },
  'a removed default': {
    last: [DRY],
    now: [{ name: 'dry_run' }],
    effects: ['kept'],
    values: { dry_run: 'true' },
  },
  'an unchanged default': { last: [DRY], now: [DRY] },
  'a value that somebody sets': {
    last: [DRY],
    now: [REAL],
    chosen: { dry_run: 'false' },
  },
  'a value that somebody removes': {
    last: [DRY],
    now: [REAL],
    chosenBefore: { dry_run: 'true' },
  },
  'a value that is no longer allowed': {
    last: [DRY],
    now: [{ ...REAL, enum: ['false'] }],
    effects: ['invalid'],
    mustSet: 'dry_run',
  },
  'a removed parameter': { last: [DRY], now: [], effects: ['dropped'] },
  'a new name': {
    last: [DRY],
    now: [{ ...DRY, name: 'preview' }],
    effects: ['dropped', 'added'],
  },
  'a default with an Argo variable': {
    last: [{ ...DRY, value: '{{workflow.name}}' }],
    now: [REAL],
    effects: ['invalid'],
    mustSet: 'dry_run',
  },
  'a fixed parameter': {
    last: [{ name: 'image', value: 'v1' }],
    now: [{ name: 'image', value: 'v2' }],
    effects: ['fixed'],
  },
  feedback: {
    last: [{ name: 'revision_feedback', value: '"Less"' }],
    now: [{ name: 'revision_feedback', value: '""' }],
  },
  'an attempt without a record': { now: [REAL], effects: ['unknown'] },
};

it.each(Object.entries(CASES))('handles %s', (_, given) => {
  const toSpec = (parameters = {}) =>
    applyRunChanges(aWorkload().spec, { parameters });
  const annotations = {
    'agent-workloads.io/user-parameters': 'dry_run,preview',
  };
  const { values, changes, problems } = repeatValues(
    { spec: toSpec(given.chosenBefore), parameters: given.last },
    {
      spec: toSpec(given.chosen),
      template: aTemplate({
        metadata: { annotations },
        spec: { arguments: { parameters: given.now } },
      }),
    },
  );
  expect(values).toEqual(given.values ?? {});
  expect(changes.map(({ effect }) => effect)).toEqual(given.effects ?? []);
  expect(problems.map(({ field }) => field)).toEqual(
    given.mustSet ? [`spec.orchestration.parameters.${given.mustSet}`] : [],
  );
});
