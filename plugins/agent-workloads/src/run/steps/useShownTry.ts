import { useSearchParams } from 'react-router-dom';
import type { NodeView } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The step as it was in the earlier try that the URL names. Without one, the step itself. */
export function useShownTry(step: NodeView): NodeView {
  const [params] = useSearchParams();
  const earlier = step.tries
    ?.slice(0, -1)
    .find(({ id }) => id === params.get('try'));
  // As for the log, a try counts only while its step is selected.
  if (!earlier || params.get('node') !== step.id) return step;
  const { phase, startedAt, finishedAt, message, stopped, podName } = earlier;
  return {
    ...step,
    phase,
    startedAt,
    finishedAt,
    message,
    stopped,
    pod: step.pod && podName ? { ...step.pod, name: podName } : undefined,
    // These describe the last try.
    blocked: undefined,
    exitCode: undefined,
    outputs: undefined,
    tries: undefined,
  };
}
