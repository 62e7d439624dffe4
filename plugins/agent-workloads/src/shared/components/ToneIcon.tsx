import type { ComponentType } from 'react';
import BlockIcon from '@material-ui/icons/Block';
import CheckCircleIcon from '@material-ui/icons/CheckCircle';
import ErrorIcon from '@material-ui/icons/Error';
import LoopIcon from '@material-ui/icons/Loop';
import PanToolIcon from '@material-ui/icons/PanTool';
import QuestionAnswerIcon from '@material-ui/icons/QuestionAnswer';
import ReplayIcon from '@material-ui/icons/Replay';
import ScheduleIcon from '@material-ui/icons/Schedule';
import SearchIcon from '@material-ui/icons/Search';
import StopIcon from '@material-ui/icons/Stop';
import ThumbDownIcon from '@material-ui/icons/ThumbDown';
import TimerOffIcon from '@material-ui/icons/TimerOff';
import WarningIcon from '@material-ui/icons/Warning';
import type { SvgIconProps } from '@material-ui/core/SvgIcon';
import { makeStyles } from '@material-ui/core/styles';
import type { Tone } from '../theme/tone';

const ICONS: Record<Tone, ComponentType<SvgIconProps>> = {
  ok: CheckCircleIcon,
  answered: QuestionAnswerIcon,
  empty: SearchIcon,
  running: LoopIcon,
  waiting: PanToolIcon,
  blocked: WarningIcon,
  failed: ErrorIcon,
  bypassed: WarningIcon,
  rejected: ThumbDownIcon,
  expired: TimerOffIcon,
  retrying: ReplayIcon,
  stopped: StopIcon,
  idle: ScheduleIcon,
  skipped: BlockIcon,
};

const useStyles = makeStyles({
  icon: { fontSize: '1.15em', flexShrink: 0 },
  turning: {
    animation: '$turn 2.4s linear infinite reverse',
    '@media (prefers-reduced-motion: reduce)': { animation: 'none' },
  },
  '@keyframes turn': {
    from: { transform: 'rotate(0deg)' },
    to: { transform: 'rotate(360deg)' },
  },
});

/** Icon of a tone. Screen readers skip it, so always put text next to it. */
export const ToneIcon = (props: { tone: Tone; isStill?: boolean }) => {
  const { tone, isStill } = props;
  const classes = useStyles();
  const Icon = ICONS[tone];
  const turning = tone === 'running' && !isStill ? classes.turning : '';
  return <Icon aria-hidden className={`${classes.icon} ${turning}`} />;
};
