'use strict';
/**
 * Writes where the repository is into packages that go to npm. The only setting is `repository` in the root's
 * package.json. Without it, packages stay as they are.
 */
const fs = require('node:fs');
const { join, posix } = require('node:path');

/** The address of the repository in a browser. Other programs also read this field, so it has their forms. */
function pageOf(repository) {
  const address = repository.url ?? repository;
  const page = String(address).replace(/^git\+|\.git$/g, '');
  if (/^https?:\/\/[^/]+\/./.test(page)) return page;
  throw new Error(
    `The field repository in package.json is "${address}". Write an address like https://git.example.com/agent-workloads.git.`,
  );
}

/** Adds what npm shows beside a package. `directory` is its folder in the repository. */
function describe(manifest, directory, repository) {
  const page = pageOf(repository);
  return {
    ...manifest,
    repository: { type: 'git', url: `git+${page}.git`, directory },
    homepage: `${page}/blob/HEAD/${directory}/README.md`,
    bugs: `${page}/issues`,
  };
}

/** Relative links have no target outside the repository. */
const withWholeLinks = (markdown, directory, repository) =>
  markdown.replace(
    /(!?)(\[[^\]]*\]\()(?![a-z]+:|[#/])([^)\s]+)/g,
    (_, image, text, link) => {
      const kind = image ? 'raw' : 'blob';
      const path = posix.join(directory, link);
      return `${image}${text}${pageOf(repository)}/${kind}/HEAD/${path}`;
    },
  );

/** Changes the files of a package in `folder`. */
function addPublicAddress(folder, directory, repository) {
  if (!repository) return;
  const change = (name, edit) => {
    const file = join(folder, name);
    fs.writeFileSync(file, edit(fs.readFileSync(file, 'utf8')));
  };
  change('package.json', text => {
    const manifest = describe(JSON.parse(text), directory, repository);
    return `${JSON.stringify(manifest, null, 2)}\n`;
  });
  change('README.md', text => withWholeLinks(text, directory, repository));
}

module.exports = { addPublicAddress };
