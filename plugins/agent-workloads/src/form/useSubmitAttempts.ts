import { type RefObject, useEffect, useRef, useState } from 'react';

/** Tracks attempts to submit a form, so that validation errors appear only after the first. */
export type SubmitAttempts<Form extends HTMLElement> = {
  form: RefObject<Form>;
  wasSubmitted: boolean;
  /** Records a failed attempt, and focuses the first invalid field. */
  showErrors(): void;
  reset(): void;
};

export function useSubmitAttempts<
  Form extends HTMLElement,
>(): SubmitAttempts<Form> {
  const form = useRef<Form>(null);
  const [attempts, setAttempts] = useState(0);
  useEffect(() => {
    if (attempts > 0)
      form.current
        ?.querySelector<HTMLElement>('[aria-invalid="true"]')
        ?.focus();
  }, [attempts]);
  return {
    form,
    wasSubmitted: attempts > 0,
    showErrors: () => setAttempts(attempts + 1),
    reset: () => setAttempts(0),
  };
}
