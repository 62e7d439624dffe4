import { type ReactNode, useEffect, useRef, useState } from 'react';
import type { FormField } from './listFormFields';

/** Next to the draft in the URL, so that a choice survives the review page and a reload. */
const CHOSEN_PARAM = 'chosen';

/**
 * Shows radio buttons without their default, until the user selects one. The schema keeps the default, because clients
 * that run the template rely on it.
 */
export function ExplicitChoice(props: {
  field: FormField;
  children(field: FormField): ReactNode;
}) {
  const { field } = props;
  const element = useRef<HTMLDivElement>(null);
  const [isChosen, setChosen] = useState(
    () =>
      field.formData !== field.schema.default ||
      new URLSearchParams(window.location.search)
        .getAll(CHOSEN_PARAM)
        .includes(field.path),
  );
  // The form has a valid value all along, so only the browser can ask for a choice.
  useEffect(() => {
    element.current?.querySelectorAll('input').forEach(input => {
      input.required = true;
    });
  });
  const onChange: FormField['onChange'] = (...change) => {
    const url = new URL(window.location.href);
    if (!url.searchParams.getAll(CHOSEN_PARAM).includes(field.path))
      url.searchParams.append(CHOSEN_PARAM, field.path);
    window.history.replaceState(window.history.state, '', url);
    setChosen(true);
    field.onChange(...change);
  };
  const formData = isChosen ? field.formData : undefined;
  return (
    <div ref={element}>
      {props.children({ ...field, formData, onChange, required: true })}
    </div>
  );
}
