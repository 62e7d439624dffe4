import type { LAUNCH_PROBLEMS } from './texts';

/**
 * The JSON Schema of one field in the form with which users launch a pipeline, including the scaffolder's `ui:`
 * options.
 * @public
 */
export type LaunchField = {
  title: string;
  description?: string;
  type: 'string' | 'integer' | 'number' | 'array';
  default?: string;
  enum?: string[];
  enumNames?: string[];
  pattern?: string;
  minLength?: number;
  maxLength?: number;
  minimum?: number;
  maximum?: number;
  minItems?: number;
  maxItems?: number;
  uniqueItems?: boolean;
  /** Asks for at least one item. With `minItems`, the scaffolder would add an item without a value. */
  contains?: { type: 'string' };
  items?: { type: 'string'; maxLength?: number; pattern: string };
  /** The validation message that the scaffolder shows: one for all errors, or one for each schema keyword. */
  errorMessage?: string | Partial<Record<'pattern' | 'contains', string>>;
  'ui:widget'?: 'textarea';
  /** What the scaffolder sends for a cleared field. Without it, the default applies. */
  'ui:emptyValue'?: '';
  'ui:autofocus'?: boolean;
  /** The name of a scaffolder field extension. If it isn't installed, the default field for the type is used. */
  'ui:field'?: string;
  /** Hides the form's validation message, for fields that show their own. */
  'ui:hideError'?: boolean;
  'ui:options'?: {
    allowArbitraryValues?: boolean;
    catalogFilter?: { kind: string[] };
    /** The number of rows of a text area. */
    rows?: number;
    /** The key of the message that the plugin's UI shows if the value doesn't match `pattern`. */
    problem?: keyof typeof LAUNCH_PROBLEMS;
  };
};

/**
 * The JSON Schema of one page of the form with which users launch a pipeline. It can be used as an entry of a
 * software template's `parameters`.
 * @public
 */
export type LaunchFormPage = {
  title: string;
  description?: string;
  required?: string[];
  properties: Record<string, LaunchField>;
  /** Adds the fields of `then` if a field has this value. */
  if?: { required: string[]; properties: Record<string, { const: string }> };
  then?: { required: string[]; properties: Record<string, LaunchField> };
};
