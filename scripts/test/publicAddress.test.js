'use strict';
const assert = require('node:assert/strict');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');
const { describe, it } = require('node:test');
const { addPublicAddress } = require('../lib/publicAddress');

const README = `[Gates](../../docs/gates.md#who) [API](src/openapi.yaml) [here](#install)
[Argo](https://argoproj.github.io) ![a gate](../../docs/gate.png)
`;
const FILES = {
  'package.json': '{\n  "name": "a",\n  "license": "Apache-2.0"\n}\n',
  'README.md': README,
};

/** The files of a packed package, for one value of the setting. */
function packed(t, repository) {
  const folder = fs.mkdtempSync(join(tmpdir(), 'public-address-'));
  t.after(() => fs.rmSync(folder, { recursive: true }));
  const names = Object.keys(FILES);
  for (const name of names) fs.writeFileSync(join(folder, name), FILES[name]);
  addPublicAddress(folder, 'plugins/a', repository);
  const read = name => fs.readFileSync(join(folder, name), 'utf8');
  return Object.fromEntries(names.map(name => [name, read(name)]));
}

describe('the public address', () => {
  it('changes nothing while nobody has set it', t => {
    assert.deepEqual(packed(t, undefined), FILES);
  });

  const page = 'https://git.example.com/team/aw';
  for (const setting of [
    page,
    `${page}.git`,
    { type: 'git', url: `git+${page}.git` },
  ]) {
    it(`is ${JSON.stringify(setting)} in each package`, t => {
      const files = packed(t, setting);
      assert.deepEqual(JSON.parse(files['package.json']), {
        name: 'a',
        license: 'Apache-2.0',
        repository: {
          type: 'git',
          url: `git+${page}.git`,
          directory: 'plugins/a',
        },
        homepage: `${page}/blob/HEAD/plugins/a/README.md`,
        bugs: `${page}/issues`,
      });
      assert.equal(
        files['README.md'],
        `[Gates](${page}/blob/HEAD/docs/gates.md#who) [API](${page}/blob/HEAD/plugins/a/src/openapi.yaml) [here](#install)
[Argo](https://argoproj.github.io) ![a gate](${page}/raw/HEAD/docs/gate.png)
`,
      );
    });
  }

  it('must be one that a browser opens', t => {
    assert.throws(
      () => packed(t, 'git@example.com:a.git'),
      /field repository in package\.json is "git@example\.com:a\.git"/,
    );
  });
});
