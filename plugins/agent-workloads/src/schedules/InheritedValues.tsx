import {
  ownParameters,
  type AgentWorkloadSpec,
  type ScheduleView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Definitions } from '../shared/components/Definitions';
import { Section } from '../shared/components/Section';
import { toHeadline } from '../shared/format/headline';
import { spellOutHidden } from '../shared/format/hiddenCharacters';
import { useFreshPipelines } from '../shared/hooks/usePipelines';
import { useText } from '../shared/hooks/useText';

/** The parameters that a schedule leaves to its pipeline, with the values that its next run gets. */
export function InheritedValues({ schedule }: { schedule: ScheduleView }) {
  const t = useText();
  const { orchestration }: Partial<AgentWorkloadSpec> = schedule.spec ?? {};
  const { name = '', kind = 'WorkflowTemplate' } =
    orchestration?.workflowTemplateRef ?? {};
  const pipeline = useFreshPipelines({ ...schedule, name }).data?.items.find(
    each => each.kind === kind,
  );
  const items = (pipeline ? ownParameters(pipeline) : [])
    .filter(
      each =>
        each.default &&
        !Object.hasOwn(orchestration?.parameters ?? {}, each.name),
    )
    .map((each): [string, string] => [
      each.name,
      toHeadline(spellOutHidden(each.default ?? '')),
    ]);
  if (items.length === 0) return null;
  return (
    <Section title={t('schedule.one.inherited')}>
      <Definitions items={items} />
    </Section>
  );
}
