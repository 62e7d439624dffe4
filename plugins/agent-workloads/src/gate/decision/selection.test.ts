import type { AgentQuestion } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type Draft,
  toDraft,
  isAnswered,
  isTooLarge,
  toSelection,
  withAnswer,
  withEdit,
  toggleActions,
} from './selection';
import { isEqual } from '../../shared/isEqual';

const action = (id: string) => ({ id, title: id, parameters: { amount: 1 } });
const [a, b] = [action('a'), action('b')];
const question = (change: Partial<AgentQuestion>): AgentQuestion => ({
  id: 'q',
  text: 'Really?',
  type: 'string',
  ...change,
});

it.each<[string, (draft: Draft) => Draft, object]>([
  ['nothing', draft => draft, {}],
  [
    'excluded actions in the order of the proposal',
    draft => toggleActions(toggleActions(draft, ['b']), ['a']),
    { excluded: ['a', 'b'] },
  ],
  [
    'all actions again after some of them were excluded',
    draft => toggleActions(toggleActions(draft, ['b']), ['a', 'b']),
    {},
  ],
  [
    'edited parameters',
    draft => withEdit(draft, a, { amount: 2 }),
    { edited: { a: { amount: 2 } } },
  ],
  [
    'no edit that changes nothing',
    draft => withEdit(withEdit(draft, a, { amount: 2 }), a, { amount: 1 }),
    {},
  ],
  [
    'no edit of an excluded action',
    draft => toggleActions(withEdit(draft, a, { amount: 2 }), ['a']),
    { excluded: ['a'] },
  ],
])('selects %s', (_, change, selection) => {
  expect(toSelection(change(toDraft()), { actions: [a, b] })).toEqual(
    selection,
  );
});

it.each<[AgentQuestion['type'], string, unknown]>([
  ['string', '5', '5'],
  ['number', '5.5', 5.5],
  ['boolean', 'false', false],
])('answers a question of the type %s', (type, text, answer) => {
  const draft = withAnswer(toDraft(), 'q', text);
  const questions = [question({ type })];
  expect(toSelection(draft, { actions: [], questions })).toEqual({
    answers: { q: answer },
  });
});

it.each<[boolean, Partial<AgentQuestion>, string | undefined]>([
  [false, {}, undefined],
  [true, { default: 'yes' }, undefined],
  [false, { default: 'yes' }, ''],
  [false, { type: 'number' }, 'many'],
  [false, { type: 'number' }, '1.125'],
  [true, { type: 'number', default: 1.125 }, undefined],
  [true, { type: 'boolean', default: false }, undefined],
  [false, { enum: ['red', 'blue'] }, 'green'],
  [true, { enum: ['red', 'blue'] }, 'blue'],
  [false, { enum: ['red', 'blue'], default: 'green' }, undefined],
  [true, { type: 'number', enum: ['7', '30'], default: 30 }, undefined],
  [false, { type: 'number', enum: ['7', '30'] }, '8'],
])('is answered: %s, for %j and the text %s', (answered, change, text) => {
  const draft =
    text === undefined ? toDraft() : withAnswer(toDraft(), 'q', text);
  expect(isAnswered(draft, question(change))).toBe(answered);
});

it('answers with the number that people chose', () => {
  // Typed, this could also mean 1125.
  const questions = [question({ type: 'number', enum: ['1.125', '30'] })];
  const draft = withAnswer(toDraft(), 'q', '1.125');
  expect(toSelection(draft, { actions: [], questions })).toEqual({
    answers: { q: 1.125 },
  });
});

it('starts with the selection of somebody else', () => {
  const selection = {
    excluded: ['b'],
    edited: { a: { amount: 3 } },
    answers: { q: 7 },
  };
  const proposal = {
    actions: [a, b],
    questions: [question({ type: 'number' })],
  };
  const again = toSelection(toDraft(selection), proposal);
  expect(again).toEqual(selection);
  expect(isEqual(again, selection)).toBe(true);
  expect(isEqual(again, { ...selection, excluded: ['a'] })).toBe(false);
});

it('knows the portal’s limit', () => {
  expect(isTooLarge({ excluded: ['x'.repeat(8000)] })).toBe(false);
  expect(isTooLarge({ excluded: ['x'.repeat(8200)] })).toBe(true);
});
