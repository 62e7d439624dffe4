import { Link } from '@backstage/core-components';
import Typography from '@material-ui/core/Typography';
import {
  type AttemptView,
  isFinalPhase,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../shared/components/ButtonLink';
import { CommandSnippet } from '../shared/components/CommandSnippet';
import { RefText } from '../shared/components/RefText';
import { Section } from '../shared/components/Section';
import { formatArgoCommand } from '../shared/format/formatArgoCommand';
import { useLinks } from '../shared/hooks/useLinks';
import { type Text, useText } from '../shared/hooks/useText';
import { useAttempt } from '../shared/hooks/useWorkload';
import { getShownState } from '../shared/theme/tone';
import type { AttemptProps } from './AttemptProps';
import { isRepairable } from './controls';
import { useCopyLink } from './useCopyLink';

/** Why the user can't repeat or launch an outside run here, and what they can do instead. */
export const RunAgainSection = (
  props: AttemptProps & {
    /** True in the dialog of a retry that turned out to be refused. */
    isInDialog?: boolean;
  },
) => {
  const { workload, attempt, isInDialog } = props;
  const { cluster, namespace, external, controls } = workload;
  const t = useText();
  const links = useLinks();
  const view = useAttempt(workload, attempt).data;
  const copy = useCopyLink(workload, attempt);
  if (!external || !view || !isFinalPhase(view.phase)) return null;
  const { workflowName, workflowDeleted, instanceID, activeRun } = external;
  const { cronWorkflow } = external;
  const hasFailed = hasFailedByItself(workload, view);
  const refusals =
    isRepairable(workload) && attempt === workload.attempt && !workflowDeleted
      ? controls?.refusals
      : undefined;
  // With operators, Run again comes first, then the launch form, and Argo last. Those two would ignore an active run.
  const needsAlternative = !refusals || (refusals.runAgain && !activeRun);
  const suggestsArgo = refusals
    ? needsAlternative && copy.refusal
    : !workflowDeleted;
  const suggestsRetry =
    hasFailed &&
    ['Failed', 'Error'].includes(workload.argoPhase ?? '') &&
    (!refusals || refusals.retry || isInDialog);
  const texts = [
    ...(refusals ? formatRefusals(t, refusals) : []),
    needsAlternative &&
      copy.refusal &&
      t('control.outside.refused', { reason: copy.refusal }),
    hasFailed && workflowDeleted && t('control.outside.deleted'),
  ].flatMap(text => text || []);
  const commands = (
    [suggestsRetry && 'retry', refusals && 'resubmit'] as const
  ).flatMap(verb => {
    const command =
      suggestsArgo &&
      verb &&
      formatArgoCommand(verb, workflowName, { namespace, instanceID });
    return command ? { verb, command } : [];
  });
  if (texts.length + commands.length === 0) return null;
  const content = (
    <div style={{ display: 'grid', gap: 8, overflowWrap: 'anywhere' }}>
      {texts.map(text => (
        <Typography key={text} variant="body2">
          <RefText text={text} />
        </Typography>
      ))}
      {refusals && needsAlternative && copy.link && (
        <div>
          <ButtonLink to={copy.link} variant="outlined" color="primary">
            {t('control.copy')}
          </ButtonLink>
        </div>
      )}
      {workflowDeleted && cronWorkflow && workload.scheduledTime && (
        <Link
          to={links.job({
            cluster,
            namespace,
            kind: 'CronWorkflow',
            name: cronWorkflow,
          })}
          underline="always"
        >
          {t('control.outside.backfill')}
        </Link>
      )}
      {activeRun && (
        <Link
          to={links.workload({ cluster, namespace, name: activeRun })}
          underline="always"
        >
          {t('control.outside.active')}
        </Link>
      )}
      {commands.map(({ verb, command }) => (
        <div key={verb}>
          <Typography variant="body2">
            {t(`control.outside.${verb}`, { cluster })}
          </Typography>
          <CommandSnippet commands={[command]} />
        </div>
      ))}
    </div>
  );
  if (isInDialog) return content;
  return <Section title={t('control.outside.title')}>{content}</Section>;
};

function formatRefusals(
  t: Text,
  { retry, runAgain }: { retry?: string; runAgain?: string },
) {
  if (retry && retry === runAgain)
    return [t('control.outside.neither', { reason: retry })];
  return [
    retry && t('control.outside.noRetry', { reason: retry }),
    runAgain && t('control.outside.noRunAgain', { reason: runAgain }),
  ];
}

/** A plain `argo retry` doesn't open a gate again, and can undo a rejection, so the page doesn't suggest it then. */
function hasFailedByItself(
  workload: WorkloadDetail,
  { attempt, nodes }: AttemptView,
): boolean {
  return (
    attempt === workload.attempt &&
    getShownState(workload) === 'Failed' &&
    !workload.gateHistory.some(({ state }) =>
      ['Rejected', 'Expired'].includes(state),
    ) &&
    !nodes.some(({ suspend, phase }) => suspend?.isGate && phase === 'Failed')
  );
}
