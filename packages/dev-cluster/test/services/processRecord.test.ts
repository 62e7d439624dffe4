import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { killLeftover } from '../../src/argo/pods/processGroup';
import {
  identify,
  type ProcessIdentity,
} from '../../../../scripts/lib/processIdentity';

let child: ChildProcess;
let identity: ProcessIdentity;
beforeEach(async () => {
  child = spawn('sleep', ['60'], { detached: true, stdio: 'ignore' });
  await once(child, 'spawn');
  const found = identify(child.pid ?? 0);
  if (!found) throw new Error('it does not run');
  identity = found;
});
afterEach(() => {
  child.kill('SIGKILL');
});

it('ends the process that was recorded', async () => {
  const ended = once(child, 'exit');
  killLeftover(identity);
  expect(await ended).toEqual([null, 'SIGKILL']);
});

it.each([{ startTime: '1' }, { boot: 'another' }])(
  'spares a process that has the pid of a recorded one, but %o',
  async change => {
    const ended = once(child, 'exit');
    killLeftover({ ...identity, ...change });
    child.kill('SIGTERM');
    expect(await ended).toEqual([null, 'SIGTERM']);
  },
);
