import { useRouteRef } from '@backstage/core-plugin-api';
import { parseEntityRef } from '@backstage/catalog-model';
import Button from '@material-ui/core/Button';
import Alert from '@material-ui/lab/Alert';
import { useState } from 'react';
import { Navigate, useSearchParams } from 'react-router-dom';
import { templateRouteRef } from '../routes';
import { Await } from '../shared/components/Await';
import { ErrorAlert } from '../shared/components/ErrorAlert';
import { PageHeader } from '../shared/components/PageHeader';
import { useLinks } from '../shared/hooks/useLinks';
import { useText } from '../shared/hooks/useText';
import { readLinkedValues } from './fieldProps';
import { toInitialAnswers } from './toInitialAnswers';
import { useAnsweredForm } from './useAnsweredForm';
import {
  type ExistingResource,
  useExistingResource,
} from './useExistingResource';
import { toQuestionKey, type ValueAnswers } from './valueAnswers';
import { ValueQuestions } from './ValueQuestions';
import { RefText } from '../shared/components/RefText';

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
          <AskAndRedirect existing={existing} />
        ) : (
          <Alert severity="warning">
            <RefText text={refusal ?? t('fields.changes.gone')} />
          </Alert>
        )
      }
    </Await>
  );
};

/** The answers decide with which values the form starts, so they come first. */
function AskAndRedirect({ existing }: { existing: ExistingResource }) {
  const {
    questions = [],
    answers: { title, namespace },
  } = existing.form;
  const t = useText();
  const links = useLinks();
  const [answers, setAnswers] = useState<ValueAnswers>({});
  const reload = useAnsweredForm(existing.form);
  const form = questions.length > 0 ? reload.data : existing.form;
  if (form) return <RedirectToForm {...existing} form={form} />;
  return (
    <>
      <PageHeader
        title={String(title ?? namespace)}
        back={{ to: links.pipelines(), label: t('pipelines.back') }}
      />
      <ValueQuestions
        items={questions.map(question => ({ question }))}
        answers={answers}
        onChange={setAnswers}
      />
      {reload.error && (
        <ErrorAlert
          title={t('fields.changes.failed')}
          error={reload.error}
          gutterBottom
        />
      )}
      <Button
        variant="contained"
        color="primary"
        disabled={
          reload.isPending ||
          questions.some(question => !answers[toQuestionKey(question)])
        }
        onClick={() => reload.mutate(answers)}
      >
        {t('updates.questions.continue')}
      </Button>
    </>
  );
}

function RedirectToForm(existing: ExistingResource) {
  const t = useText();
  const templateRoute = useRouteRef(templateRouteRef);
  const { namespace, name: templateName } = parseEntityRef(
    existing.form.template,
  );
  const formData = JSON.stringify(toInitialAnswers(existing));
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
