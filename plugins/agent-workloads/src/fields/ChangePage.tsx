import { useRouteRef } from '@backstage/core-plugin-api';
import { parseEntityRef } from '@backstage/catalog-model';
import Alert from '@material-ui/lab/Alert';
import { Navigate, useSearchParams } from 'react-router-dom';
import type { TemplateForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { templateRouteRef } from '../routes';
import { Await } from '../shared/components/Await';
import { useText } from '../shared/hooks/useText';
import { placeIn } from './fieldProps';
import { useExisting } from './useExisting';

/** Opens the form of a template with the values of the environment or pipeline in the URL. */
export const ChangePage = () => {
  const t = useText();
  const [params] = useSearchParams();
  const place = placeIn(Object.fromEntries(params));
  const query = useExisting(place, place.pipeline !== undefined);
  if (!place.cluster || !place.namespace)
    return <Alert severity="warning">{t('fields.changes.gone')}</Alert>;
  return (
    <Await query={query} failed={t('fields.changes.failed')} skeleton={360}>
      {({ existing, refusal }) =>
        existing ? (
          <OpenForm {...existing.form} />
        ) : (
          <Alert severity="warning">
            {refusal ?? t('fields.changes.gone')}
          </Alert>
        )
      }
    </Await>
  );
};

function OpenForm({ template, answers, basis }: TemplateForm) {
  const t = useText();
  const formOf = useRouteRef(templateRouteRef);
  const { namespace, name: templateName } = parseEntityRef(template);
  const formData = JSON.stringify({ ...answers, basis });
  const query = new URLSearchParams({ formData });
  return formOf ? (
    <Navigate replace to={`${formOf({ namespace, templateName })}?${query}`} />
  ) : (
    <Alert severity="warning">{t('fields.changes.noForms')}</Alert>
  );
}
