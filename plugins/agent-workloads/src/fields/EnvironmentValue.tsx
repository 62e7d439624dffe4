import TextField from '@material-ui/core/TextField';
import { useClusters } from '../shared/hooks/useClusters';
import {
  type FieldProps,
  getTextFieldProps,
  getLinkedValues,
} from './fieldProps';

/** An optional value of an environment. Its default is only a placeholder, so that it keeps following the platform's config. */
export const EnvironmentValue = (props: FieldProps<string>) => {
  const { name, formData = '', onChange } = props;
  const { cluster, namespace } = getLinkedValues(props);
  const defaults: Partial<Record<string, string>> = {
    bucket: namespace && `${namespace}-artifacts`,
    ...useClusters().data?.find(each => each.name === cluster)
      ?.environmentDefaults,
  };
  return (
    <TextField
      {...getTextFieldProps(props, { title: name })}
      fullWidth
      value={formData}
      placeholder={defaults[name]}
      InputLabelProps={defaults[name] ? { shrink: true } : undefined}
      onChange={event => onChange(event.target.value || undefined)}
    />
  );
};
