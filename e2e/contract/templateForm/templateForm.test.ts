/**
 * Compares the values that a template gets behind a gate with those that Backstage's own form submits.
 * With TEMPLATES_DIR, it also tries the templates in the YAML files of that folder.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { build } from 'esbuild';
import { JSDOM, VirtualConsole } from 'jsdom';
import { validate } from 'jsonschema';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import {
  checkInput,
  fillLegacyDefaults,
  joinLegacyPages,
  type Schema,
} from '../engine/backend';
import { sampleValues } from './sampleValues';

type Form = { pages: Schema[]; values?: Schema[] };

const { TEMPLATES_DIR } = process.env;
const EXAMPLES = join(__dirname, '../../../examples/approvals/templates');
const MARKS = { readOnly: false, destructive: true, idempotent: false };

const read = (...path: string[]) => parse(readFileSync(join(...path), 'utf8'));

function formsIn(folder: string): Array<[string, Form]> {
  return readdirSync(folder)
    .filter(file => /\.ya?ml$/.test(file))
    .map(file => [
      file,
      { pages: [read(folder, file).spec.parameters].flat() },
    ]);
}

let window: JSDOM['window'];
const counts = {
  inputs: 0,
  refusedByBackend: 0,
  accepted: 0,
  same: 0,
  sameIn15110028: 0,
};

beforeAll(async () => {
  const { outputFiles } = await build({
    entryPoints: [join(__dirname, 'stepperPage.ts')],
    bundle: true,
    write: false,
    define: { 'process.env.NODE_ENV': '"production"', global: 'window' },
    loader: { '.css': 'empty', '.svg': 'empty', '.png': 'empty' },
    logLevel: 'error',
  });
  ({ window } = new JSDOM('', {
    url: 'http://localhost',
    runScripts: 'outside-only',
    virtualConsole: new VirtualConsole(),
  }));
  Object.assign(window, { TextEncoder, TextDecoder, process: { env: {} } });
  window.eval(outputFiles[0]?.text ?? '');
});

afterAll(() => {
  window?.close();
  if (TEMPLATES_DIR) console.info(counts);
});

it.each(
  TEMPLATES_DIR
    ? formsIn(TEMPLATES_DIR)
    : [
        ...Object.entries<Form>(read(__dirname, 'forms.yaml')),
        ...formsIn(EXAMPLES),
      ],
)('%s gets the same values as in Create', async (_, { pages, values: all }) => {
  for (const values of all ?? sampleValues(pages)) {
    const submitted = JSON.parse(
      await window.submitForm(JSON.stringify({ pages, values })),
    );
    // The scaffolder's backend validates each page again, and refuses some values that its form accepts.
    const isValid =
      submitted && pages.every(page => validate(submitted, page).valid);
    const inCreate = isValid ? submitted : null;
    const checked = checkInput(
      { ...MARKS, title: '', input: {}, form: pages },
      { values },
    );
    const atGate = 'problem' in checked ? null : checked.values;
    counts.inputs++;
    counts.refusedByBackend += Number(submitted !== inCreate);
    if (inCreate) {
      const legacy = fillLegacyDefaults(values, joinLegacyPages(pages));
      counts.accepted++;
      counts.same += Number(isDeepStrictEqual(atGate, inCreate));
      counts.sameIn15110028 += Number(isDeepStrictEqual(legacy, inCreate));
    }
    expect.soft(atGate, JSON.stringify({ values, checked })).toEqual(inCreate);
  }
});

it('leaves a list with minItems omitted, where Create waits for a person to fill in its blank row', async () => {
  const zones = { type: 'array', minItems: 1, items: { type: 'string' } };
  const pages = [{ properties: { zones } }];
  const values = {};
  expect(await window.submitForm(JSON.stringify({ pages, values }))).toBe(
    'null',
  );
  expect(
    checkInput({ ...MARKS, title: '', input: {}, form: pages }, { values }),
  ).toEqual({ values: {}, warnings: [] });
});
