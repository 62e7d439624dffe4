import { buildLogUrl, type LoggedContainer } from './buildLogUrl';

const STEP = {
  workflow: 'etl-1',
  pod: 'etl-1-load-42',
  container: 'main',
  startedAt: '2027-01-05T02:00:00Z',
  finishedAt: '2027-01-05T02:10:00Z',
};

const build = (logUrl?: string, step: Partial<LoggedContainer> = {}) =>
  buildLogUrl(
    { cluster: 'prod', namespace: 'data', connection: { logUrl } },
    { ...STEP, ...step },
    Date.parse('2027-01-05T02:05:00Z'),
  );

it('fills in every placeholder, with a minute around the step', () => {
  expect(
    build(
      'https://logs.example/{cluster}/{namespace}/{workflow}?q={pod="{pod}"}&c={container}&t={start},{end}&ms={startMs}-{endMs}&p={pod}',
    ),
  ).toBe(
    'https://logs.example/prod/data/etl-1?q={pod="etl-1-load-42"}&c=main&t=2027-01-05T01%3A59%3A00.000Z,2027-01-05T02%3A11%3A00.000Z&ms=1799114340000-1799115060000&p=etl-1-load-42',
  );
});

it('keeps a value from changing the rest of the URL', () => {
  expect(
    build('https://logs.example/?q={pod}', { pod: 'a&b=$&#{container}' }),
  ).toBe('https://logs.example/?q=a%26b%3D%24%26%23%7Bcontainer%7D');
});

it("ends a running step's range an hour from now", () => {
  expect(build('https://logs.example/{end}', { finishedAt: undefined })).toBe(
    'https://logs.example/2027-01-05T03%3A05%3A00.000Z',
  );
});

it.each([
  ['no pattern', undefined, {}],
  ['another scheme', 'data:text/html,{pod}', {}],
  ['no pod', 'https://logs.example/{pod}', { pod: undefined }],
  ['no start', 'https://logs.example/{pod}', { startedAt: undefined }],
])('has no link with %s', (_, pattern, step) => {
  expect(build(pattern, step)).toBeUndefined();
});
