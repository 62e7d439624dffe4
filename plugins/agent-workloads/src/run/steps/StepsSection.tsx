import {
  type ReactNode,
  useCallback,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import Dialog from '@material-ui/core/Dialog';
import type {
  AttemptView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Section } from '../../shared/components/Section';
import { useText } from '../../shared/hooks/useText';
import { getLastTryId, findActiveStep } from '../logs/logSteps';
import { listShownFailures } from '../failures/failedSteps';
import { useSelection } from '../useAttemptParams';
import { findCurrentStep } from './findCurrentStep';
import { findChosen, toStepBoxes } from './stepBoxes';
import { StepDetails } from './StepDetails';
import { StepFinder } from './StepFinder';
import { StepGraphView } from './StepGraphView';
import { StepList } from './StepList';
import { StepProgress } from './StepProgress';
import { StepsToolbar } from './StepsToolbar';
import { useGateStates } from './useGateStates';
import { useStepsView } from './useStepsView';
import { getStepTitle } from '../../shared/format/stepTitle';

/** With fewer steps, people need no search. */
const SEARCH_THRESHOLD = 12;

/** The steps of a run as a drawing or a list, with details of the chosen one. */
export const StepsSection = (props: {
  workload: WorkloadDetail;
  view: AttemptView;
}) => {
  const { workload, view } = props;
  const { nodes, attempt } = view;
  const t = useText();
  const [isFull, setFull] = useState(false);
  const [viewMode, setViewMode] = useStepsView();
  const steps = useMemo(() => toStepBoxes(nodes), [nodes]);
  const gates = useGateStates(workload, attempt);
  const [id, select] = useSelection('node', attempt);
  const [clickedId, setClickedId] = useState<string>();
  const setId = (next: string | undefined) => {
    setClickedId(next);
    select(next);
  };
  // A section above shows some failed steps, so only a click here scrolls away from those.
  const scrolls =
    id === clickedId || listShownFailures(view).every(step => step.id !== id);
  const currentId = useMemo(
    () => findCurrentStep(view, gates)?.id,
    [view, gates],
  );
  const chosen = findChosen(steps, view, id);
  const chosenId = chosen?.step?.id ?? chosen?.box.id;
  // Keep this callback stable. Otherwise up to a thousand boxes would render again.
  const latest = useRef({ chosenId, setId });
  useEffect(() => {
    latest.current = { chosenId, setId };
  });
  const toggle = useCallback((next: string) => {
    const now = latest.current;
    now.setId(next === now.chosenId ? undefined : next);
  }, []);
  const activeStep = findActiveStep(view, chosenId);
  const details = chosen && (
    <StepDetails
      workload={workload}
      view={view}
      chosen={chosen}
      gates={gates}
      scrolls={scrolls}
      onChoose={setId}
    />
  );
  const renderContent = (maxHeight: string) => (
    <>
      {activeStep && (
        <StepProgress
          key={getLastTryId(activeStep)}
          name={getStepTitle(activeStep)}
          logRef={{ workload, attempt, nodeId: getLastTryId(activeStep) }}
        />
      )}
      {viewMode === 'list' ? (
        <div style={{ maxHeight, overflow: 'auto', marginTop: 12 }}>
          <StepList
            steps={nodes}
            gates={gates}
            label={t('workload.graph.label')}
            chosen={chosen?.step?.id}
            onChoose={toggle}
          />
        </div>
      ) : (
        <>
          {nodes.length > SEARCH_THRESHOLD && (
            <div style={{ maxWidth: 360, padding: '8px 16px' }}>
              <StepFinder steps={nodes} gates={gates} onChoose={setId} />
            </div>
          )}
          <StepGraphView
            key={`${attempt} ${viewMode}`}
            steps={steps}
            gates={gates}
            direction={viewMode}
            chosen={chosen?.box.id}
            current={currentId}
            maxHeight={maxHeight}
            onChoose={toggle}
          />
        </>
      )}
    </>
  );
  const renderSection = (full: boolean, content: ReactNode) => (
    <Section
      title={t('workload.graph.title')}
      flush
      aside={
        <>
          {view.archived && t('workload.graph.archived')}
          <StepsToolbar
            view={viewMode}
            onView={setViewMode}
            full={full}
            onFull={setFull}
          />
        </>
      }
    >
      {content}
    </Section>
  );
  return (
    <>
      {/* Its button gets the focus back after the full screen. */}
      {renderSection(false, !isFull && renderContent('60vh'))}
      {!isFull && details}
      <Dialog
        fullScreen
        open={isFull}
        onClose={() => setFull(false)}
        PaperProps={{ 'aria-label': t('workload.graph.title') }}
      >
        {renderSection(
          true,
          renderContent(details ? '50vh' : 'calc(100vh - 130px)'),
        )}
        {details}
      </Dialog>
    </>
  );
};
