import { createRunMask } from './createRunMask';

const SECRET = 'Zq81xLw0Tk';
const mask = createRunMask([]);

it.each([
  ['db-password', 'postgres'],
  ['PGPASSWORD', 'a b'],
  ['DB_PASSWORD_PROD', 'postgres'],
  ['githubToken', 'abc'],
  ['token-github', SECRET],
  ['API_KEY_OPENAI_PROD', SECRET],
  ['ssh_key_b64', SECRET],
  ['webhook-secret', SECRET],
  ['revoke-token', SECRET],
  ['password-admin', SECRET],
  ['DB_PASSWORD_EU_WEST', SECRET],
  ['SECRET_KEY_BASE', SECRET],
])('masks the value of %s', (name, value) => {
  expect(mask(value, name)).toBe('***');
});

it.each([
  ['max_tokens', '128000'],
  ['secret-name', SECRET],
  ['token-address', SECRET],
  ['token-github-url', SECRET],
  ['secret-github', 'ci-bot'],
  ['cache-key', SECRET],
  ['bypass', SECRET],
  ['rotate-token', 'true'],
  ['rotate-password', 'orders-db'],
  ['tls-secret', 'shop-prod-eu-1'],
  ['gh-token', ''],
  ['password-secret-name', SECRET],
  ['password-policy', 'strict-2-factor'],
  ['password-ttl', '720h'],
  ['password-expires', '2027-03-01T00:00:00Z'],
  ['password-reset-reason', 'It was in a log'],
])('shows %s: %s', (name, value) => {
  expect(mask(value, name)).toBe(value);
});

it.each([
  'client-key-data: ***\n  token: ***\n  name: admin',
  '{"db_password":"***","env":"production"}',
  '{\\"token\\":\\"***\\"}',
  "DB_PASSWORD='***' deploy --token=*** production",
  'url=https://example.com/?access_token=***&env=production',
  '~ master_password   = "***" -> "***" # forces replacement',
  '~ password = (sensitive value)',
  'deploy --password *** --token --env production',
  '~ password = null -> "***"',
  '~ password = "" -> "***"',
  'Step get-token: OOMKilled (exit code 137)',
  'deploy --password-replica=*** --password-file=/run/x7Qm2Zk9',
  'id-token: write',
  'proxy_pass = "http://prod"',
  'authorization = "AWS_IAM"',
  'rotate-password: true',
  'TOKEN=$(cat file)',
  'Failed to get a token: connection refused',
  'image: acme/refresh-token:4f9c2ab',
])('masks only the secrets in %j', text => {
  expect(mask(text.replaceAll('***', SECRET))).toBe(text);
});

it('masks all of an unquoted value that has its own line', () => {
  expect(mask('  password: Ab3&x,9\nenv: prod')).toBe(
    '  password: ***\nenv: prod',
  );
});

it('masks a secret that is passed on, unless it is also a word or a version', () => {
  const values = [
    SECRET,
    'plum-river-seven-lamps',
    'production',
    'v1.20.3-rc1',
    '3 to destroy!',
  ];
  const own = createRunMask(
    [],
    values.map(value => ({ name: 'password', value })),
  );
  expect(own(values.join(' '), 'note')).toBe(
    '*** *** production v1.20.3-rc1 3 to destroy!',
  );
});
