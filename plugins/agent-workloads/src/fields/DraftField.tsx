import { useEffect } from 'react';
import type { FieldExtensionComponentProps } from '@backstage/plugin-scaffolder-react';
import { useSettled } from '../shared/hooks/useSettled';

/** Servers refuse longer addresses. */
const MAX_ADDRESS = 7000;

const askBeforeLeaving = (event: BeforeUnloadEvent) => event.preventDefault();

/**
 * Shows nothing, and writes the answers of its form into the address. The scaffolder starts with them after a reload, and
 * after Back and Forward. If they don't fit there, the browser asks before a reload.
 */
export const DraftField = (props: FieldExtensionComponentProps<null>) => {
  const answers = useSettled(JSON.stringify(props.formContext?.formData ?? {}));
  useEffect(() => {
    const address = new URL(window.location.href);
    address.searchParams.set('formData', answers);
    const fits = address.href.length <= MAX_ADDRESS;
    if (!fits) address.searchParams.delete('formData');
    // The router need not know: it would draw the whole page again.
    window.history.replaceState(window.history.state, '', address);
    if (!fits) window.addEventListener('beforeunload', askBeforeLeaving);
    return () => window.removeEventListener('beforeunload', askBeforeLeaving);
  }, [answers]);
  return null;
};
