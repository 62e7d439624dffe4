import { aConnectedNamespace } from '../../../../testUtils/aConnectedNamespace';
import { isGateStep } from './isGateStep';

it.each([
  ['deploy-*/approve', 'deploy-shop', true],
  ['deploy-*/approve', 'backup', false],
  ['*/approve', undefined, false],
  ['pau*', undefined, true],
  ['deploy-*', 'deploy-shop', false],
])('%s names the step approve of %s: %s', (entry, pipeline, matches) => {
  const aStep = (duration?: string) => ({
    pipeline,
    step: 'approve',
    template: { name: 'pause', suspend: { duration } },
  });
  expect(
    isGateStep(aConnectedNamespace({ timedGates: [entry] }), aStep('1h')),
  ).toBe(matches);
  expect(
    isGateStep(aConnectedNamespace({ excludedSteps: [entry] }), aStep()),
  ).toBe(!matches);
});
