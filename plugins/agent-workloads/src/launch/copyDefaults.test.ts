import { aPipeline, aWorkload } from '../../dev/examples';
import { copyDefaults } from './copyDefaults';

it('keeps the defaults that have changed, and names those that a copy can’t have', () => {
  const pipeline = aPipeline({
    parameters: ['dry_run', 'same', 'login'].map(name => ({
      name,
      default: 'false',
      required: false,
    })),
  });
  const workload = aWorkload(0, {
    controls: {
      specDigest: '',
      specChanges: {},
      refusals: {},
      parameterChanges: [
        { name: 'dry_run', effect: 'kept', lastValue: 'true' },
        { name: 'repo', effect: 'dropped', lastValue: 'web' },
      ],
    },
  });
  const parameters = [
    { name: 'dry_run', value: 'true' },
    { name: 'same', value: 'false' },
    { name: 'login', value: 'ada:***' },
    { name: 'image', value: 'agent:1' },
  ];
  expect(copyDefaults({ ...workload, parameters }, pipeline)).toEqual({
    kept: { dry_run: 'true' },
    lost: { login: 'ada:***', repo: 'web' },
  });
});
