import IconButton from '@material-ui/core/IconButton';
import Paper from '@material-ui/core/Paper';
import { makeStyles } from '@material-ui/core/styles';
import AddIcon from '@material-ui/icons/Add';
import FitIcon from '@material-ui/icons/AspectRatio';
import RemoveIcon from '@material-ui/icons/Remove';
import type { Viewport } from './useViewport';
import { useText } from '../../shared/hooks/useText';

const STEP = 1.3;

const useStyles = makeStyles(theme => ({
  buttons: {
    display: 'flex',
    alignSelf: 'flex-end',
    margin: theme.spacing(0.5, 1),
  },
}));

/** Buttons to zoom the drawing, or to fit all of it. */
export const ZoomButtons = ({ viewport }: { viewport: Viewport }) => {
  const t = useText();
  const classes = useStyles();
  const buttons = [
    {
      name: t('workload.graph.zoomOut'),
      Icon: RemoveIcon,
      act: () => viewport.zoomBy(1 / STEP),
    },
    {
      name: t('workload.graph.zoomIn'),
      Icon: AddIcon,
      act: () => viewport.zoomBy(STEP),
    },
    { name: t('workload.graph.fit'), Icon: FitIcon, act: viewport.fit },
  ];
  return (
    <Paper variant="outlined" className={classes.buttons}>
      {buttons.map(({ name, Icon, act }) => (
        <IconButton
          key={name}
          size="small"
          aria-label={name}
          title={name}
          onClick={act}
        >
          <Icon fontSize="small" />
        </IconButton>
      ))}
    </Paper>
  );
};
