import type { FocusEvent } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import Tab from '@material-ui/core/Tab';
import Tabs from '@material-ui/core/Tabs';
import { Link } from 'react-router-dom';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../shared/hooks/useText';
import type { RunTab } from './tabs';
import { useTabs } from './useTabs';

const useStyles = makeStyles(theme => ({
  tabs: {
    minHeight: 0,
    margin: theme.spacing(1, 0, 2),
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

/** Ids that connect a tab with its panel. */
export const tabIds = (tab: RunTab) => ({
  tab: `workload-tab-${tab}`,
  panel: `workload-panel-${tab}`,
});

/** The tabs of a workload's page. They are links, because each tab has its own URL. */
export const WorkloadTabs = (props: {
  /** The workload as the shown attempt ran it. */
  workload: WorkloadDetail;
  value: RunTab;
  linkOf(tab: RunTab): string;
}) => {
  const { workload, value, linkOf } = props;
  const t = useText();
  const classes = useStyles();
  const tabs = useTabs(workload, value);
  return (
    <Tabs
      value={value}
      className={classes.tabs}
      // Translated labels can be too wide for a phone.
      variant="scrollable"
      scrollButtons="off"
      indicatorColor="primary"
      textColor="inherit"
      aria-label={t('workload.tab.label')}
    >
      {tabs.map(tab => (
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
