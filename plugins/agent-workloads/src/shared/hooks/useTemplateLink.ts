import { useRouteRef } from '@backstage/core-plugin-api';
import { templateRouteRef } from '../../routes';

/** Returns the URL of one of our software templates, with values for its form. Undefined in an app without the scaffolder. */
export function useTemplateLink():
  | ((name: string, values?: object) => string)
  | undefined {
  const route = useRouteRef(templateRouteRef);
  return (
    route &&
    ((templateName, values) => {
      const path = route({ namespace: 'default', templateName });
      return values
        ? `${path}?${new URLSearchParams({ formData: JSON.stringify(values) })}`
        : path;
    })
  );
}
