import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { KubeConfig } from '@kubernetes/client-node';
import type { Workflow } from '../domain/argo/types';
import { KubeHttp } from './KubeHttp';
import { KINDS } from './kinds';
import { listWatch } from './listWatch';

it('takes a watch for dead within two minutes, and a healthy one never', async () => {
  const asked: Parameters<KubeHttp['stream']>[0][] = [];
  const http = {
    request: jest.fn(),
    stream: async (request: (typeof asked)[0]) => {
      asked.push(request);
    },
  };
  const { signal } = new AbortController();
  await listWatch(http, KINDS.workflows, 'a').watch('7', () => {}, signal);
  const [{ query, idleTimeoutMs } = { idleTimeoutMs: 0 }] = asked;
  // The server ends a watch after this time and may send nothing before.
  expect(idleTimeoutMs).toBeGreaterThan(Number(query?.timeoutSeconds) * 1000);
  expect(idleTimeoutMs).toBeLessThanOrEqual(120_000);
});

it('keeps one copy of the templates of many runs, and not who wrote which field', async () => {
  const run = (name: string) => ({
    metadata: { name, managedFields: [{ manager: 'argo' }] },
    status: { phase: 'Running', storedWorkflowTemplateSpec: { a: [1] } },
  });
  const http = {
    request: async () =>
      JSON.parse(JSON.stringify({ items: [run('a'), run('b')], metadata: {} })),
    stream: async (_: object, onLine: (line: string) => void) =>
      onLine(JSON.stringify({ type: 'MODIFIED', object: run('a') })),
  };
  const { signal } = new AbortController();
  const source = listWatch<Workflow>(http, KINDS.workflows, 'a');
  const objects = [...(await source.list(signal)).items];
  await source.watch('7', ({ object }) => objects.push(object), signal);
  expect(objects).toHaveLength(3);
  for (const { metadata, status } of objects) {
    expect(JSON.stringify(metadata)).not.toContain('managedFields');
    expect(status?.phase).toBe('Running');
    expect(status?.storedWorkflowTemplateSpec).toEqual({ a: [1] });
    expect(status?.storedWorkflowTemplateSpec).toBe(
      objects[0]?.status?.storedWorkflowTemplateSpec,
    );
  }
});

it('says that a watch fell silent', async () => {
  const server = createServer((_request, response) => {
    response.writeHead(200);
    response.write('{"type":"ADDED"}\n');
  });
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const config = new KubeConfig();
  config.loadFromClusterAndUser(
    { name: 'test', server: `http://127.0.0.1:${port}`, skipTLSVerify: true },
    { name: 'test' },
  );
  const lines: string[] = [];
  const watch = new KubeHttp(() => config).stream(
    { path: '/', signal: new AbortController().signal, idleTimeoutMs: 200 },
    line => lines.push(line),
  );
  await expect(watch).rejects.toThrow(
    'the watch received no data for too long',
  );
  expect(lines).toEqual(['{"type":"ADDED"}']);
  server.closeAllConnections();
  await new Promise(resolve => server.close(resolve));
});
