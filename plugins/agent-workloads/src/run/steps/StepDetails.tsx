import { useEffect, useRef } from 'react';
import IconButton from '@material-ui/core/IconButton';
import Typography from '@material-ui/core/Typography';
import CloseIcon from '@material-ui/icons/Close';
import type {
  AttemptView,
  NodeView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../../shared/components/ButtonLink';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { useLinks } from '../../shared/hooks/useLinks';
import type { StepBox } from './stepBoxes';
import { isGate } from './stepGraph';
import { sortByUrgency, type GateStates } from './stepStates';
import { listContainers } from '../logs/logSteps';
import { LogTail } from '../logs/LogTail';
import { Section } from '../../shared/components/Section';
import { StepList } from './StepList';
import { StepPanel } from './StepPanel';
import { useText } from '../../shared/hooks/useText';
import { useGateAnswers } from './useGateAnswers';

type Props = {
  workload: WorkloadDetail;
  view: AttemptView;
  chosen: { box: StepBox; step?: NodeView };
  gates: GateStates;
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
  const { workload, step, chosen, gates, onChoose } = props;
  const { attempt } = props.view;
  const links = useLinks();
  const gate = isGate(step) ? gates.get(step.id) : undefined;
  const answers = useGateAnswers(workload, attempt).get(step.id);
  const failed = step.phase === 'Failed' || step.phase === 'Error';
  return (
    <StepPanel
      step={step}
      gate={gate}
      answers={answers}
      gateLink={
        gate && links.workload(workload, 'gate', { gate: step.id, attempt })
      }
      log={failed && step.type === 'Pod' && <StepLog {...props} />}
      onClose={() =>
        onChoose(chosen.box.steps.length > 1 ? chosen.box.id : undefined)
      }
    />
  );
}

function StepLog({ workload, view, step }: Props & { step: NodeView }) {
  const t = useText();
  const links = useLinks();
  const { attempt } = view;
  const [container] = listContainers(step, view.nodes);
  return (
    <>
      <ButtonRow style={{ marginTop: 16 }}>
        <Typography variant="subtitle2" component="h3">
          {t('workload.logs.last')}
        </Typography>
        <ButtonLink
          to={links.workload(workload, 'logs', { node: step.id, attempt })}
          size="small"
          color="primary"
        >
          {t('workload.logs.open')}
        </ButtonLink>
      </ButtonRow>
      <LogTail
        logRef={{ workload, attempt, nodeId: step.id, container }}
        message={step.message}
      />
    </>
  );
}
