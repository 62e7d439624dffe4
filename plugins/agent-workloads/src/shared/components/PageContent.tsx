import type { ReactNode } from 'react';
import { Content } from '@backstage/core-components';
import { makeStyles, ThemeProvider } from '@material-ui/core/styles';
import {
  AUTO_DIRECTION,
  createAccessibleTheme,
} from '../theme/createAccessibleTheme';

const useStyles = makeStyles(theme => ({
  content: {
    ...theme.typography.body2,
    '& p, & li, & dd, & h1, & h2, & h3, & h4, & blockquote': AUTO_DIRECTION,
    paddingTop: theme.spacing(2),
    '@media (prefers-reduced-motion: reduce)': {
      '& *, & *::before, & *::after': {
        animation: 'none !important',
        transition: 'none !important',
      },
    },
  },
}));

/** The body of a page. Uses the same font in every app. */
export const PageContent = ({ children }: { children: ReactNode }) => (
  <ThemeProvider theme={createAccessibleTheme}>
    <Body>{children}</Body>
  </ThemeProvider>
);

function Body({ children }: { children: ReactNode }) {
  const classes = useStyles();
  return (
    <main>
      <Content className={classes.content}>{children}</Content>
    </main>
  );
}
