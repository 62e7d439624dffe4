import { useState } from 'react';
import IconButton from '@material-ui/core/IconButton';
import ListItemText from '@material-ui/core/ListItemText';
import Menu from '@material-ui/core/Menu';
import MenuItem from '@material-ui/core/MenuItem';
import { makeStyles } from '@material-ui/core/styles';
import MoreVertIcon from '@material-ui/icons/MoreVert';
import { Link } from 'react-router-dom';
import type { WorkloadDetail } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useIsGateless } from '../shared/hooks/useIsGateless';
import { useText } from '../shared/hooks/useText';
import {
  getEffectText,
  getDisabledReason,
  hasRetry,
  hasRunAgain,
} from './controls';
import { CONTROL_ACTIONS, type ControlAction } from './controlActions';
import { StopDialog } from '../stop/StopDialog';
import { RefText } from '../shared/components/RefText';

const [runAgainAction, ...otherActions] = CONTROL_ACTIONS;

const useStyles = makeStyles(theme => ({
  item: { maxWidth: 400, whiteSpace: 'normal' },
  refused: { color: theme.palette.text.secondary, cursor: 'default' },
}));

/** Everything that people can do with a workload. Actions that are not possible say why. */
export const ControlMenu = (props: {
  workload: WorkloadDetail;
  /** The launch page with the same inputs. */
  copyLink?: string;
  /** Why a job has no such link. */
  copyRefusal?: string;
  onChoose(action: ControlAction | 'retry'): void;
}) => {
  const { workload, copyLink, copyRefusal, onChoose } = props;
  const t = useText();
  const classes = useStyles();
  const [anchor, setAnchor] = useState<HTMLElement>();
  const stopScope = workload.connection?.readOnly
    ? undefined
    : workload.controls?.emergencyStopScope;
  const [isStopping, setStopping] = useState(false);
  const isGateless = useIsGateless([workload])(workload);
  const close = () => setAnchor(undefined);
  const renderItem = (action: ControlAction | 'retry') => {
    const refusal = getDisabledReason(workload, action);
    // People must be able to reach a refused action with the keyboard to read why.
    return (
      <MenuItem
        key={action}
        aria-disabled={refusal !== undefined}
        className={`${classes.item} ${refusal ? classes.refused : ''}`}
        onClick={() => {
          if (refusal) return;
          close();
          onChoose(action);
        }}
      >
        <ListItemText
          primary={t(`control.${action}`)}
          secondary={
            refusal ? (
              <RefText withoutLinks text={refusal} />
            ) : (
              t(getEffectText(workload, action, isGateless))
            )
          }
        />
      </MenuItem>
    );
  };
  return (
    <>
      <IconButton
        size="small"
        aria-label={t('control.more')}
        aria-haspopup="menu"
        onClick={event => setAnchor(event.currentTarget)}
      >
        <MoreVertIcon />
      </IconButton>
      <Menu open={anchor !== undefined} anchorEl={anchor} onClose={close}>
        {hasRetry(workload) && renderItem('retry')}
        {hasRunAgain(workload) && renderItem(runAgainAction)}
        {copyLink && (
          <MenuItem component={Link} to={copyLink} className={classes.item}>
            <ListItemText
              primary={t('control.copy')}
              secondary={t('control.effect.copy')}
            />
          </MenuItem>
        )}
        {copyRefusal && (
          <MenuItem
            aria-disabled
            className={`${classes.item} ${classes.refused}`}
          >
            <ListItemText
              primary={t('control.copy')}
              secondary={<RefText withoutLinks text={copyRefusal} />}
            />
          </MenuItem>
        )}
        {otherActions.map(renderItem)}
        {stopScope && (
          <MenuItem
            className={classes.item}
            onClick={() => {
              close();
              setStopping(true);
            }}
          >
            <ListItemText
              primary={t('stop.action')}
              secondary={t('stop.hint')}
            />
          </MenuItem>
        )}
      </Menu>
      {isStopping && (
        <StopDialog
          target={workload}
          widestScope={stopScope}
          onClose={() => setStopping(false)}
        />
      )}
    </>
  );
};
