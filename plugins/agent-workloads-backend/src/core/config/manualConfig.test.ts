import { globSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { ConfigReader } from '@backstage/config';
import type { JsonObject } from '@backstage/types';
import { parseAllDocuments } from 'yaml';
import { isRecord } from '../domain/isRecord';
import { CONFIG_KEYS } from './configKeys.generated';
import {
  type ConfigKeyTree,
  findUnknownConfigKeys,
} from './findUnknownConfigKeys';
import { loadConfig } from './loadConfig';

const ROOT = resolve(__dirname, '../../../../..');
const PAGES = [
  '*.md',
  '{docs,examples,install,packages,plugins,templates}/**/*.md',
];

/** Keys that mark a manifest, a software template and an environment's values. These files share words with the config. */
const OTHER_FILES = ['apiVersion', 'parameters', 'title'];

/** What an installation has before it follows a guide. */
const INSTALLED = {
  agentWorkloads: {
    clusters: [{ name: 'production', inCluster: true }],
    integrity: { key: 'k'.repeat(32) },
  },
};

/** The YAML blocks of a page, with a plausible value for each environment variable. */
function readYamlBlocks(markdown: string): unknown[] {
  const secret = Buffer.alloc(33, 'secret').toString('base64');
  return [...markdown.matchAll(/^( *)```ya?ml\n([^]*?)^\1```$/gm)]
    .map(([, , code = '']) =>
      code.replace(/\$\{(\w+)\}/g, (_, name: string) =>
        /URL|ENDPOINT/.test(name) ? 'https://example.com' : secret,
      ),
    )
    .flatMap(code => parseAllDocuments(code))
    .map(document => document.toJS());
}

/** Whether a block would be valid somewhere inside our section. */
function isFragment(block: unknown, keys: ConfigKeyTree): boolean {
  if (Object.keys(keys).length === 0) return false;
  return (
    findUnknownConfigKeys(block as JsonObject, keys).length === 0 ||
    Object.values(keys).some(inner => isFragment(block, inner))
  );
}

/** Loads a block as a further config file, and throws unless all of it takes effect. */
function loadBlock(block: unknown): void {
  if (isRecord(block) && OTHER_FILES.some(key => key in block)) return;
  if (isFragment(block, CONFIG_KEYS))
    throw new Error('Print this block from agentWorkloads: down');
  if (!isRecord(block)) return;
  const { unknownKeys } = loadConfig(
    ConfigReader.fromConfigs([
      { context: 'installed', data: INSTALLED },
      { context: 'block', data: block as JsonObject },
    ]),
  );
  if (unknownKeys.length > 0) throw new Error(`Unknown keys: ${unknownKeys}`);
}

const blocks = globSync(PAGES, {
  cwd: ROOT,
  exclude: path => ['node_modules', 'dist'].includes(basename(path)),
}).flatMap(page =>
  readYamlBlocks(readFileSync(join(ROOT, page), 'utf8')).map(
    (block, index) => ({ page, number: index + 1, block }),
  ),
);

it.each(blocks)('loads YAML block $number of $page', ({ block }) => {
  expect(() => loadBlock(block)).not.toThrow();
});

it('finds the blocks in guides and in READMEs', () => {
  expect(blocks.map(({ page }) => basename(page))).toEqual(
    expect.arrayContaining(['connect-a-namespace.md', 'README.md']),
  );
});

it.each([
  'approvalRules: [{ name: production }]',
  'values: { storageClass: fast }',
  '- { namespace: team-a, readOnly: true }',
  'agentWorkloads: { misspelled: true }',
  'agentWorkloads: { connectedNamespaces: [{ namespace: team-a }] }',
])('fails on %s', code => {
  const [block] = readYamlBlocks(`\`\`\`yaml\n${code}\n\`\`\``);
  expect(() => loadBlock(block)).toThrow();
});
