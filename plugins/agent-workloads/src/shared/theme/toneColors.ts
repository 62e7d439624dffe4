import { darken } from '@material-ui/core/styles/colorManipulator';
import type { Theme } from '@material-ui/core/styles';
import type { Tone } from './tone';

/*
 * Colours as in Argo: green succeeded, blue running, amber waiting for a person or nothing found, orange can't start or tries again,
 * red failed, grey stopped or not started. Muted purple: nobody let it pass. Each has a contrast of at least 4.5:1 on its own tint.
 */
const LIGHT: Record<Tone, string> = {
  ok: '#17703a',
  empty: '#8f4e00',
  running: '#1559b0',
  waiting: '#8f4e00',
  blocked: '#a63c00',
  failed: '#b3261e',
  rejected: '#75506b',
  expired: '#75506b',
  retrying: '#a63c00',
  stopped: '#5f6368',
  idle: '#5f6368',
  skipped: '#5f6368',
};
const DARK: Record<Tone, string> = {
  ok: '#7ddc9b',
  empty: '#ffc266',
  running: '#a8caff',
  waiting: '#ffc266',
  blocked: '#ffb59a',
  failed: '#ffb4ab',
  rejected: '#e3bfd6',
  expired: '#e3bfd6',
  retrying: '#ffb59a',
  stopped: '#c4c9d0',
  idle: '#c4c9d0',
  skipped: '#c4c9d0',
};

/* Separate values, because transparent versions of the dark text colours look grey on white. */
const LIGHT_TINTS: Record<Tone, string> = {
  ok: '#e4f4e9',
  empty: '#fff0d4',
  running: '#e5effd',
  waiting: '#fff0d4',
  blocked: '#ffede3',
  failed: '#fde9e7',
  rejected: '#f5ecf2',
  expired: '#f5ecf2',
  retrying: '#ffede3',
  stopped: '#eef0f2',
  idle: '#eef0f2',
  skipped: '#eef0f2',
};
/** Not transparent, because rows are lighter under the mouse. */
const DARKER = 0.72;

/** Colour of a tone for text and lines. */
export function toneColor(theme: Theme, tone: Tone): string {
  return (theme.palette.type === 'dark' ? DARK : LIGHT)[tone];
}

/** Background colour of a tone, for text in `toneColor`. */
export function toneTint(theme: Theme, tone: Tone): string {
  return theme.palette.type === 'dark'
    ? darken(DARK[tone], DARKER)
    : LIGHT_TINTS[tone];
}
