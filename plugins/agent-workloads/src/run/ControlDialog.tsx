import { useRef, useState } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import { useNavigate } from 'react-router-dom';
import {
  type WorkloadDetail,
  type WorkloadSummary,
  writeYaml,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findNeededIds } from '../list/rowIds';
import { getRunTitle } from '../list/runTitle';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { Notice } from '../shared/components/Notice';
import { asError, isOutcomeUnknown } from '../shared/format/errors';
import { useControl } from './useControl';
import {
  getEffectText,
  getShownSpecChanges,
  isRepairable,
  isSpecChanged,
} from './controls';
import { type ControlAction } from './controlActions';
import { BulkRunAgainChecks } from './BulkRunAgainChecks';
import { CompletedActions } from './CompletedActions';
import { LossWarnings } from './LossWarnings';
import { useIsCheckingDeletion } from './useDeletionLoss';
import { RunAgainChecks } from './RunAgainChecks';
import { useIsCheckingRunAgain } from './useRunAgainPreview';
import { type ChangedInputs, RunInputs } from './RunInputs';
import { useIsGateless } from '../shared/hooks/useIsGateless';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { useSubmitAttempts } from '../form/useSubmitAttempts';
import { YamlSnippet } from '../shared/components/YamlSnippet';
import { toHeadline } from '../shared/format/headline';
import { RefText } from '../shared/components/RefText';

type Outcome = {
  key: string;
  name: string;
  severity: 'success' | 'info' | 'warning' | 'error';
  text: string;
};

const useStyles = makeStyles({
  // Above long inputs, so that nobody misses why the backend refused them.
  results: { position: 'sticky', bottom: 0 },
});

