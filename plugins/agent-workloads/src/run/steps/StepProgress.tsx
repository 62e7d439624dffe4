import { useState } from 'react';
import Typography from '@material-ui/core/Typography';
import type { LogRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLog } from '../logs/useLog';
import { findLatestProgress } from './findLatestProgress';

/** The latest progress message in a running step's log, if any. */
export const StepProgress = (props: { name: string; logRef: LogRef }) => {
  const { log } = useLog(props.logRef, { tail: 100, follow: true, keep: 1000 });
  const newest = findLatestProgress(log);
  // Other lines can push it out of the log.
  const [shown, setShown] = useState<string>();
  if (newest && newest !== shown) setShown(newest);
  return shown ? (
    <Typography
      variant="body2"
      style={{ padding: '4px 16px', overflowWrap: 'anywhere' }}
    >
      <strong>{props.name}</strong> {shown}
    </Typography>
  ) : null;
};
