/** Every way to name the backend's identity must cover every binding and admission policy that we ship. */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { test } from 'vitest';
import { createTemplateRenderer } from 'nunjitsu';
import { parse, parseAllDocuments } from 'yaml';
import {
  ACCOUNT,
  SHIPPED_ACCOUNT,
  isBackendBinding,
  toUser,
  withIdentities,
} from '../src/cluster/identity';
import { inRoot } from '../../../scripts/lib/settings';

const USER = toUser(SHIPPED_ACCOUNT);
const read = file => fs.readFileSync(inRoot(file), 'utf8');
const parseObjects = text => parseAllDocuments(text).map(one => one.toJS());
const namesBackend = object =>
  object.subjects?.some(one => toUser(one) === USER) ??
  JSON.stringify(object).includes(`'${USER}'`);

const manifests = fs
  .readdirSync(inRoot('install'), { recursive: true, encoding: 'utf8' })
  // The Lease's reader is the shipped account on purpose.
  .filter(file => file.endsWith('.yaml') && file !== 'lease-reader.yaml')
  .flatMap(file => parseObjects(read(`install/${file}`)))
  .filter(object => object && namesBackend(object));

function renderEnvironment(portalUser = '') {
  const template = read('templates/pipeline-environment/skeleton/rbac.yaml');
  const values = {
    portalUser,
    portalNamespace: SHIPPED_ACCOUNT.namespace,
    namespace: 'team',
    installS3: true,
  };
  return parseObjects(createTemplateRenderer().render(template, { values }));
}

const shipped = [...manifests, ...renderEnvironment().filter(namesBackend)];
const bindings = shipped.filter(({ subjects }) => subjects);

test("the installer's --service-account covers them", () => {
  assert.ok(bindings.length > 10 && shipped.length > bindings.length);
  const identities = { [ACCOUNT]: { kind: 'User', name: 'backend' } };
  assert.deepEqual(
    shipped.map(one => withIdentities(one, identities)).filter(namesBackend),
    [],
  );
  assert.deepEqual(
    bindings.filter(one => !isBackendBinding(one)),
    [],
  );
});

test('install/identities covers them', () => {
  const { patches, replacements } = parse(
    read('install/identities/kustomization.yaml'),
  );
  const patched = new RegExp(`^(?:${patches[0].target.name})$`);
  const targets = replacements[0].targets;
  for (const { kind, metadata, subjects, spec } of shipped) {
    const paths = targets
      .filter(
        ({ select }) =>
          select.kind === kind &&
          (select.name ?? metadata.name) === metadata.name,
      )
      .flatMap(({ fieldPaths }) => fieldPaths);
    const what = `${kind} ${metadata.name}`;
    if (subjects) {
      assert.match(metadata.name, patched);
      assert.deepEqual(paths, ['subjects.0.name'], what);
      continue;
    }
    const variables = Object(spec).variables;
    const replaced = variables.filter(
      ({ name, expression }) =>
        expression.includes(USER) &&
        paths.includes(`spec.variables.[name=${name}].expression`),
    );
    const mentions = JSON.stringify(spec).split(`'${USER}'`).length - 1;
    assert.equal(replaced.length, mentions, what);
  }
});

test("the guide's commands cover those in teams' namespaces", () => {
  const listed = read('docs/how-to/clusters.md').match(
    /(?<=^rebind )\S+(?= agents-backend)/gm,
  );
  // The others have a namespace of their own, so the overlay has them.
  const names = bindings
    .filter(
      ({ kind, metadata }) => kind === 'RoleBinding' && !metadata.namespace,
    )
    .map(({ metadata }) => metadata.name.replace('agent-workloads-', ''));
  assert.deepEqual(new Set(listed), new Set(names));
});

test('portalUser covers those of an environment', () => {
  assert.deepEqual(renderEnvironment('backend').filter(namesBackend), []);
});
