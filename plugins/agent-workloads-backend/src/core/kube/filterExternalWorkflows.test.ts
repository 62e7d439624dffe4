import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { aWorkload, FakeClock } from '../../testUtils';
import { aConnectedNamespace } from '../../testUtils/aConnectedNamespace';
import { InMemoryCache } from '../../testUtils/InMemoryCache';
import { getExternalWorkloadName } from '../domain/workload/externalRun';
import { KubeApiError } from './errors';
import { filterExternalWorkflows } from './filterExternalWorkflows';
import type { KubeRequest } from './KubeHttp';
import { KINDS } from './kinds';
import { listWatch } from './listWatch';
import { Reflector } from './Reflector';

const REF = { namespace: 'demo', name: 'deploy', uid: 'outside' };
const RUNNING = { phase: 'Running' };
const FAILED = { phase: 'Failed', finishedAt: '2026-11-23T12:00:00Z' };

async function start() {
  let version = 1;
  const aRun = (status: object) => ({
    metadata: { ...REF, resourceVersion: `${version++}` },
    spec: {},
    status,
  });
  const workloads = new InMemoryCache<AgentWorkload>();
  const metadata = { name: getExternalWorkloadName(REF) };
  const record = (phase: 'Running' | 'Failed') =>
    workloads.receive(aWorkload({ metadata, status: { phase } }), false);
  record('Running');
  const watch = {
    selector: '',
    send: (_type: string, _status: object) => {},
    end: (_error?: Error) => {},
  };
  const request = jest.fn();
  request.mockResolvedValue({ items: [], metadata: {} });
  request.mockResolvedValueOnce({ items: [aRun(RUNNING)], metadata: {} });
  const stream = ({ query }: KubeRequest, onLine: (line: string) => void) =>
    new Promise<void>((resolve, reject) => {
      watch.selector = query?.labelSelector ?? '';
      watch.send = (type, status) =>
        onLine(JSON.stringify({ type, object: aRun(status) }));
      watch.end = error => (error ? reject(error) : resolve());
    });
  const keep = filterExternalWorkflows(
    aConnectedNamespace({}),
    workloads,
    new FakeClock(),
  );
  const clock = new FakeClock();
  const cache = new Reflector({
    source: listWatch(
      { request, stream },
      KINDS.externalWorkflows,
      'demo',
      keep,
    ),
    clock,
    onError: () => {},
  });
  cache.start();
  await clock.advance(0);
  return { cache, clock, request, watch, record };
}

it('lists no finished Workflows, but sees a run end and be retried', async () => {
  const { cache, request, watch, record } = await start();
  expect(request.mock.calls[0][0].query.labelSelector).toBe(
    `${watch.selector},workflows.argoproj.io/completed!=true`,
  );
  watch.send('MODIFIED', FAILED);
  expect(cache.get(REF)?.status).toEqual(FAILED);
  record('Failed');
  watch.send('MODIFIED', RUNNING);
  expect(cache.get(REF)?.status).toEqual(RUNNING);
});

it('keeps a finished and deleted Workflow until its end is recorded, and drops it without a list', async () => {
  const { cache, clock, request, watch, record } = await start();
  async function passTenMinutes() {
    await clock.advance(600_000);
    watch.send('BOOKMARK', {});
    watch.end();
    await clock.advance(200);
  }
  watch.send('DELETED', FAILED);
  await passTenMinutes();
  expect(cache.get(REF)?.status).toEqual(FAILED);
  record('Failed');
  await passTenMinutes();
  expect(cache.list()).toEqual([]);
  expect(request).toHaveBeenCalledTimes(1);
});

it('reports a run that ended between two lists, so that the controller reads it', async () => {
  const { cache, clock, watch } = await start();
  const listener = jest.fn();
  cache.onChange(listener);
  watch.end(new KubeApiError({ statusCode: 410, status: {} }));
  await clock.advance(200);
  expect(listener).toHaveBeenCalledTimes(1);
  expect(cache.get(REF)).toBeUndefined();
});
