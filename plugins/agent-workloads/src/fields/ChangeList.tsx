import { useContext } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import type { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { RefText } from '../shared/components/RefText';
import { type Text, useText } from '../shared/hooks/useText';
import { type Change, trimCommonLines } from './listChanges';
import { formatManagerNotice, HasManagerNoticeContext } from './managerNotice';
import type { ExistingResource } from './useExistingResource';

/** Longer values are collapsed, and show only the lines that differ. */
const MAX_LINES = 6;

const useStyles = makeStyles(theme => ({
  list: {
    margin: theme.spacing(1, 0),
    paddingLeft: theme.spacing(2.5),
    overflowWrap: 'anywhere',
  },
  text: {
    display: 'inline-block',
    verticalAlign: 'top',
    padding: theme.spacing(0, 0.5),
    borderRadius: theme.shape.borderRadius,
    background: theme.palette.action.hover,
    font: '0.8125rem monospace',
    overflowWrap: 'anywhere',
    whiteSpace: 'pre-wrap',
  },
  warning: { marginTop: theme.spacing(1), overflowWrap: 'anywhere' },
}));

type Props = Pick<
  ExistingResource,
  'form' | 'uses' | 'isOlder' | 'managedBy'
> & {
  changes: readonly Change[];
  /** What happens to a pipeline's runs and schedules. */
  effects?: readonly string[];
  valueWarnings?: readonly string[];
};

export const formatChangesTitle = (
  t: Text,
  { answers }: TemplateForm,
): string =>
  t('fields.changes.some', {
    name: String(answers.title ?? answers.name ?? answers.namespace),
  });

/** Side effects of applying the form. None if it changes nothing. */
export function listChangeWarnings(
  t: Text,
  {
    form,
    uses: { waiting = [], schedules = [] },
    changes,
    effects = [],
    valueWarnings = [],
  }: Props,
): string[] {
  const { missing = [], notInForm } = form;
  if (changes.length + notInForm.length + missing.length === 0)
    return [...valueWarnings];
  return [
    ...valueWarnings,
    missing.length > 0 &&
      t('fields.changes.missing', { parts: missing.join(', ') }),
    notInForm.length > 0 &&
      t('fields.changes.notInForm', { parts: notInForm.join(', ') }),
    ...effects,
    waiting.length > 0 &&
      t('fields.changes.waiting', { names: waiting.join(', ') }),
    schedules.length > 0 &&
      t('fields.changes.schedules', { names: schedules.join(', ') }),
  ].filter(text => text !== false);
}

/** Lists the form's changes and their side effects. */
export const ChangeList = (props: Props) => {
  const { form, changes, isOlder } = props;
  const t = useText();
  const classes = useStyles();
  const notice =
    !useContext(HasManagerNoticeContext) && formatManagerNotice(t, props);
  return (
    <>
      {notice && (
        <Alert severity="warning">
          <RefText text={notice} />
        </Alert>
      )}
      {changes.length > 0 ? (
        <>
          <div>{formatChangesTitle(t, form)}</div>
          <ul className={classes.list}>
            {changes.map(change => (
              <li key={change.title}>
                {change.sentence ?? <ChangeText {...change} />}
              </li>
            ))}
          </ul>
        </>
      ) : (
        !isOlder &&
        !form.missing?.length && (
          <Alert severity="info">{t('fields.changes.none')}</Alert>
        )
      )}
      {isOlder && <Alert severity="info">{t('fields.changes.renews')}</Alert>}
      {listChangeWarnings(t, props).map((text, index) => (
        <Alert key={index} severity="warning" className={classes.warning}>
          <RefText text={text} />
        </Alert>
      ))}
    </>
  );
};

function ChangeText({ title, before, after }: Change) {
  const t = useText();
  const classes = useStyles();
  const isLong = `${before}\n${after}`.split('\n').length > MAX_LINES;
  const texts = isLong ? trimCommonLines(before, after) : [before, after];
  const [one, other] = texts.map(text => (
    <code className={classes.text}>{text || t('fields.changes.nothing')}</code>
  ));
  return isLong ? (
    <details>
      <summary>{title}</summary>
      {one} → {other}
    </details>
  ) : (
    <>
      {title}: {one} → {other}
    </>
  );
}
