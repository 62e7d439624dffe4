import { aTemplate, aWorkload } from '../../../../testUtils';
import { applyLaunchDefaults } from './launchDefaults';

it.each([
  { launch: 60, pipeline: '120', config: 180, client: 240, expected: 60 },
  { pipeline: '120', config: 180, client: 240, expected: 120 },
  { config: 180, client: 240, expected: 180 },
  { client: 240, expected: 240 },
  { client: 259_200, expected: 3600 },
  { expected: undefined },
])(
  'resolves the time at a gate: %j',
  ({ launch, pipeline = '', config, client, expected }) => {
    const annotations = { 'agent-workloads.io/gate-seconds': pipeline };
    const spec = applyLaunchDefaults(
      { ...aWorkload().spec, timeouts: launch ? { suspendGate: launch } : {} },
      {
        template: aTemplate({ metadata: { annotations } }),
        settings: { gateSeconds: config, longestHoldSeconds: 3600 },
        fallbackGateSeconds: client,
      },
    );
    expect(spec.timeouts?.suspendGate).toBe(expected);
  },
);
