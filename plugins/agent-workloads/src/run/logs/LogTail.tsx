import { useMemo } from 'react';
import {
  errorCause,
  type LogRef,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { LinkedText } from '../LinkedText';
import { useFreeHeight } from './useFreeHeight';
import { useLog } from './useLog';
import { addText, countLines, flushLastLine, NO_LOG } from './logText';
import { LogView } from './LogView';
import { useText } from '../../shared/hooks/useText';

/** Enough for most error messages. */
const LINES = 40;
const MIN_HEIGHT = '120px';
const MAX_HEIGHT = '320px';

/** The last lines of a step's log, no higher than the first screen allows. The cause of a traceback comes first. */
export const LogTail = (props: {
  logRef: LogRef;
  /** What the page says already about the failure. */
  message?: string;
}) => {
  const t = useText();
  const { log, state, error } = useLog(props.logRef, {
    tail: LINES,
    follow: false,
  });
  const [frame, freeHeight] = useFreeHeight();
  // Empty lines at the end would push the error out of view.
  const text = log.blocks
    .flatMap(block => block.lines)
    .join('\n')
    .trimEnd();
  const tail = useMemo(() => flushLastLine(addText(NO_LOG, text)), [text]);
  const cause = errorCause(text);
  const empty = state === 'ended' && countLines(log) === 0;
  return (
    <>
      {(error || empty) && (
        <Muted as="div">
          {error ? (
            <LinkedText text={error.message} />
          ) : (
            t('workload.logs.silent')
          )}
        </Muted>
      )}
      {cause && !props.message?.includes(cause) && (
        <Notice severity="error">{cause}</Notice>
      )}
      <div ref={frame}>
        <LogView
          log={tail}
          label={t('workload.logs.last')}
          maxHeight={`clamp(${MIN_HEIGHT}, ${freeHeight}, ${MAX_HEIGHT})`}
          wrap
          follow
        />
      </div>
    </>
  );
};
