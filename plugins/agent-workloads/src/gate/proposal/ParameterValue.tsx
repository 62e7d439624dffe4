import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { labelsOf } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { MarkedValue } from '../../shared/components/MarkedValue';
import { Muted } from '../../shared/components/Muted';
import { stringifyValue } from './parameters';
import { useText } from '../../shared/hooks/useText';

/** Deeper values stay JSON, because their indentation would leave no room on a phone. */
const MAX_DEPTH = 3;
/** Excludes URLs with user info (`user@host`), which can disguise the real host. */
const SAFE_URL = /^https?:\/\/[a-z0-9.:-]+(?:[/?#][!-~]*)?$/i;

const useStyles = makeStyles(theme => ({
  list: { margin: 0, paddingLeft: theme.spacing(2.5), listStyleType: 'disc' },
  // The minimum size of a touch target.
  link: {
    display: 'inline-block',
    minHeight: 24,
    verticalAlign: 'top',
    textDecoration: 'underline',
  },
}));

/** Renders a parameter's value without JSON syntax. */
export const ParameterValue = (props: { value: unknown; depth?: number }) => {
  const { value, depth = 0 } = props;
  const t = useText();
  const classes = useStyles();
  const renderPlaceholder = (name: 'empty' | 'noValue') => (
    <Muted as="i">{t(`gate.proposal.${name}`)}</Muted>
  );
  if (value === null) return renderPlaceholder('noValue');
  if (value === '') return renderPlaceholder('empty');
  if (typeof value === 'boolean')
    return <>{t(value ? 'launch.form.yes' : 'launch.form.no')}</>;
  if (typeof value === 'string' && SAFE_URL.test(value))
    return (
      <Link to={value} target="_blank" noTrack className={classes.link}>
        {value}
      </Link>
    );
  if (typeof value !== 'object' || depth >= MAX_DEPTH)
    return <MarkedValue value={stringifyValue(value)} />;
  const parts = Object.entries(value);
  if (parts.length === 0) return renderPlaceholder('empty');
  const getLabel = labelsOf(Object.keys(value));
  return (
    <ul className={classes.list}>
      {parts.map(([name, part]) => (
        <li key={name}>
          {!Array.isArray(value) && <Muted>{getLabel(name)} </Muted>}
          <ParameterValue value={part} depth={depth + 1} />
        </li>
      ))}
    </ul>
  );
};
