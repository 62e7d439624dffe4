import type {
  AttemptView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { AttemptProps } from '../AttemptProps';
import { AttemptComparison } from './AttemptComparison';
import { Await } from '../../shared/components/Await';
import { CompactSelect } from '../../shared/components/CompactSelect';
import { Section } from '../../shared/components/Section';
import { Timeline } from './Timeline';
import { useText } from '../../shared/hooks/useText';
import { useSearchParam } from '../../shared/hooks/useSearchParam';
import { useLinks } from '../../shared/hooks/useLinks';
import { useAttempt } from '../../shared/hooks/useWorkload';
import { useGateStates } from '../steps/useGateStates';
import { getStateText } from '../../shared/theme/tone';
import { useGateAnswers } from '../steps/useGateAnswers';

/** Not empty, because the label would cover an empty value. */
const NONE = 'none';

/** When each step of an attempt ran, alone or next to another attempt. */
export const TimelineSection = ({ workload, attempt }: AttemptProps) => {
  const t = useText();
  return (
    <Await
      query={useAttempt(workload, attempt)}
      errorTitle={t('workload.graph.failed')}
      skeleton={360}
    >
      {view => <Steps workload={workload} view={view} />}
    </Await>
  );
};

function Steps(props: { workload: WorkloadDetail; view: AttemptView }) {
  const { workload, view } = props;
  const t = useText();
  const [attemptInUrl, setOther] = useSearchParam('with');
  const others = workload.attempts.filter(
    each => each.attempt !== view.attempt,
  );
  const other = others.find(each => String(each.attempt) === attemptInUrl);
  const gates = useGateStates(workload, view.attempt);
  const answers = useGateAnswers(workload, view.attempt);
  const links = useLinks();
  if (view.nodes.length === 0 && others.length === 0) return null;
  return (
    <Section
      title={t('workload.timeline.title')}
      flush
      aside={
        others.length > 0 && (
          <CompactSelect
            label={t('workload.timeline.compare')}
            value={String(other?.attempt ?? NONE)}
            options={[
              { value: NONE, label: t('workload.timeline.noOther') },
              ...others.map(one => ({
                value: String(one.attempt),
                label: t('workload.meta.attemptOf', {
                  attempt: String(one.attempt),
                  state: t(getStateText({ ...one, target: workload.target })),
                }),
              })),
            ]}
            onChange={value => setOther(value === NONE ? undefined : value)}
          />
        )
      }
    >
      {view.nodes.length > 0 && !other && (
        <Timeline
          view={view}
          gates={gates}
          answers={answers}
          getStepLink={id => links.step(workload, view.attempt, id)}
        />
      )}
      {other && (
        <Compared workload={workload} attempt={other.attempt} shown={view} />
      )}
    </Section>
  );
}

/** Loads the other attempt. */
function Compared(props: AttemptProps & { shown: AttemptView }) {
  const { workload, attempt, shown } = props;
  const t = useText();
  return (
    <Await
      query={useAttempt(workload, attempt)}
      errorTitle={t('workload.graph.failed')}
      skeleton={240}
    >
      {other => (
        <AttemptComparison workload={workload} shown={shown} other={other} />
      )}
    </Await>
  );
}
