import { useRouteRef } from '@backstage/core-plugin-api';
import { parseEntityRef } from '@backstage/catalog-model';
import Alert from '@material-ui/lab/Alert';
import { Navigate, useSearchParams } from 'react-router-dom';
import type { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { templateRouteRef } from '../routes';
import { Await } from '../shared/components/Await';
import { useText } from '../shared/hooks/useText';
import { readLinkedValues } from './fieldProps';
import { useExistingResource } from './useExistingResource';

/** Opens the form of a template with the values of the environment or pipeline in the URL. */
export const ChangePage = () => {
  const t = useText();
  const [params] = useSearchParams();
  const linked = readLinkedValues(Object.fromEntries(params));
  const query = useExistingResource(linked, linked.pipeline !== undefined);
  if (!linked.cluster || !linked.namespace)
    return <Alert severity="warning">{t('fields.changes.gone')}</Alert>;
  return (
    <Await query={query} errorTitle={t('fields.changes.failed')} skeleton={360}>
      {({ existing, refusal }) =>
        existing ? (
          <RedirectToForm {...existing.form} />
        ) : (
          <Alert severity="warning">
            {refusal ?? t('fields.changes.gone')}
          </Alert>
        )
      }
    </Await>
  );
};

function RedirectToForm({ template, answers, basis }: TemplateForm) {
  const t = useText();
  const templateRoute = useRouteRef(templateRouteRef);
  const { namespace, name: templateName } = parseEntityRef(template);
  const formData = JSON.stringify({ ...answers, basis });
  const query = new URLSearchParams({ formData });
  return templateRoute ? (
    <Navigate
      replace
      to={`${templateRoute({ namespace, templateName })}?${query}`}
    />
  ) : (
    <Alert severity="warning">{t('fields.changes.noForms')}</Alert>
  );
}
