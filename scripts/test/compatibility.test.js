'use strict';
const assert = require('node:assert/strict');
const test = require('node:test');
const { findInCode } = require('../compatibility/code');
const { compare, listFacts, review } = require('../compatibility/compare');
const { readDocs } = require('../compatibility/docs');
const { findInterfaces } = require('../compatibility/interfaces');
const { inRoot } = require('../lib/settings');

const FILES = {
  'plugins/jobs/openapi.yaml': `
paths:
  /jobs:
    post:
      parameters: [{ in: query, name: q, schema: { type: string, maxLength: 9 } }]
      requestBody: { content: { json: { schema: { $ref: '#/Job' } } } }
      responses: { 200: { content: { json: { schema: { $ref: '#/Job' } } } } }
Job: { required: [id], properties: { id: { type: integer }, parent: { $ref: '#/Job' } } }`,
  'plugins/jobs/crds/job.yaml': `
spec:
  names: { kind: Job, plural: jobs, shortNames: [] }
  versions:
    - name: v1
      served: true
      additionalPrinterColumns: [{ name: Phase }]
      schema: { openAPIV3Schema: { properties: { mode: { type: string, enum: [Auto, Manual], default: Auto } } } }`,
  'plugins/jobs/config.d.ts': `
export interface Config { jobs?: { places: Array<{ id: string }>; zone?: string } }`,
  'plugins/jobs/report.api.md': `## API Report File for "jobs"
\`\`\`ts
export interface Client { list(): Job[]; purge(): void; }
export const helper: string;
const _default: Plugin;
export default _default;
export const LABELS: { readonly job: "example/job"; };
type Job_2 = string;
export { Job_2 as Job }
\`\`\``,
  'plugins/jobs/migrations/1.js': 'exports.up = () => {};',
  'plugins/jobs/schemas/proposal.json':
    '{ "properties": { "title": { "type": "string" } } }',
  'plugins/jobs/src/rules.ts':
    "'IS_OWNER', 'IS_READY', 'IS_TESTED', 'agent-workloads.io/title', 'agent-workloads.io/uid'",
  'templates/job/template.yaml':
    'spec: { parameters: [{ properties: { goal: {}, draft: {} } }] }',
  'install/role.yaml': '{ kind: Role, metadata: { name: viewer } }',
  'install/base/kustomization.yaml': 'resources: [internal.yaml]',
  'install/base/internal.yaml': '{ kind: Role, metadata: { name: leases } }',
  'package.json': '{ "scripts": { "images": "", "bench": "" } }',
  'scripts/images.js': 'Usage: npm run images\n  --push REGISTRY\n  --debug ',
  'docs/how-to/run.md': `The condition IS_OWNER, \`npm run images -- --push X\`
Apply \`role.yaml\` or \`install/base\`, and bind \`viewer\`. A helper renews the leases.
[The template](../../templates/job/template.yaml) asks for a \`goal\`.`,
  'docs/reference/annotations.md': '| `title` | The name in the UI |',
  'plugins/jobs/README.md': `
\`\`\`ts
import plugin, { Client, Job, LABELS } from 'jobs';
client.list(LABELS.job);
\`\`\``,
  'CONTRIBUTING.md': '`helper`, `npm run bench` and IS_TESTED',
};

function read(texts, isRelease) {
  const files = new Map(Object.entries(texts));
  const docs = isRelease ? readDocs(files) : undefined;
  return listFacts(findInterfaces(files, docs), docs);
}

function changesWithout(path) {
  assert.ok(path in FILES, path);
  const today = { ...FILES };
  delete today[path];
  return compare(read(FILES, true), read(today, false));
}

/** Replaces a text in a file, and returns what the check says. */
function changesAfter(name, from, to) {
  const [path, text] = Object.entries(FILES).find(([each]) =>
    each.endsWith(name),
  );
  assert.ok(text.includes(from), `${path} has no ${from}`);
  const today = { ...FILES, [path]: text.replace(from, to) };
  return compare(read(FILES, true), read(today, false));
}

/** Reads the cells of a table. */
const rowsOf = table =>
  table
    .trim()
    .split('\n')
    .map(row => row.split('|').map(cell => cell.trim()));

for (const [name, from, to, change] of rowsOf(`
openapi.yaml  | maxLength: 9   | maxLength: 8      | POST /jobs > query q now has a stricter maxLength
openapi.yaml  | maxLength: 9   | pattern: a        | POST /jobs > query q now has the pattern a
openapi.yaml  | integer        | string            | POST /jobs > json > id no longer accepts integer
openapi.yaml  | [id]           | [id, parent]      | POST /jobs > json now needs parent
openapi.yaml  | id:            | key:              | POST /jobs with the answer 200 > json no longer has id
openapi.yaml  | integer        | string            | POST /jobs with the answer 200 > json > id now can be string
openapi.yaml  | [id]           | []                | POST /jobs with the answer 200 > json > id now can be missing
job.yaml      | , Manual       |                   | The values of Job v1 > mode no longer include "Manual"
job.yaml      | default: Auto  | default: Manual   | Job v1 > mode no longer has the default "Auto"
job.yaml      | [{ name: Phase | [{}, { name: Phase | The product no longer has Job: Phase in column 1
job.yaml      | served: true   | served: false     | The product no longer has Job v1
config.d.ts   | id: string     | name: string      | plugins/jobs/config.d.ts > jobs > places[] no longer has id
config.d.ts   | zone?          | zone              | plugins/jobs/config.d.ts > jobs now needs zone
report.api.md | list           | all               | Client from jobs no longer has list
report.api.md | example/job    | example/task      | The values of LABELS from jobs > job no longer include "example/job"
report.api.md | Job_2 as Job   | Job_2 as Task     | The product no longer has Job from jobs
proposal.json | string         | number            | plugins/jobs/schemas/proposal.json > title no longer accepts string
template.yaml | goal           | task              | templates/job/template.yaml no longer has goal
role.yaml     | viewer         | reader            | The product no longer has Role viewer in install/
1.js          | {}             | { more }          | The product no longer has plugins/jobs/migrations/1.js with the digest 723111340c7f
package.json  | images         | build             | The product no longer has npm run images
images.js     | --push         | --to              | The product no longer has npm run images --push
report.api.md | export default _default; |         | The product no longer has default from jobs
rules.ts      | io/title       | io/name           | The product no longer has agent-workloads.io/title
rules.ts      | IS_OWNER       | IS_MINE           | The product no longer has IS_OWNER
`))
  test(`The check says: ${change}`, () => {
    const changes = changesAfter(name, from, to);
    assert.ok(changes.includes(change), changes.join('\n'));
  });

