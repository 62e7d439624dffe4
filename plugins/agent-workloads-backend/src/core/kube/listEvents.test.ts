import { KubeApiError } from './errors';
import type { KubeHttp, KubeRequest } from './KubeHttp';
import { listEvents } from './listEvents';

/** An API server with these events, all in one namespace. */
function aServer(count: number) {
  const all = Array.from({ length: count }, (_, n) => ({
    metadata: {},
    involvedObject: { kind: 'Pod', name: `pod-${n}`, uid: `uid-${n}` },
  }));
  const asked: KubeRequest[] = [];
  const request = async (wanted: KubeRequest) => {
    asked.push(wanted);
    const {
      fieldSelector = '',
      limit,
      continue: from = 0,
    } = wanted.query ?? {};
    const [, name] = /name=([^,]+)/.exec(fieldSelector) ?? [];
    const end = Number(from) + Number(limit);
    const items = all
      .filter(({ involvedObject }) => !name || involvedObject.name === name)
      .slice(Number(from), end);
    const more = !name && end < count;
    const metadata = more
      ? { continue: String(end), remainingItemCount: count - end }
      : {};
    return { items, metadata };
  };
  return { asked, http: { request } as unknown as KubeHttp };
}

const pods = (count: number) =>
  Array.from({ length: count }, (_, n) => ({ kind: 'Pod', name: `pod-${n}` }));
const { signal } = new AbortController();

it.each([
  { events: 100, objects: 30, requests: 1, found: 30 },
  { events: 10_000, objects: 2000, requests: 20, found: 2000 },
  { events: 50_000, objects: 2000, requests: 4, found: 3 },
  { events: 50_000, objects: 2, requests: 2, found: 2 },
])(
  'needs $requests requests for $objects objects among $events events',
  async ({ events, objects, requests, found }) => {
    const { http, asked } = aServer(events);
    const read = await listEvents(http, 'demo', pods(objects), signal);
    expect(read).toHaveLength(found);
    expect(asked).toHaveLength(requests);
  },
);

it('asks for one object by its kind and name', async () => {
  const { http, asked } = aServer(1);
  await listEvents(http, 'demo', pods(1), signal);
  expect(asked[0]?.query).toEqual({
    fieldSelector: 'involvedObject.kind=Pod,involvedObject.name=pod-0',
    limit: '500',
  });
});

it('leaves out older objects of the same name', async () => {
  const { http } = aServer(10);
  const about = pods(5).map(pod => ({ ...pod, uid: 'uid-3' }));
  expect(await listEvents(http, 'demo', about, signal)).toHaveLength(1);
});

it('says that the backend lacks the permission', async () => {
  const request = () =>
    Promise.reject(new KubeApiError({ statusCode: 403, status: {} }));
  const http = { request } as unknown as KubeHttp;
  await expect(listEvents(http, 'demo', pods(1), signal)).rejects.toThrow(
    "isn't allowed to do this (reading events in demo)",
  );
});
