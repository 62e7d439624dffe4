import { useState } from 'react';
import Checkbox from '@material-ui/core/Checkbox';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import { makeStyles } from '@material-ui/core/styles';
import type {
  AskedApproval,
  PipelineRef,
  RuleOffer,
  RuleRequest,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { VisibleText } from '../shared/components/VisibleText';
import { FormField } from '../form/FormField';
import { formatProblem } from '../form/formatProblem';
import { getNumberProblem, parseNumberInput } from '../form/parseNumberInput';
import { Await } from '../shared/components/Await';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { useText } from '../shared/hooks/useText';
import { RuleReplay } from './RuleReplay';
import { useRuleDraft } from './useRules';

const useStyles = makeStyles(theme => ({
  group: {
    border: 0,
    margin: 0,
    padding: 0,
    '& > legend': { padding: 0, fontWeight: 600 },
    '& > div': { maxHeight: 200, overflowY: 'auto', paddingLeft: 8 },
    '& label': { whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' },
    '& label > span': { fontSize: '0.875rem' },
    '& small': { color: theme.palette.text.secondary, whiteSpace: 'nowrap' },
  },
  box: { padding: 4, marginRight: 4, alignSelf: 'start' },
  row: { display: 'flex', borderTop: `1px solid ${theme.palette.divider}` },
  limits: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: 16,
    '& > *': { flex: '180px' },
  },
}));

/** The form for a rule that auto-approves actions like one that people decided. */
export const RuleDialog = (props: {
  pipeline: PipelineRef;
  action: RuleRequest;
  onSaved(saved: { offer: RuleOffer; request?: AskedApproval }): void;
  onClose(): void;
}) => {
  const { pipeline, action, onSaved } = props;
  const t = useText();
  const classes = useStyles();
  const [choices, setChoices] = useState(action.choices ?? {});
  const [inputs, setInputs] = useState<Record<string, string>>({});
  const request = { ...action, choices };
  const { data, saveRule, ...preview } = useRuleDraft(pipeline, request);
  // The form keeps the last preview while the next one loads.
  const [{ offer, free: previewedFreeParameters }, setLastPreview] = useState({
    ...choices,
    offer: data,
  });
  if (data && data !== offer) setLastPreview({ ...choices, offer: data });
  const { parameters = [], combinations = [], limit } = offer ?? {};
  const query = { ...preview, data: offer };
  const findProblem = (text?: string) =>
    text === undefined ? undefined : getNumberProblem(text, { whole: !limit });
  const isCurrent = data && !Object.values(inputs).some(findProblem);
  const renderLimitField = (
    name: 'limit' | 'dailyLimit',
    suggested: string | number,
  ) => (
    <FormField
      label={t(`policy.form.${name}`, {
        unit: limit?.currency ?? t('policy.form.actions'),
      })}
      inputMode="decimal"
      value={inputs[name] ?? String(suggested)}
      problem={formatProblem(t, findProblem(inputs[name]))}
      onChange={text => {
        setInputs({ ...inputs, [name]: text });
        if (!findProblem(text))
          setChoices({ ...choices, [name]: parseNumberInput(text) });
      }}
    />
  );
  return (
    <ConfirmDialog
      title={t('policy.form.title')}
      action={offer && t(`policy.form.${offer.mayTake ? 'add' : 'request'}`)}
      disabled={!isCurrent || Boolean(offer?.problem)}
      onConfirm={async () =>
        offer && onSaved({ offer, ...(await saveRule(offer)) })
      }
      onClose={props.onClose}
    >
      <Await query={query} errorTitle={t('policy.form.failed')} skeleton={320}>
        {loaded => (
          <>
            <div style={{ overflowWrap: 'anywhere' }}>
              {t(`policy.form.kind.${loaded.kindSource}`)}{' '}
              <strong>
                <VisibleText text={loaded.kind} />
              </strong>
            </div>
            <Checkboxes
              legend={t('policy.form.parameters')}
              options={parameters.map(({ name, isFree }) => ({
                id: name,
                text: name,
                isChecked: !(choices.free?.includes(name) ?? isFree),
              }))}
              onChange={(_, unchecked) =>
                setChoices({
                  ...choices,
                  free: unchecked,
                  combinations: undefined,
                })
              }
            />
            {combinations.some(({ values }) => values.length > 0) && (
              <Checkboxes
                key={String(previewedFreeParameters)}
                legend={t('policy.form.combinations', {
                  selected: `${
                    combinations.filter(one => one.isSelected).length
                  }`,
                  all: `${combinations.length}`,
                })}
                // Their IDs depend on the free parameters.
                disabled={!data && previewedFreeParameters !== choices.free}
                options={combinations.map(
                  ({ id, approved, rejected, ...one }) => ({
                    id,
                    text: one.values.join(', '),
                    note: t('policy.form.counts', { approved, rejected }),
                    isChecked:
                      choices.combinations?.includes(id) ?? one.isSelected,
                  }),
                )}
                onChange={ids => setChoices({ ...choices, combinations: ids })}
              />
            )}
            <div className={classes.limits}>
              {limit && renderLimitField('limit', limit.value)}
              {renderLimitField('dailyLimit', loaded.dailyLimit)}
            </div>
            <RuleReplay
              pipeline={pipeline}
              offer={loaded}
              isStale={!isCurrent}
            />
          </>
        )}
      </Await>
    </ConfirmDialog>
  );
};

function Checkboxes(props: {
  legend: string;
  options: { id: string; text: string; note?: string; isChecked: boolean }[];
  disabled?: boolean;
  onChange(checked: string[], unchecked: string[]): void;
}) {
  // The backend lists the selected ones first, but no row may jump after a click.
  const [order] = useState(props.options.map(({ id }) => id));
  const options = [...props.options].sort(
    (a, b) => order.indexOf(a.id) - order.indexOf(b.id),
  );
  const classes = useStyles();
  const toggle = (id: string) => {
    const checked = options.filter(one => one.isChecked !== (one.id === id));
    const rest = options.filter(one => !checked.includes(one));
    props.onChange(
      checked.map(one => one.id),
      rest.map(one => one.id),
    );
  };
  return (
    <fieldset className={classes.group} hidden={options.length === 0}>
      <legend>{props.legend}</legend>
      <div>
        {options.map(({ id, text, note, isChecked }) => (
          <FormControlLabel
            key={id}
            className={note && classes.row}
            checked={isChecked}
            disabled={props.disabled}
            onChange={() => toggle(id)}
            control={
              <Checkbox size="small" color="primary" className={classes.box} />
            }
            label={
              <>
                <VisibleText text={text} /> <small>{note}</small>
              </>
            }
          />
        ))}
      </div>
    </fieldset>
  );
}
