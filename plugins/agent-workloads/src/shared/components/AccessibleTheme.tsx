import type { ReactNode } from 'react';
import { makeStyles, ThemeProvider } from '@material-ui/core/styles';
import {
  AUTO_DIRECTION,
  createAccessibleTheme,
} from '../theme/createAccessibleTheme';

const useStyles = makeStyles(theme => ({
  frame: {
    ...theme.typography.body2,
    '& p, & li, & dd, & h1, & h2, & h3, & h4, & blockquote': AUTO_DIRECTION,
  },
}));

/** Wraps our components on pages of other plugins, so that their colours have enough contrast. */
export const AccessibleTheme = ({ children }: { children: ReactNode }) => (
  <ThemeProvider theme={createAccessibleTheme}>
    <Frame>{children}</Frame>
  </ThemeProvider>
);

function Frame({ children }: { children: ReactNode }) {
  const classes = useStyles();
  return <div className={classes.frame}>{children}</div>;
}
