import { gunzipSync, gzipSync } from 'node:zlib';
import { aTarball } from './__testUtils__/aTarball';
import { previewFile } from './previewFile';
import { MAX_UNPACKED_BYTES } from './unpack';

const PLAN = 'Größe: 3 to destroy\n';

it.each([
  ['colors', Buffer.from(`\u001b[31m${PLAN}\u001b[0m`)],
  ['UTF-16', Buffer.from(`\ufeff${PLAN.replace('\n', '\r\n')}`, 'utf16le')],
])('reads a file with %s, packed or not', async (_, bytes) => {
  for (const stored of [bytes, gzipSync(bytes), aTarball({ plan: bytes })])
    expect(await previewFile(stored)).toMatchObject([{ text: PLAN }]);
});

it.each(['latin1', 'utf16le'] as const)(
  'names a file in %s without a mark, and shows none of it',
  async encoding => {
    const plan = Buffer.from(PLAN, encoding);
    expect(await previewFile(aTarball({ plan }))).toEqual([
      { file: 'plan', problem: expect.stringContaining('Save it as UTF-8') },
    ]);
  },
);

it('shows a text that ends inside a character', async () => {
  expect(await previewFile(Buffer.from(`${PLAN}€`).subarray(0, -1))).toEqual([
    { text: `${PLAN}\ufffd` },
  ]);
});

it('lists each file of an archive', async () => {
  const binary = Buffer.from([0x50, 0x4b, 3, 4, 0, 0]);
  expect(
    await previewFile(
      aTarball({ empty: '', tfplan: binary, 'out/plan': PLAN }),
    ),
  ).toEqual([
    { file: 'empty', text: '' },
    { file: 'tfplan', problem: "It isn't a text file." },
    { file: 'out/plan', text: PLAN },
  ]);
});

it.each([
  [
    'a bomb',
    aTarball({ zeros: Buffer.alloc(MAX_UNPACKED_BYTES) }),
    /larger than 8 MiB/,
  ],
  ['a second layer', gzipSync(aTarball({ plan: PLAN })), /isn't a text/],
  ['a cut gzip stream', aTarball({ plan: PLAN }).subarray(0, 40), /damaged/],
  [
    'a cut archive',
    gunzipSync(aTarball({ plan: PLAN.repeat(99) })).subarray(0, 1100),
    /damaged/,
  ],
  [
    'many files',
    aTarball(Object.fromEntries(Array(21).fill('x').entries())),
    /first 20/,
  ],
])('says what it leaves out of %s', async (_, stored, problem) => {
  expect((await previewFile(stored)).at(-1)).toEqual({
    problem: expect.stringMatching(problem),
  });
});
