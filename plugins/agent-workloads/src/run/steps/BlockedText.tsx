import type { BlockedStep } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** Why a step can't start, and what to do. Adds the full stops, which the backend's texts leave out. */
export const BlockedText = ({ blocked }: { blocked: BlockedStep }) => {
  const { message, suggestion } = blocked;
  return (
    <span style={{ overflowWrap: 'anywhere' }}>
      {message}.{suggestion && ` ${suggestion}.`}
    </span>
  );
};
