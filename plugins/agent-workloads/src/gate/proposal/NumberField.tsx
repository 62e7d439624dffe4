import { type ComponentProps, useState } from 'react';
import type { Form } from '@backstage/plugin-scaffolder-react/alpha';
import { FormField } from '../../form/FormField';

type Fields = NonNullable<ComponentProps<typeof Form>['fields']>;
type Props = ComponentProps<NonNullable<Fields[string]>>;

/**
 * A number in the form of an action's parameters. The browser's own field drops characters that it does not like, so that
 * `12,50` becomes 1250. This one takes the numbers of all languages. The form gets other texts as they are, and refuses
 * them.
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
