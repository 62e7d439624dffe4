import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { LogMask } from './LogMask';

/** What people see of a log that comes in these chunks. */
async function masked(
  chunks: Iterable<string | Buffer>,
  secrets: string[] = [],
): Promise<string> {
  const seen: Buffer[] = [];
  await pipeline(
    Readable.from(chunks, { objectMode: false }),
    new LogMask(secrets),
    async parts => {
      for await (const part of parts) seen.push(part);
    },
  );
  return Buffer.concat(seen).toString('utf8');
}

/** As if the network delivered one byte at a time. */
const bytesOf = (text: string) =>
  [...Buffer.from(text)].map(byte => Buffer.from([byte]));

const JWT = 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhZGEifQ.c2lnbmF0dXJl';
const AWS_KEY = ['AKIA', 'IOSFODNN7EXAMPLE'].join('');
const KEY = [
  '-----BEGIN RSA PRIVATE KEY-----',
  'MIIEowIBAAKCAQEA',
  '-----END RSA PRIVATE KEY-----',
];

it.each([
  ['a JSON Web Token', `token ${JWT} end`, 'token *** end'],
  ['a GitHub token', `as ghp_${'a1'.repeat(18)}.`, 'as ***.'],
  ['a key of a model', `key=sk-${'a1'.repeat(18)}`, 'key=***'],
  ['an AWS key id', `id ${AWS_KEY}`, 'id ***'],
  [
    'a bearer token',
    'Authorization: Bearer abcdefghij0123456789==',
    'Authorization: Bearer ***',
  ],
  [
    'a password in a URL',
    'postgres://ada:pa55:w0rd@db:5432/x',
    'postgres://ada:***@db:5432/x',
  ],
  ['a named password', '{"password": "hunter22"}', '{"password": "***"}'],
  [
    'a private key',
    `a\n${KEY.join('\n')}\nb`,
    'a\n*** [portal: 3 lines are masked as a private key]\nb',
  ],
  [
    'a private key without its end',
    `${KEY[0]}\n${KEY[1]}\n1 to destroy`,
    `${KEY[0]}\n***\n1 to destroy`,
  ],
  [
    'a private key without its start',
    `${'Ab1/'.repeat(16)}\n${KEY[1]}\n${KEY[2]}\nb`,
    `***\n***\n${KEY[2]}\nb`,
  ],
  ['a private key in JSON', `"${KEY.join('\\n')}" b`, '"***" b'],
  [
    'a value that the portal knows',
    'with s3cret.value!',
    'with ***!',
    's3cret.value',
  ],
  ['such a value in a URL', '?key=a%2Fbcdefgh&x', '?key=***&x', 'a/bcdefgh'],
  [
    'such a value with other letters',
    'für schlüssel-ä!',
    'für ***!',
    'schlüssel-ä',
  ],
])('masks %s, also byte by byte', async (_, log, expected, ...secrets) => {
  expect(await masked([log], secrets)).toBe(expected);
  expect(await masked(bytesOf(log), secrets)).toBe(expected);
});

it.each([
  'total_tokens: 1234, task-list-of-many-long-words-here',
  'Bearer authentication is on',
  'GET http://shop.example:8080/a@b',
  'größer als 5 €, ✓ done',
  'a\r\n\r\nb\n',
  `# starts with ${KEY[0]}\n${'='.repeat(
    20,
  )}\n- /subscriptions/prod/resourceGroups/payments\nProductionDatabase destroy\n`,
])('leaves ordinary text alone: %j', async log => {
  expect(await masked(bytesOf(log), ['short'])).toBe(log);
});

it('holds back only so much after a private key that never ends', () => {
  const log = `${KEY[0]}\n${'one more line\n'.repeat(2000)}`;
  const mask = new LogMask([]);
  mask.write(log);
  expect(String(mask.read())).toBe(log);
});

it('shows both ends of a line of 5 MB, and says so', async () => {
  const part = 'x '.repeat(32 * 1024);
  const log = await masked(['a\nfirst ', ...Array(80).fill(part), 'last\nb\n']);
  expect(log.length).toBeLessThan(270_000);
  expect(log.replaceAll('x ', '')).toBe(
    'a\nfirst ... [portal: the middle of this line of 5242890 bytes is left out] last\nb\n',
  );
});

it.each(['sk-', 'password=', 'eyJ0123456789.'])(
  'masks 8 MiB after %s',
  start => {
    expect(new LogMask([]).maskText(start.padEnd(2 ** 23, 'a'))).toMatch(
      /^(password=)?\*{3}$/,
    );
  },
);
