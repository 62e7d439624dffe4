import type { RunEvent } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import type { AttemptProps } from './AttemptProps';
import { EventList } from './EventList';
import { Section } from '../shared/components/Section';
import { useText } from '../shared/hooks/useText';
import { useLinks } from '../shared/hooks/useLinks';
import { useEvents } from '../shared/hooks/useWorkload';
import { splitEvents } from './events';
import { useStepTitles } from './useStepTitles';

/** What Kubernetes and Argo reported about an attempt. Nothing once the cluster has deleted it. */
export const EventsSection = ({ workload, attempt }: AttemptProps) => {
  const t = useText();
  return (
    <Await
      query={useEvents(workload, attempt)}
      errorTitle={t('workload.events.failed')}
      skeleton={240}
    >
      {events => (
        <Events workload={workload} attempt={attempt} events={events} />
      )}
    </Await>
  );
};

function Events(props: AttemptProps & { events: readonly RunEvent[] }) {
  const { workload, attempt, events } = props;
  const t = useText();
  const links = useLinks();
  const stepTitles = useStepTitles({ workload, attempt });
  const { warnings, others } = splitEvents(events);
  const parts = [
    [t('workload.events.warnings'), warnings],
    [
      t(
        warnings.length > 0
          ? 'workload.events.others'
          : 'workload.events.title',
      ),
      others,
    ],
  ] as const;
  return (
    <>
      {parts.map(
        ([title, found]) =>
          found.length > 0 && (
            <Section key={title} title={title}>
              <EventList
                events={found}
                label={title}
                stepTitles={stepTitles}
                getStepLink={id => links.step(workload, attempt, id)}
              />
            </Section>
          ),
      )}
    </>
  );
}
