import { type ReactNode, useState } from 'react';
import { EntityDisplayName } from '@backstage/plugin-catalog-react';
import {
  launchForm,
  ownParameters,
  type PipelineView,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { TermsList } from '../gate/decision/TermsList';
import { FieldAccordion } from '../form/FieldAccordion';
import { FormField } from '../form/FormField';
import { LazyDetails } from '../shared/components/LazyDetails';
import { PeoplePicker } from '../shared/components/PeoplePicker';
import { YamlSnippet } from '../shared/components/YamlSnippet';
import { useText } from '../shared/hooks/useText';
import {
  listVisibleFields,
  type LaunchForm,
  minutesToSeconds,
  type VisibleField,
} from './launchForm';
import { ParameterList } from './ParameterList';
import { SchemaField } from '../form/SchemaField';
import { TARGET_OPTIONS } from './targets';
import { UrlListField } from './UrlListField';

type Props = {
  pipeline: Pick<
    PipelineView,
    'parameters' | 'targetParameter' | 'connected' | 'gateless'
  >;
  form: LaunchForm;
  /** Who can own the run. The first one is the default. */
  owners?: readonly string[];
  /** Says what is wrong with a field. */
  getProblem(field: string): string | undefined;
  onChange(change: Partial<LaunchForm>): void;
};

const isAdvanced = ({ name }: VisibleField): boolean =>
  name === 'name' || name === 'owner';

/** What the agent should do, and where. */
export const TaskFields = (props: Props) => {
  const { task } = launchForm(props.pipeline);
  const fields = listVisibleFields(task, props.form).filter(
    f => !isAdvanced(f),
  );
  return <Fields {...props} fields={fields} />;
};

/** The parameters of a pipeline that users can set. */
export const ParameterFields = (props: Props & { names?: string[] }) => {
  const { pipeline, names, form, getProblem, onChange } = props;
  if ((names ?? ownParameters(pipeline)).length === 0) return null;
  return (
    <ParameterList
      pipeline={pipeline}
      names={names}
      values={form.parameters}
      getProblem={name => getProblem(`parameters.${name}`)}
      onChange={parameters => onChange({ parameters })}
    />
  );
};

/** All fields of a launch. Those with a default are folded. */
export const LaunchFields = (
  props: Props & {
    pipeline: PipelineView;
    hasName: boolean;
    /** Unfolds the parameters that have a default. */
    showsDefaults: boolean;
    /** From the dry run. */
    manifest?: string;
  },
) => {
  const { pipeline, form, owners = [], getProblem, hasName, manifest } = props;
  const t = useText();
  const { gates, terms = {}, gateSeconds = 1800 } = pipeline;
  const { fixedParameters: fixed = [] } = pipeline;
  const { task, storage, approval } = launchForm(pipeline);
  const { targetParameter, connected, gateless } = pipeline;
  const editable = ownParameters(pipeline).filter(
    each => each.name !== targetParameter,
  );
  // With a target or in a connected namespace, the parameters say what the run does, so none is folded.
  const visible = editable.filter(
    each =>
      targetParameter ||
      connected ||
      each.required ||
      each.default === undefined,
  );
  const collapsed = editable.filter(each => !visible.includes(each));
  const defaults: Record<string, string | number | undefined> = {
    mode: terms.mode,
    opaPolicy: terms.opaPolicy,
    autoApproveThreshold: terms.threshold,
    requiredApprovals: terms.requiredApprovals,
    onTimeout: terms.onTimeout,
    gateMinutes: Math.ceil(gateSeconds / 60),
    runMinutes: Math.ceil((pipeline.runSeconds ?? 1800) / 60),
  };
  // The terms come from a dry run, so they are defaults only for fields that are empty.
  const rules = listVisibleFields(approval, form)
    // Without a gate, a rule from a link or a copy has no effect, unless it is invalid.
    .filter(
      ({ name }) => !gateless || name === 'runMinutes' || getProblem(name),
    )
    .map(field =>
      form[field.name]
        ? field
        : {
            ...field,
            schema: {
              ...field.schema,
              default: defaults[field.name]?.toString(),
            },
          },
    );
  const advanced = [
    ...listVisibleFields(task, form).filter(isAdvanced),
    ...listVisibleFields(storage, form),
    ...(targetParameter || gateless ? rules : []),
  ].filter(({ name }) =>
    targetParameter
      ? TARGET_OPTIONS.includes(name)
      : hasName || name !== 'name',
  );
  const getState = (fields: VisibleField[]) => ({
    isFilled: fields.some(({ name }) =>
      name === 'owner' ? form.owner !== owners[0] : form[name].length > 0,
    ),
    hasProblem: fields.some(({ name }) => getProblem(name)),
  });
  return (
    <>
      <TaskFields {...props} />
      <ParameterFields {...props} names={visible.map(({ name }) => name)} />
      <div>
        {collapsed.length + fixed.length > 0 && (
          <Fold
            key={JSON.stringify(collapsed)}
            title={t('launch.field.parameters.title')}
            help={
              fixed.length > 0 &&
              t('launch.pipeline.fixed', { names: fixed.join(', ') })
            }
            isFilled={
              props.showsDefaults ||
              collapsed.some(
                ({ name, preselected }) =>
                  Object.hasOwn(form.parameters, name) &&
                  form.parameters[name] !== preselected,
              )
            }
            hasProblem={collapsed.some(({ name }) =>
              getProblem(`parameters.${name}`),
            )}
          >
            <ParameterFields
              {...props}
              names={collapsed.map(({ name }) => name)}
            />
          </Fold>
        )}
        {!targetParameter && !connected && !gateless && (
          <Fold
            title={t('launch.field.approval.title')}
            help={
              <>
                {t('launch.field.approval.description')}
                {gates.length > 0 && (
                  <TermsList
                    terms={terms}
                    seconds={minutesToSeconds(form.gateMinutes) || gateSeconds}
                  />
                )}
              </>
            }
            {...getState(rules)}
          >
            <Fields {...props} fields={rules} />
          </Fold>
        )}
        <Fold title={t('launch.form.advanced')} {...getState(advanced)}>
          <Fields {...props} fields={advanced} />
          {/* The manifest is in the terms of agents, and most of it doesn't apply to an ordinary job. */}
          {manifest && !connected && (
            <div style={{ gridColumn: '1 / -1', minWidth: 0 }}>
              <LazyDetails summary={t('launch.form.manifest')}>
                <YamlSnippet text={manifest} />
              </LazyDetails>
            </div>
          )}
        </Fold>
      </div>
    </>
  );
};

/** Starts open if a link, a draft or an earlier run filled it in, so that nobody launches values they haven't seen. */
function Fold(props: {
  title: string;
  help?: ReactNode;
  isFilled: boolean;
  hasProblem: boolean;
  children: ReactNode;
}) {
  const { isFilled, hasProblem, ...part } = props;
  const [open, setOpen] = useState(isFilled);
  // It stays open while the user corrects the problem.
  if (hasProblem && !open) setOpen(true);
  return <FieldAccordion {...part} open={open} onToggle={setOpen} />;
}

function Fields({
  fields,
  ...props
}: Props & { fields: readonly VisibleField[] }) {
  return fields.map(field => (
    <Field key={field.name} {...props} field={field} />
  ));
}

/** A field with the texts of this page. */
function Field(props: Props & { field: VisibleField }) {
  const { form, owners = [], getProblem, onChange } = props;
  const { name, schema, required } = props.field;
  const t = useText();
  const value = form[name];
  const texts =
    name === 'objective' && props.pipeline.connected ? 'runTitle' : name;
  const getHelp = () => {
    if (
      props.pipeline.gateless &&
      (texts === 'objective' || texts === 'runTitle')
    )
      return t(`launch.gateless.${texts}`);
    return name === 'objective' && props.pipeline.targetParameter
      ? t('launch.targets.objective')
      : t(`launch.field.${texts}.description`);
  };
  const common = {
    label: t(`launch.field.${texts}.title`),
    help: getHelp(),
    problem: getProblem(name),
    required,
    onChange: (next: string | string[]) =>
      onChange(Object.fromEntries([[name, next]])),
  };
  if (name === 'targetUrls')
    return (
      <UrlListField
        {...common}
        urls={form.targetUrls}
        getProblem={getProblem}
      />
    );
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
