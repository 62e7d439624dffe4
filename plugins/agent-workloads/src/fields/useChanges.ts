import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { useText } from '../shared/hooks/useText';
import { hasOnlyRefs } from './entityTitles';
import { type FormSources, readLinkedValues } from './fieldProps';
import { describePlatformChanges } from './describePlatformChanges';
import { type Answers, type Change, listChanges } from './listChanges';
import { rewordParameterChange } from './parameterChanges';
import { type ChangeEffects, useChangeEffects } from './useChangeEffects';
import { useExistingResource } from './useExistingResource';
import { useTitles } from './useTitles';
import { listUnusedServices } from './volumes';

export type ChangeOptions = FormSources & {
  /** Fields that configure the task itself, and are left out of the comparison. */
  ignoredFields?: string[];
  /** Fields that determine where data is stored. Changing one needs confirmation. */
  dataFields?: string[];
};

/** Compares a form's answers with the environment or pipeline that exists. */
export function useChanges<T>({
  name,
  formContext,
  uiSchema,
}: FieldExtensionComponentProps<T, ChangeOptions>): ChangeEffects & {
  query: ReturnType<typeof useExistingResource>;
  answers: Answers;
  /** Services with data that nothing uses after the change. */
  unused: string[];
  changes: Change[];
  /** The doubtful values that the change keeps, and the pipelines that it breaks. */
  valueWarnings: string[];
} {
  const options: ChangeOptions = uiSchema['ui:options'] ?? {};
  const ignored = [name, ...(options.ignoredFields ?? [])];
  const t = useText();
  const answers: Answers = formContext?.formData ?? {};
  const linked = readLinkedValues(answers, options);
  const isPipeline = options.pipelineField !== undefined;
  const query = useExistingResource(linked, isPipeline);
  const { existing } = query.data ?? {};
  const effects = useChangeEffects(
    existing && isPipeline ? linked : {},
    answers,
  );
  const unused = listUnusedServices(existing?.dataServices ?? [], answers);
  const platform =
    existing && describePlatformChanges(t, existing.form, answers);
  // Such a field is only empty because it gets the platform's value, which is listed below.
  const followsPlatform = ({ field, before, after }: Change) =>
    after === '' &&
    platform?.followed.some(
      question => question.name === field && question.value === before,
    );
  const edits = existing
    ? listChanges(existing.pages, [existing.form.answers, answers], {
        yes: t('fields.changes.yes'),
        no: t('fields.changes.no'),
      })
        .filter(({ field }) => !ignored.includes(field))
        .filter(change => !followsPlatform(change))
        .flatMap(change =>
          isPipeline && change.field === 'parameters'
            ? rewordParameterChange(t, change, [existing.form.answers, answers])
            : change,
        )
    : [];
  const addTitles = useTitles(
    edits.flatMap(({ before, after }) => [before, after]).filter(hasOnlyRefs),
  );
  const titled = edits.map(edit =>
    hasOnlyRefs(`${edit.before},${edit.after}`)
      ? {
          ...edit,
          before: addTitles(edit.before),
          after: addTitles(edit.after),
        }
      : edit,
  );
  const { modelUsers } = existing?.form ?? {};
  const modelWarnings =
    modelUsers && answers.litellm === 'none'
      ? [t('fields.changes.modelInUse', { names: modelUsers.join(', ') })]
      : [];
  const deletions = (answers.removeData ? unused : []).map(service => ({
    field: 'removeData',
    title: t('fields.changes.service', { service }),
    before: t('fields.changes.kept'),
    after: t('fields.changes.deleted'),
  }));
  const updates = (platform?.changes ?? []).map(sentence => ({
    field: '',
    title: sentence,
    before: '',
    after: '',
    sentence,
  }));
  return {
    ...effects,
    valueWarnings: [...(platform?.warnings ?? []), ...modelWarnings],
    query,
    answers,
    unused,
    changes: [...titled, ...deletions, ...updates],
  };
}
