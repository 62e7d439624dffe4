import { errorCause } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { LongText } from '../../files/LongText';
import { LazyDetails } from '../../shared/components/LazyDetails';

/** What an action reported. A stack trace is folded below its cause. */
export const ResultMessage = ({ text }: { text: string }) => {
  const cause = errorCause(text);
  return cause === undefined ? (
    <span dir="auto">{text}</span>
  ) : (
    <div style={{ width: '100%' }}>
      <LazyDetails summary={<span dir="auto">{cause}</span>}>
        <LongText isCode text={text} />
      </LazyDetails>
    </div>
  );
};
