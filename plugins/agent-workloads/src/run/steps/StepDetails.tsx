import { useEffect, useRef } from 'react';
import IconButton from '@material-ui/core/IconButton';
import CloseIcon from '@material-ui/icons/Close';
import type {
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getAttemptParam, useLinks } from '../../shared/hooks/useLinks';
import type { StepBox } from './stepBoxes';
import { isGate } from './stepGraph';
import { sortByUrgency, type GateStates } from './stepStates';
import { LogTail } from '../logs/LogTail';
import { Section } from '../../shared/components/Section';
import { StepList } from './StepList';
import { StepPanel } from './StepPanel';
import { useText } from '../../shared/hooks/useText';
import { useGateAnswers } from './useGateAnswers';

type Props = {
  workload: WorkloadDetail;
  attempt: number;
  chosen: { box: StepBox; step?: NodeView };
  gates: GateStates;
  onChoose(id: string | undefined): void;
};

/** Details of the chosen box: of one step, or of all its steps. */
export const StepDetails = (props: Props) => {
  const { box, step } = props.chosen;
  const top = useRef<HTMLDivElement>(null);
  useEffect(() => {
    top.current?.scrollIntoView({ block: 'nearest' });
  }, [box.id, step?.name]);
  const many = box.steps.length > 1;
  return (
    <div ref={top}>
      {many && <Members {...props} />}
      {step && <OneStep {...props} step={step} />}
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
      <div style={{ maxHeight: 360, overflow: 'auto', marginTop: 12 }}>
        <StepList
          steps={sortByUrgency(box.steps, gates)}
          gates={gates}
          label={box.name}
          chosen={step?.id}
          onChoose={onChoose}
        />
      </div>
    </Section>
  );
}

function OneStep(props: Props & { step: NodeView }) {
  const { workload, attempt, step, chosen, gates, onChoose } = props;
  const links = useLinks();
  const inUrl = getAttemptParam(workload, attempt);
  const gate = isGate(step) ? gates.get(step.id) : undefined;
  const answers = useGateAnswers(workload, attempt).get(step.id);
  const failed = step.phase === 'Failed' || step.phase === 'Error';
  return (
    <StepPanel
      step={step}
      gate={gate}
      answers={answers}
      gateLink={
        gate &&
        links.workload(workload, 'gate', { gate: step.id, attempt: inUrl })
      }
      log={
        failed &&
        step.type === 'Pod' && (
          <LogTail
            logRef={{ workload, attempt, nodeId: step.id }}
            to={links.workload(workload, 'logs', {
              node: step.id,
              attempt: inUrl,
            })}
            message={step.message}
          />
        )
      }
      onClose={() =>
        onChoose(chosen.box.steps.length > 1 ? chosen.box.id : undefined)
      }
    />
  );
}