for (const [name, from, to, what] of rowsOf(`
openapi.yaml | id:                    | url: {}, id:                    | new fields
openapi.yaml | maxLength: 9           | maxLength: 10                   | higher limits
openapi.yaml | type: integer          | type: integer, deprecated: true | marks of retired fields
job.yaml     | Manual                 | Manual, Both                    | new values
job.yaml     | , enum: [Auto, Manual] |                                 | any value
config.d.ts  | zone?                  | area?: string; zone?            | new optional keys of the config
package.json | bench                  | measure                         | other commands, if no guide shows them
images.js    | --debug                | --trace                         | other options, if no guide shows them
rules.ts     | IS_READY               | IS_DONE                         | other names, if no document shows them
rules.ts     | IS_TESTED              | IS_CHECKED                      | other names, if only contributors read of them
rules.ts     | io/uid                 | io/id                           | other annotations, if no document shows them
report.api.md | helper                | assistant                       | other exports, if the docs have them only as a word
report.api.md | purge                 | clear                           | other members, if no document shows them
template.yaml | draft                 | notes                           | other parameters of templates, if no document shows them
internal.yaml | leases                | locks                           | other installed objects, if no document shows them
`))
  test(`The check allows ${what}`, () => {
    assert.deepEqual(changesAfter(name, from, to), []);
  });

test('The check keeps only the installed files that the docs name', () => {
  for (const path of ['install/role.yaml', 'install/base/kustomization.yaml'])
    assert.ok(
      changesWithout(path).includes(`The product no longer has ${path}`),
    );
  assert.deepEqual(changesWithout('install/base/internal.yaml'), []);
});

test("The check follows the release's docs, not today's", () => {
  const today = {
    ...FILES,
    'docs/how-to/run.md': '',
    'plugins/jobs/src/rules.ts': "'agent-workloads.io/title'",
  };
  assert.deepEqual(compare(read(FILES, true), read(today, false)), [
    'The product no longer has IS_OWNER',
  ]);
});

test('The check finds template actions and permissions', async () => {
  const found = new Map(
    (await findInCode(inRoot())).map(({ name, schema }) => [name, schema]),
  );
  assert.ok(found.has('permission agentworkload.read'));
  assert.ok(
    'objective' in found.get('action agent-workload:launch').properties,
  );
});

test('The check covers an action or permission only if the docs show it', async () => {
  const docs = readDocs(
    new Map([['README.md', '`agentworkload.read`, `agent-workload:launch`']]),
  );
  const facts = listFacts(await findInCode(inRoot()), docs);
  assert.deepEqual(
    facts
      .filter(({ place }) => place === 'The product')
      .map(({ text }) => text),
    [
      'has action agent-workload:launch',
      'has output of the action agent-workload:launch',
      'has permission agentworkload.read',
    ],
  );
});

const RELEASED_NOTES = '## 0.8.0\n\n### Upgrade from 0.7.0\n';
const NOTES = {
  released: RELEASED_NOTES,
  today: `## 0.9.0

### Upgrade from 0.8.0

#### Rename \`zone_id\` in [the config](configuration.md)

\`\`\`sh
# A comment
\`\`\`

${RELEASED_NOTES}`,
};

test('An exception allows only its changes', () => {
  for (const upgradeStep of [
    'upgrade-from-080',
    'rename-zone_id-in-the-config',
  ])
    assert.deepEqual(
      review(['a', 'b', 'c'], [{ upgradeStep, changes: ['a', 'c'] }], NOTES),
      ['b'],
    );
});

test('A stale exception fails the check', () => {
  const upgradeStep = 'upgrade-from-080';
  assert.deepEqual(
    review(['a'], [{ upgradeStep, changes: ['a', 'b'] }], NOTES),
    ['No such change, so delete its exception: b'],
  );
  assert.deepEqual(review([], [{ upgradeStep, changes: [] }], NOTES), [
    'The exception for #upgrade-from-080 has no changes, so delete it.',
  ]);
});

for (const [what, upgradeStep, problem] of [
  ['no upgrade step', undefined, /has no heading/],
  [
    'a missing heading',
    'upgrade-from-090',
    /has no heading .*#upgrade-from-090/,
  ],
  ['a comment in a code block', 'a-comment', /has no heading/],
  [
    "an earlier release's step",
    'upgrade-from-070',
    /already have #upgrade-from-070/,
  ],
])
  test(`An exception that points to ${what} fails the check`, () => {
    const problems = review(['a'], [{ upgradeStep, changes: ['a'] }], NOTES);
    assert.equal(problems.length, 1);
    assert.match(problems[0], problem);
  });
