import { useEffect, useRef } from 'react';
import Button from '@material-ui/core/Button';
import IconButton from '@material-ui/core/IconButton';
import CloseIcon from '@material-ui/icons/Close';
import type {
  AttemptView,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useLinks } from '../../shared/hooks/useLinks';
import type { StepBox } from './stepBoxes';
import { isGate } from './stepGraph';
import { sortByUrgency, type GateStates } from './stepStates';
import { hasLog } from '../logs/logSteps';
import { StepLog } from '../logs/StepLog';
import { Section } from '../../shared/components/Section';
import { StepList } from './StepList';
import { StepPanel } from './StepPanel';
import { useText } from '../../shared/hooks/useText';
import { useGateAnswers } from './useGateAnswers';
import { useShownTry } from './useShownTry';

type Props = {
  workload: WorkloadDetail;
  view: AttemptView;
  chosen: { box: StepBox; step?: NodeView };
  gates: GateStates;
  /** False if the page shows this step because the run is at it. */
  isSelected: boolean;
  /** Whether the page would follow the run without a selection. */
  canFollow: boolean;
  /** Whether a selected box of many steps lists them. */
  listsMembers: boolean;
  /** Whether to scroll here when the choice changes. */
  scrolls: boolean;
  onChoose(id: string | undefined): void;
};

/** Details of the chosen box: of one step, or of all its steps. */
export const StepDetails = (props: Props) => {
  const { box, step } = props.chosen;
  const top = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (props.scrolls) top.current?.scrollIntoView({ block: 'nearest' });
  }, [box.id, step?.name, props.scrolls]);
  const many = box.steps.length > 1 && props.isSelected && props.listsMembers;
  return (
    <div ref={top}>
      {many && <Members {...props} />}
      {step && (
        <OneStep {...props} step={step} parentId={many ? box.id : undefined} />
      )}
    </div>
  );
};

function Members({ chosen, gates, onChoose }: Props) {
  const t = useText();
  const { box, step } = chosen;
  return (
    <Section
      title={t('workload.graph.many', {
        name: box.name,
        number: String(box.steps.length),
      })}
      flush
      aside={
        <IconButton
          size="small"
          onClick={() => onChoose(undefined)}
          aria-label={t('workload.graph.closeMany')}
        >
          <CloseIcon fontSize="small" />
        </IconButton>
      }
    >
      <StepList
        steps={sortByUrgency(box.steps, gates)}
        gates={gates}
        label={box.name}
        chosen={step?.id}
        maxHeight={step ? 200 : 360}
        onChoose={onChoose}
      />
    </Section>
  );
}

function OneStep(props: Props & { step: NodeView; parentId?: string }) {
  const { workload, view, step, gates, onChoose } = props;
  const { attempt } = view;
  const t = useText();
  const links = useLinks();
  const gate = isGate(step) ? gates.get(step.id) : undefined;
  const answers = useGateAnswers(workload, attempt).get(step.id);
  const shownTry = useShownTry(step);
  const leaveButton = props.canFollow ? (
    <Button size="small" color="primary" onClick={() => onChoose(undefined)}>
      {t('workload.node.follow')}
    </Button>
  ) : (
    <IconButton
      size="small"
      onClick={() => onChoose(props.parentId)}
      aria-label={t('workload.node.close')}
    >
      <CloseIcon fontSize="small" />
    </IconButton>
  );
  return (
    <StepPanel
      step={shownTry}
      isEarlierTry={shownTry !== step}
      gate={gate}
      answers={answers}
      gateLink={
        gate && links.workload(workload, 'gate', { gate: step.id, attempt })
      }
      log={
        hasLog(step) && (
          <StepLog
            key={`${attempt} ${step.id}`}
            workload={workload}
            view={view}
            step={step}
          />
        )
      }
      action={props.isSelected && leaveButton}
    />
  );
}
