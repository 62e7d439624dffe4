import type { JobTimeList } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { FormField } from '../../form/FormField';
import { Await } from '../../shared/components/Await';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { RowCheckbox } from '../../shared/components/RowCheckbox';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import { isReversed } from './days';
import { TimeList } from './TimeList';
import { MAX_TIMES, type TimeChoice } from './useTimeChoice';

type Props = { choice: TimeChoice; timeZone: string };

const FIELDS = {
  display: 'grid',
  gridTemplateColumns: 'repeat(auto-fit, minmax(180px, 1fr))',
  gap: 16,
};
const LABEL = { display: 'flex', alignItems: 'center', gap: 4 };

/** Lists the missing times or those of some days, to choose from. */
export function TimePicker(props: Props) {
  const { choice, timeZone } = props;
  const { mode, days, ranged, change } = choice;
  const t = useText();
  if (mode === 'missing') return <OfferedTimes {...props} />;
  return (
    <>
      <div style={FIELDS}>
        <FormField
          type="date"
          label={t('backfill.from')}
          value={days.from}
          onChange={from => change({ days: { ...days, from } })}
        />
        <FormField
          type="date"
          label={t('backfill.until')}
          value={days.until}
          problem={isReversed(days) ? t('backfill.reversed') : undefined}
          onChange={until => change({ days: { ...days, until } })}
        />
      </div>
      {ranged ? (
        <Await
          query={ranged}
          errorTitle={t('backfill.timesFailed')}
          skeleton={64}
        >
          {list => (
            <>
              <LeftOutTimes list={list} choice={choice} />
              <OfferedTimes {...props} />
            </>
          )}
        </Await>
      ) : (
        <Muted>{t('backfill.days', { timeZone })}</Muted>
      )}
    </>
  );
}

function LeftOutTimes(props: { list: JobTimeList; choice: TimeChoice }) {
  const { items, problem } = props.list;
  const { includesDone, change } = props.choice;
  const t = useText();
  const [done = 0, running = 0] = ['Succeeded', 'Running'].map(
    state => items.filter(each => each.state === state).length,
  );
  return (
    <>
      {problem && <Notice severity="info">{problem}</Notice>}
      {items.length === 0 && !problem && <Muted>{t('backfill.none')}</Muted>}
      {running > 0 && (
        <Muted>{t('backfill.running', { count: running })}</Muted>
      )}
      {done > 0 && (
        <FormControlLabel
          label={t('backfill.includeDone', { count: done })}
          control={
            <Checkbox
              color="primary"
              checked={includesDone}
              onChange={(_, checked) => change({ includesDone: checked })}
            />
          }
        />
      )}
    </>
  );
}

function OfferedTimes({ choice, timeZone }: Props) {
  const { offered, chosen, change } = choice;
  const t = useText();
  const timeFormat = useTimeFormat();
  if (offered.length === 0) return null;
  const selection = {
    chosen: new Set(chosen),
    onChoose: (picked: ReadonlySet<string>) => change({ picked }),
  };
  const first = offered.slice(0, MAX_TIMES).map(({ time }) => time);
  return (
    <div>
      {offered.length > MAX_TIMES && (
        <Notice
          severity={chosen.length > MAX_TIMES ? 'error' : 'info'}
          gutterBottom
        >
          {t('backfill.limit', { limit: String(MAX_TIMES) })}
        </Notice>
      )}
      <div style={LABEL}>
        <RowCheckbox {...selection} ids={first} label={t('backfill.all')} />
        <strong role="status">
          {t('backfill.selected', {
            number: String(chosen.length),
            total: String(offered.length),
            timeZone,
          })}
        </strong>
      </div>
      <TimeList times={offered}>
        {({ time }) => {
          const text = timeFormat.inZone(time, timeZone);
          return (
            // eslint-disable-next-line jsx-a11y/label-has-associated-control -- RowCheckbox has the input.
            <label style={LABEL}>
              <RowCheckbox {...selection} ids={[time]} label={text} />
              {text}
            </label>
          );
        }}
      </TimeList>
    </div>
  );
}
