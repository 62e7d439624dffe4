import type {
  JobTime,
  JobView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useState } from 'react';
import { Await } from '../shared/components/Await';
import { ButtonRow } from '../shared/components/ButtonRow';
import { Muted } from '../shared/components/Muted';
import { Section } from '../shared/components/Section';
import { StatusLabel } from '../shared/components/StatusLabel';
import { useLinks } from '../shared/hooks/useLinks';
import { type Text, useText } from '../shared/hooks/useText';
import { MissingTimes } from './MissingWork';
import { type Cell, TimeCells } from './TimeCells';
import {
  countStates,
  isMissing,
  TIME_TONES,
  type TimeState,
} from './timeStates';
import { useJobTimes } from './useSchedules';
import { useZoneFormat } from './useZoneFormat';

type Props = { job: JobView; times: readonly JobTime[] };

/** In rem. A month of days fits into one row of a laptop's screen. */
const DAY_WIDTH = 1.875;
const TIME_WIDTH = 2.5;

const formatCount = (t: Text, each: { state: TimeState; count: number }) =>
  t('schedule.times.count', {
    number: String(each.count),
    state: t(`schedule.times.state.${each.state}`),
  });

/** What became of each scheduled time of the last 30 days, below a notice of the missing ones. */
export function JobTimes({ job }: { job: JobView }) {
  const t = useText();
  const query = useJobTimes(job);
  const missing = query.data?.items.filter(isMissing) ?? [];
  return (
    <>
      {missing.length > 0 && <MissingTimes job={job} times={missing} />}
      <Section title={t('schedule.times.title')}>
        <Await
          query={query}
          errorTitle={t('schedule.times.failed')}
          skeleton={96}
        >
          {({ items, problem }) => (
            <div style={{ display: 'grid', gap: 12 }}>
              {items.length > 0 && <Grid job={job} times={items} />}
              {(problem || items.length === 0) && (
                <Muted>{problem ?? t('schedule.times.none')}</Muted>
              )}
            </div>
          )}
        </Await>
      </Section>
    </>
  );
}

function Grid({ job, times }: Props) {
  const t = useText();
  const { zone } = useZoneFormat(job.timeZone);
  return (
    <>
      {job.isDaily ? (
        <Times job={job} times={times} label={t('schedule.times.days')} />
      ) : (
        <Days job={job} times={times} />
      )}
      <ButtonRow gap={16}>
        {countStates(times).map(each => (
          <StatusLabel key={each.state} tone={TIME_TONES[each.state]} plain>
            {formatCount(t, each)}
          </StatusLabel>
        ))}
        <Muted>{t('schedule.times.zone', { zone })}</Muted>
      </ButtonRow>
    </>
  );
}

/** A cell for each time, which links to its run. */
function Times({ job, times, label }: Props & { label: string }) {
  const t = useText();
  const links = useLinks();
  const format = useZoneFormat(job.timeZone);
  const { cluster, namespace, isDaily } = job;
  const cells = times.map(({ time, state, run, dismissedBy }): Cell => ({
    key: time,
    state,
    text: isDaily ? format.day(time) : format.clock(time),
    month: isDaily ? format.month(time) : undefined,
    label: t('schedule.times.cell', {
      when: isDaily ? format.date(time) : format.dateTime(time),
      state: dismissedBy
        ? t('schedule.times.dismissedBy', {
            user: dismissedBy.replace(/^user:(default\/)?/, ''),
          })
        : t(`schedule.times.state.${state}`),
    }),
    to: run && links.workload({ cluster, namespace, name: run }),
  }));
  return (
    <TimeCells
      label={label}
      cells={cells}
      minWidth={isDaily ? DAY_WIDTH : TIME_WIDTH}
    />
  );
}

/**
 * A cell for each day with its most urgent state, and below them the times of one day. An hourly job's 720 times
 * would fill the screen if each were large enough to touch.
 */
function Days({ job, times }: Props) {
  const t = useText();
  const format = useZoneFormat(job.timeZone);
  const [selected, setSelected] = useState<string>();
  const days = Map.groupBy(times, ({ time }) => format.date(time));
  const initial = times.findLast(isMissing) ?? times.at(-1);
  const shown =
    selected && days.has(selected)
      ? selected
      : initial && format.date(initial.time);
  const cells = [...days].map(([date, ofDay]): Cell => {
    const counts = countStates(ofDay);
    const time = ofDay[0]?.time ?? '';
    return {
      key: date,
      state: counts[0]?.state ?? 'NoRun',
      text: format.day(time),
      month: format.month(time),
      label: t('schedule.times.cell', {
        when: date,
        state: counts.map(each => formatCount(t, each)).join(', '),
      }),
      isSelected: date === shown,
      onSelect: () => setSelected(date),
    };
  });
  return (
    <>
      <TimeCells
        label={t('schedule.times.days')}
        cells={cells}
        minWidth={DAY_WIDTH}
      />
      {shown && (
        <div>
          <Muted as="div" small>
            {shown}
          </Muted>
          <Times job={job} times={days.get(shown) ?? []} label={shown} />
        </div>
      )}
    </>
  );
}
