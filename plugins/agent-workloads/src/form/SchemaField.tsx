import {
  LAUNCH_CHOICES,
  type LaunchField,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { FormField } from './FormField';
import { ValueField } from './ValueField';
import { useText } from '../shared/hooks/useText';

const hasTranslation = (
  choice: string,
): choice is keyof typeof LAUNCH_CHOICES =>
  Object.hasOwn(LAUNCH_CHOICES, choice);

const INPUT_MODES: Partial<Record<string, 'numeric' | 'decimal'>> = {
  integer: 'numeric',
  number: 'decimal',
  point: 'decimal',
  threshold: 'decimal',
};

/** Renders an input from its schema. All values are strings, including numbers. */
export const SchemaField = (props: {
  schema: LaunchField;
  value: string;
  required?: boolean;
  /** Translated texts. Without them, those of the schema appear. */
  label?: string;
  help?: string;
  problem?: string;
  /** True if an empty text replaces the default. */
  staysEmpty?: boolean;
  isSecret?: boolean;
  /** True if the value is the pipeline's own. */
  isDefault?: boolean;
  onChange(value: string): void;
}) => {
  const {
    schema,
    staysEmpty,
    isSecret,
    isDefault,
    help = schema.description,
    ...field
  } = props;
  const {
    enum: choices,
    default: defaultValue,
    'ui:options': uiOptions,
  } = schema;
  const t = useText();
  const getChoiceLabel = (choice: string) =>
    schema.enumNames && hasTranslation(choice)
      ? t(`launch.choice.${choice}`)
      : choice;
  const byDefault = defaultValue
    ? t('launch.form.parameterDefault', { value: getChoiceLabel(defaultValue) })
    : t('launch.form.parameterUnset');
  const empty = staysEmpty ? t('launch.form.parameterEmpty') : byDefault;
  const { value } = field;
  const options = choices?.map(
    choice => [choice, getChoiceLabel(choice)] as const,
  );
  // A copy can have a value that the pipeline does not take any more.
  if (value && options && !choices?.includes(value))
    options.push([value, t('launch.form.notAChoice', { value })]);
  const common = {
    label: schema.title,
    ...field,
    placeholder: defaultValue ? empty : undefined,
    help: [help, defaultValue && value && empty].filter(Boolean).join(' '),
  };
  return options ? (
    <FormField
      {...common}
      options={props.required ? options : [['', empty], ...options]}
    />
  ) : (
    <ValueField
      {...common}
      isSecret={isSecret}
      isDefault={isDefault}
      // Only the text of a parameter has rows.
      isProse={uiOptions?.rows === undefined}
      multiline={schema['ui:widget'] === 'textarea'}
      minRows={uiOptions?.rows}
      inputMode={INPUT_MODES[uiOptions?.problem ?? schema.type]}
    />
  );
};
