import type { PipelineRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../shared/components/Muted';
import { useText } from '../shared/hooks/useText';
import { StillWaiting } from './StillWaiting';
import { useForecast } from './usePolicy';

/**
 * Shows, as the user types, which past gates would still need approval. Errors
 * are muted, because the draft may be unfinished.
 */
export const DraftForecast = (props: {
  pipeline: PipelineRef;
  text: string;
}) => {
  const { pipeline, text } = props;
  const t = useText();
  const { data, error } = useForecast(pipeline, text);
  const renderHint = (line: string) => (
    <Muted as="div" style={{ marginTop: 16, overflowWrap: 'anywhere' }}>
      {line}
    </Muted>
  );
  if (error)
    return renderHint(t('policy.waiting.failed', { why: error.message }));
  if (!data) return renderHint(t('policy.waiting.trying'));
  if (data.problem !== undefined)
    return renderHint(t('policy.waiting.unreadable'));
  if (data.past?.gates === 0) return renderHint(t('policy.trial.noGates'));
  return <StillWaiting environment={pipeline} past={data.past} />;
};
