import { createServer } from 'node:http';
import type { AddressInfo, Server } from 'node:net';
import { text } from 'node:stream/consumers';
import emailModule from '@backstage/plugin-notifications-backend-module-email';
import slackModule from '@backstage/plugin-notifications-backend-module-slack';
import { WebClient } from '@slack/web-api';
import * as fc from 'fast-check';
import { JSDOM } from 'jsdom';
import { find as findLinks } from 'linkifyjs';
import PostalMime, { type Email } from 'postal-mime';
import { SMTPServer } from 'smtp-server';
import { NotificationSender } from '../../core/wiring/NotificationSender';
import { waitingCluster } from '../../testUtils/reconcilerHarness';
import { anOrg } from './__testUtils__/anOrg';
import { readInSlack } from './__testUtils__/readInSlack';
import { soon } from './__testUtils__/soon';
import { startNotifications } from './__testUtils__/startNotifications';

/** Backstage's module always calls slack.com. */
function redirectSlack(address: string) {
  const { apiCall } = WebClient.prototype;
  jest.spyOn(WebClient.prototype, 'apiCall').mockImplementation(function call(
    this: WebClient,
    ...request
  ) {
    Object.assign(this, { slackApiUrl: address });
    Reflect.get(this, 'axios').defaults.baseURL = address;
    return apiCall.apply(this, request);
  });
}

const listen = async (server: Server) => {
  await new Promise<void>(resolve => {
    server.listen(0, '127.0.0.1', resolve);
  });
  return (server.address() as AddressInfo).port;
};

const mails: Email[] = [];
const messages: Array<[path: string | undefined, URLSearchParams]> = [];
const smtp = new SMTPServer({
  authOptional: true,
  disabledCommands: ['STARTTLS'],
  async onData(stream, _session, done) {
    mails.push(await PostalMime.parse(await text(stream)));
    done();
  },
});
const slack = createServer(async (request, response) => {
  messages.push([request.url, new URLSearchParams(await text(request))]);
  response.setHeader('content-type', 'application/json');
  response.end(JSON.stringify({ ok: true, ts: '1' }));
});

let portal: Awaited<ReturnType<typeof startNotifications>>;
beforeAll(async () => {
  const port = await listen(smtp.server);
  redirectSlack(`http://127.0.0.1:${await listen(slack)}/api/`);
  const fast = { concurrencyLimit: 100, throttleInterval: { milliseconds: 1 } };
  portal = await startNotifications({
    entities: anOrg({
      users: ['ada', 'grace'],
      groups: { risk: { members: ['ada', 'grace'] } },
    }),
    config: {
      notifications: {
        processors: {
          email: {
            transportConfig: { transport: 'smtp', hostname: '127.0.0.1', port },
            sender: 'portal@example.com',
            ...fast,
          },
          slack: [{ token: 'token', ...fast }],
        },
      },
    },
    features: [emailModule, slackModule],
  });
});
beforeEach(() => {
  mails.length = 0;
  messages.length = 0;
});
afterAll(async () => {
  await portal.stop();
  await new Promise<void>(resolve => {
    smtp.close(resolve);
  });
  slack.closeAllConnections();
  slack.close();
});

it('reaches approvers by mail and Slack, with a link to the gate', async () => {
  const cluster = await waitingCluster();
  const notifier = portal.notifierOf(cluster.store, cluster);
  notifier.start();
  const link =
    'https://portal.example.com/agent-workloads/embedded/demo/competitors/gate?attempt=1';
  await soon(async () => {
    expect([mails.length, messages.length]).toEqual([1, 1]);
  });
  expect(mails[0]).toMatchObject({
    to: [{ address: 'grace@example.com' }],
    subject: expect.stringContaining('ada asks: Compare the prices'),
    text: expect.stringContaining(link),
  });
  const [url, message] = messages[0] ?? [];
  expect([url, message?.get('channel')]).toEqual([
    '/api/chat.postMessage',
    'slack-grace',
  ]);
  expect(message?.get('attachments')).toContain(link);

  await cluster.decide({ by: 'user:default/grace' });
  await cluster.settle();
  // Only the requester gets another one.
  await soon(async () =>
    expect(messages.map(([path]) => path).sort()).toEqual([
      '/api/chat.postMessage',
      '/api/chat.postMessage',
    ]),
  );
  await notifier.stop();
});

const SEEN: Record<string, string> = {
  '‹': '<',
  '›': '>',
  '∗': '*',
  ˍ: '_',
  '∼': '~',
  ˋ: '`',
  '\u2060': '',
};

/** What a reader takes in. */
const words = (read: string | null | undefined) =>
  read
    ?.replace(/./gu, sign => SEEN[sign] ?? sign)
    .replace(/\s+/g, ' ')
    .trim();

const NASTY = [
  '*bold*',
  '_x_',
  '~x~',
  '`x`',
  '```x```',
  ...'<>&*_~[]|\\=+-`#@:;!"\'',
  ' ',
  ' ',
  '\n',
  '\n- ',
  'bold',
  '2',
  '100',
  '1.5',
  '12:30:45',
  ':100:',
  'שלום',
  '👍🏽',
  'é',
  'e\u0301',
  '東京',
  'max_cpu',
  '2*100',
  'AT&T',
  '<b>',
  '</p>',
  '<!channel>',
  '<@U1>',
  '&lt;',
  '&copy',
  '&#60;',
  '@here',
  'http://evil.com/a?b=1',
  '[x](http://evil.com)',
  'www.evil.com',
  'evil.com',
  'a@evil.com',
];

it.each([
  { name: 'a few texts', first: 0, numRuns: 10 },
  { name: 'more @exhaustive', first: 10, numRuns: 50 },
])(
  'has the same words for the readers of mails and of Slack, in $name',
  async ({ first, numRuns }) => {
    await fc.assert(
      fc.property(
        fc.array(fc.constantFrom(...NASTY), { minLength: 1, maxLength: 12 }),
        async parts => {
          const said = parts.join('');
          mails.length = 0;
          messages.length = 0;
          const title = `Says ${said} end`;
          await new NotificationSender(portal.notifications).send({
            to: 'user:default/grace',
            topic: 'run-message',
            title,
            description: title,
            link: '/x',
          });
          await soon(async () =>
            expect([mails.length, messages.length]).toEqual([1, 1]),
          );
          const expected = words(title);
          const { subject, html = '', text: plain = '' } = mails[0] ?? {};
          const { document } = new JSDOM(html).window;
          const link = document.querySelector('a');
          expect(words(subject)).toBe(expected);
          expect(words(plain.split('\n\n')[0])).toBe(expected);
          expect(link?.textContent).toBe('https://portal.example.com/x');
          link?.remove();
          expect(words(document.body.textContent)).toBe(expected);
          expect(document.querySelectorAll('body > p > :not(br)')).toHaveLength(
            0,
          );
          expect(findLinks(subject ?? '')).toEqual([]);

          const [, message] = messages[0] ?? [];
          const [{ blocks }] = JSON.parse(message?.get('attachments') ?? '');
          expect(words(readInSlack(message?.get('text') ?? ''))).toBe(expected);
          expect(words(readInSlack(blocks[0].text.text))).toBe(expected);
        },
      ),
      { seed: 1, path: `${first}`, numRuns },
    );
  },
);
