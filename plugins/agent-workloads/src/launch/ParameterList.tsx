import { useState } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import {
  parameterFields,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Description } from '../form/Description';
import { SchemaField } from '../form/SchemaField';
import { getParameterValue } from '../form/getParameterValue';
import {
  isSecretParameter,
  listHiddenNames,
  MASK,
  maskByName,
} from '../form/secretValues';
import { Muted } from '../shared/components/Muted';
import { useText } from '../shared/hooks/useText';

/** A longer default, such as a list in JSON, gets a whole row. */
const MAX_NARROW_LENGTH = 40;

const useStyles = makeStyles(theme => ({
  fields: {
    display: 'grid',
    gridTemplateColumns: 'repeat(auto-fit, minmax(min(340px, 100%), 1fr))',
    gap: theme.spacing(2.5, 2),
    '& label': {
      maxWidth: 'calc(100% - 28px)',
      overflowX: 'clip',
      textOverflow: 'ellipsis',
    },
  },
  narrow: { display: 'contents' },
  wide: { display: 'grid', gridColumn: '1 / -1' },
}));

/** The parameters of a pipeline that people set. */
export const ParameterList = (props: {
  pipeline: Pick<PipelineView, 'parameters' | 'connected'>;
  /** Default: all of them. */
  names?: readonly string[];
  values: Record<string, string>;
  /** Says what is wrong with a parameter. */
  getProblem(name: string): string | undefined;
  onChange(values: Record<string, string>): void;
}) => {
  const { pipeline, names, values, getProblem, onChange } = props;
  const classes = useStyles();
  // An empty number isn't sent, so the launch page gives it its preselected value again.
  const [emptied, setEmptied] = useState<readonly string[]>([]);
  const t = useText();
  // The mask stays a choice, so that people can go back to the value that they can't see.
  const [hidden] = useState(pipeline.connected ? listHiddenNames(values) : []);
  return (
    <div className={classes.fields}>
      {hidden.length > 0 && (
        <div className={classes.wide}>
          <Muted as="div">{t('launch.hiddenValues')}</Muted>
        </div>
      )}
      {parameterFields(pipeline)
        .filter(({ parameter }) => !names || names.includes(parameter.name))
        .map(({ parameter, field }) => {
          const { name, preselected } = parameter;
          // A default text is filled in, so that people can clear it. An empty number or choice means the default.
          const unset = (field['ui:widget'] && field.default) || '';
          const value = Object.hasOwn(values, name)
            ? getParameterValue(values, name)
            : unset;
          const isPreselected = preselected !== undefined;
          const hidesDefault =
            isPreselected || (unset !== '' && value === unset);
          const isEmptied = emptied.includes(name) && value === preselected;
          const shownDefault = hidesDefault ? undefined : field.default;
          const fallback = isEmptied ? preselected : shownDefault;
          const isSecret = isSecretParameter(parameter);
          const isWide =
            parameter.type === 'text' ||
            (!field.enum && (field.default?.length ?? 0) > MAX_NARROW_LENGTH);
          return (
            <div key={name} className={isWide ? classes.wide : classes.narrow}>
              <SchemaField
                schema={{
                  ...field,
                  ...(field.enum &&
                    hidden.includes(name) && { enum: [MASK, ...field.enum] }),
                  default:
                    fallback && isSecret
                      ? maskByName(name, fallback)
                      : fallback,
                }}
                help={
                  field.description && <Description text={field.description} />
                }
                checksJson={parameter}
                required={parameter.required}
                value={isEmptied ? '' : value}
                isSecret={isSecret}
                isDefault={value === field.default}
                staysEmpty={values[name] === ''}
                problem={getProblem(name)}
                onChange={typed => {
                  const { [name]: _, ...others } = values;
                  // The default isn't sent, so that a schedule follows later changes of it.
                  const isSent =
                    typed !== unset || (isPreselected && field['ui:widget']);
                  const rest = emptied.filter(each => each !== name);
                  setEmptied(typed === '' ? [...rest, name] : rest);
                  onChange(isSent ? { ...others, [name]: typed } : others);
                }}
              />
            </div>
          );
        })}
    </div>
  );
};
