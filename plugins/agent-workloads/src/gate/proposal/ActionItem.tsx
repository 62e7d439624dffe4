import { memo } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import type { ProposedAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { StatusLabel } from '../../shared/components/StatusLabel';
import { formatSums } from '../../shared/format/formatSums';
import { type Text, useText } from '../../shared/hooks/useText';
import type { Tone } from '../../shared/theme/tone';
import type { SelectionHandlers } from '../decision/useDraft';
import { ActionCheckbox, CHECKBOX_WIDTH } from './ActionCheckbox';
import { getAmount, getRepeatedNames } from './amounts';
import { listDetailParameters } from '../evidence/boundEvidence';
import { EarlyState } from './EarlyState';
import { ObjectionNote } from './ObjectionNote';
import { ParameterList } from './ParameterList';
import {
  isChanged,
  pairParameters,
  getParameterView,
  type Parameters,
} from './parameters';
import {
  hasStarted,
  isChangeable,
  isEarly,
  isExcludedByDefault,
  isSelectable,
  type EvaluatedAction,
  needsPermissions,
} from './proposal';
import { RequestedChange } from './RequestedChange';
import {
  formatPercent,
  getUnsharedReason,
  type SharedFacts,
} from './sharedFacts';
import { getUnstatedKind } from './unstatedKind';

const useStyles = makeStyles(theme => ({
  item: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr) auto',
    alignItems: 'start',
    columnGap: theme.spacing(2),
    padding: theme.spacing(1, 0),
    borderTop: `1px solid ${theme.palette.divider}`,
    overflowWrap: 'anywhere',
  },
  // Browsers skip the layout of rows that are not visible, so 1,000 rows stay fast.
  oneOfMany: {
    contentVisibility: 'auto',
    containIntrinsicSize: 'auto 64px',
    '@media (hover: hover)': {
      '&:not(:hover):not(:focus-within) $addRule': { opacity: 0 },
    },
  },
  addRule: { marginLeft: 'auto', padding: '0 4px', textTransform: 'none' },
  line: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(0.25, 1),
    minHeight: 28,
  },
  // On a phone, the title needs the width, so Edit goes below the amount.
  end: {
    [theme.breakpoints.down('xs')]: {
      gridRow: 'span 2',
      flexDirection: 'column-reverse',
      alignItems: 'flex-end',
      justifyContent: 'flex-end',
      paddingTop: 3,
      '& + $below': { gridColumn: 1 },
    },
  },
  name: { fontSize: '0.9375rem', fontWeight: 600 },
  edit: { minWidth: 0, padding: theme.spacing(0, 0.5) },
  amount: {
    [theme.breakpoints.up('sm')]: { minWidth: 92 },
    fontSize: '0.9375rem',
    fontVariantNumeric: 'tabular-nums',
    textAlign: 'end',
  },
  dropped: {
    color: theme.palette.text.secondary,
    textDecoration: 'line-through',
  },
  below: { gridColumn: '1 / -1', whiteSpace: 'pre-wrap' },
  indented: { paddingLeft: CHECKBOX_WIDTH },
  // A short description and the parameters share a line, so that people see many actions at once.
  facts: { display: 'flex', flexWrap: 'wrap', gap: theme.spacing(0, 2) },
}));

/** The selection handlers, plus one that opens the edit dialog. */
export type SelectActions = SelectionHandlers & {
  startEdit(action: EvaluatedAction): void;
};

/** What is the same for all rows of a gate. */
export type RowContext = {
  shared: SharedFacts;
  isOpen: boolean;
  /** True if the actions that need approval are exceptions among others that the policy allows. */
  marksReview: boolean;
  hasCheckboxes: boolean;
  /** Undefined if the user can't select actions. */
  select?: SelectActions;
  ruleForm: { actionIds: Set<string>; open(of: { actionId: string }): void };
};

type Props = {
  action: EvaluatedAction;
  context: RowContext;
  isOneOfMany: boolean;
  isExcluded: boolean;
  /** The parameters after an edit. */
  edited?: Parameters;
  isNew?: boolean;
  /** The action in the attempt before, if it changed. */
  earlier?: ProposedAction;
  /** The change that an approver sent back in the attempt before. */
  requested?: Parameters | 'excluded';
};

