import { useEffect, useRef, useState } from 'react';
import { useClusters } from '../shared/hooks/useClusters';
import { type FieldProps, isChange, getLinkedValues } from './fieldProps';
import type { SchemaNode } from './listChanges';
import { useDerivedValue } from './useDerivedValue';

const INSTALLING = ['install', 'versitygw'];
/** The default that each field last had. The form keeps a value when its page is left and another pipeline is chosen. */
const lastDefaults = new Map<string, unknown>();

/** Selects where a service comes from, without the choices that would fail in the cluster. The field is named after the service. */
export const ServicePicker = (props: FieldProps<string>) => {
  const { name, schema, uiSchema, formData } = props;
  const linked = getLinkedValues(props);
  const cluster = useClusters().data?.find(
    each => each.name === linked.cluster,
  );
  // An existing environment can always keep what it has.
  const [existingValue] = useState(isChange(linked) ? formData : undefined);
  const isOffered = (choice: string) => {
    if (choice === existingValue) return true;
    if (uiSchema['ui:enumDisabled']?.includes(choice))
      return choice === formData;
    if (choice === 'shared')
      return cluster?.sharedServices?.includes(name) ?? true;
    return !INSTALLING.includes(choice) || cluster?.offerInstall !== false;
  };
  const { enum: all = [], enumNames } = schema as SchemaNode;
  const choices = all.map(String).filter(isOffered);
  const key = `${linked.namespace}/${name}`;
  const lastDefault = useRef(lastDefaults.get(key) ?? schema.default);
  const isLeftOver =
    !isChange(linked) && lastDefault.current !== schema.default;
  const wanted = isLeftOver ? schema.default : formData;
  const selected =
    choices.find(each => each === wanted) ?? choices[0] ?? existingValue;
  useDerivedValue(props, selected);
  useEffect(() => {
    if (selected !== formData) return;
    lastDefault.current = schema.default;
    lastDefaults.set(key, schema.default);
  });
  if (choices.length <= 1) return null;
  const offered = {
    ...schema,
    enum: choices,
    enumNames: choices.map(each => enumNames?.[all.indexOf(each)] ?? each),
  };
  const { StringField } = props.registry.fields;
  // The form leaves the label to a custom field, and this one leaves it to the standard field.
  const { 'ui:field': _, ...standard } = uiSchema;
  return StringField ? (
    <StringField {...props} schema={offered} uiSchema={standard} />
  ) : null;
};
