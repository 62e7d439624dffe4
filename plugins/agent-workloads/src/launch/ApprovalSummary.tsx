import type {
  ApprovalRules,
  LaunchPreview,
  PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { formatStartApproval } from '../gate/decision/formatStartApproval';
import { RefText } from '../shared/components/RefText';
import { useText } from '../shared/hooks/useText';
import { formatApproval } from './formatApproval';

/** Who will have to approve the run: before it starts, and at its gates. */
export const ApprovalSummary = (props: {
  pipeline: PipelineView;
  terms: ApprovalRules;
  dryRun?: LaunchPreview;
  isBatch: boolean;
}) => {
  const { pipeline, terms, dryRun, isBatch } = props;
  const t = useText();
  const startApproval = formatStartApproval(t, pipeline, dryRun).join(' ');
  // Only a successful dry run of a single component knows the approver.
  const isOwnerUnknown =
    pipeline.targetParameter && (isBatch || dryRun?.problems.length !== 0);
  return (
    <>
      {startApproval && (
        <div role="status">
          <RefText text={startApproval} />
        </div>
      )}
      {!pipeline.gateless && !pipeline.hasOnlyStartGate && (
        <div>
          <RefText
            text={
              isOwnerUnknown
                ? t('launch.targets.approval')
                : formatApproval(
                    t,
                    { ...terms, rules: pipeline.rules },
                    pipeline.connected ? undefined : pipeline.gates.length,
                  )
            }
          />
        </div>
      )}
    </>
  );
};
