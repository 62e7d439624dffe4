import type { Answers } from './listChanges';
import type { ExistingResource } from './useExistingResource';

/** The answers with which a change starts. Copies of older templates lack some fields. */
export function toInitialAnswers({
  form,
  pages,
  managedBy,
}: Pick<ExistingResource, 'form' | 'pages' | 'managedBy'>): Answers {
  const fields = new Map(
    pages.flatMap(({ properties = {} }) => Object.entries(properties)),
  );
  const showsManifests =
    managedBy !== undefined && fields.get('delivery')?.enum?.includes('show');
  return {
    // The review lists the initial answers first, in this order.
    ...(fields.get('summary')?.type === 'array' && { summary: [] }),
    ...form.answers,
    ...(showsManifests && { delivery: 'show' }),
    ...(form.pullRequest &&
      fields.has('unattended') && { delivery: 'pullRequest' }),
    basis: form.basis,
  };
}
