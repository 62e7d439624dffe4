import { InputError, NotAllowedError } from '@backstage/errors';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { createMockActionContext } from '@backstage/plugin-scaffolder-node-test-utils';
import { withNamesInRefusals } from './withNamesInRefusals';

const catalog = catalogServiceMock.mock({
  getEntitiesByRefs: async () => ({
    items: [
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'Group',
        metadata: { name: 'platform' },
        spec: { profile: { displayName: 'Platform Team' } },
      },
    ],
  }),
});

it.each([
  [NotAllowedError, 'Ask Platform Team'],
  [InputError, 'Ask group:default/platform'],
])('turns a %p into "%s"', async (ErrorClass, message) => {
  const error = new ErrorClass('Ask group:default/platform');
  const action = { id: 'refuse', handler: () => Promise.reject(error) };
  await expect(
    withNamesInRefusals({ catalog }, action).handler(createMockActionContext()),
  ).rejects.toMatchObject({
    name: error.name,
    message,
    stack: expect.stringContaining(message),
  });
});
