import type { Answers } from './listChanges';
import type { ExistingResource } from './useExistingResource';

/** The answers with which a change starts. */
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
    summary: [],
    ...form.answers,
    ...(showsManifests && { delivery: 'show' }),
    ...(form.pullRequest && { delivery: 'pullRequest' }),
    basis: form.basis,
  };
}
