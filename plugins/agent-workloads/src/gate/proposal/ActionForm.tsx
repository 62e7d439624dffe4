import { type ComponentProps, useState } from 'react';
import {
  type FormSchema,
  parametersForm,
  type ParametersForm,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Form } from '@backstage/plugin-scaffolder-react/alpha';
import Button from '@material-ui/core/Button';
import DialogActions from '@material-ui/core/DialogActions';
import FormControl from '@material-ui/core/FormControl';
import FormHelperText from '@material-ui/core/FormHelperText';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import validator from '@rjsf/validator-ajv8';
import { ValueField } from '../../form/ValueField';
import { keepLineEndings } from '../../form/keepLineEndings';
import { Muted } from '../../shared/components/Muted';
import { NumberField } from './NumberField';
import { type Parameters, stringifyValue } from './parameters';
import type { EvaluatedAction } from './proposal';
import { gateMessages } from '../texts';
import {
  getNumberProblem,
  parseNumberInput,
} from '../../form/parseNumberInput';
import { formatProblem } from '../../form/formatProblem';
import { type Text, useText } from '../../shared/hooks/useText';

type Templates = NonNullable<ComponentProps<typeof Form>['templates']>;

/** The scaffolder shows descriptions as Markdown. These are from an agent, so they are only text. */
const PLAIN_TEXT_TEMPLATES: Templates = {
  TitleFieldTemplate: ({ id, title }) => (
    <Typography id={id} variant="subtitle2">
      {title}
    </Typography>
  ),
  DescriptionFieldTemplate: ({ id, description }) =>
    description ? <FormHelperText id={id}>{description}</FormHelperText> : null,
  FieldTemplate: props => {
    const { children, displayLabel, rawDescription, errors, help } = props;
    const { WrapIfAdditionalTemplate } = props.registry.templates;
    return (
      <WrapIfAdditionalTemplate {...props}>
        <FormControl fullWidth error={Boolean(props.rawErrors?.length)}>
          {children}
          {displayLabel && rawDescription && (
            <FormHelperText error={false}>{rawDescription}</FormHelperText>
          )}
          {errors}
        </FormControl>
        {help && (
          <div style={{ whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' }}>
            {help}
          </div>
        )}
      </WrapIfAdditionalTemplate>
    );
  },
};

const FIELDS = { NumberField };

const WIDGETS: ComponentProps<typeof Form>['widgets'] = {
  // A field with a single line would join the lines of a text. This one grows.
  TextareaWidget: function Textarea({
    label,
    value,
    required,
    options,
    onChange,
  }) {
    const before: string = value ?? '';
    const [ending] = useState(before.includes('\r\n') ? '\r\n' : '\n');
    return (
      <ValueField
        label={label}
        value={before.replace(/\r\n?/g, '\n')}
        required={required}
        multiline
        minRows={1}
        onChange={text =>
          onChange(
            text === ''
              ? options.emptyValue
              : keepLineEndings(before, text, ending),
          )
        }
      />
    );
  },
};

const useStyles = makeStyles(theme => ({
  // A long form scrolls behind the buttons.
  buttons: {
    position: 'sticky',
    zIndex: 1,
    bottom: theme.spacing(-1),
    margin: theme.spacing(0, -3),
    padding: theme.spacing(1, 3),
    backgroundColor: theme.palette.background.paper,
  },
}));

/** Adds nothing that the approver did not enter. */
const NO_DEFAULTS = {
  emptyObjectFields: 'skipDefaults',
  arrayMinItems: { populate: 'never' },
} as const;

const isLimit = (
  keyword: string,
): keyword is keyof typeof gateMessages.proposal.limits =>
  Object.hasOwn(gateMessages.proposal.limits, keyword);

/** A form for the parameters of an action, made from its schema. */
export const ActionForm = (props: {
  action: EvaluatedAction;
  edited?: Parameters;
  onSave(parameters: Parameters): void;
  onClose(): void;
}) => {
  const { action, edited, onSave, onClose } = props;
  const t = useText();
  const classes = useStyles();
  // Without this, the form forgets what was typed when the page renders again.
  const [data, setData] = useState(edited ?? action.parameters ?? {});
  const [{ schema, fixed }] = useState(() => parametersForm(action.schema));
  const [uiSchema] = useState(
    () => schema && buildUiSchema(t, schema, action.parameters),
  );
  /** Texts in the fields of numbers, by the id of the field. */
  const [typed] = useState(() => new Map<string, string>());
  const [context] = useState(() => ({
    read(id: string, text: string) {
      typed.set(id, text);
      return parseNumberInput(text);
    },
  }));
  const getErrorMessage = (error: {
    name?: string;
    property?: string;
    params?: { type?: string; limit?: number; multipleOf?: number };
  }) => {
    const { name = '', params = {} } = error;
    if (name === 'required') return t('launch.problem.required');
    if (isLimit(name))
      return t(`gate.proposal.limits.${name}`, {
        limit: String(params.limit ?? params.multipleOf),
      });
    const text = typed.get(`root${error.property?.replaceAll('.', '_')}`);
    return name === 'type' && text !== undefined
      ? formatProblem(
          t,
          getNumberProblem(text, { whole: params.type === 'integer' }),
        )
      : undefined;
  };
  const notes = <FixedParameters fixed={fixed} />;
  if (!schema) {
    return (
      <>
        {notes}
        <DialogActions>
          <Button onClick={onClose}>{t('control.close')}</Button>
        </DialogActions>
      </>
    );
  }
  return (
    <Form
      schema={schema}
      uiSchema={uiSchema}
      formData={data}
      onChange={({ formData }) => setData(formData)}
      validator={validator}
      templates={PLAIN_TEXT_TEMPLATES}
      fields={FIELDS}
      widgets={WIDGETS}
      formContext={context}
      experimental_defaultFormStateBehavior={NO_DEFAULTS}
      liveValidate
      noHtml5Validate
      showErrorList={false}
      focusOnFirstError
      transformErrors={errors =>
        errors.map(error => ({
          ...error,
          message: getErrorMessage(error) ?? error.message,
        }))
      }
      // Each field shows its own problem. Without this, the library writes it to the console.
      onError={() => {}}
      onSubmit={({ formData }) => onSave(formData)}
    >
      {notes}
      <DialogActions className={classes.buttons}>
        <Button onClick={onClose}>{t('control.cancel')}</Button>
        <Button type="submit" variant="contained" color="primary">
          {t('gate.proposal.save')}
        </Button>
      </DialogActions>
    </Form>
  );
};

/** Says which parameters have no field, and why. */
function FixedParameters({ fixed }: Pick<ParametersForm, 'fixed'>) {
  const t = useText();
  return (
    <>
      {fixed.map(({ name, keyword }) => (
        <Muted as="div" key={name}>
          {name
            ? t('gate.proposal.fixed', { name, keyword })
            : t('gate.proposal.allFixed', { keyword })}
        </Muted>
      ))}
    </>
  );
}

/**
 * Shows what the agent proposed below each field. If the agent allows null, an emptied field is null. If it proposed a
 * text, an emptied field is an empty text.
 */
function buildUiSchema(
  t: Text,
  schema: FormSchema,
  proposed?: unknown,
): Record<string, unknown> {
  const { type, nullable, default: defaultValue } = schema;
  const { enum: choices, items, properties } = schema;
  const values = new Map(Object.entries(Object(proposed)));
  const fields = Object.entries(properties ?? {})
    // An agent can't change the whole form with such a name.
    .filter(([name]) => !name.startsWith('ui:'))
    .map(([name, field]) => [name, buildUiSchema(t, field, values.get(name))]);
  return {
    ...(proposed !== undefined &&
      !properties && {
        'ui:help': t('gate.proposal.proposed', {
          value: stringifyValue(proposed),
        }),
      }),
    // The form does not fill it in, because the approver did not enter it.
    ...(proposed === undefined &&
      defaultValue !== undefined && {
        'ui:help': t('launch.form.parameterDefault', {
          value: stringifyValue(defaultValue),
        }),
      }),
    ...(type === 'string' &&
      !choices && {
        'ui:widget': 'textarea',
        ...(typeof proposed === 'string' && { 'ui:emptyValue': '' }),
      }),
    ...(nullable && {
      'ui:emptyValue': null,
      'ui:enumNames': choices?.map(choice =>
        stringifyValue(choice ?? undefined),
      ),
    }),
    ...(items && { items: buildUiSchema(t, items) }),
    ...Object.fromEntries(fields),
  };
}
