import { makeStyles, type Theme } from '@material-ui/core/styles';
import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import useMediaQuery from '@material-ui/core/useMediaQuery';
import { type ReactNode, useId, type FocusEvent } from 'react';
import { Link } from 'react-router-dom';

const useStyles = makeStyles(theme => ({
  tabs: {
    minHeight: 0,
    margin: theme.spacing(-1, 0, 2),
    borderBottom: `1px solid ${theme.palette.divider}`,
  },
  tab: {
    minWidth: 0,
    minHeight: 40,
    padding: theme.spacing(1, 0.5),
    marginRight: theme.spacing(2),
    fontWeight: 600,
    letterSpacing: 0,
    textTransform: 'none',
  },
}));

/** Tabs below a page's header, each with its own URL. The children are the open tab's content. */
export function LinkTabs<Name extends string>(props: {
  label: string;
  tabs: readonly Name[];
  value: Name;
  getLabel(tab: Name): ReactNode;
  getLink(tab: Name): string;
  /** True if the tabs may not fit on a phone. */
  isWide?: boolean;
  /** Shown on every tab. */
  notices?: ReactNode;
  children: ReactNode;
}) {
  const { value } = props;
  const classes = useStyles();
  const isPhone = useMediaQuery<Theme>(theme => theme.breakpoints.down('xs'));
  const id = useId();
  return (
    <>
      <Tabs
        value={value}
        className={classes.tabs}
        variant="scrollable"
        // Without arrows, nothing says that a phone shows only the first tabs.
        scrollButtons={isPhone && props.isWide ? 'on' : 'off'}
        TabScrollButtonProps={{ style: { width: 20 } }}
        indicatorColor="primary"
        textColor="inherit"
        aria-label={props.label}
      >
        {props.tabs.map(tab => (
          <Tab
            key={tab}
            id={id + tab}
            value={tab}
            label={props.getLabel(tab)}
            className={classes.tab}
            // Browsers don't scroll a partly visible tab into view on focus.
            onFocus={({ currentTarget }: FocusEvent<HTMLElement>) =>
              currentTarget.scrollIntoView?.({ block: 'nearest' })
            }
            component={Link}
            to={props.getLink(tab)}
            aria-controls={tab === value ? id : undefined}
          />
        ))}
      </Tabs>
      {props.notices}
      <div role="tabpanel" id={id} aria-labelledby={id + value}>
        {props.children}
      </div>
    </>
  );
}
