'use strict';
/**
 * For tests of the installer: a `kubectl` whose cluster is the JSON file in FAKE_CLUSTER. It refuses to apply objects of
 * the kind `forbidden`.
 */
const fs = require('node:fs');

const file = process.env.FAKE_CLUSTER;
const cluster = JSON.parse(fs.readFileSync(file, 'utf8'));
const args = process.argv.slice(2);
const [command, kind, name] = args;
const flag = key =>
  args.find(arg => arg.startsWith(`--${key}=`))?.split('=')[1];
const idOf = (...parts) => parts.filter(Boolean).join('/').toLowerCase();
const print = value => value && console.log(JSON.stringify(value));

if (command === 'config') {
  const context = flag('context') ?? 'prod';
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
} else if (command === 'kustomize') {
  console.log(
    cluster.manifests.map(one => JSON.stringify(one)).join('\n---\n'),
  );
} else if (command === 'get') {
  print(cluster.objects[idOf(kind, flag('namespace'), name)]);
} else if (command === 'apply') {
  for (const object of JSON.parse(fs.readFileSync(0, 'utf8')).items) {
    const { metadata } = object;
    const type = object.kind.replace('CustomResourceDefinition', 'crd');
    const id = idOf(type, metadata.namespace, metadata.name);
    if (object.kind === cluster.forbidden) {
      console.error(`Error from server (Forbidden): ${id} is forbidden`);
      process.exitCode = 1;
    } else {
      cluster.objects[id] = object;
      cluster.applied.push(id);
    }
  }
  fs.writeFileSync(file, JSON.stringify(cluster));
}
