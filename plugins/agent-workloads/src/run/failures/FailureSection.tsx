import { useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles, useTheme } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  AttemptView,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ButtonLink } from '../../shared/components/ButtonLink';
import { CompactSelect } from '../../shared/components/CompactSelect';
import { Notice } from '../../shared/components/Notice';
import { QuotingText } from '../../shared/components/RefText';
import { Section } from '../../shared/components/Section';
import { ToneIcon } from '../../shared/components/ToneIcon';
import { getStepTitle } from '../../shared/format/stepTitle';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';
import { toneColor } from '../../shared/theme/toneColors';
import { isRetrySuggested } from '../controls';
import { listContainers } from '../logs/logSteps';
import { LogTail } from '../logs/LogTail';
import { RetryDialog } from '../RetryDialog';
import { BlockedText } from '../steps/BlockedText';
import { useSelection } from '../useAttemptParams';
import {
  findFailure,
  hasFailureCard,
  hasOnlyExitHandlerFailed,
  listShownFailures,
} from './failedSteps';
import {
  formatFailureTitle,
  formatRunMessage,
  isOnlyAboutSteps,
} from './failureTexts';
import { OtherFailures } from './OtherFailures';

const useStyles = makeStyles(theme => ({
  parts: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    gap: theme.spacing(1),
  },
}));

/** Why a run failed, or a step that a completed run tolerated, with the end of the step's log. */
export const FailureSection = (props: {
  workload: WorkloadDetail;
  /** The workload as the shown attempt ran it. */
  record: WorkloadDetail;
  /** Undefined if the steps couldn't be loaded. */
  view: AttemptView | undefined;
}) => {
  const { workload, record, view } = props;
  const attempt = view?.attempt ?? record.attempt;
  const t = useText();
  const classes = useStyles();
  const theme = useTheme();
  const links = useLinks();
  const [selected, select] = useSelection('node', attempt);
  const [isRetrying, setRetrying] = useState(false);
  const hasFailed = hasFailureCard(record);
  const steps = view ? listShownFailures(view) : [];
  const step =
    steps.find(({ id }) => id === selected) ??
    steps.find(({ blocked }) => blocked) ??
    steps[0];
  if (!step && !hasFailed) return null;
  const runMessage =
    hasFailed && !(step && isOnlyAboutSteps(record))
      ? formatRunMessage(record)
      : undefined;
  // The title only counts the items of a loop.
  const isItem = view && step && findFailure(view, step)?.loop !== undefined;
  const hasLog = step?.type === 'Pod';
  // The panel of a selected step has its error and its whole log.
  const isInPanel = step?.id === selected;
  const tone = hasFailed ? 'failed' : 'blocked';
  return (
    <Section
      icon={
        <span style={{ display: 'flex', color: toneColor(theme, tone) }}>
          <ToneIcon tone={tone} />
        </span>
      }
      title={
        view && step
          ? formatFailureTitle(t, view, step)
          : t('workload.failure.runTitle')
      }
      aside={
        <>
          {hasLog && (
            <ButtonLink
              to={links.workload(workload, 'logs', { node: step.id, attempt })}
              size="small"
              color="primary"
            >
              {t('workload.logs.open')}
            </ButtonLink>
          )}
          {attempt === workload.attempt && isRetrySuggested(workload) && (
            <Button
              variant="contained"
              color="primary"
              onClick={() => setRetrying(true)}
            >
              {t('control.retry')}
            </Button>
          )}
        </>
      }
    >
      <div className={classes.parts}>
        {view && hasFailed && hasOnlyExitHandlerFailed(view) && (
          <Typography variant="body2">
            {t('workload.failure.onlyExitHandler')}
          </Typography>
        )}
        {runMessage && (
          <Notice severity="error" style={{ whiteSpace: 'pre-line' }}>
            <QuotingText text={runMessage} />
          </Notice>
        )}
        {step && (steps.length > 1 || isItem) && (
          <div>
            <CompactSelect
              isWide
              label={t('workload.failure.select', { count: steps.length })}
              value={step.id}
              options={steps.map(each => ({
                value: each.id,
                label: getStepTitle(each),
              }))}
              onChange={select}
            />
          </div>
        )}
        {step?.message && !isInPanel && !runMessage?.includes(step.message) && (
          <Notice severity={hasFailed ? 'error' : 'warning'}>
            {step.message}
          </Notice>
        )}
        {step?.blocked &&
          !isInPanel &&
          !runMessage?.includes(step.blocked.message) && (
            <Notice severity="warning">
              <BlockedText blocked={step.blocked} />
            </Notice>
          )}
        {view && hasLog && !isInPanel && (
          <LogTail
            logRef={{
              workload,
              attempt,
              nodeId: step.id,
              container: listContainers(step, view.nodes)[0],
            }}
            message={step.message}
          />
        )}
        {view && hasFailed && (
          <OtherFailures workload={workload} view={view} isInCard />
        )}
      </div>
      {isRetrying && (
        <RetryDialog workload={workload} onClose={() => setRetrying(false)} />
      )}
    </Section>
  );
};