/** Explains what an action does, and does it for one or several runs. Shows a result for each. */
export const ControlDialog = (props: {
  action: ControlAction;
  runs: readonly WorkloadSummary[];
  /**
   * The workload that the page displays. If omitted, each one is fetched before
   * the action is applied.
   */
  displayed?: WorkloadDetail;
  onClose(): void;
  /** Called instead of showing the results if the action succeeded for every run. */
  onDone?(): void;
}) => {
  const { action, runs, displayed, onClose } = props;
  const t = useText();
  const classes = useStyles();
  const control = useControl();
  const links = useLinks();
  const navigate = useNavigate();
  const isGateless = useIsGateless(runs);
  const isChecking = useIsCheckingRunAgain();
  const isCheckingDeletion = useIsCheckingDeletion();
  const [outcomes, setOutcomes] = useState<readonly Outcome[]>([]);
  const [inputs, setInputs] = useState<ChangedInputs>({});
  const attempts = useSubmitAttempts<HTMLDivElement>();
  // If a try with an unknown outcome has started an attempt, the next try must not act on that one.
  const unsettled = useRef<WorkloadDetail>();
  const [firstAttempt] = useState(displayed?.attempt);
  const [isSending, setSending] = useState(false);
  // The user's choice was about the attempt that they saw.
  const isOvertaken =
    displayed?.attempt !== firstAttempt && !isSending && !unsettled.current;
  // The user can correct what the backend refused, and send it again.
  const isOpen =
    !isOvertaken &&
    outcomes.every(
      each => displayed && ['error', 'warning'].includes(each.severity),
    );

  const getId = findNeededIds(runs);
  const getName = (run: WorkloadSummary) =>
    [toHeadline(getRunTitle(run)), getId(run)].filter(Boolean).join(' · ');
  // Only its own page says which steps an outside run would repeat.
  const isSkipped = (run: WorkloadSummary) =>
    !displayed && action === 'runAgain' && run.external !== undefined;
  const applyToRun = async (run: WorkloadSummary): Promise<Outcome> => {
    const subject = { key: run.uid, name: getName(run) };
    try {
      const workload =
        unsettled.current ?? displayed ?? (await control.getWorkload(run));
      if (!displayed && action === 'runAgain' && isSpecChanged(workload))
        throw new Error(t('control.specChangedElsewhere'));
      if (isSkipped(run) && isRepairable(workload))
        throw new Error(t('control.effect.runInArgo'));
      const {
        changed,
        message,
        workload: name,
      } = await control.applyAction(action, workload, inputs.changes);
      const { cluster, namespace } = run;
      if (name) navigate(links.workload({ cluster, namespace, name }));
      return {
        ...subject,
        severity: changed ? 'success' : 'info',
        text: message,
      };
    } catch (cause) {
      const isUnknown = isOutcomeUnknown(cause);
      unsettled.current = isUnknown
        ? (unsettled.current ?? displayed)
        : undefined;
      const severity = isUnknown ? 'warning' : 'error';
      return { ...subject, severity, text: asError(cause).message };
    }
  };
  const handleConfirm = async () => {
    if (inputs.isInvalid) {
      attempts.showErrors();
      return;
    }
    setOutcomes([]);
    setSending(true);
    const results: Outcome[] = [];
    for (const run of runs) {
      results.push(await applyToRun(run));
      setOutcomes([...results]);
    }
    setSending(false);
    control.invalidate();
    if (!results.every(({ severity }) => severity === 'success')) return;
    props.onDone?.();
    if (displayed ?? props.onDone) onClose();
  };
  const name = t(`control.${action}`);
  const [only] = runs;
  const keepsValues = Object.keys(inputs.changes ?? {}).length === 0;
  const getEffect = (run: WorkloadSummary) =>
    isSkipped(run)
      ? 'control.effect.runInArgo'
      : getEffectText(run, action, isGateless(run));
  // The texts for different kinds of runs mostly say the same.
  const isMixed =
    new Set(runs.filter(run => !isSkipped(run)).map(getEffect)).size > 1;
  const effects = new Set(
    runs.map(run =>
      (action === 'stop' && runs.length > 1) ||
      (isMixed && action === 'runAgain' && !isSkipped(run))
        ? (`control.many.${action}` as const)
        : getEffect(run),
    ),
  );
  return (
    <ConfirmDialog
      title={
        runs.length === 1 && only
          ? t('control.title', {
              action: name,
              name: toHeadline(only.objective) || only.name,
            })
          : t('control.titleMany', {
              action: name,
              number: String(runs.length),
            })
      }
      action={isOpen && !inputs.isRefused ? name : undefined}
      disabled={isChecking || isCheckingDeletion}
      onConfirm={handleConfirm}
      onClose={onClose}
    >
      {isOvertaken && (
        <Notice severity="info">
          {t('control.overtaken', { attempt: String(displayed?.attempt) })}
        </Notice>
      )}
      {isOpen && [...effects].map(key => <div key={key}>{t(key)}</div>)}
      {isOpen && <LossWarnings action={action} runs={runs} getName={getName} />}
      {isOpen &&
        action === 'runAgain' &&
        keepsValues &&
        !inputs.isRefused &&
        (runs.length === 1 && only ? (
          !isSkipped(only) && <RunAgainChecks run={only} />
        ) : (
          <BulkRunAgainChecks
            runs={runs.filter(run => !isSkipped(run))}
            getName={getName}
          />
        ))}
      {isOpen && displayed && !displayed.external && action === 'runAgain' && (
        <div ref={attempts.form} style={{ display: 'contents' }}>
          {displayed.gates.length > 0 && (
            <Notice severity="info">
              {t('control.endsFirst', { attempt: String(displayed.attempt) })}
            </Notice>
          )}
          {isSpecChanged(displayed) && (
            <div>
              <Notice severity="warning">{t('control.specChanged')}</Notice>
              <YamlSnippet text={writeYaml(getShownSpecChanges(displayed))} />
            </div>
          )}
          <CompletedActions workload={displayed} />
          <RunInputs
            // Starts over if the pipeline's parameters change while the dialog is open.
            key={JSON.stringify(displayed.controls?.parameterChanges)}
            workload={displayed}
            wasSubmitted={attempts.wasSubmitted}
            onChange={setInputs}
          />
        </div>
      )}
      <div aria-live="polite" className={classes.results}>
        {outcomes.map(each => (
          <Notice key={each.key} severity={each.severity}>
            {runs.length > 1 && <strong>{each.name}: </strong>}
            <RefText text={each.text} />
          </Notice>
        ))}
      </div>
    </ConfirmDialog>
  );
};
