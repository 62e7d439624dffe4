import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { assert, property, uint8Array } from 'fast-check';
import { decodeBytes, formatInvisible } from '../../shared/format/characters';
import { findFlags, getLines } from './findFlags';
import { parseDiff } from './parseDiff';

const CHANGES = String.raw`
git init -q .
printf -- '-- a/x\nb\n' > query.sql; echo x > 'a b.txt'; echo moved > 'ü old'; echo m > run.sh
printf a > no-newline; printf 'a\nb\n' > crlf; ln -s here link; echo ci > Jenkinsfile; echo '* @a' > CODEOWNERS
git add -A; base=$(git write-tree)
printf -- '++ b/x\nb\n' > query.sql; echo y > 'a b.txt'; mv 'ü old' 'ü "new"'; chmod +x run.sh
printf b > no-newline; printf 'a\r\nb\r\n' > crlf; rm link CODEOWNERS; ln -s /etc link; mv Jenkinsfile notes
: > 'x b'; printf '\0\1' > logo.png; printf 'caf\351\n' > latin1; echo z > "$(printf 'a\342\200\256b')"
git add -A; git diff --cached --binary --full-index -M $base`;

const hasGit = spawnSync('git', ['--version']).status === 0;
(hasGit ? describe : describe.skip)('Git, if it is installed', () => {
  it('reads what Git writes', () => {
    const cwd = mkdtempSync(join(tmpdir(), 'diff-'));
    const env = { ...process.env, GIT_CONFIG_GLOBAL: '/dev/null' };
    const bytes = execFileSync('sh', ['-ec', CHANGES], { cwd, env });
    rmSync(cwd, { recursive: true });
    const files = parseDiff(decodeBytes(bytes)).map(file =>
      [
        [...new Set([file.oldPath, file.newPath])].join(' → '),
        file.status,
        `+${getLines(file, 'added').length} -${
          getLines(file, 'removed').length
        }`,
        ...findFlags(file),
      ]
        .filter(Boolean)
        .join(', '),
    );
    expect(files).toEqual([
      'CODEOWNERS, deleted, +0 -1, codeOwners',
      'a b.txt, +1 -1',
      'a\u202eb, added, +1 -0, invisible',
      'crlf, +2 -2, lineEndings',
      'latin1, added, +1 -0, invisible',
      'link, +1 -1, symlink',
      'logo.png, added, +0 -0, binary',
      'no-newline, +1 -1',
      'Jenkinsfile → notes, renamed, +0 -0, ci',
      'query.sql, +1 -1',
      'run.sh, +0 -0, executable',
      'x b, added, +0 -0',
      'ü old → ü "new", renamed, +0 -0',
    ]);
  });
});

it('numbers lines, and keeps those that it does not understand', () => {
  const diff = [
    'Hello',
    '--- a/x\t2024',
    '+++ b/x',
    '@@ -9,2 +19,9 @@ f()',
    ' a',
    '-b',
    '+c',
    'cut',
    '+d',
  ];
  expect(parseDiff(diff.join('\n'))).toEqual([
    { lines: [{ kind: 'note', text: 'Hello' }] },
    {
      oldPath: 'x',
      newPath: 'x',
      lines: [
        { kind: 'note', text: '@@ -9,2 +19,9 @@ f()' },
        { kind: 'context', text: ' a', oldNumber: 9, newNumber: 19 },
        { kind: 'removed', text: '-b', oldNumber: 10 },
        { kind: 'added', text: '+c', newNumber: 20 },
        { kind: 'note', text: 'cut' },
        { kind: 'added', text: '+d' },
      ],
    },
  ]);
});

it.each([
  ['.github/workflows/test.yml', true],
  ['.gitea/workflows/test.yaml', true],
  ['.gitlab-ci.yml', true],
  ['api/Jenkinsfile.release', true],
  ['.circleci/config.yml', true],
  ['azure-pipelines.yml', true],
  ['.github/ISSUE_TEMPLATE/bug.yml', false],
  ['src/workflows/order.ts', false],
])('knows whether CI runs %s', (oldPath, isCi) => {
  const flags = findFlags({ oldPath, newPath: 'moved', lines: [] });
  expect(flags.includes('ci')).toBe(isCi);
});

it('loses no byte, and spells out those that are not UTF-8', async () => {
  const encode = (character: string) =>
    /\p{Cs}/u.test(character)
      ? [Number(formatInvisible(character).slice(1, -1))]
      : [...Buffer.from(character)];
  await assert(
    property(uint8Array({ minLength: 200, maxLength: 400 }), bytes => {
      expect([...decodeBytes(bytes)].flatMap(encode)).toEqual([...bytes]);
    }),
    { seed: 1 },
  );
  expect(decodeBytes(Buffer.from('é€😀'))).toBe('é€😀');
});
