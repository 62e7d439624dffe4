import Typography from '@material-ui/core/Typography';
import {
  errorCause,
  type LogRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { useLog } from './useLog';
import { countLines } from './logText';
import { ButtonLink } from '../../shared/components/ButtonLink';
import { LogView } from './LogView';
import { useText } from '../../shared/hooks/useText';

/** Enough for most error messages. */
const LINES = 40;

/** The last lines of a step's log, with a link to all of it. The cause of a traceback comes first. */
export const LogTail = (props: {
  logRef: LogRef;
  to: string;
  /** What the page says already about the failure. */
  message?: string;
}) => {
  const t = useText();
  const { log, state, error } = useLog(props.logRef, {
    tail: LINES,
    follow: false,
  });
  const lines = log.blocks.flatMap(block => block.lines);
  const cause = errorCause(lines.join('\n'));
  const empty = state === 'ended' && countLines(log) === 0;
  return (
    <div style={{ marginTop: 16 }}>
      <div style={{ display: 'flex', alignItems: 'center', gap: 8 }}>
        <Typography variant="subtitle2" component="h3">
          {t('workload.logs.last')}
        </Typography>
        <ButtonLink to={props.to} size="small" color="primary">
          {t('workload.logs.open')}
        </ButtonLink>
      </div>
      {(error || empty) && (
        <Muted as="div">{error?.message ?? t('workload.logs.silent')}</Muted>
      )}
      {cause && !props.message?.includes(cause) && (
        <Notice severity="error">{cause}</Notice>
      )}
      <LogView
        log={log}
        label={t('workload.logs.last')}
        maxHeight="320px"
        wrap
        follow
      />
    </div>
  );
};
