import * as fc from 'fast-check';
import type { TokenNode } from 'react-diff-view';
import { pairLines, splitIntoBlocks } from './arrangeLines';
import { highlightHunk } from './highlightHunk';
import { parseDiff } from './parseDiff';

const flatten = (nodes: TokenNode[] = []): TokenNode[] =>
  nodes.flatMap(node => [node, ...flatten(node.children)]);
const getText = (nodes: TokenNode[]) =>
  flatten(nodes)
    .map(({ value }) => value)
    .join('');

it('marks the syntax and the changed words', () => {
  const [file] = parseDiff('-const a = 20;\n-b\n+const a = 35;\n+c\n');
  const nodes = flatten(highlightHunk(file?.lines ?? [], 'a.ts').tokens.new[0]);
  expect(getText(nodes.filter(({ type }) => type === 'edit'))).toBe('35');
  expect(nodes[0]?.properties.className).toContain('keyword');
});

it('shows every character of both sides, in order', async () => {
  const unit = fc.constantFrom(...'ab /*"`<\t\r\u202e😀😁', '\udce9');
  const line = fc.record({
    kind: fc.constantFrom(
      'added' as const,
      'removed' as const,
      'context' as const,
    ),
    text: fc.string({ unit }).map(text => ` ${text}`),
  });
  const path = fc.constantFrom('a.tsx', 'a.yml', 'a.constructor', 'extend');
  await fc.assert(
    fc.property(
      fc.array(line, { size: 'medium', maxLength: 250 }),
      path,
      (lines, name) => {
        const blocks = splitIntoBlocks(pairLines(lines)).map(
          block => highlightHunk(block, name).tokens,
        );
        const without = (kind: string) =>
          lines.filter(one => one.kind !== kind).map(one => one.text.slice(1));
        expect(blocks.flatMap(one => one.old.map(getText))).toEqual(
          without('added'),
        );
        expect(blocks.flatMap(one => one.new.map(getText))).toEqual(
          without('removed'),
        );
      },
    ),
  );
});
