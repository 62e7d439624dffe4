import type { CronWorkflowView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import { useState } from 'react';
import { CommandSnippet } from '../shared/components/CommandSnippet';
import { Muted } from '../shared/components/Muted';
import { RefText } from '../shared/components/RefText';
import { formatArgoCommand } from '../shared/format/formatArgoCommand';
import { useFindPipeline } from '../shared/hooks/useFindPipeline';
import { toPipelineKey, useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import {
  canOpenRunNow,
  RunNowDialog,
  type RunnableCron,
} from './backfill/RunNowDialog';

type Props = { cron: CronWorkflowView };

const REFUSAL_ID = 'run-now-refusal';

/** Opens the dialog that runs a CronWorkflow now, or for past times. */
export function RunNowButton({
  cron,
  isInRow,
}: {
  cron: RunnableCron;
  isInRow?: boolean;
}) {
  const { name } = cron;
  const t = useText();
  const [isOpen, setIsOpen] = useState(false);
  const action = t('schedule.action.run');
  return (
    <>
      <Button
        variant={isInRow ? 'text' : 'outlined'}
        size={isInRow ? 'small' : 'medium'}
        color="primary"
        aria-label={isInRow ? t('control.title', { action, name }) : undefined}
        disabled={!canOpenRunNow(cron)}
        aria-describedby={
          cron.refusals?.run && !isInRow ? REFUSAL_ID : undefined
        }
        onClick={() => setIsOpen(true)}
      >
        {action}
      </Button>
      {isOpen && <RunNowDialog cron={cron} onClose={() => setIsOpen(false)} />}
    </>
  );
}

/** Why Run now is disabled, with the launch form or Argo's command instead. */
export function RunNowRefusal({ cron, reason }: Props & { reason: string }) {
  const t = useText();
  const link = useAlternative(cron);
  const command =
    !link && formatArgoCommand('submit --from', `cronwf/${cron.name}`, cron);
  return (
    <div style={{ marginBottom: 16, overflowWrap: 'anywhere' }}>
      <Muted id={REFUSAL_ID}>
        <RefText
          text={t(
            canOpenRunNow(cron)
              ? 'backfill.onlyBackfill'
              : 'schedule.refused.runCronWorkflow',
            { reason },
          )}
        />{' '}
        {command && t('schedule.cron.one.submit', { cluster: cron.cluster })}
      </Muted>
      {command && <CommandSnippet commands={[command]} />}
      {link && (
        <Link to={link.to} underline="always">
          {link.text}
        </Link>
      )}
    </div>
  );
}

/** A launch and Argo's command would both run beside an active run, so then it only leads to that run. */
function useAlternative(
  cron: CronWorkflowView,
): { to: string; text: string } | undefined {
  const t = useText();
  const links = useLinks();
  const pipeline = useFindPipeline([cron])(cron);
  const { cluster, namespace, refusals, lastRuns } = cron;
  const [last] = lastRuns;
  if (refusals?.activeRun)
    return {
      to: links.workload({ cluster, namespace, name: refusals.activeRun }),
      text: t('control.outside.active'),
    };
  if (pipeline?.problems.length !== 0) return undefined;
  return last
    ? {
        to: links.launchAgain({ ...cron, ...last }),
        text: t('schedule.cron.one.copy'),
      }
    : {
        to: links.launch({ pipeline: toPipelineKey(pipeline) }),
        text: t('schedule.cron.one.launch'),
      };
}
