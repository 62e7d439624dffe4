import type { ComponentProps, ReactNode } from 'react';
import {
  LAUNCH_CHOICES,
  type LaunchField,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { FormField } from './FormField';
import { SearchableChoice } from './SearchableChoice';
import { ValueField } from './ValueField';
import { useText } from '../shared/hooks/useText';

const hasTranslation = (
  choice: string,
): choice is keyof typeof LAUNCH_CHOICES =>
  Object.hasOwn(LAUNCH_CHOICES, choice);

/** A longer list doesn't fit on a small screen, and gets a search. */
const MAX_DROPDOWN_CHOICES = 12;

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
  help?: ReactNode;
  problem?: string;
  /** True if an empty text replaces the default. */
  staysEmpty?: boolean;
  isSecret?: boolean;
  /** True if the value is the pipeline's own. */
  isDefault?: boolean;
  /** Warns of a text that looks like broken JSON. */
  checksJson?: ComponentProps<typeof ValueField>['checksJson'];
  onChange(value: string): void;
}) => {
  const {
    schema,
    staysEmpty,
    isSecret,
    isDefault,
    checksJson,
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
  const note = defaultValue && value ? empty : undefined;
  const common = {
    label: schema.title,
    ...field,
    placeholder: defaultValue ? empty : undefined,
    help:
      help && note ? (
        <>
          {help} {note}
        </>
      ) : (
        help || note
      ),
  };
  if (options) {
    const Choice =
      (choices?.length ?? 0) > MAX_DROPDOWN_CHOICES
        ? SearchableChoice
        : FormField;
    return (
      <Choice
        {...common}
        options={props.required ? options : [['', empty], ...options]}
      />
    );
  }
  return (
    <ValueField
      {...common}
      isSecret={isSecret}
      isDefault={isDefault}
      checksJson={checksJson}
      // Only the text of a parameter has rows.
      isProse={uiOptions?.rows === undefined}
      multiline={schema['ui:widget'] === 'textarea'}
      minRows={uiOptions?.rows}
      inputMode={INPUT_MODES[uiOptions?.problem ?? schema.type]}
    />
  );
};
