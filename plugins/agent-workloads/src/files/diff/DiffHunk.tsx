import {
  Fragment,
  type ReactNode,
  useCallback,
  useContext,
  useMemo,
  useState,
} from 'react';
import {
  Diff,
  getChangeKey,
  type RenderGutter,
  type RenderToken,
  type TokenNode,
} from 'react-diff-view';
import { useText } from '../../shared/hooks/useText';
import { highlightHunk } from './highlightHunk';
import { LineComment } from './LineComment';
import { LineComments } from './LineCommentContext';
import { getCommentPrefix } from './lineComments';
import type { DiffLine } from './parseDiff';
import { useHunkStyles } from './useHunkStyles';
import {
  markInvisible,
  useMarkStyles,
} from '../../shared/components/VisibleText';

export type HunkProps = {
  lines: readonly DiffLine[];
  path?: string;
  isSplit?: boolean;
};

/** Consecutive lines of code, with their comments. */
export const DiffHunk = ({ lines, path = '', isSplit }: HunkProps) => {
  const t = useText();
  const { table } = useHunkStyles();
  const { mark } = useMarkStyles();
  const comments = useContext(LineComments);
  const canComment = comments !== undefined && path !== '';
  const [editing, setEditing] = useState<DiffLine>();
  const { hunk, tokens } = useMemo(
    () => highlightHunk(lines, path),
    [lines, path],
  );
  const renderToken: RenderToken = useCallback(
    (token, _, key) => renderNode(token, key, mark),
    [mark],
  );
  const renderGutter: RenderGutter = useCallback(
    ({ change, side }) => {
      const line = lines[hunk.changes.indexOf(change)];
      const number = line?.[`${side}Number`];
      if (!number || !canComment) return <span>{number}</span>;
      return (
        // Thousands of tab stops would trap the keyboard. Its users type the line into the comment field.
        <button
          type="button"
          tabIndex={-1}
          title={t('workload.diff.comment')}
          onClick={() => setEditing(line)}
        >
          {number}
        </button>
      );
    },
    [t, lines, hunk, canComment],
  );
  const widgets = hunk.changes.flatMap((change, at) => {
    const line = lines[at];
    const prefix = comments && line && getCommentPrefix(path, line);
    if (!comments || !prefix) return [];
    const saved = comments.lines.find(one => one.startsWith(prefix));
    if (!saved && editing !== line) return [];
    const widget = (
      <LineComment
        text={saved?.slice(prefix.length) ?? ''}
        isEditing={editing === line}
        onEdit={isEditing => setEditing(isEditing ? line : undefined)}
        onSave={text => comments.onSave(prefix, text)}
      />
    );
    return [[getChangeKey(change), widget]];
  });
  return (
    <Diff
      optimizeSelection
      className={table}
      diffType="modify"
      viewType={isSplit ? 'split' : 'unified'}
      hunks={[hunk]}
      tokens={tokens}
      widgets={Object.fromEntries(widgets)}
      renderToken={renderToken}
      renderGutter={renderGutter}
    />
  );
};

function renderNode(
  { type, value, properties, children }: TokenNode,
  key: number,
  markClass: string,
): ReactNode {
  const content = value
    ? markInvisible(value, markClass, 'tabs')
    : children?.map((child, at) => renderNode(child, at, markClass));
  return type === 'text' ? (
    <Fragment key={key}>{content}</Fragment>
  ) : (
    // Prism's first class is "token", and the second names the kind.
    <span key={key} className={properties?.className?.[1] ?? type}>
      {content}
    </span>
  );
}
