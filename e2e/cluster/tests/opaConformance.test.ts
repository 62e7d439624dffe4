/* eslint-disable @backstage/no-forbidden-package-imports -- the engine is no public API */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PolicyWorker } from '@agent-workloads/backstage-plugin-agent-workloads-backend/src/core/policy/PolicyWorker';
import { afterAll, expect, it } from 'vitest';
import { parse } from 'yaml';

interface Case {
  note: string;
  query: string;
  modules?: string[];
  data?: object;
  input?: unknown;
  input_term?: string;
  want_result?: Array<Record<string, unknown>>;
  want_error?: string;
  want_error_code?: string;
  strict_error?: boolean;
}

/** The cases come with the Go module that the engine is built from. */
function readCases(): Case[] {
  const rego = join(__dirname, '../../../plugins/agent-workloads-backend/rego');
  const module = /github.com\/open-policy-agent\/opa v\S+/.exec(
    readFileSync(join(rego, 'go.mod'), 'utf8'),
  );
  const download = execFileSync(
    'go',
    ['mod', 'download', '-json', `${module?.[0].replace(' ', '@')}`],
    { cwd: '/' },
  );
  const folder = join(
    JSON.parse(String(download)).Dir,
    'v1/test/cases/testdata/v1',
  );
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(file => file.endsWith('.yaml'))
    .flatMap(
      file =>
        parse(readFileSync(join(folder, file), 'utf8'), {
          uniqueKeys: false,
          maxAliasCount: -1,
        }).cases,
    );
}

const RULE_QUERY = /^(data(?:\.\w+)+) = ([a-z])$/;
const UNAVAILABLE = /http\.send|net\.lookup_ip_addr|opa\.runtime|test\.sleep/;
/** These expect that there is no input at all, and a gate always has one. */
const WITHOUT_INPUT =
  /domain undefined \(input|loopback undefined|undefined: in (array|set) (lit|cop)|input must still be defined/;

/** Sets arrive as lists, in any order. */
function normalize(value: unknown): string {
  if (typeof value !== 'object' || value === null)
    return `${JSON.stringify(value)}`;
  const parts = Object.entries(value).map(
    ([key, inner]) =>
      `${Array.isArray(value) ? '' : `${key}:`}${normalize(inner)}`,
  );
  return `${Array.isArray(value) ? 'list' : 'object'}(${parts.sort()})`;
}

const worker = new PolicyWorker({ timeoutMs: 60_000 });
afterAll(() => worker.stop());

it("the built-in engine passes OPA's conformance cases", async () => {
  const different: string[] = [];
  let count = 0;
  for (const one of readCases()) {
    const { note, modules = [], data = {}, input = {} } = one;
    const [, query, variable = ''] = RULE_QUERY.exec(one.query.trim()) ?? [];
    if (
      !query ||
      one.input_term ||
      WITHOUT_INPUT.test(note) ||
      UNAVAILABLE.test(modules.join())
    )
      continue;
    const policies = modules.map((text, index) => ({
      name: `${index}.rego`,
      text,
    }));
    const result = await worker
      .run(
        { policies, data, input, call: { query } },
        new AbortController().signal,
      )
      .then(normalize, () => 'error');
    // Outside strict mode, a function that fails is undefined.
    const fails = (one.want_error ?? one.want_error_code) && !one.strict_error;
    const expected = fails
      ? 'error'
      : normalize(one.want_result?.[0]?.[variable]);
    if (result !== expected) different.push(note);
    count += 1;
  }
  expect(different).toEqual([]);
  expect(count).toBeGreaterThan(2_000);
});
