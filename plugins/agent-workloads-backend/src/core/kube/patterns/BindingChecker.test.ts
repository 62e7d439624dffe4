import { setImmediate as settle } from 'node:timers/promises';
import { mockServices } from '@backstage/backend-test-utils';
import { FakeClock } from '../../../testUtils';
import { BindingChecker } from './BindingChecker';

it('asks once about a bound namespace, and about an unbound one until it is bound', async () => {
  const clock = new FakeClock('2026-11-23T12:00:00Z');
  const bound = new Set(['a']);
  const asked: string[] = [];
  const request = jest.fn().mockImplementation(async ({ body }) => {
    const { namespace } = body.spec.resourceAttributes;
    asked.push(namespace);
    return { status: { allowed: bound.has(namespace) } };
  });
  const onChange = jest.fn();
  const logger = mockServices.logger.mock();
  const checker = new BindingChecker({
    http: { request },
    clock,
    logger,
    onChange,
  });
  const wait = async (seconds: number) => {
    for (let second = 0; second < seconds; second++) {
      await settle();
      await clock.advance(1000);
    }
  };
  checker.check('a', 'low');
  checker.check('b', 'low');
  checker.start();
  await wait(120);
  expect(['a', 'b'].filter(name => checker.isUnbound(name))).toEqual(['b']);
  bound.add('b');
  await wait(120);
  expect(checker.isUnbound('b')).toBe(false);
  expect(onChange.mock.calls).toEqual([['b'], ['b']]);
  expect(asked.filter(name => name === 'a')).toHaveLength(1);
  expect(asked.length).toBeLessThanOrEqual(12);
  await checker.stop();
});
