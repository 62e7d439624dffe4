import { type ReactNode, useState } from 'react';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import {
  launchForm,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { TermsList } from '../gate/decision/TermsList';
import { FoldedPart } from '../form/FoldedPart';
import { FormField } from '../form/FormField';
import { PeoplePicker } from '../shared/components/PeoplePicker';
import { useText } from '../shared/hooks/useText';
import {
  fieldsOf,
  type LaunchForm,
  secondsOf,
  type ShownField,
} from './launchForm';
import { ParameterList } from './ParameterList';
import { SchemaField } from '../form/SchemaField';
import { UrlListField } from './UrlListField';

const useStyles = makeStyles(theme => ({
  fields: { display: 'grid', gap: theme.spacing(2.5) },
  pair: {
    display: 'grid',
    gridTemplateColumns: 'repeat(auto-fit, minmax(260px, 1fr))',
    gap: theme.spacing(2),
  },
  heading: { fontWeight: 600, marginBottom: theme.spacing(1.5) },
}));

type Props = {
  pipeline: PipelineView;
  form: LaunchForm;
  /** Who can own the run. */
  owners?: readonly string[];
  /** Says what is wrong with a field. */
  say(field: string): string | undefined;
  onChange(change: Partial<LaunchForm>): void;
};

const isAboutTheRun = ({ name }: ShownField): boolean =>
  name === 'name' || name === 'owner';

/** What the agent should find out, and where. */
export const TaskFields = (props: Props) => {
  const { task } = launchForm(props.pipeline);
  const fields = fieldsOf(task, props.form).filter(f => !isAboutTheRun(f));
  return <Fields {...props} fields={fields} />;
};

/** The parameters of a pipeline that people set. */
export const ParameterFields = ({ pipeline, form, say, onChange }: Props) => {
  const t = useText();
  const classes = useStyles();
  if (!launchForm(pipeline).parameters) return null;
  return (
    <div>
      <Typography component="h3" className={classes.heading}>
        {t('launch.field.parameters.title')}
      </Typography>
      <ParameterList
        pipeline={pipeline}
        values={form.parameters}
        say={name => say(`parameters.${name}`)}
        onChange={parameters => onChange({ parameters })}
      />
    </div>
  );
};

/** All fields of a launch. Rarely used ones are folded. */
export const LaunchFields = (
  props: Props & { /** Hides the name. */ isNamed?: boolean },
) => {
  const classes = useStyles();
  const { task } = launchForm(props.pipeline);
  const { gates, terms, gateSeconds = 1800 } = props.pipeline;
  const others = fieldsOf(task, props.form).filter(
    field => isAboutTheRun(field) && !(props.isNamed && field.name === 'name'),
  );
  return (
    <div className={classes.fields}>
      <TaskFields {...props} />
      <div className={classes.pair}>
        <Fields {...props} fields={others} />
      </div>
      <ParameterFields {...props} />
      <FoldedFields {...props} page="storage" />
      <FoldedFields {...props} page="approval">
        {gates.length > 0 && (
          <TermsList
            terms={terms ?? {}}
            seconds={secondsOf(props.form.gateMinutes) || gateSeconds}
          />
        )}
      </FoldedFields>
    </div>
  );
};

/** Opens by itself if one of its fields has a problem. */
function FoldedFields(
  props: Props & { page: 'storage' | 'approval'; children?: ReactNode },
) {
  const { page, pipeline, form, say, children } = props;
  const t = useText();
  const [open, setOpen] = useState(false);
  const fields = fieldsOf(launchForm(pipeline)[page], form);
  if (fields.length === 0) return null;
  return (
    <FoldedPart
      title={t(`launch.field.${page}.title`)}
      help={
        <>
          {t(`launch.field.${page}.description`)}
          {children}
        </>
      }
      open={open || fields.some(({ name }) => say(name) !== undefined)}
      onToggle={setOpen}
    >
      <Fields {...props} fields={fields} />
    </FoldedPart>
  );
}

function Fields({
  fields,
  ...props
}: Props & { fields: readonly ShownField[] }) {
  return fields.map(field => (
    <Field key={field.name} {...props} field={field} />
  ));
}

/** A field with the texts of this page. */
function Field(props: Props & { field: ShownField }) {
  const { form, owners = [], say, onChange } = props;
  const { name, schema, required } = props.field;
  const t = useText();
  const value = form[name];
  const common = {
    label: t(`launch.field.${name}.title`),
    help: t(`launch.field.${name}.description`),
    problem: say(name),
    required,
    onChange: (next: string | string[]) =>
      onChange(Object.fromEntries([[name, next]])),
  };
  if (name === 'targetUrls')
    return <UrlListField {...common} urls={form.targetUrls} say={say} />;
  if (typeof value !== 'string') {
    const { catalogFilter = {} } = schema['ui:options'] ?? {};
    return <PeoplePicker {...common} filter={[catalogFilter]} value={value} />;
  }
  return name === 'owner' ? (
    <FormField
      {...common}
      value={value}
      options={owners.map(ref => [
        ref,
        <EntityDisplayName entityRef={ref} hideIcon disableTooltip />,
      ])}
    />
  ) : (
    <SchemaField {...common} schema={schema} value={value} />
  );
}
