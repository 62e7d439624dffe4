import { useRouteRef } from '@backstage/core-plugin-api';
import { templateRouteRef } from '../../routes';
import { useIsInCatalog } from './useMissingEntities';

/** The URL of one of our software templates, with values for its form. Undefined in an app without the scaffolder or that template. */
export function useTemplateLink(
  templateName: string,
  values?: object,
): string | undefined {
  const route = useRouteRef(templateRouteRef);
  const exists = useIsInCatalog(`template:default/${templateName}`);
  if (!route || !exists) return undefined;
  const path = route({ namespace: 'default', templateName });
  return values
    ? `${path}?${new URLSearchParams({ formData: JSON.stringify(values) })}`
    : path;
}
