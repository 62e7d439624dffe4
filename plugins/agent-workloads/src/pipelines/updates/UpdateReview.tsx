import Button from '@material-ui/core/Button';
import { useState } from 'react';
import type { ValueAnswers } from '../../fields/valueAnswers';
import { ValueQuestions } from '../../fields/ValueQuestions';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { DividedList } from '../../shared/components/DividedList';
import { Muted } from '../../shared/components/Muted';
import { Notice } from '../../shared/components/Notice';
import { Section } from '../../shared/components/Section';
import { useText } from '../../shared/hooks/useText';
import { covers, useActiveStops } from '../../stop/useStops';
import type { LoadedTargets } from './loadTargets';
import type { UpdateClients } from './useUpdateClients';
import {
  countTargets,
  groupQuestions,
  listPlannedChanges,
  planUpdates,
  type Update,
} from './planUpdates';
import { UpdateList } from './UpdateList';
import { UpdateProgress } from './UpdateProgress';
import { type UpdateRun, useUpdateRun } from './useUpdateRun';

/** What needs attention comes first. */
const STATES = [
  'failed',
  'unknown',
  'running',
  'skipped',
  'ready',
  'proposed',
  'untested',
  'updated',
] as const;

/** The review of the planned updates, which turns into their progress and result. */
export function UpdateReview(props: {
  loaded: LoadedTargets;
  clients: UpdateClients;
  failed: Set<string>;
  onRestart(): void;
}) {
  const { loaded } = props;
  const t = useText();
  const [answers, setAnswers] = useState<ValueAnswers>({});
  const run = useUpdateRun(props.clients, props.failed);
  const { targets, oldTemplates } = loaded;
  const refusals = oldTemplates.map(template => (
    <Notice key={template} severity="error" gutterBottom>
      {t('updates.oldTemplate', { template })}
    </Notice>
  ));
  const usable = targets.filter(
    ({ form }) => !form || !oldTemplates.includes(form.template),
  );
  const planned = planUpdates(t, loaded, answers);
  const ready = planned.filter(({ state }) => state === 'ready');
  const updates = planned.map(update => run.results.get(update.key) ?? update);
  return (
    <>
      {refusals}
      {run.phase === 'review' ? (
        <>
          <ValueQuestions
            items={groupQuestions(usable)}
            answers={answers}
            onChange={setAnswers}
          />
          <Changes
            ready={ready}
            answers={answers}
            onStart={() => run.start(ready, answers)}
          />
        </>
      ) : (
        <RunStatus run={run} total={ready.length} onRestart={props.onRestart} />
      )}
      {STATES.map(state => (
        <UpdateList
          key={state}
          state={state}
          updates={updates.filter(update => update.state === state)}
        />
      ))}
    </>
  );
}

function Changes(props: {
  ready: readonly Update[];
  answers: ValueAnswers;
  onStart(): void;
}) {
  const { ready, answers } = props;
  const t = useText();
  const stops = useActiveStops();
  // Only an environment that Backstage applies has a trial run.
  const untested = ready.filter(
    ({ cluster, namespace, pipeline, form }) =>
      !pipeline &&
      !form?.pullRequest &&
      stops.some(stop => covers(stop, { cluster, namespace })),
  );
  if (ready.length === 0)
    return (
      <Notice severity="info" gutterBottom>
        {t('updates.nothingReady')}
      </Notice>
    );
  return (
    <Section title={t('updates.changes.title')}>
      {untested.length > 0 && (
        <Notice severity="warning" gutterBottom>
          {t('updates.underStop', { targets: countTargets(t, untested) })}
        </Notice>
      )}
      <DividedList>
        {listPlannedChanges(t, ready, answers).map(({ text, updates }) => (
          <li key={text}>
            <ButtonRow style={{ justifyContent: 'space-between' }}>
              <span style={{ flex: '1 1 280px' }}>{text}</span>
              <Muted>{countTargets(t, updates)}</Muted>
            </ButtonRow>
          </li>
        ))}
      </DividedList>
      <ButtonRow gap={16} style={{ marginTop: 16 }}>
        <Button variant="contained" color="primary" onClick={props.onStart}>
          {t('updates.start', { targets: countTargets(t, ready) })}
        </Button>
        <Muted as="div" style={{ flex: '1 1 280px' }}>
          {t('updates.how')}
        </Muted>
      </ButtonRow>
    </Section>
  );
}

function RunStatus({
  run,
  total,
  onRestart,
}: {
  run: UpdateRun;
  total: number;
  onRestart(): void;
}) {
  const t = useText();
  const { phase } = run;
  const states = [...run.results.values()].map(({ state }) => state);
  const done = states.filter(
    state => state !== 'running' && state !== 'ready',
  ).length;
  const hasEnded = phase === 'done' || phase === 'stopped';
  const result =
    (['failed', 'unknown'] as const).find(state => states.includes(state)) ??
    (done < total && 'stopped');
  const progress = t('updates.progress', {
    done: String(done),
    total: String(total),
  });
  return (
    <>
      {hasEnded && (
        <Notice severity={result ? 'warning' : 'success'} gutterBottom>
          {t(`updates.results.${result || 'done'}`)}
        </Notice>
      )}
      <ButtonRow gap={16} style={{ marginBottom: 16 }}>
        <UpdateProgress
          label={phase === 'stopping' ? t('updates.stopping') : progress}
          done={done}
          total={total}
        />
        <Button
          variant="outlined"
          color="primary"
          disabled={phase === 'stopping'}
          onClick={hasEnded ? onRestart : run.stop}
        >
          {t(hasEnded ? 'updates.again' : 'updates.stop')}
        </Button>
      </ButtonRow>
    </>
  );
}
