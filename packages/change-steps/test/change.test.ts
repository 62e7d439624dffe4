import { parseProposal } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { Scenario } from './support/Scenario';

describe('the change of a command', () => {
  it('keeps renames, deletions, modes, symlinks, encodings and binary files', async () => {
    const s = new Scenario({
      'old.txt': 'moves\n',
      'gone.txt': 'goes\n',
      'run.sh': 'true\n',
      'dos.txt': 'a\r\nb\r\n',
      'latin.txt': Buffer.from('caf\xe9\n', 'latin1'),
      'logo.bin': Buffer.from([0, 1, 2]),
      'was-file': 'file\n',
      'was-folder/x': 'x\n',
    });
    await s.run(String.raw`
      mv old.txt 'größe 日本.txt'; rm gone.txt; chmod +x run.sh
      printf 'c \r\n' >> dos.txt; printf 'th\351' >> latin.txt; printf '\3' >> logo.bin
      rm -r was-*; mkdir was-file; touch was-file/empty; ln -s was-file was-folder
      git add -A && git commit -qm 'The agent commits' && git write-tree > ${s.root}/tree`);

    expect(s.applyPatch()).toContain('R100\told.txt\tgröße 日本.txt');
    expect(s.git('write-tree')).toBe(s.read('tree').trim());
    expect(s.proposal.actions[0].parameters).toEqual({
      title: 'Upgrade the shop',
      description: 'The old version is unsupported.',
      repository: s.target.repository,
      baseBranch: 'trunk',
      baseCommit: s.git('rev-parse', 'HEAD'),
      patchSha256: createHash('sha256').update(s.diff, 'latin1').digest('hex'),
    });
    expect(parseProposal(JSON.stringify(s.proposal))).toHaveProperty(
      'proposal',
    );
  });

  it('finds nothing in ignored and untouched files', async () => {
    const s = new Scenario({
      '.gitattributes': '*.txt text\n*.bat eol=crlf\n*.c ident\n',
      '.gitignore': '*.log\n',
      'committed-with-crlf.txt': 'a\r\n',
      'run.bat': 'a\n',
      'id.c': '$Id: stale $\n',
      'tracked.log': 'a\n',
    });
    await s.run('touch *; echo new > ignored.log');
    expect(s.proposal).toEqual({ summary: 'Nothing to change', actions: [] });
  });

  it("follows the repository's line endings, but shows text as text", async () => {
    const s = new Scenario({
      '.gitattributes': '*.bat eol=crlf\n',
      '.gitignore': '*.log\n',
      'run.bat': 'a\n',
      'tracked.log': 'a\n',
    });
    await s.run(String.raw`printf 'b\r\n' >> run.bat; echo seen >> tracked.log
      echo '*.log binary' >> .gitattributes`);
    expect(s.diff).toContain('\n a\n+b\n');
    expect(s.diff).toContain('\n a\n+seen\n');
  });

  it('reports a failed check, and leaves out what the check wrote', async () => {
    const s = new Scenario();
    s.parameters.check = 'touch coverage; echo "1 test failed" >&2; exit 3';
    await s.run('echo two >> a.txt; sleep 600 &');
    expect(s.proposal.summary).toBe(
      "1 file changed, 1 insertion(+). The check failed with exit code 3, as reported by the agent's step.",
    );
    expect(s.read('propose/out/evidence/check.txt')).toMatch(/\n1 test failed/);
  });

  it.each([
    ['seq 5000; echo Oops; exit 2', /exit code 2: 1\n[\d\n]+ … [\d\n]+Oops$/],
    ['echo Oops; seq -f "  at f%g" 500; exit 1', /exit code 1: Oops/],
    ['', /no coding agent. Launch the change with a command/],
    ['git init -q vendor', /nested repositories can't be changed: "vendor\/"/],
    ['touch $(seq 301)', /301 files, and the limit is 300/],
    ['seq 100000 > big', /KiB, and the limit is 512 KiB/],
  ])('fails for "%s"', async (command, message) => {
    await expect(new Scenario().run(command)).rejects.toThrow(message);
  });

  it('learns its component, repository and branch from variables', async () => {
    const s = new Scenario({ 'api/a.txt': '' });
    Object.assign(s.target, { treePath: 'HEAD/api', owner: 'group:default/a' });
    await s.run(
      'echo $COMPONENT_REF $COMPONENT_NAME $COMPONENT_OWNER $COMPONENT_FOLDER $REPOSITORY_URL $REPOSITORY_NAME $BASE_BRANCH > a.txt',
    );
    expect(s.diff).toContain(
      `+component:default/shop shop group:default/a api ${s.target.repository} shop trunk\n`,
    );
  });

  it('runs nothing in a pipeline without a sandbox', async () => {
    const s = new Scenario();
    await expect(
      s.run(`touch ${s.root}/ran`, { SANDBOX_SOCKET: '' }),
    ).rejects.toThrow(/no sandbox.*update it/);
    expect(() => s.read('ran')).toThrow('ENOENT');
  });

  it('says that the sandbox was lost', async () => {
    await expect(new Scenario().run('kill -9 $PPID')).rejects.toThrow(
      /stopped answering/,
    );
  });

  it.each([
    ['false\necho 1 > x', 'true', /exit code 1/],
    ['#!/usr/bin/env bash\r\nfalse\r\necho 1 > x', 'true', /exit code 1/],
    ['#!/bin/sh -\n(exit 7)\necho 1 > x', 'true', /exit code 7/],
    ['#!/no/python\nprint(1)', 'false', /Can't start \/no\/python/],
  ])('fails for %j with the option %s', async (script, option, message) => {
    const s = new Scenario();
    s.parameters.stop_at_the_first_failing_line = option;
    await expect(s.run(script)).rejects.toThrow(message);
  });

  it('goes on after a failing line without the option, and runs a script with its interpreter', async () => {
    const s = new Scenario();
    await s.run('false\necho 1 > x');
    expect(s.diff).toContain('+1');
    s.parameters.stop_at_the_first_failing_line = 'true';
    await s.run(
      `#!${process.execPath}\n//${'x'.repeat(
        32_000,
      )}\nrequire('fs').writeFileSync('x', '2')`,
    );
    expect(s.diff).toContain('+2');
  });

  it("can change its workspace's lockfile and a nested component, which are flagged", async () => {
    const s = new Scenario({
      'package-lock.json': '1\n',
      'web/yarn.lock': '1\n',
      'api/catalog-info.yaml': '',
      'api/pay/catalog-info.yaml': '',
    });
    s.target.treePath = 'trunk/api';
    await s.run('echo 2 | tee ../package-lock.json pay/x y');
    expect(s.proposal.actions[0].evidence.paths).toEqual({
      generated: ['package-lock.json'],
      outsideFolder: ['package-lock.json'],
      otherComponent: ['api/pay/x'],
    });
    for (const command of [
      'echo 2 > ../web/yarn.lock',
      'rm ../package-lock.json',
    ])
      await expect(s.run(command)).rejects.toThrow(
        /outside the component's folder/,
      );
  });

  it('has more room for generated files, and with a higher limit', async () => {
    const s = new Scenario({
      '.gitattributes': 'dist/** linguist-generated\n',
    });
    await s.run('mkdir dist; seq 400000 | tee dist/a.js > yarn.lock');
    expect(s.proposal.actions[0].evidence.paths.generated).toEqual([
      'dist/a.js',
      'yarn.lock',
    ]);
    const hidden =
      'seq 100000 > big; echo big linguist-generated >> .gitattributes';
    await expect(s.run(hidden)).rejects.toThrow(/raise maxDiffKib/);
    await s.step('propose', { MAX_DIFF_KIB: '1024' });
    await expect(s.run('seq 2000000 > yarn.lock')).rejects.toThrow(
      /limit is 8192 KiB/,
    );
  });

  it('accepts a submodule only while it is untouched', async () => {
    const s = new Scenario();
    const entry = `160000,${'1'.repeat(40)},lib`;
    s.git('update-index', '--add', '--cacheinfo', entry);
    s.git('commit', '--message=Add a submodule');
    await s.run('echo two >> a.txt');
    expect(s.applyPatch()).toEqual(['M\ta.txt']);
    for (const command of ['touch lib/x', 'rmdir lib']) {
      await expect(s.run(command)).rejects.toThrow(/^Submodules .*"lib"/);
    }
  });
});

describe('an agent', () => {
  it('gets none of the hooks, config or filters that it plants executed', async () => {
    const s = new Scenario();
    const marker = `${s.root}/executed`;
    await s.run(`
      printf '#!/bin/sh\\ntouch ${marker}\\ncat\\n' > $HOME/plant; chmod +x $HOME/plant
      for dir in .git ../git-*; do
        mkdir -p $dir/hooks
        for hook in post-index-change reference-transaction pre-commit; do cp $HOME/plant $dir/hooks/$hook; done
        for key in core.fsmonitor filter.x.clean diff.x.textconv diff.external; do
          git config -f $dir/config $key $HOME/plant; git config --global $key $HOME/plant
        done
      done
      echo '* filter=x diff=x' > .gitattributes; echo two >> a.txt`);
    expect(s.applyPatch()).toEqual(['A\t.gitattributes', 'M\ta.txt']);
    expect(existsSync(marker)).toBe(false);

    // The same trap does catch a Git that uses the agent's directory.
    s.parameters.check = 'git add -A < /dev/null';
    await s.step('change');
    expect(existsSync(marker)).toBe(true);
  });

  it('continues from the last diff after Send back, if it still applies', async () => {
    const s = new Scenario();
    await s.run('echo two >> a.txt');
    const previous = JSON.stringify({
      comment: 'Add three',
      comments: [{ text: 'Keep two' }, { text: 'Add three' }],
      proposal: s.proposal,
      changes: { edited: { 'pull-request': { title: 'Count further' } } },
    });
    s.write({
      'change/in/previous.diff': s.diff,
      'change/in/previous.json': previous,
      'propose/in/previous.json': previous,
    });
    const agent = {
      CODING_AGENT_COMMAND: `echo three >> a.txt; cp $PROMPT_FILE ${s.root}/prompt`,
    };

    await s.run('', agent);
    expect(s.diff).toContain(' one\n+two\n+three\n');
    expect(s.read('prompt')).toMatch(
      /^Upgrade.*Keep two\n\nAdd three\n\nThat change is already applied/s,
    );
    expect(s.proposal.actions[0].parameters).toMatchObject({
      title: 'Count further',
      description: 'The old version is unsupported.',
    });

    await s.run('echo two >> a.txt');
    expect(s.proposal.summary).toContain('the same diff as before');

    s.commit({ 'a.txt': 'uno\n' });
    await s.run('', agent);
    expect(s.diff).toContain(' uno\n+three\n');
    expect(s.read('prompt')).toMatch(/no longer applies.*previous\.diff/);
  });
});
