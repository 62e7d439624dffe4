import { type ComponentProps, useState } from 'react';
import type { Form } from '@backstage/plugin-scaffolder-react/alpha';
import { FormField } from '../../form/FormField';

type Fields = NonNullable<ComponentProps<typeof Form>['fields']>;
type Props = ComponentProps<NonNullable<Fields[string]>>;

/**
 * A number input that accepts any locale's format. The native one drops
 * unexpected characters, which turns `12,50` into 1250. Invalid input is passed
 * on as a string, so that validation rejects it.
 */
export const NumberField = (props: Props) => {
  const { schema, name, formData, required, onChange, uiSchema } = props;
  const [text, setText] = useState(String(formData ?? ''));
  const { StringField } = props.registry.fields;
  if (schema.enum && StringField) return <StringField {...props} />;
  return (
    <FormField
      label={schema.title ?? name}
      value={text}
      required={required}
      inputMode={schema.type === 'integer' ? 'numeric' : 'decimal'}
      onChange={typed => {
        setText(typed);
        const read = props.formContext.read(props.idSchema.$id, typed);
        onChange(read ?? uiSchema?.['ui:emptyValue']);
      }}
    />
  );
};
