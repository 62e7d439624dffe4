import { memo } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { OnSelect } from '../decision/useDraft';
import { PortalLine } from './PortalLine';
import { pairsOf, shownPart, type Parameters } from './parameters';
import { EarlyState } from './EarlyState';
import {
  isEarly,
  isLeftOut,
  isSelectable,
  type JudgedAction,
} from './proposal';
import { type Tone, VERDICT_TONES } from '../../shared/theme/tone';
import { ActionCheckbox } from './ActionCheckbox';
import { ObjectionNote } from './ObjectionNote';
import { ParameterList } from './ParameterList';
import { RequestedChange } from './RequestedChange';
import { sayWouldPass } from '../rules/sayWouldPass';
import { ownReason, percentOf, type SharedFacts } from './sharedFacts';
import { StatusLabel } from '../../shared/components/StatusLabel';
import { useText } from '../../shared/hooks/useText';

const useStyles = makeStyles(theme => ({
  item: {
    padding: theme.spacing(0.75, 0),
    '& + &': { borderTop: `1px solid ${theme.palette.divider}` },
  },
  // Browsers skip the layout of rows that are not visible, so 1,000 rows stay fast.
  oneOfMany: { contentVisibility: 'auto', containIntrinsicSize: 'auto 96px' },
  row: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.5, 1.5),
  },
  name: { fontWeight: 600, overflowWrap: 'anywhere' },
  quiet: { color: theme.palette.text.secondary, overflowWrap: 'anywhere' },
  end: { marginLeft: 'auto' },
  edit: { minWidth: 0, padding: theme.spacing(0, 0.5) },
  // A short description and the parameters share a line, so that people see many actions at once.
  description: { whiteSpace: 'pre-wrap' },
  facts: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: theme.spacing(0, 2),
    fontSize: '0.875rem',
  },
  reason: {
    overflowWrap: 'anywhere',
    whiteSpace: 'pre-wrap',
    fontSize: '0.875rem',
  },
}));

/** What an earlier attempt did needs no look. Everything else does. */
const BEFORE_TONES: Record<NonNullable<JudgedAction['before']>['kind'], Tone> =
  { done: 'ok', unclear: 'failed', same: 'failed', changed: 'failed' };

/** The same, with a form for the parameters. */
export type SelectActions = OnSelect & {
  startEdit(action: JudgedAction): void;
};

/** One proposed action with all values that the next step would get. `memo`, because there can be a thousand. */
export const ActionItem = memo(
  (props: {
    action: JudgedAction;
    shared: SharedFacts;
    isOneOfMany: boolean;
    isExcluded: boolean;
    /** The parameters after an edit. */
    edited?: Parameters;
    isNew?: boolean;
    /** The action in the attempt before, if it changed. */
    earlier?: ProposedAction;
    /** The change that an approver sent back in the attempt before. */
    requested?: Parameters | 'excluded';
    isOpen: boolean;
    /** Undefined if the user can't select actions. */
    select?: SelectActions;
  }) => {
    const { action, isOneOfMany, isExcluded, edited, isNew, earlier, select } =
      props;
    const t = useText();
    const classes = useStyles();
    const { shared, requested } = props;
    const { verdict, before, confidence, objection } = action;
    const reason = ownReason(action, shared);
    const isDenied = verdict === 'deny';
    const shown = shownPart(action);
    // An earlier gate of the run can have started the same action.
    const hasStarted =
      props.isOpen && (action.portal?.result?.state ?? 'notDone') !== 'notDone';
    const isRequestInObjection =
      requested === 'excluded'
        ? objection?.kind === 'excluded'
        : objection?.parameters !== undefined;
    return (
      <li className={`${classes.item} ${isOneOfMany ? classes.oneOfMany : ''}`}>
        <div className={classes.row}>
          {select ? (
            <ActionCheckbox
              label={action.title}
              checked={!isExcluded && !isDenied}
              disabled={!isSelectable(action)}
              onChange={() => select.toggle([action.id])}
            />
          ) : (
            <span className={classes.name}>{action.title}</span>
          )}
          {verdict && (
            <StatusLabel tone={VERDICT_TONES[verdict]}>
              {t(`gate.proposal.${verdict}`)}
            </StatusLabel>
          )}
          {(isEarly(action) || hasStarted) && <EarlyState action={action} />}
          {before && (
            <StatusLabel tone={BEFORE_TONES[before.kind]}>
              {t(`gate.proposal.before.${before.kind}`, {
                attempt: String(before.attempt),
              })}
            </StatusLabel>
          )}
          {isExcluded && !isDenied && !isLeftOut(action) && (
            <StatusLabel tone="skipped">
              {t('gate.proposal.excluded')}
            </StatusLabel>
          )}
          {edited && (
            <StatusLabel tone="running">
              {t('gate.proposal.edited')}
            </StatusLabel>
          )}
          {isNew && !before && (
            <StatusLabel tone="idle">{t('gate.proposal.new')}</StatusLabel>
          )}
          {action.destructive && (
            <StatusLabel tone="failed">
              {t('gate.actions.destructive')}
            </StatusLabel>
          )}
          {select && action.schema && !isExcluded && isSelectable(action) && (
            <>
              <Button
                size="small"
                color="primary"
                className={classes.edit}
                aria-label={t('gate.proposal.editNamed', {
                  title: action.title,
                })}
                onClick={() => select.startEdit(action)}
              >
                {t('gate.proposal.edit')}
              </Button>
              {edited && (
                <Button size="small" onClick={() => select.edit(action)}>
                  {t('gate.proposal.undo')}
                </Button>
              )}
            </>
          )}
          {confidence !== undefined && confidence !== shared.confidence && (
            <span className={`${classes.quiet} ${classes.end}`}>
              {t(`gate.actions.${shared.confidenceBasis ?? 'confidence'}`, {
                value: percentOf(confidence),
              })}
            </span>
          )}
        </div>
        <div className={classes.facts}>
          {action.use && action.portal && (
            <PortalLine
              use={action.use}
              portal={action.portal}
              isUndecided={props.isOpen && isSelectable(action) && !hasStarted}
            />
          )}
          {action.description && (
            <span
              dir="auto"
              className={`${classes.quiet} ${classes.description}`}
            >
              {action.description}
            </span>
          )}
          {[earlier?.title, earlier?.description].map(
            text =>
              text &&
              ![action.title, action.description].includes(text) && (
                <span key={text} className={classes.quiet}>
                  {t('gate.proposal.earlier', { value: text })}
                </span>
              ),
          )}
          <ParameterList
            id={shared.titles.has(action.title) ? action.id : undefined}
            schema={shown.schema}
            pairs={pairsOf(
              shown.of(action.parameters),
              shown.of(edited ?? action.parameters),
            )}
            earlier={shown.of(earlier?.parameters)}
          />
        </div>
        {requested && !isRequestInObjection && (
          <RequestedChange action={action} requested={requested} />
        )}
        {objection && <ObjectionNote action={action} objection={objection} />}
        {reason && (
          <div dir="auto" className={classes.reason}>
            {reason.message} {sayWouldPass(t, reason)}
          </div>
        )}
      </li>
    );
  },
);
