import type { FocusEvent } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import { Link } from 'react-router-dom';
import { WORKLOAD_TABS, type WorkloadTab } from '../shared/tabs';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  tabs: {
    minHeight: 0,
    margin: theme.spacing(0.5, 0, 1.5),
    borderBottom: `1px solid ${theme.palette.divider}`,
  },
  // Says on narrow screens that there are more tabs. Material hides it on phones.
  arrow: {
    display: 'none',
    [theme.breakpoints.down('sm')]: { display: 'inline-flex', width: 28 },
  },
  tab: {
    minWidth: 0,
    minHeight: 40,
    padding: theme.spacing(1, 0.5),
    marginRight: theme.spacing(3),
    fontWeight: 600,
    textTransform: 'none',
  },
}));

/** Ids that connect a tab with its panel. */
export const tabIds = (tab: WorkloadTab) => ({
  tab: `workload-tab-${tab}`,
  panel: `workload-panel-${tab}`,
});

/** The tabs of a workload's page. They are links, because each tab has its own URL. */
export const WorkloadTabs = (props: {
  value: WorkloadTab;
  linkOf(tab: WorkloadTab): string;
}) => {
  const { value, linkOf } = props;
  const t = useText();
  const classes = useStyles();
  return (
    <Tabs
      value={value}
      className={classes.tabs}
      // Phones are too narrow for all tabs.
      variant="scrollable"
      scrollButtons="auto"
      classes={{ scrollButtonsDesktop: classes.arrow }}
      indicatorColor="primary"
      textColor="inherit"
      aria-label={t('workload.tab.label')}
    >
      {WORKLOAD_TABS.map(tab => (
        <Tab
          key={tab}
          id={tabIds(tab).tab}
          value={tab}
          label={t(`workload.tab.${tab}`)}
          className={classes.tab}
          // Browsers leave a tab where it is if they show a part of it.
          onFocus={({ currentTarget }: FocusEvent<HTMLElement>) =>
            currentTarget.scrollIntoView?.({ block: 'nearest' })
          }
          component={Link}
          to={linkOf(tab)}
          aria-controls={tab === value ? tabIds(tab).panel : undefined}
        />
      ))}
    </Tabs>
  );
};
