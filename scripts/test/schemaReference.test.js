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

it('renders a linked table for each nested object', () => {
  const token = { type: 'string', visibility: 'secret', description: 'a |\nb' };
  const lines = renderSections(buildSchema(token), 'spec').split('\n');
  assert.deepEqual(
    lines.filter(line => line.includes('`')),
    [
      '## `spec`',
      '| [`apiServers`](#specapiservers) | list of string or object (up to 2 entries) | The servers. |',
      '### `spec.apiServers[]`',
      '| `token` | string (**required**, secret) | a \\| b |',
    ],
  );
});

it('refuses a nested field without a description', () => {
  assert.throws(
    () => renderSections(buildSchema({ type: 'string' }), 'spec'),
    /spec\.apiServers\[\]\.token has no description/,
  );
});
