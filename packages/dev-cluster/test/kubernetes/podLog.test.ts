import { fstatSync, readdirSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { aServer } from './aServer';

const isOpen = (path: string) =>
  readdirSync('/dev/fd').some(name => {
    try {
      return fstatSync(Number(name)).ino === statSync(path).ino;
    } catch {
      // The listing's own descriptor is closed by now.
      return false;
    }
  });

// Node.js ends the process when it collects a file handle that is still open.
it('closes a log whose reader leaves during a read', async () => {
  const answered = vi.spyOn(ServerResponse.prototype, 'flushHeaders');
  onTestFinished(() => answered.mockRestore());
  let path = '';
  const cluster = await aServer({
    podLogs: {
      // The server asks again before each read.
      logFile: () => {
        for (const response of answered.mock.contexts)
          if (response instanceof ServerResponse) response.socket?.destroy();
        return { path, running: true };
      },
    },
  });
  onTestFinished(() => cluster.close());
  path = join(cluster.dir, 'main.log');
  await writeFile(path, 'a line\n');
  const pods = `${cluster.url}/api/v1/namespaces/default/pods`;
  const created = await fetch(pods, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({
      metadata: { name: 'step' },
      spec: { containers: [{ name: 'main', image: 'busybox' }] },
    }),
  });
  expect(created.status).toBe(201);

  await expect(
    fetch(`${pods}/step/log?follow=true`).then(answer => answer.text()),
  ).rejects.toThrow();

  expect(answered).toHaveBeenCalledOnce();
  await expect.poll(() => isOpen(path)).toBe(false);
});
