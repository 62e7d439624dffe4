import type { ReactNode } from 'react';
import { useClusters } from '../shared/hooks/useClusters';
import { APPLYING_DELIVERIES } from './fieldProps';
import { useReveal } from './Fold';
import type { FormField } from './listFormFields';
import { useDerivedValue } from './useDerivedValue';

/** The choice of delivery for a user who may not apply environments. */
export function RestrictedDelivery(props: {
  field: FormField;
  cluster?: string;
  children(field: FormField): ReactNode;
}) {
  const { field } = props;
  const clusters = useClusters();
  const cluster = clusters.data?.find(({ name }) => name === props.cluster);
  const fallback = cluster?.hasRepository ? 'pullRequest' : 'show';
  const isRefused = APPLYING_DELIVERIES.includes(field.formData);
  useDerivedValue(field, cluster && isRefused ? fallback : field.formData);
  useReveal(true);
  const uiSchema = {
    ...field.uiSchema,
    'ui:enumDisabled': APPLYING_DELIVERIES,
  };
  return <>{props.children({ ...field, uiSchema })}</>;
}
