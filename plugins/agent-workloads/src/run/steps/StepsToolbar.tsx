import type { ComponentType } from 'react';
import IconButton from '@material-ui/core/IconButton';
import type { SvgIconProps } from '@material-ui/core/SvgIcon';
import DownIcon from '@material-ui/icons/ArrowDownward';
import RightIcon from '@material-ui/icons/ArrowForward';
import EnterIcon from '@material-ui/icons/Fullscreen';
import LeaveIcon from '@material-ui/icons/FullscreenExit';
import ListIcon from '@material-ui/icons/FormatListBulleted';
import { makeStyles } from '@material-ui/core/styles';
import ToggleButton from '@material-ui/lab/ToggleButton';
import ToggleButtonGroup from '@material-ui/lab/ToggleButtonGroup';
import { STEPS_VIEWS, type StepsView } from './useStepsView';
import { useText } from '../../shared/hooks/useText';

const ICONS: Record<StepsView, ComponentType<SvgIconProps>> = {
  right: RightIcon,
  down: DownIcon,
  list: ListIcon,
};

const useStyles = makeStyles(theme => ({
  view: { padding: 4, color: theme.palette.text.secondary },
}));

/** Buttons for the view of the steps and for full screen. */
export const StepsToolbar = (props: {
  view: StepsView;
  onView(view: StepsView): void;
  full: boolean;
  onFull(full: boolean): void;
}) => {
  const { view, full } = props;
  const t = useText();
  const classes = useStyles();
  const fullLabel = t(`workload.graph.${full ? 'leaveFull' : 'full'}`);
  const FullIcon = full ? LeaveIcon : EnterIcon;
  return (
    <>
      <ToggleButtonGroup
        exclusive
        size="small"
        value={view}
        aria-label={t('workload.graph.view.label')}
        onChange={(_, next: StepsView | null) => next && props.onView(next)}
      >
        {STEPS_VIEWS.map(each => {
          const Icon = ICONS[each];
          const label = t(`workload.graph.view.${each}`);
          return (
            <ToggleButton
              key={each}
              value={each}
              aria-label={label}
              title={label}
              className={classes.view}
            >
              <Icon fontSize="small" />
            </ToggleButton>
          );
        })}
      </ToggleButtonGroup>
      <IconButton
        size="small"
        aria-label={fullLabel}
        title={fullLabel}
        onClick={() => props.onFull(!full)}
      >
        <FullIcon />
      </IconButton>
    </>
  );
};
