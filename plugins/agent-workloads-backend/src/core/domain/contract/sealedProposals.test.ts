import { sha256Hex } from '../digest';
import { parseProposal } from './proposal';

const one = (more: object) => ({
  actions: [{ id: 'T-1', title: 'Refund', ...more }],
});
const ask = (...questions: object[]) => ({ actions: [], questions });
/** An action with a schema for the parameter `a`. */
const field = (a: object, more: object = {}) =>
  one({ schema: { type: 'object', properties: { a }, ...more } });

type Recorded = [what: string, digest: string, file: object | string];

/** Proposals that the gate accepted in 2026, and digests of how it read them. These digests never change. */
const PROPOSALS: Recorded[] = [
  ['no actions', '1841ddd49e3c90a1', { actions: [] }],
  [
    'all fields in another order',
    'caa5e95aebe70c4f',
    {
      questions: [{ type: 'string', text: 'Why?', id: 'why' }],
      actions: [
        {
          group: 'Refunds',
          destructive: false,
          confidence: 0.5,
          schema: { properties: {}, type: 'object' },
          parameters: { z: 1, a: { y: [], b: null } },
          description: 'Two\nlines',
          title: '東京 👍 {{x}}',
          id: ' T-1 ',
        },
      ],
      confidence: 1,
      summary: '',
    },
  ],
  [
    'null in each optional field',
    '6621a0b0f4825e74',
    {
      summary: null,
      confidence: null,
      questions: null,
      ...one({
        description: null,
        parameters: null,
        schema: null,
        confidence: null,
        destructive: null,
        group: null,
        kind: null,
      }),
    },
  ],
  [
    'null in each field of a question',
    'fba41ea91504d5a0',
    ask(
      { id: 'a', text: 'A?', type: 'string', enum: null, default: null },
      { id: 'b', text: 'B?', type: 'number', default: null },
      { id: 'c', text: 'C?', type: 'boolean', default: null },
    ),
  ],
  [
    'values in parameters',
    '78596478476cb512',
    one({
      parameters: { n: null, deep: { n: null, list: [null, {}] }, s: '' },
    }),
  ],
  [
    'numbers as they are written',
    '30692a72326c87a1',
    '{"confidence":0.960,"actions":[{"id":"a","title":"b","confidence":0e5,"parameters":{"a":1.50,"b":15e-1,"c":-0,"d":1E3,"e":9007199254740991,"f":1e-7,"g":0.1}}]}',
  ],
  [
    'a key twice',
    '29901b738839461b',
    '{"actions":[],"summary":"a","summary":"b"}',
  ],
  [
    'names that JavaScript knows',
    'f4858349dd0e8cb2',
    '{"actions":[{"id":"__proto__","title":"b","parameters":{"__proto__":{"x":1},"constructor":{"__proto__":2,"toString":3}},"schema":{"type":"object","properties":{"__proto__":{"type":"string"},"constructor":{"type":"string","default":{"__proto__":1,"b":2}}}}}]}',
  ],
  [
    'names that a browser sorts',
    'fa36e0783676965e',
    one({ parameters: { b: 1, 10: 2, 9: 3 } }),
  ],
  [
    'the longest texts',
    '303da07d9d64ef8e',
    {
      summary: 's'.repeat(4096),
      ...one({
        id: 'i'.repeat(128),
        title: 't'.repeat(256),
        description: 'd'.repeat(4096),
        group: 'g'.repeat(128),
      }),
    },
  ],
  [
    'the most actions and questions',
    'a01c6f7dd04b5638',
    {
      actions: Array.from({ length: 1000 }, (_, n) => ({
        id: `${n}`,
        title: 'A',
      })),
      questions: Array.from({ length: 20 }, (_, n) => ({
        id: `${n}`,
        text: 'Q',
        type: 'boolean',
      })),
    },
  ],
  [
    'the deepest parameters',
    'ddeac08a1c8a8f4a',
    `{"actions":[{"id":"a","title":"b","parameters":{"a":${'['.repeat(
      60,
    )}${']'.repeat(60)}}}]}`,
  ],
  [
    'choices and a default',
    '255a76a116e2418a',
    ask({
      default: 'b',
      enum: ['b', 'a', 'a'],
      type: 'string',
      text: 'Which?',
      id: 'which',
    }),
  ],
  [
    'a default that is no choice',
    '2f0cf967cd969051',
    ask(
      { id: 'a', text: 'A?', type: 'string', enum: ['x', 'y'], default: 'z' },
      { id: 'b', text: 'B?', type: 'string', enum: ['x'], default: '' },
    ),
  ],
  [
    'defaults of all types',
    'd1ab0c1feea9f41a',
    ask(
      { id: 'a', text: 'A?', type: 'string', default: 'x'.repeat(1024) },
      { id: 'b', text: 'B?', type: 'number', default: -1.5 },
      { id: 'c', text: 'C?', type: 'boolean', default: false },
    ),
  ],
  [
    'a schema with texts',
    '6f7f1364333b2eb3',
    field(
      {
        default: 'x',
        description: 'D',
        title: 'T',
        maxLength: 5,
        minLength: 0,
        enum: ['x', 'y'],
        type: 'string',
      },
      { title: 'Args', description: 'All', default: {} },
    ),
  ],
  [
    'a schema with numbers',
    'b2ab321f405d9331',
    {
      actions: ['number', 'integer'].map(type => ({
        id: type,
        title: 'A',
        schema: {
          type: 'object',
          properties: {
            a: { default: 1, maximum: 5.5, minimum: -2, type },
            b: { type, title: '' },
          },
        },
      })),
    },
  ],
  [
    'a schema with a yes or no',
    '82def8c61600f3d7',
    field({ default: null, type: 'boolean' }),
  ],
  [
    'a schema with lists',
    'dc616704cd868bd3',
    field({
      maxItems: 3,
      minItems: 0,
      items: { items: { type: 'number' }, type: 'array' },
      type: 'array',
      default: [[1]],
    }),
  ],
  [
    'a schema with objects',
    '81aca800f69fe347',
    field(
      {
        additionalProperties: true,
        required: ['b', 'missing'],
        properties: {
          b: { type: 'string' },
          c: {
            type: 'object',
            properties: { type: { type: 'string', title: null } },
            additionalProperties: false,
          },
        },
        type: 'object',
      },
      { additionalProperties: false, required: [] },
    ),
  ],
  [
    'a schema with null',
    '3efeef5911b4c032',
    field(
      {
        type: 'array',
        title: null,
        minItems: null,
        pattern: null,
        default: null,
        items: { type: 'string', format: null, enum: null, default: null },
      },
      {
        $ref: null,
        required: null,
        additionalProperties: null,
        title: null,
        default: null,
      },
    ),
  ],
  [
    'a schema for other parameters',
    '421e5dac9333c552',
    {
      actions: [
        {
          id: 'a',
          title: 'A',
          parameters: { b: 'text' },
          schema: {
            type: 'object',
            properties: { a: { type: 'number', minimum: 9, maximum: 1 } },
            required: ['z'],
          },
        },
      ],
    },
  ],
  [
    'a schema that no form can show',
    '3f80ebba18ac57dd',
    field(
      { pattern: 'a', title: null, type: 'string' },
      { $ref: '#', $id: null },
    ),
  ],
  [
    'a schema that is none',
    'f4e638b5c3455c89',
    one({ schema: true, group: '' }),
  ],
  [
    'choices and defaults as templates write them',
    'e93ab15ee38a4e1e',
    ask(
      {
        id: 'a',
        text: 'A?',
        type: 'number',
        enum: ['7.0', 30, '1e21'],
        default: '30',
      },
      { id: 'b', text: 'B?', type: 'number', default: 'soon' },
      { id: 'c', text: 'C?', type: 'boolean', default: 'yes' },
      { id: 'd', text: 'D?', type: 'string', default: 7 },
    ),
  ],
];

it.each(PROPOSALS)('reads %s as when its gate opened', (_, digest, file) => {
  const text = typeof file === 'string' ? file : JSON.stringify(file);
  const reading = parseProposal(text);
  expect(reading).toHaveProperty('proposal');
  // A signed record covers the text of what is approved, so the order of the keys counts too.
  expect(sha256Hex(JSON.stringify(reading)).slice(0, 16)).toBe(digest);
});
