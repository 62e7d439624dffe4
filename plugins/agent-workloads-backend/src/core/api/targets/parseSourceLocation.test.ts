import { parseSourceLocation } from './parseSourceLocation';

const SHOP = 'https://git.example.com/acme/shop';

describe('parseSourceLocation', () => {
  it.each([
    ['', ''],
    ['/', ''],
    ['.git', ''],
    ['/tree/main/', 'main'],
    ['/tree/release/2.x/packages/api', 'release/2.x/packages/api'],
    ['/tree/main/src/tree/blob/', 'main/src/tree/blob'],
    ['/tree/feature%2Fa/caf%C3%A9%20bar/', 'feature/a/café bar'],
    ['/blob/main/catalog-info.yaml', 'main'],
    ['/blob/main/api/README.md#usage', 'main/api'],
    ['/blob/main/api/', 'main/api'],
    ['/tree/main/api/catalog-info.yaml', 'main/api'],
    ['/-/tree/main/api?ref_type=heads', 'main/api'],
    ['/-/blob/main/api/catalog-info.yml', 'main/api'],
    ['/src/branch/trunk/api/', 'trunk/api'],
    ['/src/branch/trunk/api/component.yaml', 'trunk/api'],
  ])('reads the suffix "%s" as the tree path "%s"', (suffix, treePath) => {
    expect(parseSourceLocation(SHOP + suffix)).toEqual({
      repository: SHOP,
      treePath,
    });
  });

  it.each([
    ['https://gitlab.com/acme/web/tree/shop', '/-/tree/main/'],
    ['https://gitlab.com/acme/web/shop', ''],
    ['https://gitlab.com/acme/web/shop', '/tree/main/'],
    ['https://github.com/tree/blob', '/tree/main/'],
    ['http://gitea:3000/git/acme/shop', '/src/branch/main/'],
    ['file:///srv/samples/shop', '/tree/HEAD/'],
  ])('finds the repository %s before "%s"', (repository, suffix) => {
    expect(parseSourceLocation(repository + suffix)).toMatchObject({
      repository,
    });
  });

  it.each([
    ['git@github.com:acme/shop.git', 'not an http'],
    ['https://ada:secret@git.example.com/acme/shop', 'credentials'],
    [`${SHOP}/../other`, '".."'],
    [`${SHOP}/tree/main/%2e%2e%2fother`, '".."'],
    [`${SHOP}/tree/main/%E0`, 'invalid characters'],
    [`${SHOP}/tree/main/a%0Ab`, 'invalid characters'],
    ['https://github.com/acme', 'no repository'],
    ['https://github.com/acme/shop/packages/api', 'no repository'],
    ['https://gitlab.com/acme/-/tree/main/', 'no repository'],
    ['https://git.example.com/shop/tree/main/', 'no repository'],
    [`${SHOP}/catalog-info.yaml`, 'no repository'],
    [`${SHOP}/tree/${'a1'.repeat(20)}/`, 'branch'],
    [`${SHOP}/src/tag/v1/`, 'branch'],
    [`${SHOP}/-/issues/1`, 'branch'],
    [
      'https://dev.azure.com/acme/web/_git/shop?path=/api',
      'GitHub, GitLab or Gitea',
    ],
  ])('refuses %s', (url, reason) => {
    expect(parseSourceLocation(url)).toEqual({
      problem: expect.stringContaining(reason),
    });
  });
});
