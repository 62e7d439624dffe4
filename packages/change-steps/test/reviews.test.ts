import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { Scenario } from './support/Scenario';

/** Gives later runs the current diff as the approved one. */
function approve(s: Scenario, diff: object = {}, gaps: string[] = []): void {
  const patch = Buffer.from(s.diff, 'latin1');
  const reviews = JSON.stringify({
    comments: ['.nvmrc:1: Pin 24.11, please'],
    edited: { 'pull-request': { title: 'OPS-7: Node.js 24' } },
    gaps,
    approved: {
      sha256: createHash('sha256').update(patch).digest('hex'),
      gzip: gzipSync(patch).toString('base64'),
      isSameRequest: true,
      ...diff,
    },
  });
  s.write({
    'change/in/reviews.json': reviews,
    'propose/in/reviews.json': reviews,
  });
}

it('keeps comments and edits after a conflict, and shows only what differs', async () => {
  const s = new Scenario({ '.nvmrc': '20\n', old: 'moves\n', link: 'file\n' });
  const same = String.raw`mv old größe; ln -sf größe link; printf '\0' > logo`;
  await s.run(`${same}; echo 24.11 > .nvmrc; seq 2 > list`);
  approve(s);
  s.commit({ '.nvmrc': '22\n', unrelated: 'x\n' });
  s.objective = 'Node.js 24\n\nCorrected';
  await s.run(`${same}; grep -o 24.11 "$PROMPT_FILE" > .nvmrc; seq 3 > list`);
  expect(s.diff).toContain('-22\n+24.11\n');
  expect(s.proposal.actions[0].parameters).toMatchObject({
    title: 'OPS-7: Node.js 24',
    description: 'Corrected',
  });
  expect(s.proposal.summary).toMatch(
    /It differs from the last approved diff. It keeps the title from an earlier review.$/,
  );
  const read = (name: string) =>
    s
      .read(`propose/out/evidence/${name}.patch`)
      .replace(/^(diff|index|---|@@) .*\n/gm, '');
  expect(read('since-approval')).toBe('+++ b/list\n 1\n 2\n+3\n');
  expect(read('since-approval-conflicts')).toBe(
    '+++ b/.nvmrc\n @@\n--20\n+-22\n +24.11\n',
  );
});

it('lets an agent continue from the approved diff, unless the request was corrected', async () => {
  const s = new Scenario();
  await s.run('echo two >> a.txt');
  approve(s);
  await s.run('', { CODING_AGENT_COMMAND: 'true' });
  expect(s.proposal.summary).toContain('same diff as the last approved one');
  approve(s, { isSameRequest: false });
  await s.run('', { CODING_AGENT_COMMAND: 'echo 2 >> a.txt' });
  expect(s.diff).toContain(' one\n+2\n');
});

it('names what it lacks', async () => {
  const s = new Scenario();
  s.request = { attempt: 2 };
  await s.run('echo two >> a.txt');
  approve(s, { gzip: undefined }, ['A review is gone.']);
  await s.run('echo 2 >> a.txt');
  expect(s.proposal.summary).toMatch(
    /can't be compared.*doesn't read the comments.*A review is gone.$/,
  );
});
