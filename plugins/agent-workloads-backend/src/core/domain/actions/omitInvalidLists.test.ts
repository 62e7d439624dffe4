import { checkInput } from './checkInput';
import type { Schema } from './formFields';

const MARKS = { readOnly: false, destructive: true, idempotent: false };
const TEXTS = { type: 'array', minItems: 1, items: { type: 'string' } };

const check = (page: Schema, values: Schema) =>
  checkInput({ ...MARKS, title: '', input: {}, form: [page] }, { values });

describe('a list with minItems', () => {
  it.each<[string, Schema]>([
    ['texts', TEXTS],
    ['texts with a message of its own', { ...TEXTS, errorMessage: 'Add one' }],
    [
      'choices',
      { ...TEXTS, uniqueItems: true, items: { type: 'string', enum: ['a'] } },
    ],
    [
      'objects with a required field',
      {
        ...TEXTS,
        items: {
          type: 'object',
          required: ['name'],
          properties: { name: { type: 'string' }, size: { default: 1 } },
        },
      },
    ],
    ['a referenced type', { $ref: '#/definitions/texts' }],
  ])('of %s stays omitted', (_, list) => {
    const page = {
      definitions: { texts: TEXTS },
      properties: { 'zones/eu': list, size: { default: 'small' } },
    };
    expect(check(page, {})).toEqual({
      values: { size: 'small' },
      warnings: [],
    });
  });

  it('stays omitted in a branch that a default opens', () => {
    const page = {
      properties: { tier: { type: 'string', default: 'production' } },
      if: { required: ['tier'] },
      then: { properties: { zones: TEXTS } },
    };
    expect(check(page, {})).toEqual({
      values: { tier: 'production' },
      warnings: [],
    });
  });

  it('stays omitted in the items of another list', () => {
    const items = { type: 'object', properties: { zones: TEXTS } };
    const page = { properties: { disks: { type: 'array', items } } };
    const values = { disks: [{}, { zones: ['a'] }] };
    expect(check(page, values)).toEqual({ values, warnings: [] });
  });

  it('leaves an optional object omitted that requires it', () => {
    const network = {
      type: 'object',
      required: ['zones'],
      properties: { zones: TEXTS },
    };
    const page = { properties: { network } };
    expect(check(page, {})).toEqual({ values: {}, warnings: [] });
    expect(check(page, { network: {} })).toEqual({
      problem: 'parameters.values.network requires property "zones"',
    });
  });

  it('is reported as missing if it is required', () => {
    const page = { required: ['zones'], properties: { zones: TEXTS } };
    expect(check(page, {})).toEqual({
      problem: 'parameters.values requires property "zones"',
    });
  });

  it.each([[[]], [[null]]])('is refused if it is given as %j', zones => {
    expect(check({ properties: { zones: TEXTS } }, { zones })).toEqual({
      problem: expect.stringContaining('parameters.values.zones'),
    });
  });

  it.each<[string, Schema]>([
    ['its own', { ...TEXTS, default: ['a'] }],
    ["its items'", { ...TEXTS, items: { type: 'string', default: 'a' } }],
  ])('still gets %s default', (_, zones) => {
    expect(check({ properties: { zones } }, {})).toEqual({
      values: { zones: ['a'] },
      warnings: [],
    });
  });

  it('is still refused if its own default is invalid', () => {
    const zones = { ...TEXTS, default: [1] };
    expect(check({ properties: { zones } }, {})).toEqual({
      problem: expect.stringContaining('parameters.values.zones[0]'),
    });
  });
});
