import type { LAUNCH_PROBLEMS } from './texts';

/** JSON schema of a field in the launch form, with hints for the scaffolder. @public */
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
  /** What the scaffolder says about a wrong value, for all rules or by rule. */
  errorMessage?: string | Partial<Record<'pattern' | 'contains', string>>;
  'ui:widget'?: 'textarea';
  /** What the scaffolder sends for a cleared field. Without it, the default applies. */
  'ui:emptyValue'?: '';
  'ui:autofocus'?: boolean;
  /** A field of the scaffolder, or of our plugin. Portals without it draw the field by its type. */
  'ui:field'?: string;
  /** For fields that show their errors themselves. */
  'ui:hideError'?: boolean;
  'ui:options'?: {
    allowArbitraryValues?: boolean;
    catalogFilter?: { kind: string[] };
    /** Lines of a text field. */
    rows?: number;
    /** What our pages say about a text that does not fit the pattern. */
    problem?: keyof typeof LAUNCH_PROBLEMS;
  };
};

/** JSON schema of a page in the launch form. @public */
export type LaunchFormPage = {
  title: string;
  description?: string;
  required?: string[];
  properties: Record<string, LaunchField>;
  /** Adds the fields of `then` if a field has this value. */
  if?: { required: string[]; properties: Record<string, { const: string }> };
  then?: { required: string[]; properties: Record<string, LaunchField> };
};
