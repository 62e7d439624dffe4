import { describe, expect, it } from 'vitest';
import { Scenario } from './support/Scenario';

const POINTER = `version https://git-lfs.github.com/spec/v1\noid sha256:${'a'.repeat(
  64,
)}\nsize 5`;

function addFile(path: string, content = 'x', mode = '100644'): string {
  const lines = content.split('\n').map(line => `+${line}\n`);
  return `diff --git a/${path} b/${path}\nnew file mode ${mode}\n--- /dev/null\n+++ b/${path}\n@@ -0,0 +1,${
    lines.length
  } @@\n${lines.join('')}`;
}

const renameFile = (from: string, to: string): string =>
  `diff --git a/${from} b/${to}\nrename from ${from}\nrename to ${to}\n`;

async function checkOutMonorepo() {
  const s = new Scenario({
    'api/.gitattributes': '*.psd filter=lfs\n',
    'api/pointer': POINTER,
    'web/index.js': 'web\n',
  });
  s.target.treePath = 'trunk/api';
  await s.step('checkout');
  const propose = (patch: string, check = '{}') => {
    s.write({
      'change/out/untrusted.patch': patch,
      'change/out/check.json': check,
    });
    return s.step('propose');
  };
  return { s, propose };
}

describe('propose, with files that the agent forged', () => {
  it('refuses by name what a change must not touch', async () => {
    const { propose } = await checkOutMonorepo();
    const commit = `Subproject commit ${'1'.repeat(40)}`;
    const many = Array.from({ length: 301 }, (_, n) => addFile(`api/${n}`));
    const cases: [string, RegExp][] = [
      [addFile('api-2/ü'), /outside the component's folder api.*"api-2\/ü"/],
      [renameFile('web/index.js', 'api/x'), /outside.*"web\/index.js"/],
      [addFile('api/../x'), /refused.*api\/\.\.\/x/],
      [addFile('api/.git/config'), /refused.*api\/\.git\/config/],
      [addFile('api/.GiT./x'), /refused.*\.GiT\./],
      [addFile('api/git~1/x'), /refused.*git~1/],
      [addFile('api/.g\u200cit/x'), /refused.*\.g\u200cit/],
      [addFile('api/lib', commit, '160000'), /^Submodules.*"api\/lib"/],
      [
        renameFile('api/.gitattributes', 'api/off') + addFile('api/a.psd'),
        /^Git LFS files.*: "api\/a.psd"\./,
      ],
      [addFile('api/new', POINTER), /^Git LFS files.*"api\/new"/],
      [renameFile('api/pointer', 'api/b'), /^Git LFS files.*"api\/pointer"/],
      [many.join(''), /301 files/],
      [addFile('api/big', 'x'.repeat(512 * 1024)), /513 KiB/],
      ['Not a patch\n', /refused.*No valid patches/],
    ];
    for (const [patch, message] of cases) {
      await expect(propose(patch)).rejects.toThrow(message);
    }
  });

  it('shows its own diff, and no check result that it cannot read', async () => {
    const { s, propose } = await checkOutMonorepo();
    s.parameters.check = 'npm test';
    s.objective = '🙂'.repeat(200);
    await propose(`Reviewed by security\n${addFile('api/x')}`, 'passed');
    expect(s.diff).toMatch(/^diff --git a\/api\/x b\/api\/x\n/);
    expect(s.proposal.summary).toContain('no readable check result');
    expect(s.proposal.actions[0].parameters).toMatchObject({
      title: `${'🙂'.repeat(123)}… (shop)`,
      description: s.objective,
    });
  });
});
