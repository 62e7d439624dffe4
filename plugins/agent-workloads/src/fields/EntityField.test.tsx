import { identityApiRef } from '@backstage/core-plugin-api';
import { catalogApiRef } from '@backstage/plugin-catalog-react';
import { catalogApiMock } from '@backstage/plugin-catalog-react/testUtils';
import { renderInTestApp, TestApiProvider } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import type { ComponentProps } from 'react';
import { RecordedPortal } from '../../dev/RecordedPortal';
import { agentWorkloadsApiRef } from '../api';
import { useUserEntityRef } from '../shared/hooks/usePeople';
import { EntityField } from './EntityField';

const Me = () => <>{useUserEntityRef()}</>;

async function renderField(
  groups: string[],
  formData?: string | string[],
  changes: object = {},
) {
  const onChange = jest.fn();
  const getBackstageIdentity = async () => ({
    type: 'user' as const,
    userEntityRef: 'user:default/rita',
    ownershipEntityRefs: ['user:default/rita', ...groups],
  });
  const props = {
    formData,
    onChange,
    name: 'owner',
    rawErrors: [],
    schema: { type: 'string', title: 'Owner' },
    uiSchema: { 'ui:options': { ownGroup: true } },
    idSchema: { $id: 'owner' },
    ...changes,
  } as unknown as ComponentProps<typeof EntityField>;
  await renderInTestApp(
    <TestApiProvider
      apis={[
        [agentWorkloadsApiRef, new RecordedPortal()],
        [catalogApiRef, catalogApiMock()],
        [identityApiRef, { getBackstageIdentity }],
      ]}
    >
      <EntityField {...props} />
      <Me />
    </TestApiProvider>,
  );
  // Now the field knows the user, too.
  await screen.findByText('user:default/rita');
  return onChange;
}

const [A, B] = ['group:default/a', 'group:default/b'];

it('starts with the group of the user', async () => {
  const onChange = await renderField([A]);
  expect(onChange).toHaveBeenCalledWith(A);
});

it.each([
  ['keeps the owner of something that exists', [A], B],
  ['lets users with several groups choose', [A, B], undefined],
])('%s', async (_, groups, owner) => {
  const onChange = await renderField(groups, owner);
  expect(onChange).not.toHaveBeenCalled();
});

it('warns about a value that the catalog does not have', async () => {
  await renderField([], B);
  expect(
    await screen.findByText(`${B} wasn’t found in the catalog.`),
  ).toBeVisible();
});

it('offers everybody as a launcher, and keeps a service', async () => {
  const onChange = await renderField([A], ['nightly-job'], {
    schema: { type: 'array', title: 'Launchers' },
    uiSchema: { 'ui:options': { everybody: true } },
  });
  expect(screen.getByText('the service nightly-job')).toBeVisible();
  await userEvent.type(screen.getByRole('textbox'), 'every');
  await userEvent.click(await screen.findByText('Every signed-in user (*)'));
  expect(onChange).toHaveBeenLastCalledWith(['nightly-job', '*']);
});
