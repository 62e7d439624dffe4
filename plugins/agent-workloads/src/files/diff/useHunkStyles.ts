import { alpha, makeStyles } from '@material-ui/core/styles';
import type { Tone } from '../../shared/theme/tone';
import { toneColor, toneTint } from '../../shared/theme/toneColors';

/** Replaces the style sheet of react-diff-view, which is global and has no dark theme. */
export const useHunkStyles = makeStyles(theme => {
  const color = (tone: Tone) => ({ color: toneColor(theme, tone) });
  const change = (tone: Tone, sign: string) => ({
    background: toneTint(theme, tone),
    '&.diff-code::before': { content: `"${sign}"` },
    '& .edit': {
      background: alpha(toneColor(theme, tone), 0.22),
      color: theme.palette.text.primary,
    },
    '& .edit span': { color: 'inherit' },
    // One dash for each tab stop, so that a change between tabs and spaces shows.
    '& .tabs': {
      background: `linear-gradient(90deg, transparent 0.5ch, ${theme.palette.text.secondary} 0 3.5ch, transparent 0) 0 50% / 4ch 1px repeat-x`,
    },
  });
  return {
    table: {
      // Markdown has its own rules for tables.
      '&&&': {
        display: 'table',
        width: '100%',
        margin: 0,
        tableLayout: 'fixed',
        borderCollapse: 'collapse',
        font: 'inherit',
      },
      '&&& td': {
        padding: 0,
        border: 0,
        verticalAlign: 'top',
        unicodeBidi: 'normal',
      },
      '& .diff-gutter-col': { width: 'var(--gutter)' },
      '& .diff-gutter > *': {
        all: 'unset',
        display: 'block',
        width: 'calc(100% - 1ch)',
        paddingRight: '1ch',
        textAlign: 'right',
        userSelect: 'none',
        ...color('idle'),
      },
      '& tr:hover .diff-gutter > button': {
        borderRadius: 4,
        cursor: 'pointer',
        color: toneTint(theme, 'running'),
        background: toneColor(theme, 'running'),
      },
      '&&& td.diff-code': { paddingLeft: '2ch' },
      '& .diff-code::before': { float: 'left', marginLeft: '-2ch' },
      '& .diff-code-insert, & .diff-gutter-insert': change('ok', '+'),
      '& .diff-code-delete, & .diff-gutter-delete': change('failed', '-'),
      '& .comment': color('idle'),
      '& .keyword, & .tag, & .selector': color('failed'),
      '& .string, & .attr-value, & .regex': color('running'),
      '& .number, & .boolean, & .constant': color('waiting'),
      '& .function, & .class-name, & .attr-name': color('rejected'),
      '& .property, & .key': color('ok'),
    },
  };
});
