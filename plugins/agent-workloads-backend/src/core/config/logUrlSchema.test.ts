import { connectionSchema } from './connectionConfig';

const parse = (logUrl: string) =>
  connectionSchema.safeParse({
    namespace: 'jobs-*',
    owner: 'group:default/platform',
    readOnly: true,
    logUrl,
  });

it.each([
  'https://logs.example.com/{namespace}/{pod}?from={start}&to={end}',
  'http://grafana:3000/explore?left={"expr":"{pod=\\"{pod}\\"}","from":"{startMs}"}',
  'https://kibana.example.com/app/discover#/?_a=(query:{workflow})',
])('keeps %s as it is written', url => {
  expect(parse(url).data?.logUrl).toBe(url);
});

it.each([
  ['ftp://logs.example.com/{pod}', 'must be an http(s) URL'],
  ['logs.example.com/{pod}', 'must be an http(s) URL'],
  ['https://{pod}.example.com/', 'no placeholder in its host'],
  ['https://logs.example.com{pod}', 'no placeholder in its host'],
  ['https://user:secret@logs.example.com/{pod}', 'without credentials'],
  ['https://logs.example.com/{podName}', 'unknown placeholder {podName}. Use'],
  ['https://logs.example.com/%7Bpod%7D', 'must contain {pod} or {workflow}'],
])('refuses %s', (url, message) => {
  expect(parse(url).error?.issues).toMatchObject([
    { path: ['logUrl'], message: expect.stringContaining(message) },
  ]);
});
