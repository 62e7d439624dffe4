import { isRepositoryAllowed } from './isRepositoryAllowed';

const ACME = 'https://git.example.com/acme';

describe('isRepositoryAllowed', () => {
  it.each([
    [`${ACME}/shop`, ACME],
    [`${ACME}/shop`, `${ACME}/Shop.git`],
    [`${ACME}/team/shop`, `https://other.example.com/a , ${ACME}/`],
    [`${ACME}/shop`, 'https://GIT.example.com:443'],
    ['file:///srv/git/shop', 'file:///srv/git'],
  ])('allows %s with "%s"', (repository, allowed) => {
    expect(isRepositoryAllowed(repository, allowed)).toBe(true);
  });

  it.each([
    [`${ACME}/shop`, ''],
    [`${ACME}/shop`, ' , '],
    [`${ACME}-labs/shop`, ACME],
    [ACME, `${ACME}/shop`],
    ['http://git.example.com/acme/shop', ACME],
    [
      'https://git.example.com.example.org/acme/shop',
      'https://git.example.com',
    ],
    ['https://user:token@git.example.com/acme/shop', ACME],
    [`${ACME}/../other/shop`, ACME],
    [`${ACME}/%2E%2e/other/shop`, ACME],
    [`${ACME}/..%2Fother/shop`, ACME],
    [`${ACME}/shop?x=1`, ACME],
    ['git@git.example.com:acme/shop', 'git@git.example.com:acme'],
  ])('refuses %s with "%s"', (repository, allowed) => {
    expect(isRepositoryAllowed(repository, allowed)).toBe(false);
  });
});
