import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../shared/components/Muted';
import { useText } from '../shared/hooks/useText';
import { StillWaiting } from './StillWaiting';
import { useForecast } from './usePolicy';

/** Says without a click which gates would still wait. It is quiet about errors, because people are still typing. */
export const DraftForecast = (props: {
  pipeline: PipelineRef;
  text: string;
}) => {
  const { pipeline, text } = props;
  const t = useText();
  const { data, error } = useForecast(pipeline, text);
  const quiet = (line: string) => (
    <Muted as="div" style={{ marginTop: 16, overflowWrap: 'anywhere' }}>
      {line}
    </Muted>
  );
  if (error) return quiet(t('policy.waiting.failed', { why: error.message }));
  if (!data) return quiet(t('policy.waiting.trying'));
  if (data.problem !== undefined) return quiet(t('policy.waiting.unreadable'));
  if (data.past?.gates === 0) return quiet(t('policy.trial.noGates'));
  return <StillWaiting environment={pipeline} past={data.past} />;
};
