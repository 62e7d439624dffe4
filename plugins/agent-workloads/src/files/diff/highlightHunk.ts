import {
  markEdits,
  tokenize,
  type ChangeData,
  type HunkData,
  type HunkTokens,
  type TokenNode,
} from 'react-diff-view';
import refractor from 'refractor/core';
import bash from 'refractor/lang/bash';
import c from 'refractor/lang/c';
import cpp from 'refractor/lang/cpp';
import csharp from 'refractor/lang/csharp';
import docker from 'refractor/lang/docker';
import go from 'refractor/lang/go';
import groovy from 'refractor/lang/groovy';
import hcl from 'refractor/lang/hcl';
import ini from 'refractor/lang/ini';
import java from 'refractor/lang/java';
import json from 'refractor/lang/json';
import jsx from 'refractor/lang/jsx';
import kotlin from 'refractor/lang/kotlin';
import makefile from 'refractor/lang/makefile';
import python from 'refractor/lang/python';
import ruby from 'refractor/lang/ruby';
import rust from 'refractor/lang/rust';
import scss from 'refractor/lang/scss';
import sql from 'refractor/lang/sql';
import toml from 'refractor/lang/toml';
import tsx from 'refractor/lang/tsx';
import typescript from 'refractor/lang/typescript';
import yaml from 'refractor/lang/yaml';
import { pairLines } from './arrangeLines';
import type { DiffLine } from './parseDiff';

const GRAMMARS = [
  bash,
  c,
  cpp,
  csharp,
  docker,
  go,
  groovy,
  hcl,
  ini,
  java,
  json,
  jsx,
  kotlin,
  makefile,
  python,
  ruby,
  rust,
  scss,
  sql,
  toml,
  tsx,
  typescript,
  yaml,
];
GRAMMARS.forEach(grammar => refractor.register(grammar));

/** The file extensions that Prism doesn't know as aliases. */
const LANGUAGES = new Map(
  Object.entries({
    cjs: 'js',
    mjs: 'js',
    cts: 'ts',
    mts: 'ts',
    h: 'c',
    cc: 'cpp',
    gradle: 'groovy',
    rs: 'rust',
    sh: 'bash',
    tf: 'hcl',
    vue: 'html',
  }),
);

/** Long lines are slow to highlight, and the word diff would split a surrogate pair. */
const isPlain = (text: string) =>
  text.length > 400 || /[\ud800-\udfff]/.test(text);

const getText = ({ value, children = [] }: TokenNode): string =>
  value ?? children.map(getText).join('');

/**
 * Prepares lines of code for react-diff-view, with their syntax and changed words. The changes are numbered from 1,
 * because its work grows with the line numbers.
 */
export function highlightHunk(
  lines: readonly DiffLine[],
  path: string,
): { hunk: HunkData; tokens: HunkTokens } {
  const hunk = toHunk(lines);
  const paired = [
    toHunk(
      pairLines(lines).map(line =>
        isPlain(line.text) ? { ...line, text: '' } : line,
      ),
    ),
  ];
  const extension = path.replace(/.*[./]/s, '').toLocaleLowerCase('en-US');
  const language = LANGUAGES.get(extension) ?? extension;
  const enhancers = [markEdits(paired, { type: 'line' })];
  const found = tokenize(
    paired,
    refractor.listLanguages().includes(language)
      ? { enhancers, highlight: true, refractor, language }
      : { enhancers },
  );
  // People approve what they see, so tokens count only if they spell the line.
  const verify = (side: TokenNode[][], otherType: ChangeData['type']) =>
    hunk.changes
      .filter(({ type }) => type !== otherType)
      .map(({ content }, at) => {
        const tokens = side[at] ?? [];
        return tokens.map(getText).join('') === content
          ? tokens
          : [{ type: 'text', value: content }];
      });
  return {
    hunk,
    tokens: {
      old: verify(found.old, 'insert'),
      new: verify(found.new, 'delete'),
    },
  };
}

function toHunk(lines: readonly DiffLine[]): HunkData {
  let [oldLines, newLines] = [0, 0];
  const changes = lines.map(({ kind, text }): ChangeData => {
    const content = text.slice(1);
    if (kind === 'added')
      return {
        type: 'insert',
        isInsert: true,
        content,
        lineNumber: ++newLines,
      };
    if (kind === 'removed')
      return {
        type: 'delete',
        isDelete: true,
        content,
        lineNumber: ++oldLines,
      };
    return {
      type: 'normal',
      isNormal: true,
      content,
      oldLineNumber: ++oldLines,
      newLineNumber: ++newLines,
    };
  });
  return { content: '', oldStart: 1, newStart: 1, oldLines, newLines, changes };
}
