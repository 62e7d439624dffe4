import {
  type ReactNode,
  useCallback,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import Dialog from '@material-ui/core/Dialog';
import { makeStyles } from '@material-ui/core/styles';
import {
  type AttemptView,
  isFinalPhase,
  type WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Section } from '../../shared/components/Section';
import { useIsNarrow } from '../../shared/hooks/useIsNarrow';
import { useText } from '../../shared/hooks/useText';
import { getLastTryId, findActiveStep } from '../logs/logSteps';
import { listShownFailures } from '../failures/failedSteps';
import { useSelection } from '../useAttemptParams';
import { findCurrentStep } from './findCurrentStep';
import { sortByDependencies } from './sortByDependencies';
import { findChosen, toStepBoxes } from './stepBoxes';
import { StepDetails } from './StepDetails';
import { StepFinder } from './StepFinder';
import { StepGraphView } from './StepGraphView';
import { StepList } from './StepList';
import { StepProgress } from './StepProgress';
import { StepsToolbar } from './StepsToolbar';
import { useFollowedStep } from './useFollowedStep';
import { useGateStates } from './useGateStates';
import { useStepsView } from './useStepsView';
import { getStepTitle } from '../../shared/format/stepTitle';

/** With fewer steps, people need no search. */
const SEARCH_THRESHOLD = 12;
/** Three and a half rows, so that the log below them starts on a phone's first screen. */
const SHORT_LIST_HEIGHT = '130px';

const useStyles = makeStyles(theme => ({
  // The details go below the steps where the host leaves too little room for both.
  columns: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'flex-start',
    columnGap: theme.spacing(2),
    '& > *': { minWidth: 0 },
  },
  list: { flex: '1 1 360px' },
  graph: { flex: '75 1 360px' },
  // A long title wraps, so that the button beside it stays there.
  details: { flex: '100 1 520px', '& h2': { flexBasis: 0 } },
}));

/** The steps of a run as a drawing or a list, and beside them the log and details of the selected or current one. */
export const StepsSection = (props: {
  workload: WorkloadDetail;
  view: AttemptView;
}) => {
  const { workload, view } = props;
  const { nodes, attempt } = view;
  const t = useText();
  const [isFull, setFull] = useState(false);
  const classes = useStyles();
  const isJob = workload.connection !== undefined;
  const [preferredView, setViewMode] = useStepsView(isJob);
  const isSingle = nodes.length === 1;
  const viewMode = isSingle ? 'list' : preferredView;
  const steps = useMemo(() => toStepBoxes(nodes), [nodes]);
  const sortedSteps = useMemo(() => sortByDependencies(nodes), [nodes]);
  const isNarrow = useIsNarrow();
  const gates = useGateStates(workload, attempt);
  const [id, select] = useSelection('node', attempt);
  const [clickedId, setClickedId] = useState<string>();
  const setId = (next: string | undefined) => {
    setClickedId(next);
    select(next);
  };
  // The card above also selects failed steps, so only a click here scrolls away from it.
  const scrolls =
    id === clickedId || listShownFailures(view).every(step => step.id !== id);
  const current = useMemo(() => findCurrentStep(view, gates), [view, gates]);
  const followed = useFollowedStep(view, current, isJob);
  const selected = findChosen(steps, view, id);
  const chosen = selected ?? findChosen(steps, view, followed?.id);
  const chosenId = selected?.step?.id ?? selected?.box.id;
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
      isSelected={selected !== undefined}
      canFollow={!isFinalPhase(view.phase) && followed !== undefined}
      listsMembers={viewMode !== 'list' || !chosen.step}
      scrolls={selected !== undefined && scrolls}
      onChoose={setId}
    />
  );
  const isShort = isNarrow && viewMode === 'list' && details !== undefined;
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
        <StepList
          steps={sortedSteps}
          gates={gates}
          label={t('workload.graph.label')}
          chosen={chosen?.step?.id}
          maxHeight={maxHeight}
          onChoose={toggle}
        />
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
            chosen={selected?.box.id}
            current={(followed ?? current)?.id}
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
        !isSingle && (
          <StepsToolbar
            view={viewMode}
            onView={setViewMode}
            full={full}
            onFull={setFull}
          />
        )
      }
    >
      {content}
    </Section>
  );
  const renderColumns = (section: ReactNode, aside: ReactNode) => (
    <div className={classes.columns}>
      <div className={viewMode === 'list' ? classes.list : classes.graph}>
        {section}
      </div>
      {aside && <div className={classes.details}>{aside}</div>}
    </div>
  );
  return (
    <>
      {/* Its button gets the focus back after the full screen. */}
      {renderColumns(
        renderSection(
          false,
          !isFull && renderContent(isShort ? SHORT_LIST_HEIGHT : '60vh'),
        ),
        !isFull && details,
      )}
      <Dialog
        fullScreen
        open={isFull}
        onClose={() => setFull(false)}
        PaperProps={{ 'aria-label': t('workload.graph.title') }}
      >
        {renderColumns(
          renderSection(true, renderContent('calc(100vh - 130px)')),
          details,
        )}
      </Dialog>
    </>
  );
};
