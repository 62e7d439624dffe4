/**
 * For tests of the installer: a `kubectl` whose cluster is the JSON file in FAKE_CLUSTER. It refuses to change objects of
 * the kind `forbidden`, or in the namespace `forbiddenIn`. Each context has its own file, and the current one is `current` in that of `prod`.
 */
const assert = require('node:assert/strict');
const fs = require('node:fs');
const { basename } = require('node:path');

const args = process.argv.slice(2);
const [command, kind, name] = args;
const flag = key =>
  args.find(arg => arg.startsWith(`--${key}=`))?.split('=')[1];
const readCluster = path => JSON.parse(fs.readFileSync(path, 'utf8'));
const { FAKE_CLUSTER } = process.env;
const context = flag('context') ?? readCluster(FAKE_CLUSTER).current ?? 'prod';
const file = context === 'prod' ? FAKE_CLUSTER : `${FAKE_CLUSTER}.${context}`;
if (!fs.existsSync(file)) {
  console.error(`error: context "${context}" does not exist`);
  process.exit(1);
}
const cluster = readCluster(file);
const idOf = (...parts) => parts.filter(Boolean).join('/').toLowerCase();
const print = value => value && console.log(JSON.stringify(value));
const printList = items => print({ kind: 'List', items });
const readItems = () => JSON.parse(fs.readFileSync(0, 'utf8')).items;
const idOfObject = ({ kind: type, metadata }) =>
  idOf(
    type.replace('CustomResourceDefinition', 'crd'),
    metadata.namespace,
    metadata.name,
  );

/** Like Kubernetes, it waits for finalizers, and deletes what the object owns. */
function remove(id, isOrphaning) {
  const { kind: type, metadata } = cluster.objects[id] ?? {};
  if (!metadata) return;
  const others = Object.entries(cluster.objects);
  const owned = others.filter(
    ([, one]) => one.metadata.ownerReferences?.[0].name === metadata.name,
  );
  if (isOrphaning)
    for (const [, one] of owned) delete one.metadata.ownerReferences;
  metadata.deletionTimestamp = 'now';
  if (metadata.finalizers?.length > 0) return;
  delete cluster.objects[id];
  for (const [other, one] of others)
    if (
      one.metadata.ownerReferences?.[0].name === metadata.name ||
      (type === 'Namespace' && one.metadata.namespace === metadata.name) ||
      (type === 'CustomResourceDefinition' &&
        other.startsWith(`${metadata.name.split('s.')[0]}/`))
    )
      remove(other);
}

function patch(id) {
  const object = cluster.objects[id];
  for (const { op, path, value } of JSON.parse(flag('patch'))) {
    const keys = path.split('/').slice(1);
    const last = keys.pop();
    const parent = keys.reduce((one, key) => one[key], object);
    if (op === 'test') assert.deepEqual(parent[last], value);
    else if (op === 'remove') parent.splice(Number(last), 1);
    else parent[last] = value;
  }
  if (object.metadata.deletionTimestamp) remove(id);
}

if (command === 'config') {
  const server = `https://${context}.example`;
  print({
    'current-context': context,
    clusters: [
      {
        cluster: {
          server,
          'certificate-authority-data': 'Q0E=',
          ...cluster.settings,
        },
      },
    ],
  });
} else if (command === 'api-resources') {
  const kinds = Object.keys(cluster.objects).map(id => `${id.split('/')[0]}s`);
  console.log([...new Set(kinds)].join('\n'));
  if (cluster.hasBrokenApi) process.exitCode = 1;
} else if (command === 'kustomize') {
  const manifests = cluster.manifests[basename(kind)];
  console.log(manifests.map(one => JSON.stringify(one)).join('\n---\n'));
} else if (command === 'get' && kind === '-f') {
  printList(readItems().flatMap(one => cluster.objects[idOfObject(one)] ?? []));
} else if (command === 'get' && name.startsWith('--')) {
  const prefixes = kind
    .split(',')
    .map(one => idOf(one.split('.')[0].slice(0, -1), flag('namespace')));
  const found = Object.entries(cluster.objects).flatMap(([id, object]) =>
    prefixes.some(prefix => id.startsWith(`${prefix}/`)) ? object : [],
  );
  if (flag('output') === 'json') printList(found);
  else
    for (const { metadata } of found)
      console.log(
        metadata.namespace,
        metadata.name,
        `[${metadata.finalizers?.join(' ')}]`,
      );
} else if (command === 'get') {
  print(cluster.objects[idOf(kind, flag('namespace'), name)]);
} else if (['apply', 'patch', 'delete'].includes(command)) {
  for (const object of readItems()) {
    const id = idOfObject(object);
    if (
      object.kind === cluster.forbidden ||
      (cluster.forbiddenIn && object.metadata.namespace === cluster.forbiddenIn)
    ) {
      console.error(`Error from server (Forbidden): ${id} is forbidden`);
      process.exitCode = 1;
    } else if (!flag('dry-run')) {
      if (command === 'apply') cluster.objects[id] = object;
      else if (command === 'patch') patch(id);
      else remove(id, flag('cascade') === 'orphan');
      cluster.applied.push(id);
    }
  }
  fs.writeFileSync(file, JSON.stringify(cluster));
} else if (command === 'create') {
  const { token } = JSON.parse(fs.readFileSync(0, 'utf8')).spec;
  const authenticated = Object.values(cluster.objects).some(
    ({ data }) => data?.token === btoa(token),
  );
  print({ status: { authenticated } });
} else if (command !== 'wait') {
  console.error(`error: unknown command "${command}"`);
  process.exitCode = 1;
}
