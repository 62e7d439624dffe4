import { useMemo, useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import {
  type GateDossier,
  type GateView,
  labelsOf,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from '../../shared/components/Notice';
import type { SelectionHandlers } from '../decision/useDraft';
import {
  findActions,
  groupActions,
  isChangeable,
  isExcludedByDefault,
  type EvaluatedAction,
  needsReview,
  type SortOrder,
  listSortOrders,
  type ProposalChanges,
  sortActions,
} from './proposal';
import { type Draft, getSelectedActions } from '../decision/selection';
import { ActionDialog } from './ActionDialog';
import { ActionGroup } from './ActionGroup';
import type { RowContext } from './ActionItem';
import { RequiredActionsNote } from './RequiredActionsNote';
import { foldActions, formatFold } from './folds';
import type { RequestedChanges } from '../decision/sendBack';
import { usePinnedActions } from './usePinnedActions';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { CompactSelect } from '../../shared/components/CompactSelect';
import { SearchField } from '../../shared/components/SearchField';
import { formatTotal } from '../decision/formatSelection';
import { omitFailedChecks } from '../evidence/boundEvidence';
import { getActionReason } from '../explainGate';
import { getSharedFacts } from './sharedFacts';
import { type Text, useText } from '../../shared/hooks/useText';

/** Longer lists get search and sorting. */
const LONG_LIST_THRESHOLD = 10;

const useStyles = makeStyles(theme => ({
  root: { marginTop: theme.spacing(1.5) },
  text: {
    margin: theme.spacing(0, 0, 1),
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  tools: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(1),
    margin: theme.spacing(2, 0, 1.5),
    // Both fields share a line, also on a phone.
    '& > div': { flex: '1 1 140px', maxWidth: 260 },
  },
  fold: { borderTop: `1px solid ${theme.palette.divider}` },
  total: {
    display: 'flex',
    justifyContent: 'space-between',
    gap: theme.spacing(2),
    borderTop: `1px solid ${theme.palette.divider}`,
    fontSize: '0.9375rem',
    fontVariantNumeric: 'tabular-nums',
    '& > *': { marginTop: theme.spacing(1) },
    '& > strong': { marginLeft: 'auto' },
  },
  gone: { marginTop: theme.spacing(1.5), overflowWrap: 'anywhere' },
}));

/** All actions that an agent proposes at a gate, as the step after the gate would get them. */
export const ProposalSection = (props: {
  gate: GateView;
  dossier: GateDossier;
  isRequest: boolean;
  actions: readonly EvaluatedAction[];
  draft: Draft;
  /** False while the page can't know the draft that the browser has kept. */
  isDraftKnown: boolean;
  /** What is different from the attempt before. */
  changes?: ProposalChanges;
  requested?: RequestedChanges['byAction'];
  /** Undefined if the user can't select actions. */
  onSelect?: SelectionHandlers;
  ruleForm: RowContext['ruleForm'];
  /** Moves to the evidence, if there is any. */
  onEvidence?(): void;
}) => {
  const { gate, draft, changes, requested, ruleForm, onSelect, onEvidence } =
    props;
  const { summary, confidence, confidenceBasis } = props.dossier;
  const t = useText();
  const classes = useStyles();
  const {
    state,
    terms: { mode },
  } = gate;
  const actions = useMemo(
    () =>
      props.actions.map(action => ({
        ...action,
        reason: getActionReason(t, { state, mode }, action),
      })),
    [t, props.actions, state, mode],
  );
  const [text, setText] = useState('');
  const [orderIndex, setOrderIndex] = useState(0);
  const [editing, setEditing] = useState<EvaluatedAction>();
  const orders = useMemo(() => listSortOrders(actions), [actions]);
  const matches = useMemo(() => findActions(actions, text), [actions, text]);
  const shared = useMemo(
    () => getSharedFacts(actions, confidence, confidenceBasis),
    [actions, confidence, confidenceBasis],
  );
  const order = orders[orderIndex];
  const pinned = usePinnedActions(actions, draft, props.isDraftKnown);
  const isFolded =
    actions.length > LONG_LIST_THRESHOLD && !text.trim() && orderIndex === 0;
  const { shown, folds } = useMemo(() => {
    const sorted = order ? sortActions(matches, order) : matches;
    return isFolded
      ? foldActions(sorted, id => pinned.has(id) || Boolean(requested?.has(id)))
      : { shown: sorted, folds: [] };
  }, [matches, order, isFolded, pinned, requested]);
  // A request without its only action is nothing to approve.
  const hasCheckboxes =
    !props.isRequest ||
    (actions.length > 1 && actions.some(({ isRequired }) => !isRequired)) ||
    actions.some(
      action => isExcludedByDefault(action) || draft.excluded.has(action.id),
    );
  const marksReview =
    mode !== 'Manual' && actions.some(({ verdict }) => verdict === 'allow');
  const context = useMemo(
    (): RowContext => ({
      shared,
      isOpen: state === 'Waiting',
      marksReview,
      hasCheckboxes,
      ruleForm,
      select: onSelect && { ...onSelect, startEdit: setEditing },
    }),
    [shared, state, marksReview, hasCheckboxes, ruleForm, onSelect],
  );
  // What the policy denies never runs.
  const allowed = matches.filter(({ verdict }) => verdict !== 'deny');
  const total = formatTotal(t, getSelectedActions(allowed, draft));
  const reviewIds = actions
    .filter(action => needsReview(action) && isChangeable(action))
    .map(({ id }) => id);
  const toExclude = reviewIds.filter(id => !draft.excluded.has(id));
  const renderList = (part: readonly EvaluatedAction[]) => (
    <>
      {[...shared.reasons]
        .filter(([verdict]) => part.some(one => one.verdict === verdict))
        .map(([verdict = 'review', { reason, count, hasExceptions }]) => (
          <p key={verdict} className={classes.text}>
            <strong>
              {count === actions.length
                ? t(`gate.proposal.shared.${count === 2 ? 'both' : 'all'}`, {
                    number: String(count),
                  })
                : t(`gate.proposal.shared.${hasExceptions ? 'most' : 'some'}`, {
                    number: String(count),
                    verdict: t(
                      `gate.proposal.shared.${
                        verdict === 'deny' ? 'deny' : 'review'
                      }`,
                    ),
                  })}
            </strong>{' '}
            <bdi>{reason.message}</bdi>
          </p>
        ))}
      {groupActions(part).map(({ name, actions: members }) => (
        <ActionGroup
          key={name ?? ''}
          name={name}
          actions={members}
          context={context}
          draft={draft}
          changes={changes}
          requested={requested}
          isOneOfMany={part.length > LONG_LIST_THRESHOLD}
        />
      ))}
    </>
  );
  return (
    <section
      className={classes.root}
      aria-label={t('gate.proposal.title', { count: actions.length })}
    >
      {summary && (
        <p className={classes.text}>{omitFailedChecks(summary, actions)}</p>
      )}
      {actions.length > LONG_LIST_THRESHOLD && (
        <div className={classes.tools}>
          <SearchField
            label={t('gate.proposal.search')}
            value={text}
            onChange={setText}
          />
          <CompactSelect
            label={t('gate.proposal.order')}
            value={String(orderIndex)}
            options={orders.map((one, at) => ({
              value: String(at),
              label: formatOrder(t, one),
            }))}
            onChange={value => setOrderIndex(Number(value))}
          />
          {onSelect && folds.length > 0 && reviewIds.length > 0 && (
            <Button
              size="small"
              color="primary"
              disabled={toExclude.length === 0}
              onClick={() => onSelect.toggle(toExclude)}
            >
              {t('gate.fold.exclude')}
            </Button>
          )}
          {onEvidence && folds.length === 0 && (
            <Button size="small" color="primary" onClick={onEvidence}>
              {t('gate.proposal.evidence')}
            </Button>
          )}
        </div>
      )}
      {actions.some(({ before }) => before && before.kind !== 'done') && (
        <Notice severity="warning" className={classes.text}>
          {t('gate.proposal.unclear')}
        </Notice>
      )}
      {actions.length === 0 && props.dossier.isReadable && !summary && (
        <p className={classes.text}>{t('gate.proposal.none')}</p>
      )}
      <RequiredActionsNote
        actions={actions}
        canSelect={onSelect !== undefined}
        className={classes.text}
      />
      {renderList(shown)}
      {folds.map(fold => (
        <LazyDetails
          key={fold.verdict}
          className={classes.fold}
          summary={formatFold(t, fold, draft, mode === 'Manual')}
        >
          {renderList(fold.actions)}
        </LazyDetails>
      ))}
      <div role="status" className={classes.total}>
        {matches.length < actions.length && (
          <span>
            {t('gate.proposal.found', {
              found: String(matches.length),
              all: String(actions.length),
            })}
          </span>
        )}
        {total && actions.length > 1 && <strong>{total}</strong>}
      </div>
      {changes && changes.gone.length > 0 && (
        <details className={classes.gone}>
          <summary>
            {t('gate.proposal.gone', { count: changes.gone.length })}
          </summary>
          <ul>
            {changes.gone.map(({ id, title }) => (
              <li key={id}>{title}</li>
            ))}
          </ul>
        </details>
      )}
      {editing && onSelect && (
        <ActionDialog
          action={editing}
          edited={draft.edited.get(editing.id)}
          onSave={parameters => {
            onSelect.edit(editing, parameters);
            setEditing(undefined);
          }}
          onClose={() => setEditing(undefined)}
        />
      )}
    </section>
  );
};

function formatOrder(t: Text, order: SortOrder): string {
  return 'name' in order
    ? t(`gate.proposal.orders.${order.by}`, { name: labelsOf([])(order.name) })
    : t(`gate.proposal.orders.${order.by}`);
}
