'use strict';
const assert = require('node:assert/strict');
const { it } = require('node:test');
const { renderSections } = require('../lib/schemaReference');

const buildSchema = token => ({
  description: 'The settings.',
  properties: {
    apiServers: {
      description: 'The servers.',
      maxItems: 2,
      items: {
        anyOf: [
          { type: 'string' },
          { type: 'object', required: ['token'], properties: { token } },
        ],
      },
    },
  },
});

it('renders a heading for each field', () => {
  const token = { type: 'string', visibility: 'secret', description: 'a |\nb' };
  assert.deepEqual(renderSections(buildSchema(token), 'spec').split('\n\n'), [
    '## `spec`',
    'object',
    'The settings.',
    '### `spec.apiServers[]`',
    'list of string or object; up to 2 entries',
    'The servers.',
    '#### `spec.apiServers[].token`',
    'string; **required**; secret',
    'a | b',
  ]);
});

it('links to fields that it has already rendered', () => {
  const schema = buildSchema({ type: 'string', description: 'The token.' });
  schema.properties.mirrors = schema.properties.apiServers;
  assert.equal(
    renderSections(schema, 'spec').split('\n').at(-1),
    'It has the same fields as [`spec.apiServers[]`](#specapiservers).',
  );
});

it('refuses a nested field without a description', () => {
  assert.throws(
    () => renderSections(buildSchema({ type: 'string' }), 'spec'),
    /spec\.apiServers\[\]\.token has no description/,
  );
});