/** One proposed action with all values that the next step would get. `memo`, because there can be a thousand. */
export const ActionItem = memo((props: Props) => {
  const { action, context, isExcluded, edited, earlier, requested } = props;
  const { shared, isOpen, select, ruleForm } = context;
  const { title, confidence, objection, portal } = action;
  const t = useText();
  const classes = useStyles();
  const isDropped = isExcluded || action.verdict === 'deny';
  const amount = getAmount(edited ?? action.parameters);
  const kind = !action.use && getUnstatedKind(action);
  const shown = getParameterView(action);
  // After a change, the list shows the old value beside the new one.
  const repeated = earlier || shown.isPart ? [] : getRepeatedNames(action);
  const hidden = [...(amount ? repeated : []), ...listDetailParameters(action)];
  const pairs = pairParameters(
    shown.select(action.parameters),
    shown.select(edited ?? action.parameters),
  ).filter(pair => isChanged(pair) || !hidden.includes(pair.name));
  const percent = confidence === undefined ? '' : formatPercent(confidence);
  const showsConfidence =
    percent &&
    confidence !== shared.confidence &&
    action.verdict !== 'allow' &&
    !action.reason?.message.includes(percent);
  const isRequestInObjection =
    !objection?.otherAction &&
    (requested === 'excluded'
      ? objection?.kind === 'excluded'
      : objection?.parameters !== undefined);
  const checkbox = context.hasCheckboxes ? select : undefined;
  const indent = checkbox ? classes.indented : '';
  return (
    <li
      className={`${classes.item} ${
        props.isOneOfMany ? classes.oneOfMany : ''
      }`}
    >
      <div className={`${classes.line} ${indent}`}>
        {checkbox ? (
          <ActionCheckbox
            label={title}
            checked={!isDropped}
            disabled={!isChangeable(action)}
            onChange={() => checkbox.toggle([action.id])}
          />
        ) : (
          <span className={classes.name}>{title}</span>
        )}
        {(isEarly(action) || (isOpen && hasStarted(action))) && (
          <EarlyState action={action} />
        )}
        {listChips(t, props).map(([tone, text]) => (
          <StatusLabel key={text} tone={tone} sentence>
            {text}
          </StatusLabel>
        ))}
      </div>
      <div className={`${classes.line} ${classes.end}`}>
        {select && action.schema && !isExcluded && isChangeable(action) && (
          <>
            {edited && (
              <Button
                size="small"
                className={classes.edit}
                onClick={() => select.edit(action)}
              >
                {t('gate.proposal.undo')}
              </Button>
            )}
            <Button
              size="small"
              color="primary"
              className={classes.edit}
              aria-label={t('gate.proposal.editNamed', { title })}
              onClick={() => select.startEdit(action)}
            >
              {t('gate.proposal.edit')}
            </Button>
          </>
        )}
        {amount && (
          <span
            className={`${classes.amount} ${isDropped ? classes.dropped : ''}`}
          >
            {formatSums(t, [amount])}
          </span>
        )}
      </div>
      <div className={`${classes.below} ${indent}`}>
        {portal && <div dir="auto">{formatPortalAction(t, props)}</div>}
        <div className={classes.facts}>
          {action.description && <Muted dir="auto">{action.description}</Muted>}
          {[earlier?.title, earlier?.description, earlier?.kind].map(
            text =>
              text &&
              ![title, action.description, action.kind].includes(text) && (
                <Muted key={text}>
                  {t('gate.proposal.earlier', { value: text })}
                </Muted>
              ),
          )}
          <ParameterList
            id={shared.titles.has(title) ? action.id : undefined}
            schema={shown.schema}
            pairs={pairs}
            earlier={shown.select(earlier?.parameters)}
          />
          {kind && <Muted>{t('gate.actions.kind', { kind })}</Muted>}
          {showsConfidence && (
            <Muted>
              {t(`gate.actions.${shared.confidenceBasis ?? 'confidence'}`, {
                value: percent,
              })}
            </Muted>
          )}
          {ruleForm.actionIds.has(action.id) && (
            <Button
              size="small"
              color="primary"
              className={classes.addRule}
              aria-label={`${t('gate.offer.like')} ${title}`}
              onClick={() => ruleForm.open({ actionId: action.id })}
            >
              {t('gate.offer.like')}
            </Button>
          )}
        </div>
        {requested && !isRequestInObjection && (
          <RequestedChange action={action} requested={requested} />
        )}
        {objection && <ObjectionNote action={action} objection={objection} />}
        <div dir="auto">{formatReason(action, shared)}</div>
      </div>
    </li>
  );
});

/** The default policy starts its reason with what the action's chip already says. */
function formatReason(action: EvaluatedAction, shared: SharedFacts): string {
  const message = getUnsharedReason(action, shared)?.message ?? '';
  return action.destructive
    ? message.replace(/^This can't be undone\. /, '')
    : message;
}

/** Only exceptions get a chip. */
function listChips(t: Text, props: Props): Array<readonly [Tone, string]> {
  const { action, context, isExcluded, edited, isNew } = props;
  const { verdict, before } = action;
  const isPending = context.isOpen && !isExcluded && isSelectable(action);
  const chips: Array<readonly [Tone, string] | false | undefined> = [
    verdict === 'deny' && ['failed', t('gate.verdict.deny')],
    isPending &&
      context.marksReview &&
      !needsPermissions(action) &&
      verdict === 'review' && ['waiting', t('gate.verdict.review')],
    isPending &&
      needsPermissions(action) && [
        'blocked',
        t(`gate.portal.${context.select ? 'asYou' : 'asApprover'}`),
      ],
    isPending &&
      context.hasCheckboxes &&
      action.isRequired && ['idle', t('gate.proposal.required.label')],
    action.destructive && ['failed', t('gate.actions.destructive')],
    before && [
      before.kind === 'done' ? 'ok' : 'failed',
      before.attempt > 0
        ? t(`gate.proposal.before.${before.kind}`, {
            attempt: String(before.attempt),
          })
        : t(`gate.proposal.earlierRun.${before.kind}`),
    ],
    isExcluded &&
      verdict !== 'deny' &&
      !isExcludedByDefault(action) && ['skipped', t('gate.proposal.excluded')],
    edited && ['stopped', t('gate.proposal.edited')],
    isNew && !before && ['idle', t('gate.proposal.new')],
  ];
  return chips.flatMap(chip => (chip ? [chip] : []));
}

/** Describes the action with its registered title, because the agent's title can't be trusted. */
function formatPortalAction(t: Text, { action, context }: Props): string {
  const {
    title = '',
    template,
    readsUser,
    otherGates = [],
  } = action.portal ?? {};
  const isPending =
    context.isOpen && isSelectable(action) && needsPermissions(action);
  return [
    t(template ? 'gate.portal.template' : 'gate.portal.action', {
      title,
      name: template ?? action.use ?? '',
    }),
    isPending && readsUser && t('gate.portal.readsUser'),
    isPending &&
      otherGates.length > 0 &&
      t('gate.portal.otherGates', {
        count: otherGates.length,
        gates: otherGates.join(', '),
      }),
  ]
    .filter(Boolean)
    .join(' ');
}
