/** Runs in jsdom: Backstage's own form, as the page Create renders it. */
import {
  errorApiRef,
  featureFlagsApiRef,
  translationApiRef,
} from '@backstage/frontend-plugin-api';
import {
  Stepper,
  useFilteredSchemaProperties,
  type StepperProps,
} from '@backstage/plugin-scaffolder-react/alpha';
import { mockApis, MockErrorApi, TestApiProvider } from '@backstage/test-utils';
import { createElement, useEffect } from 'react';
import { createRoot } from 'react-dom/client';

type Values = NonNullable<StepperProps['initialState']>;

const settle = () => new Promise(resolve => setTimeout(resolve));

function CreatePage(props: StepperProps) {
  const manifest = useFilteredSchemaProperties(props.manifest);
  return createElement(Stepper, {
    ...props,
    manifest: manifest ?? props.manifest,
  });
}

/** Starts with the values, and selects Next on every page. Returns what Create would send, or null if the form refuses. */
async function submitForm(json: string): Promise<string> {
  const { pages, values }: { pages: Values[]; values: Values } =
    JSON.parse(json);
  const container = document.body.appendChild(document.createElement('div'));
  let outcome: { values: object | null } | undefined;
  const refuse = () => {
    outcome = { values: null };
  };
  const ReviewStepComponent = ({ formData }: { formData: object }) => {
    useEffect(() => {
      outcome = { values: formData };
    });
    return null;
  };
  const root = createRoot(container);
  root.render(
    createElement(TestApiProvider, {
      apis: [
        [featureFlagsApiRef, { isActive: () => false }],
        [errorApiRef, new MockErrorApi()],
        [translationApiRef, mockApis.translation()],
      ],
      children: createElement(CreatePage, {
        manifest: {
          title: '',
          steps: pages.map(schema => ({ title: '', schema })),
        },
        initialState: values,
        extensions: [],
        components: { ReviewStepComponent },
        formProps: { onError: refuse } as StepperProps['formProps'],
        onCreate: async () => {},
      }),
    }),
  );
  let submitted: Element | undefined;
  for (let tick = 0; !outcome && tick < 500; tick++) {
    const form = container.querySelector('form');
    // The form reports its defaults to the stepper, which renders it again.
    for (let round = 0; round < 4; round++) await settle();
    if (!form || form === submitted) continue;
    submitted = form;
    form.dispatchEvent(
      new Event('submit', { bubbles: true, cancelable: true }),
    );
  }
  root.unmount();
  container.remove();
  if (!outcome) throw new Error('The form neither accepted nor refused');
  return JSON.stringify(outcome.values);
}

Object.assign(window, { submitForm });
