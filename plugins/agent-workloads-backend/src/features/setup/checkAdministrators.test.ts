import { checkAdministrators } from './checkAdministrators';

const CATALOG = new Map([
  ['group:default/platform', new Set(['user:default/petra'])],
]);

function check(
  administrators: string[],
  { hasProvisioner = false, isDown = false } = {},
) {
  const services = {
    config: { administrators },
    clusterClients: [{ provisioner: hasProvisioner ? {} : undefined }],
    members: {
      async expandToUsers(refs: string[]) {
        if (isDown) throw new Error('no answer');
        return new Map(refs.map(ref => [ref, CATALOG.get(ref)]));
      },
    },
  };
  return checkAdministrators(services as never);
}

it('names users, groups and services', async () => {
  expect(
    await check(['group:default/platform', '*', 'audit'], {
      hasProvisioner: true,
    }),
  ).toEqual([
    {
      what: 'The administrators are group:default/platform, all signed-in users, and the service audit',
      healthy: true,
    },
  ]);
});

it("accepts Backstage's guest, whom no catalog has", async () => {
  expect(await check(['user:development/guest'])).toEqual([
    { what: expect.any(String), healthy: true },
  ]);
});

it('fails for an administrator that the catalog lacks', async () => {
  expect(await check(['group:default/platfrom'])).toMatchObject([
    {
      healthy: false,
      reason: expect.stringContaining('group:default/platfrom'),
    },
  ]);
});

it.each([[[]], [['audit']]])(
  'fails for a provisioner with the administrators %j',
  async administrators => {
    expect(await check(administrators)).toMatchObject([{ healthy: true }]);
    expect(
      await check(administrators, { hasProvisioner: true }),
    ).toContainEqual(
      expect.objectContaining({
        healthy: false,
        reason: expect.stringContaining('agentWorkloads.administrators'),
      }),
    );
  },
);

it("warns of a group's short name, which counts as a service", async () => {
  expect(await check(['platform'])).toContainEqual(
    expect.objectContaining({
      warning: true,
      reason: expect.stringContaining('If you mean group:default/platform'),
    }),
  );
});

it('shows nothing as healthy while the catalog is down', async () => {
  expect(
    await check(['group:default/platform'], { isDown: true }),
  ).toMatchObject([{ healthy: false, unchecked: true }]);
});
