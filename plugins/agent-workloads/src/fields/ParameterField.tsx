import { isSecretName } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ValueField } from '../form/ValueField';
import { AccessibleTheme } from '../shared/components/AccessibleTheme';
import { type FieldProps, getTextFieldProps } from './fieldProps';

/** One text parameter of a pipeline, as on the launch page. The field's name is the parameter's. */
export const ParameterField = (props: FieldProps<string>) => {
  const { name, schema, formData = '', onChange } = props;
  const { label, helperText, required } = getTextFieldProps(props, {
    title: name,
  });
  return (
    <AccessibleTheme>
      <ValueField
        label={label}
        help={helperText}
        required={required}
        value={formData}
        multiline
        minRows={1}
        isSecret={isSecretName(name)}
        isDefault={formData === schema.default}
        // An empty text replaces a default.
        onChange={text => onChange(text || (schema.default ? '' : undefined))}
      />
    </AccessibleTheme>
  );
};
