import { useMemo, useState } from 'react';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  type GateDossier,
  labelsOf,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { OnSelect } from '../decision/useDraft';
import {
  findActions,
  groupActions,
  type JudgedAction,
  needsPerson,
  type Order,
  ordersOf,
  type ProposalChanges,
  sortActions,
} from './proposal';
import { type Draft, selectedActions } from '../decision/selection';
import { ActionDialog } from './ActionDialog';
import { ActionGroup } from './ActionGroup';
import type { SelectActions } from './ActionItem';
import { foldActions, sayFold } from './folds';
import type { RequestedChanges } from '../decision/sendBack';
import { useNoteworthy } from '../evidence/useNoteworthy';
import { LazyDetails } from '../../shared/components/LazyDetails';
import { Choice } from '../../shared/components/Choice';
import { SearchField } from '../../shared/components/SearchField';
import { sayTotal } from '../decision/saySelection';
import { sayWouldPass } from '../rules/sayWouldPass';
import { sharedFactsOf } from './sharedFacts';
import { Section } from '../../shared/components/Section';
import { type Text, useText } from '../../shared/hooks/useText';

/** So many fit on one screen. */
const FEW = 5;
/** People find their way in fewer actions without a search. */
const MANY = 10;

const useStyles = makeStyles(theme => ({
  summary: {
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  tools: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(1, 2),
  },
  reason: {
    marginTop: theme.spacing(1),
    whiteSpace: 'pre-wrap',
    overflowWrap: 'anywhere',
  },
  fold: { borderTop: `1px solid ${theme.palette.divider}` },
  gone: { marginTop: theme.spacing(1.5), overflowWrap: 'anywhere' },
}));

/** All actions that an agent proposes at a gate, as the step after the gate would get them. */
export const ProposalSection = (props: {
  summary?: string;
  /** The confidence of the whole proposal. */
  confidence?: number;
  confidenceBasis?: GateDossier['confidenceBasis'];
  actions: readonly JudgedAction[];
  draft: Draft;
  /** False while the page can't know the draft that the browser has kept. */
  isDraftKnown: boolean;
  /** What is different from the attempt before. */
  changes?: ProposalChanges;
  requested?: RequestedChanges['byAction'];
  /** True while the gate waits for a decision. */
  isOpen: boolean;
  /** Undefined if the user can't select actions. */
  onSelect?: OnSelect;
  /** Moves to the evidence. */
  onEvidence(): void;
}) => {
  const { summary, actions, draft, changes, onSelect, onEvidence } = props;
  const t = useText();
  const classes = useStyles();
  const [text, setText] = useState('');
  const [place, setPlace] = useState(0);
  const [editing, setEditing] = useState<JudgedAction>();
  const orders = useMemo(() => ordersOf(actions), [actions]);
  const matches = useMemo(() => findActions(actions, text), [actions, text]);
  const { confidence, confidenceBasis, requested } = props;
  const shared = useMemo(
    () => sharedFactsOf(actions, confidence, confidenceBasis),
    [actions, confidence, confidenceBasis],
  );
  const order = orders[place];
  const noteworthy = useNoteworthy(actions, draft, props.isDraftKnown);
  const isFolded = actions.length > MANY && !text.trim() && place === 0;
  const { shown, folds } = useMemo(() => {
    const sorted = order ? sortActions(matches, order) : matches;
    return isFolded
      ? foldActions(
          sorted,
          id => noteworthy.has(id) || Boolean(requested?.has(id)),
        )
      : { shown: sorted, folds: [] };
  }, [matches, order, isFolded, noteworthy, requested]);
  const select = useMemo(
    (): SelectActions | undefined =>
      onSelect && { ...onSelect, startEdit: setEditing },
    [onSelect],
  );
  // What the policy denies never runs.
  const allowed = matches.filter(({ verdict }) => verdict !== 'deny');
  const forPeople = actions.filter(needsPerson).map(({ id }) => id);
  const toExclude = forPeople.filter(id => !draft.excluded.has(id));
  const list = (part: readonly JudgedAction[]) => (
    <>
      {[...shared.reasons]
        .filter(([verdict]) => part.some(one => one.verdict === verdict))
        .map(([verdict = 'review', { reason, count, hasExceptions }]) => (
          <Typography key={verdict} variant="body2" className={classes.reason}>
            <strong>
              {count === actions.length
                ? t('gate.proposal.shared.all', { number: String(count) })
                : t(`gate.proposal.shared.${hasExceptions ? 'most' : 'some'}`, {
                    number: String(count),
                    verdict: t(`gate.proposal.shared.${verdict}`),
                  })}
            </strong>{' '}
            <bdi>{reason.message}</bdi> {sayWouldPass(t, reason)}
          </Typography>
        ))}
      {groupActions(part).map(({ name, actions: members }) => (
        <ActionGroup
          key={name ?? ''}
          name={name}
          actions={members}
          shared={shared}
          draft={draft}
          changes={changes}
          requested={requested}
          isOpen={props.isOpen}
          select={select}
          isOneOfMany={part.length > MANY}
        />
      ))}
    </>
  );
  return (
    <Section
      title={t('gate.proposal.title', { count: actions.length })}
      aside={
        <>
          {onSelect && folds.length > 0 && forPeople.length > 0 && (
            <Button
              size="small"
              color="primary"
              disabled={toExclude.length === 0}
              onClick={() => onSelect.toggle(toExclude)}
            >
              {t('gate.fold.exclude')}
            </Button>
          )}
          {actions.length > FEW && (
            <Button size="small" color="primary" onClick={onEvidence}>
              {t('gate.proposal.evidence')}
            </Button>
          )}
        </>
      }
    >
      <div className={classes.tools}>
        {summary && (
          <Typography className={classes.summary}>{summary}</Typography>
        )}
        {actions.length > MANY && (
          <SearchField
            label={t('gate.proposal.search')}
            value={text}
            onChange={setText}
          />
        )}
        {actions.length > FEW && (
          <Choice
            label={t('gate.proposal.order')}
            value={String(place)}
            options={orders.map((one, at) => ({
              value: String(at),
              label: sayOrder(t, one),
            }))}
            onChange={value => setPlace(Number(value))}
          />
        )}
        <Typography variant="body2" role="status">
          {matches.length < actions.length &&
            t('gate.proposal.found', {
              found: String(matches.length),
              all: String(actions.length),
            })}{' '}
          {sayTotal(t, selectedActions(allowed, draft))}
        </Typography>
      </div>
      {actions.some(({ before }) => before && before.kind !== 'done') && (
        <Alert severity="warning" style={{ marginTop: 8 }}>
          {t('gate.proposal.unclear')}
        </Alert>
      )}
      {list(shown)}
      {folds.map(fold => (
        <LazyDetails
          key={fold.verdict}
          className={classes.fold}
          summary={<strong>{sayFold(t, fold, draft)}</strong>}
        >
          {list(fold.actions)}
        </LazyDetails>
      ))}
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
    </Section>
  );
};

function sayOrder(t: Text, order: Order): string {
  return 'name' in order
    ? t(`gate.proposal.orders.${order.by}`, { name: labelsOf([])(order.name) })
    : t(`gate.proposal.orders.${order.by}`);
}
