import type { Theme } from '@material-ui/core/styles';

/*
 * In the light theme, the usual colours of secondary text and errors have less contrast than 4.5:1. Secondary text
 * also appears on the page's grey, and errors are only 12 px high.
 */
const LIGHT = { quiet: '#5c5c5c', error: '#b3261e' };
const DARK = { error: '#ffb4ab' };

/** Detects each paragraph's direction from its content, for right-to-left languages. */
export const AUTO_DIRECTION = {
  unicodeBidi: 'plaintext',
  textAlign: 'start',
} as const;

/**
 * The app's theme, with enough contrast for secondary text, errors and tabs, and each text in its own direction. Buttons
 * and fields look the same on pages, in dialogs and in forms of libraries.
 */
export function createAccessibleTheme(theme: Theme): Theme {
  const { palette, overrides = {}, props } = theme;
  const dark = palette.type === 'dark';
  const error = dark ? DARK.error : LIGHT.error;
  // Backstage lights up the tab under the mouse, also in the dark theme. There, nobody can read its light text.
  const hover = { color: 'inherit', background: palette.action.hover };
  // Material's own buttons show keyboard focus only with a faint grey.
  const outline = `2px solid ${palette.primary.main}`;
  const outside = { '&:focus-visible': { outline, outlineOffset: 2 } };
  // The frame around these elements would cut off an outer outline.
  const inside = { '&:focus-visible': { outline, outlineOffset: -3 } };
  const extend = (
    name: keyof typeof overrides,
    styles: object,
    rule = 'root',
  ) => {
    const rules: Record<string, object | undefined> = { ...overrides[name] };
    return { [name]: { ...rules, [rule]: { ...rules[rule], ...styles } } };
  };
  return {
    ...theme,
    props: {
      ...props,
      MuiTextField: { variant: 'outlined', size: 'small' },
    },
    overrides: {
      ...overrides,
      ...extend('MuiButtonBase', outside),
      // Material writes their labels in capitals.
      ...extend('MuiButton', { textTransform: 'none' }),
      ...extend('MuiCardActionArea', inside),
      ...extend('MuiTab', { ...inside, '&:hover': hover }),
      // Starts below the edge of the field, as Backstage's own.
      MuiFormHelperText: {
        ...overrides.MuiFormHelperText,
        contained: { marginLeft: 0 },
      },
      ...extend('MuiFormLabel', AUTO_DIRECTION),
      // Placeholders show defaults, so they must be readable.
      ...extend(
        'MuiInputBase',
        { ...AUTO_DIRECTION, '&::placeholder': { opacity: 0.7 } },
        'input',
      ),
      ...extend('MuiTableCell', AUTO_DIRECTION),
      ...extend('MuiTypography', AUTO_DIRECTION),
    },
    palette: {
      ...palette,
      error: { ...palette.error, main: error },
      text: dark ? palette.text : { ...palette.text, secondary: LIGHT.quiet },
    },
  };
}
