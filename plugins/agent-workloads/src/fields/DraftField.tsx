import { useEffect } from 'react';
import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { useDebouncedValue } from '../shared/hooks/useDebouncedValue';

/** Servers reject longer URLs. */
const MAX_URL_LENGTH = 7000;

const askBeforeLeaving = (event: BeforeUnloadEvent) => event.preventDefault();

/**
 * Saves the form's values in the URL, from which the scaffolder restores them
 * after a reload or history navigation. If they don't fit, the browser warns
 * before leaving.
 */
export const DraftField = (props: FieldExtensionComponentProps<null>) => {
  const answers = useDebouncedValue(
    // `review` only repeats other answers.
    JSON.stringify({ ...props.formContext?.formData, review: undefined }),
  );
  useEffect(() => {
    const url = new URL(window.location.href);
    url.searchParams.set('formData', answers);
    const fits = url.href.length <= MAX_URL_LENGTH;
    if (!fits) url.searchParams.delete('formData');
    // Bypass the router, which would re-render the whole page.
    window.history.replaceState(window.history.state, '', url);
    if (!fits) window.addEventListener('beforeunload', askBeforeLeaving);
    return () => window.removeEventListener('beforeunload', askBeforeLeaving);
  }, [answers]);
  return null;
};
