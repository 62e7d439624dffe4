import { aStoresConfig } from '../storage/artifacts/__testUtils__/aStoresConfig';
import { listConfigSecrets } from './listConfigSecrets';

it('counts every value of provisioning.secrets, except user names', () => {
  const secrets = {
    db: {
      username: 'postgres',
      user: 'app',
      password: 'hunter2',
      userToken: 'x7Qm',
    },
  };
  const config = aStoresConfig({}, { secrets });
  expect(listConfigSecrets(config)).toEqual(['hunter2', 'x7Qm']);
});
