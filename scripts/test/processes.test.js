'use strict';
const assert = require('node:assert/strict');
const { spawn } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { afterEach, beforeEach, describe, test } = require('node:test');
const {
  assertNoOtherStarter,
  endLeftovers,
  killRecorded,
  removeStarter,
  writeRecord,
} = require('../lib/processes');

let pidsDir;
let file;
const children = [];
beforeEach(() => {
  pidsDir = fs.mkdtempSync(join(tmpdir(), 'pids-'));
  file = join(pidsDir, 'portal.json');
});
afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
  fs.rmSync(pidsDir, { recursive: true });
});

/** Starts a program that leads its own group and runs until it is stopped. */
async function start(script = 'setInterval(() => {}, 1000)') {
  const child = spawn(process.execPath, ['-e', script], {
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  children.push(child);
  await once(child, 'spawn');
  return child;
}

const changeRecord = change =>
  fs.writeFileSync(
    file,
    JSON.stringify({ ...JSON.parse(fs.readFileSync(file, 'utf8')), ...change }),
  );

[
  ['in the way of this system', ''],
  ['in the way of all systems', '1'],
].forEach(([way, portable]) =>
  describe(way, () => {
    beforeEach(() => {
      process.env.AGENT_WORKLOADS_PORTABLE = portable;
    });

    test('a second start finds the first one, in any time zone', async () => {
      const child = await start();
      writeRecord(join(pidsDir, 'starter.json'), child.pid, false);
      process.env.TZ = portable ? 'Asia/Tokyo' : 'Europe/Lisbon';
      assert.throws(
        () => assertNoOtherStarter({ pidsDir }),
        /is running already/,
      );
      child.kill('SIGKILL');
      await once(child, 'exit');
      assertNoOtherStarter({ pidsDir });
    });

    test('a second start leaves the first one and its parts alone', async () => {
      const [first, portal] = [await start(), await start()];
      writeRecord(join(pidsDir, 'starter.json'), first.pid, false);
      writeRecord(file, portal.pid, true);
      killRecorded({ pidsDir });
      removeStarter({ pidsDir });
      assert.deepEqual(fs.readdirSync(pidsDir).sort(), [
        'portal.json',
        'starter.json',
      ]);
    });

    test('ends what was recorded, and forgets it', async () => {
      const child = await start();
      writeRecord(file, child.pid, true);
      const ended = once(child, 'exit');
      assert.deepEqual(await endLeftovers({ pidsDir }), ['portal']);
      assert.equal((await ended)[1], 'SIGTERM');
      assert.deepEqual(fs.readdirSync(pidsDir), []);
    });

    const OTHERS = [
      ['another start time', { startTime: '1' }],
      ['a start time from before the machine was started', { boot: 'another' }],
    ];
    OTHERS.forEach(([what, change]) =>
      test(`a record with ${what} ends nothing`, async () => {
        const child = await start();
        writeRecord(file, child.pid, true);
        changeRecord(change);
        const ended = once(child, 'exit');
        killRecorded({ pidsDir });
        assert.deepEqual(await endLeftovers({ pidsDir }), []);
        child.kill('SIGTERM');
        assert.equal((await ended)[1], 'SIGTERM');
      }),
    );

    test('a group that has lost its leader may be of somebody else, and is left alone', async () => {
      const leader = await start(`
    const { spawn } = require('node:child_process');
    const child = spawn('sleep', ['60'], { stdio: 'ignore' });
    console.log(child.pid);
    setInterval(() => {}, 1000)`);
      const member = Number(await once(leader.stdout, 'data'));
      writeRecord(file, leader.pid, true);
      const ended = once(leader, 'exit');
      leader.kill('SIGKILL');
      await ended;
      try {
        killRecorded({ pidsDir });
        assert.deepEqual(await endLeftovers({ pidsDir }), []);
        process.kill(member, 0);
      } finally {
        process.kill(member, 'SIGKILL');
      }
    });
  }),
);

test('a process about which the system says nothing does not count as ended', async t => {
  process.env.AGENT_WORKLOADS_PORTABLE = '1';
  writeRecord(file, (await start()).pid, true);
  const { PATH } = process.env;
  t.after(() => Object.assign(process.env, { PATH }));
  process.env.PATH = pidsDir;
  await assert.rejects(endLeftovers({ pidsDir }), /`ps` does not say if/);
  assert.deepEqual(fs.readdirSync(pidsDir), ['portal.json']);
});
