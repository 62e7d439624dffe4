import { useEffect, useMemo, useState } from 'react';
import { StreamLanguage } from '@codemirror/language';
import { simpleMode } from '@codemirror/legacy-modes/mode/simple-mode';
import { EditorView } from '@codemirror/view';
import { makeStyles, useTheme } from '@material-ui/core/styles';
import CodeMirror from '@uiw/react-codemirror';

const REGO = StreamLanguage.define(
  simpleMode({
    start: [
      { regex: /#.*/, token: 'comment' },
      { regex: /"(?:[^"\\]|\\.)*"?|`[^`]*`?/, token: 'string' },
      {
        regex:
          /(?:package|import|default|not|some|every|in|if|contains|as|with|else)\b/,
        token: 'keyword',
      },
      { regex: /(?:true|false|null)\b/, token: 'atom' },
      { regex: /\d+(?:\.\d+)?/, token: 'number' },
      // Otherwise the mode would find keywords inside names.
      { regex: /\w+/ },
    ],
    languageData: { commentTokens: { line: '#' } },
  }),
);

const useStyles = makeStyles(theme => ({
  frame: {
    border: `1px solid ${theme.palette.divider}`,
    // On its own background, the dark theme's comments and line numbers are hard to read.
    ...(theme.palette.type === 'dark' && {
      '&& .cm-editor, && .cm-gutters': { backgroundColor: '#16181d' },
    }),
  },
}));

/** An editor for Rego. */
export const RegoEditor = (props: {
  label: string;
  value: string;
  readOnly: boolean;
  /** Moves the cursor there. Each new object moves it again. */
  cursor?: { line: number; column: number };
  onChange(value: string): void;
}) => {
  const { label, value, readOnly, cursor, onChange } = props;
  const { palette } = useTheme();
  const classes = useStyles();
  const [view, setView] = useState<EditorView>();
  useEffect(() => {
    if (view && cursor) moveTo(view, cursor);
  }, [view, cursor]);
  const extensions = useMemo(
    () => [
      REGO,
      EditorView.lineWrapping,
      // A long policy scrolls, also with the keyboard.
      EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    ],
    [label],
  );
  return (
    <CodeMirror
      value={value}
      theme={palette.type}
      readOnly={readOnly}
      className={classes.frame}
      minHeight="80px"
      maxHeight="60vh"
      extensions={extensions}
      // Tab must move the focus out of the editor, for keyboard users.
      indentWithTab={false}
      onCreateEditor={setView}
      onChange={onChange}
    />
  );
};

function moveTo(
  view: EditorView,
  { line, column }: { line: number; column: number },
): void {
  const { doc } = view.state;
  const { from, to } = doc.line(Math.min(line, doc.lines));
  const anchor = Math.min(from + column - 1, to);
  view.dispatch({ selection: { anchor }, scrollIntoView: true });
  view.focus();
}
