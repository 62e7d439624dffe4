import type { Proposal } from '../contract/proposal';
import { findSelectionProblem, serializeSelection } from './selection';

const PROPOSAL: Proposal = {
  actions: [
    {
      id: 'T-1',
      title: 'Refund',
      parameters: { amount: 20 },
      schema: {
        type: 'object',
        properties: { amount: { type: 'number', maximum: 500 } },
        required: ['amount'],
        additionalProperties: false,
      },
    },
    { id: 'T-2', title: 'Refund' },
  ],
  questions: [
    { id: 'why', text: 'Why?', type: 'string', enum: ['late', 'broken'] },
  ],
};
const answers = { why: 'late' };

it('has the same text for equal selections', () => {
  const one = { excluded: ['b', 'a'], edited: {}, answers: { x: 1, y: 2 } };
  const other = { answers: { y: 2, x: 1 }, excluded: ['a', 'b', 'a'] };
  expect(serializeSelection(one)).toBe(serializeSelection(other));
  expect(serializeSelection({ excluded: [] })).toBeUndefined();
});

it.each([
  ['nobody answers', {}, 'Answer the question "Why?"'],
  [
    'an answer is not in the list',
    { answers: { why: 'x' } },
    'must be one of late, broken',
  ],
  ['an answer has another type', { answers: { why: 7 } }, 'must be a string'],
  [
    'an excluded action is unknown',
    { answers, excluded: ['T-9'] },
    'no action or question "T-9"',
  ],
  [
    'a question is unknown',
    { answers: { ...answers, who: 'me' } },
    'no action or question "who"',
  ],
  [
    'an edited action has no schema',
    { answers, edited: { 'T-2': {} } },
    'The action T-2 has no schema',
  ],
  [
    'a value is too large',
    { answers, edited: { 'T-1': { amount: 501 } } },
    "The action T-1 can't run like this: amount: Too big",
  ],
  [
    'a parameter is missing',
    { answers, edited: { 'T-1': {} } },
    "The action T-1 can't run like this: amount",
  ],
  [
    'a parameter is unknown',
    { answers, edited: { 'T-1': { amount: 1, to: 'me' } } },
    'The form of the action T-1 does not show to',
  ],
])('says so if %s', (_what, selection, problem) => {
  expect(findSelectionProblem(PROPOSAL, 'ar', selection)).toContain(problem);
});

it.each([
  ['changes', { amount: 15, to: { name: 'Eve', city: 'Bonn' } }, 'to.name'],
  ['adds', { amount: 15, to: { name: 'Ann' }, fee: 1 }, 'fee'],
  ['removes', { amount: 15 }, 'to.name'],
  ['keeps', { amount: 15, to: { name: 'Ann', city: 'Bonn' } }, undefined],
])('notices who %s what the schema does not name', (_, parameters, name) => {
  const text = { type: 'string' } as const;
  const to = { type: 'object', properties: { city: text } } as const;
  const amount = { type: 'number' } as const;
  const action = {
    id: 'T-1',
    title: 'Refund Ann',
    parameters: { amount: 20, to: { name: 'Ann' } },
    schema: { type: 'object' as const, properties: { amount, to } },
  };
  const edited = { 'T-1': parameters };
  expect(findSelectionProblem({ actions: [action] }, 'a', { edited })).toBe(
    name &&
      `The form of the action T-1 does not show ${name}, so it can't be edited`,
  );
});

it.each([
  ['offers', {}, undefined],
  ['offers, with null', { note: null }, undefined],
  ['refuses', { amount: 0 }, 'amount: Too small'],
  ['refuses as a choice', { days: 8 }, 'days: Invalid input'],
  ['does not show', { iban: 'DE2' }, 'does not show iban'],
])('agrees with the form of a tool about what it %s', (_, change, problem) => {
  const properties = {
    amount: { type: 'number', exclusiveMinimum: 0 },
    days: { type: 'integer', enum: [7, 30] },
    note: { anyOf: [{ type: 'string' }, { type: 'null' }], default: null },
    iban: { type: 'string', pattern: '(a+)+$' },
  };
  const parameters = { amount: 20, days: 7, note: 'soon', iban: 'DE1' };
  const action = {
    id: 'T-1',
    title: 'Refund Ann',
    parameters,
    schema: { type: 'object', properties, required: Object.keys(properties) },
  };
  const edited = { 'T-1': { ...parameters, days: 30, ...change } };
  const found = findSelectionProblem({ actions: [action] }, 'a', { edited });
  expect(found ?? 'fits').toContain(problem ?? 'fits');
});

it.each([
  [30, 'fits'],
  [8, 'must be one of 7, 30'],
  ['30', 'must be a number'],
])('compares the answer %j with the choices of a number', (days, problem) => {
  const question = { id: 'days', text: 'How long?', type: 'number' as const };
  const questions = [{ ...question, enum: ['7', '30'] }];
  const found = findSelectionProblem({ actions: [], questions }, '', {
    answers: { days },
  });
  expect(found ?? 'fits').toContain(problem);
});

it.each([
  ['boolean', false],
  ['number', 0],
] as const)('accepts the answer to a %s question that is %s', (type, no) => {
  const questions = [{ id: 'sure', text: 'Sure?', type }];
  const selection = { answers: { sure: no } };
  expect(findSelectionProblem({ ...PROPOSAL, questions }, 'r', selection)).toBe(
    undefined,
  );
});

it('accepts what fits', () => {
  const edited = { 'T-1': { amount: 15 } };
  expect(findSelectionProblem(PROPOSAL, 'ar', { answers, edited })).toBe(
    undefined,
  );
});

it('keeps denied actions as they are', () => {
  const edited = { 'T-1': { amount: 15 } };
  expect(findSelectionProblem(PROPOSAL, 'da', { answers, edited })).toBe(
    "The policy denies the action T-1, so it can't be edited",
  );
});
