import { Readable } from 'node:stream';
import { text as readStream } from 'node:stream/consumers';
import { withoutTerminalCodes } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import * as fc from 'fast-check';
import {
  buildEvidence,
  computeEvidenceDigest,
} from '../../domain/gate/evidence';
import type { ArgoNode } from '../../domain/argo/types';
import { traceRun } from '../../domain/run/runTrace';
import { aTarball } from '../../storage/runFiles/__testUtils__/aTarball';
import { previewFile } from '../../storage/runFiles/previewFile';
import { keepBothEnds } from '../artifacts/keepBothEnds';
import { showValue } from '../artifacts/showGateValues';
import { LogMask } from './LogMask';
import { createTextMask } from './maskValues';
import { RUN_KINDS } from '../../domain/run/runKind';

type Filter = (text: string) => string | Promise<string>;

const BEGIN = '-----BEGIN PRIVATE KEY-----';
const END = '-----END PRIVATE KEY-----';
/** Only secrets have a Q. */
const KNOWN = 'QQQQQQ QQQQQQ';
const mask = createTextMask([KNOWN]);

function maskLog(text: string, chunkSize: number): Promise<string> {
  const bytes = Buffer.from(text);
  const chunks = Array.from(
    { length: Math.ceil(bytes.length / chunkSize) },
    (_, at) => bytes.subarray(at * chunkSize, (at + 1) * chunkSize),
  );
  return readStream(Readable.from(chunks).pipe(new LogMask([KNOWN])));
}

async function preview(stored: Buffer): Promise<string> {
  const [file] = await previewFile(stored);
  return file?.text ?? '';
}

function traceOutputs(values: string[]) {
  const parameters = values.map((value, at) => ({ name: `out${at}`, value }));
  const plan: ArgoNode = {
    id: 'plan',
    name: 'plan',
    displayName: 'plan',
    phase: 'Succeeded',
    type: 'Pod',
    children: ['gate'],
    outputs: { parameters },
  };
  const gate: ArgoNode = {
    id: 'gate',
    name: 'gate',
    displayName: 'gate',
    phase: 'Running',
    type: 'Suspend',
  };
  return traceRun({
    readScopes: () => [],
    linksExitHandlers: false,
    nodes: { plan, gate },
    steps: [plan, gate],
    parameters: [],
  });
}

function showOutput(value: string): string {
  const item = traceOutputs([value]).steps[0]?.outputs?.items[0];
  return (item && showValue(item, mask)) ?? '';
}

/** Starts and ends of everything that a filter removes. */
const noise = fc.string({
  maxLength: 4,
  unit: fc.constantFrom(
    ...['', '[', '[31m', ']', ']8;;https://a.example', '\\', '_', 'P'].map(
      code => `\u001b${code}`,
    ),
    '\u0007',
    '\r',
    '"',
    '@',
    'é😀',
    'password: ',
    'Bearer ',
    'https://ada:',
    'eyJ0123456789.',
    BEGIN,
    END,
    KNOWN,
  ),
});

it.each<[string, Filter]>([
  ['removing terminal codes', withoutTerminalCodes],
  ['the mask of a text', mask],
  ['the mask of a log', text => maskLog(text, 37)],
  ['reading a file', text => preview(Buffer.from(text))],
  ['reading UTF-16', text => preview(Buffer.from(`\ufeff${text}`, 'utf16le'))],
  ['reading an archive', text => preview(aTarball({ plan: text }))],
  ['showing a value', showOutput],
])('%s drops no line without a marker in its place', async (_, filter) => {
  await fc.assert(
    fc.property(
      fc.array(noise),
      fc.constantFrom('\n', '\r\n', '\r'),
      async (noises, newline) => {
        const lines = noises.flatMap((line, at) => [line, `row ${at + 1}.`]);
        const shown = await filter(['row 0.', ...lines].join(newline));
        const rows = [...shown.matchAll(/row (\d+)\./g)];
        expect([rows[0]?.[1], rows.at(-1)?.[1]]).toEqual([
          '0',
          `${noises.length}`,
        ]);
        const gaps = rows.flatMap((row, at) => {
          const next = rows[at + 1];
          return next && Number(next[1]) !== Number(row[1]) + 1
            ? shown.slice(row.index, next.index)
            : [];
        });
        for (const gap of gaps) expect(gap).toMatch(/\d+ lines are masked/);
      },
    ),
    { seed: 1, numRuns: 200 },
  );
});

it.each(['\u0007', '\u001b\\'])(
  'keeps the text of a hyperlink that ends with %j',
  end => {
    expect(
      mask(`See \u001b]8;;https://a.example${end}the docs\u001b]8;;${end}.`),
    ).toBe('See the docs.');
  },
);

it.each<[string, Filter, string[]]>([
  ['file', text => keepBothEnds(mask(text), 200), [' ', '\n']],
  ['value', showOutput, [' ', '\n']],
  ['line of a log', text => maskLog(text, 65_536), [' ']],
])(
  'shows both ends of a long %s, and no part of a secret',
  async (_, filter, separators) => {
    const secrets = fc.constantFrom(
      [KNOWN],
      [`password: ${'Q'.repeat(40)}`],
      [`https://ada:${'Q'.repeat(900)}@db`],
      [`eyJ${'Q'.repeat(30)}.${'Q'.repeat(2000)}.QQ`],
      [BEGIN, ...Array<string>(25).fill('Q'.repeat(64)), END],
    );
    await fc.assert(
      fc.property(
        secrets,
        fc.constantFrom(...separators),
        fc.nat(600),
        async (secret, separator, shift) => {
          const unit = [...secret, ''].join(separator);
          const padding = `x${separator}`.repeat(600 + shift);
          const shown = await filter(
            `first ${padding}${unit.repeat(
              300_000 / unit.length,
            )}${padding}last`,
          );
          expect(shown.length).toBeLessThan(270_000);
          expect(shown).toMatch(
            /^first .*\[(Cut here|portal: the middle).*last$/s,
          );
          expect(shown).not.toContain('Q');
        },
      ),
      { seed: 1, numRuns: 40 },
    );
  },
);

it('keeps the evidence digest of 0.4.0, so that open gates can be decided after an upgrade', () => {
  const values = [
    100, 5000, 263_000, 300_000, 300_000, 300_000, 10_000, 20_000,
  ].map(length => `\u001b]8;;a\u001b\\\r${BEGIN}\n`.padEnd(length, '😀 row\n'));
  const trace = { ...traceOutputs(values), unreadArtifacts: [] };
  const run = {
    uid: 'uid',
    attempt: 1,
    pipelineDigest: '',
    outputs: {},
    artifacts: [],
    graph: [],
    gates: [],
    kind: RUN_KINDS.environment,
    nodes: trace.nodes,
    trace,
  };
  expect(computeEvidenceDigest(buildEvidence(run, 'gate', []))).toBe(
    'sha256:c13a5839cebcfdd6f91e3065ad60ac4cf6dffaa86a1543c8bd13e65d4cf67573',
  );
});
