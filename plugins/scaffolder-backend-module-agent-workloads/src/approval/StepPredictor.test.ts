import { createTemplateRenderer, type TemplateContext } from 'nunjitsu';
import type { TaskStep } from './readSteps';
import { StepPredictor } from './StepPredictor';

const ACTION = {
  id: 'a',
  title: 'A',
  parameters: { cidr: 'x', days: 3, list: [1] },
};
const parameters = { yes: true, no: false, id: 'a' };
const expand = (text: string) =>
  text.replace(/\bA\b/g, 'steps.ask.output.actions.a');
const aStep = (id: string, condition?: string): TaskStep => ({
  id,
  name: id,
  action: 'debug:log',
  if: condition,
});

function predict(text: string, actions: Array<typeof ACTION>) {
  const steps = [
    aStep('before', expand('${{ A }}')),
    aStep('ask'),
    aStep('next', expand(text)),
  ];
  return new StepPredictor({ steps, parameters }, 'ask')
    .predict({ actions })
    .map(({ runs }) => runs);
}

/** Decides as the scaffolder does. */
function runsInBackstage(text: string, actions: TemplateContext): string[] {
  const steps = { ask: { output: { actions } } };
  const value = createTemplateRenderer().renderValue(
    expand(text),
    { steps, parameters },
    { coercion: 'json' },
  );
  return [(Array.isArray(value) ? value.length : value) ? 'yes' : 'no'];
}

it.each([
  '${{ A }}',
  '${{ A }}\n',
  '${{ A }} == true',
  '{{ A }}',
  '{% raw %}${{ A }}{% endraw %}',
  `\${{ steps['ask'].output["actions"][parameters.id] }}`,
  '${{ not (A) }}',
  '${{ parameters.yes and A }}',
  '${{ A or parameters.no }}',
  '${{ A or parameters.yes }}',
  '${{ A is defined }}',
  '${{ A !== undefined }}',
  '${{ A != null }}',
  '${{ A !== null }}',
  '${{ "a" in steps.ask.output.actions }}',
  '${{ A.parameters.cidr != "none" }}',
  '${{ not A.parameters.cidr == "x" }}',
  '${{ A.parameters.cidr | upper in ["X", "Y"] }}',
  '${{ A.parameters.days | int > 0 }}',
  '${{ A.parameters.days | default(1) <= 2 }}',
  '${{ A.parameters.list | length }}',
  '${{ A.parameters.list or [] }}',
  '${{ "true" if A else "false" }}',
  '{% if A %}true{% else %}false{% endif %}',
  '{% set a = A %}{% if a %}true{% endif %}',
])('agrees with the template engine about if: %j', text => {
  expect(predict(text, [])).toEqual(runsInBackstage(text, {}));
  expect(predict(text, [ACTION])).toEqual(runsInBackstage(text, { a: ACTION }));
});

it.each([
  ['${{ steps.before.output.ok and A }}', 'no'],
  ['${{ A and A.parameters.cidr.startsWith("10.") }}', 'no'],
  ['${{ always() and A }}', 'no'],
  ['${{ failure() }}', 'afterFailure'],
  ['${{ steps.before.output.ok or A }}', 'maybe'],
  ['${{ A.parameters.cidr.startsWith("10.") and A }}', 'maybe'],
  ['${{ A | custom }}', 'maybe'],
  ['${{ A && true }}', 'maybe'],
  ['${{ A?.id }}', 'maybe'],
  ['${{ A', 'maybe'],
])('predicts for if: %j without the action: %s', (text, runs) => {
  expect(predict(text, [])).toEqual([runs]);
});
