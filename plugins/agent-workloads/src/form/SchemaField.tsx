import {
  LAUNCH_CHOICES,
  type LaunchField,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { FormField } from './FormField';
import { useText } from '../shared/hooks/useText';

const isNamed = (choice: string): choice is keyof typeof LAUNCH_CHOICES =>
  Object.hasOwn(LAUNCH_CHOICES, choice);

const KEYBOARDS: Partial<Record<string, 'numeric' | 'decimal'>> = {
  integer: 'numeric',
  number: 'decimal',
  point: 'decimal',
  threshold: 'decimal',
};

/** Draws a field for a text as its schema says. Numbers are texts, too. */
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
  onChange(value: string): void;
}) => {
  const { schema, staysEmpty, help = schema.description, ...field } = props;
  const { enum: choices, default: preset, 'ui:options': look } = schema;
  const t = useText();
  const nameOf = (choice: string) =>
    schema.enumNames && isNamed(choice) ? t(`launch.choice.${choice}`) : choice;
  const byDefault = preset
    ? t('launch.form.parameterDefault', { value: nameOf(preset) })
    : t('launch.form.parameterUnset');
  const empty = staysEmpty ? t('launch.form.parameterEmpty') : byDefault;
  const { value } = field;
  const named = choices?.map(choice => [choice, nameOf(choice)] as const);
  // A copy can have a value that the pipeline does not take any more.
  if (value && named && !choices?.includes(value))
    named.push([value, t('launch.form.notAChoice', { value })]);
  return (
    <FormField
      label={schema.title}
      {...field}
      placeholder={preset ? empty : undefined}
      help={[help, preset && value && empty].filter(Boolean).join(' ')}
      options={named && (props.required ? named : [['', empty], ...named])}
      multiline={schema['ui:widget'] === 'textarea'}
      minRows={look?.rows}
      inputMode={KEYBOARDS[look?.problem ?? schema.type]}
    />
  );
};
