import { type DOMAttributes, useEffect, useRef, useState } from 'react';
import type { FormField } from './listFormFields';

const PAUSE_MS = 400;

type Input = Pick<FormField, 'formData' | 'onChange'>;
type Change = Parameters<Input['onChange']>;

const isKeystroke = (event: Event) =>
  event instanceof InputEvent &&
  (event.inputType.startsWith('deleteContent') ||
    (event.inputType === 'insertText' && event.data?.length === 1));

/**
 * Keeps what the user types in a field until they pause, leave it or press Enter. Each change of the form resolves its
 * whole schema several times, which takes longer than a keystroke. `handlers` belong on an element around the field.
 */
export function useTypedValue(
  field: Input,
): Input & { handlers: DOMAttributes<HTMLElement> } {
  const [typed, setTyped] = useState<Change>();
  const isTyping = useRef(false);
  // SchemaField doesn't render again for a new function, so it would merge its value into outdated answers.
  const latest = useRef(field);
  latest.current = field;
  const submit = (change: Change | undefined) => {
    if (!change) return;
    setTyped(undefined);
    latest.current.onChange(...change);
  };
  useEffect(() => {
    if (!typed) return undefined;
    const timer = setTimeout(submit, PAUSE_MS, typed);
    return () => clearTimeout(timer);
  }, [typed]);
  return {
    formData: typed ? typed[0] : field.formData,
    onChange: (...change) =>
      isTyping.current ? setTyped(change) : submit(change),
    handlers: {
      onChangeCapture({ nativeEvent }) {
        isTyping.current = isKeystroke(nativeEvent);
      },
      onChange() {
        isTyping.current = false;
      },
      onBlurCapture: () => submit(typed),
      onKeyDownCapture: ({ key }) => key === 'Enter' && submit(typed),
    },
  };
}
