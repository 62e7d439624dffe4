import { Link } from '@backstage/core-components';
import { makeStyles } from '@material-ui/core/styles';
import { labelsOf } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Muted } from '../../shared/components/Muted';
import { valueText } from './parameters';
import { useText } from '../../shared/hooks/useText';

/** Deeper values stay JSON, because their indentation would leave no room on a phone. */
const MAX_DEPTH = 3;
/** With a user before the host, an address would seem to lead elsewhere. */
const ADDRESS = /^https?:\/\/[a-z0-9.:-]+(?:[/?#][!-~]*)?$/i;

const useStyles = makeStyles(theme => ({
  list: { margin: 0, paddingLeft: theme.spacing(2.5), listStyleType: 'disc' },
  // Fingers need room to hit one of several links.
  link: {
    display: 'inline-block',
    minHeight: 24,
    verticalAlign: 'top',
    textDecoration: 'underline',
  },
}));

/** The value of a parameter, without the signs of JSON. */
export const ParameterValue = (props: { value: unknown; depth?: number }) => {
  const { value, depth = 0 } = props;
  const t = useText();
  const classes = useStyles();
  const word = (name: 'empty' | 'noValue') => (
    <Muted as="i">{t(`gate.proposal.${name}`)}</Muted>
  );
  if (value === null) return word('noValue');
  if (value === '') return word('empty');
  if (typeof value === 'boolean')
    return <>{t(value ? 'launch.form.yes' : 'launch.form.no')}</>;
  if (typeof value === 'string' && ADDRESS.test(value))
    return (
      <Link to={value} target="_blank" noTrack className={classes.link}>
        {value}
      </Link>
    );
  if (typeof value !== 'object' || depth >= MAX_DEPTH)
    return <>{valueText(value)}</>;
  const parts = Object.entries(value);
  if (parts.length === 0) return word('empty');
  const labelOf = labelsOf(Object.keys(value));
  return (
    <ul className={classes.list}>
      {parts.map(([name, part]) => (
        <li key={name}>
          {!Array.isArray(value) && <Muted>{labelOf(name)} </Muted>}
          <ParameterValue value={part} depth={depth + 1} />
        </li>
      ))}
    </ul>
  );
};
