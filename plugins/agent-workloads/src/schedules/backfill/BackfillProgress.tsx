import type { BackfillView } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import LinearProgress from '@material-ui/core/LinearProgress';
import { useState } from 'react';
import { RowFacts } from '../../list/RowFacts';
import { Await } from '../../shared/components/Await';
import { ConfirmDialog } from '../../shared/components/ConfirmDialog';
import { EntityLink } from '../../shared/components/EntityLink';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { Notice } from '../../shared/components/Notice';
import { RefText } from '../../shared/components/RefText';
import { Section } from '../../shared/components/Section';
import { RelativeTime } from '../../shared/components/Times';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { TimeList } from './TimeList';
import {
  useFollowBackfill,
  useStopBackfill,
  type CronRef,
} from './useBackfills';

type Props = { cron: CronRef; backfill: BackfillView };

/** An ended backfill stays on the page for a day. */
const SHOWN_MS = 24 * 3_600_000;
const COUNTED = [
  'Succeeded',
  'Failed',
  'Unknown',
  'Skipped',
  'NotStarted',
] as const;
const STACK = { display: 'grid', gap: 8 };

/** The CronWorkflow's active backfill, or one that has just ended. */
export function BackfillProgress({ cron }: { cron: CronRef }) {
  const t = useText();
  const query = useFollowBackfill(cron);
  if (query.data === undefined && !query.error) return null;
  return (
    <Await
      query={query}
      errorTitle={t('backfill.progress.failed')}
      skeleton={0}
    >
      {backfill =>
        backfill &&
        isRecent(backfill) && <Progress cron={cron} backfill={backfill} />
      }
    </Await>
  );
}

function isRecent({ finishedAt }: BackfillView): boolean {
  return !finishedAt || Date.now() - Date.parse(finishedAt) < SHOWN_MS;
}

function Progress(props: Props) {
  const { cron, backfill } = props;
  const { state, times, message, finishedAt, timeZone = 'UTC' } = backfill;
  const t = useText();
  const links = useLinks();
  const timeFormat = useTimeFormat();
  const count = (wanted: string) =>
    times.filter(each => each.state === wanted).length;
  const done = times.length - count('NotStarted') - count('Running');
  const active = times.find(each => each.state === 'Running');
  const showTime = ({ time, run }: BackfillView['times'][number]) => {
    const text = timeFormat.inZone(time, timeZone);
    const { cluster, namespace } = cron;
    return run ? (
      <Link
        to={links.workload({ cluster, namespace, name: run })}
        underline="always"
      >
        {text}
      </Link>
    ) : (
      <span>{text}</span>
    );
  };
  const facts = [
    active && t('backfill.progress.active', { time: showTime(active) }),
    ...COUNTED.map(
      each =>
        count(each) > 0 &&
        t(`backfill.progress.count.${each}`, { number: String(count(each)) }),
    ),
    ...(['startedBy', 'stoppedBy'] as const).map(
      key =>
        backfill[key] &&
        t(`backfill.progress.${key}`, {
          person: <EntityLink entityRef={backfill[key]} />,
        }),
    ),
    <RelativeTime at={finishedAt ?? backfill.createdAt} />,
  ];
  return (
    <Section
      title={t(`backfill.progress.${state}`)}
      aside={backfill.canStop && <StopButton {...props} />}
    >
      <div style={STACK}>
        {!finishedAt && (
          <LinearProgress
            variant="determinate"
            value={(100 * done) / times.length}
            aria-label={t('backfill.progress.bar', {
              done: String(done),
              total: String(times.length),
            })}
          />
        )}
        <RowFacts items={facts} />
        {message && (
          <Notice severity={state === 'Running' ? 'info' : 'warning'}>
            <RefText text={message} />
          </Notice>
        )}
        <LazyDetails summary={t('backfill.progress.times', { timeZone })}>
          <TimeList times={times}>{showTime}</TimeList>
        </LazyDetails>
      </div>
    </Section>
  );
}

function StopButton({ cron, backfill: { id } }: Props) {
  const { name } = cron;
  const t = useText();
  const stop = useStopBackfill(cron);
  const [isOpen, setIsOpen] = useState(false);
  const action = t('backfill.progress.stop');
  return (
    <>
      <Button size="small" variant="outlined" onClick={() => setIsOpen(true)}>
        {action}
      </Button>
      {isOpen && (
        <ConfirmDialog
          title={t('control.title', { action, name })}
          action={action}
          onConfirm={async () => {
            await stop(id);
            setIsOpen(false);
          }}
          onClose={() => setIsOpen(false)}
        >
          {t('backfill.progress.stopEffect')}
        </ConfirmDialog>
      )}
    </>
  );
}
