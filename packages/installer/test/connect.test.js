import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createPrivateKey } from 'node:crypto';
import fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, test } from 'vitest';
import { parse } from 'yaml';
import { whyMissing } from '../../../scripts/compatibility/versions';
import { inRoot } from '../../../scripts/lib/settings';
import { AppFolder } from '../src/app/AppFolder';
import { generateMissingKeys, parseVariables } from '../src/app/secrets';
import { CONFIG_BLOCKS } from '../src/config/baseConfig';
import { planConfig } from '../src/config/planConfig';
import { parseRequest } from '../src/parseRequest';
import {
  ACCOUNT,
  assertRefused,
  changeCluster,
  CONFIG,
  CONNECT,
  connect,
  CRD,
  createWorld,
  ENTRY,
  folder,
  GUEST,
  LOCAL,
  MANIFESTS,
  object,
  parseObjects,
  PORTAL,
  read,
  readCluster,
  readSection,
  removeWorld,
  run,
  snapshot,
  SYSTEM,
  temporary,
  TOKEN,
  write,
} from './support/world';

const GUIDE = parse(CONFIG_BLOCKS.agentWorkloads).agentWorkloads;

beforeEach(createWorld);
afterEach(removeWorld);

test('connects a namespace read-only, with the config of the guide', () => {
  const screen = connect(CONNECT);
  assert.match(screen, /https:\/\/prod\.example \(context prod\)/);
  assert.match(screen, /RoleBinding team-a\/agent-workloads-portal-read-only/);
  assert.match(screen, /no notifications plugin[^]*^ {2}yarn start$/m);
  const { approvals, approvalFloor, cleanup, defaults, ...guide } = GUIDE;
  assert.deepEqual(readSection(), {
    ...guide,
    connectedNamespaces: [{ ...ENTRY, readOnly: true }],
  });
  assert.ok(read('app-config.yaml').startsWith(CONFIG));
  assert.equal(read('app-config.local.yaml'), CONFIG_BLOCKS.backend);
  assert.deepEqual(
    readCluster().applied.filter(id => id.startsWith('rolebinding/')),
    [`rolebinding/team-a/${PORTAL}-read-only`],
  );
});

test('the guide quotes the config that the installer writes', () => {
  const [guide] = /^## Install only approval requests$[^]*?^## /m.exec(
    fs.readFileSync(inRoot('docs/how-to/other-ways-to-install.md'), 'utf8'),
  );
  assert.deepEqual(
    guide.replaceAll('\r', '').match(/(?<=```yaml\n)[^`]*/g),
    Object.values(CONFIG_BLOCKS),
  );
});

test('writes its secrets to a private file that Git ignores, and never prints them', () => {
  const screen = connect(CONNECT);
  const variables = parseVariables(read('.env.yarn'));
  assert.deepEqual(
    Object.keys(variables),
    read('app-config.yaml').match(/AGENT_WORKLOADS_\w+/g),
  );
  assert.equal(variables.AGENT_WORKLOADS_TOKEN, TOKEN);
  createPrivateKey(atob(variables.AGENT_WORKLOADS_SIGNING_KEY));
  for (const name of ['TOKEN', 'INTEGRITY_KEY', 'SIGNING_KEY'])
    assert.ok(!screen.includes(variables[`AGENT_WORKLOADS_${name}`]));
  assert.equal(fs.statSync(join(folder, '.env.yarn')).mode & 0o777, 0o600);
  assert.match(read('.gitignore'), /^\.env\.yarn$/m);
});

test('changes only what a later run adds, and refuses another current context', () => {
  connect(CONNECT);
  const secrets = read('.env.yarn');
  const readOnly = snapshot();
  assert.match(connect(CONNECT), /Nothing to change/);
  assert.deepEqual(snapshot(), readOnly);

  connect('--connect team-a --approvers leads --template report:env --retry');
  connect('--connect team-b --owner user:ada');
  assert.match(connect(CONNECT), /Nothing to change/);
  assert.deepEqual(readSection().connectedNamespaces, [
    {
      ...ENTRY,
      showAllRuns: true,
      approvers: ['group:default/leads'],
      templates: [{ name: 'report', parameters: ['env'] }],
    },
    { namespace: 'team-b', owner: 'user:default/ada', readOnly: true },
  ]);
  assert.deepEqual(readCluster().applied.slice(readOnly[0].length), [
    `rolebinding/team-a/${PORTAL}-connected`,
    `rolebinding/team-a/${PORTAL}-retry`,
    `rolebinding/team-b/${PORTAL}-read-only`,
  ]);
  assert.equal(read('.env.yarn'), secrets);
  changeCluster(cluster => Object.assign(cluster, { current: 'staging' }));
  assertRefused(
    `${CONNECT} --yes`,
    /uses the cluster https:\/\/prod\.example, but the context staging/,
  );
});

for (const [first, second, names] of [
  [' --context staging', 'prod', ['staging', 'prod']],
  ['', 'production', ['production', 'production-2']],
])
  test(`--context adds a second cluster, so they are ${names}`, () => {
    connect(CONNECT + first);
    const secrets = read('.env.yarn');
    assert.doesNotMatch(
      connect(`${CONNECT} --context ${second}`),
      /config needs/,
    );
    assert.ok(read('.env.yarn').startsWith(secrets));
    const variables = parseVariables(read('.env.yarn'));
    const { clusters, connectedNamespaces } = parse(
      read('app-config.yaml').replace(
        /\$\{(\w+)\}/g,
        (_, key) => variables[key],
      ),
    ).agentWorkloads;
    assert.deepEqual(
      clusters,
      [first ? 'staging' : 'prod', second].map((context, index) => ({
        name: names[index],
        url: `https://${context}.example`,
        caData: 'Q0E=',
        serviceAccountToken: TOKEN,
      })),
    );
    assert.deepEqual(
      connectedNamespaces,
      names.map(cluster => ({ ...ENTRY, cluster, readOnly: true })),
    );
    for (const flags of [first, ` --context ${second}`])
      assert.match(connect(CONNECT + flags), /Nothing to change/);
  });

test('binds the identity of an existing installation, and needs its roles', () => {
  const subjects = [{ kind: 'User', name: 'agents-backend' }];
  const role = `clusterrole/${PORTAL}-read-only`;
  changeCluster(({ objects }) => {
    objects[`crd/${CRD}`] = object('CustomResourceDefinition', CRD);
    objects[`clusterrolebinding/${PORTAL}`] = {
      kind: 'ClusterRoleBinding',
      metadata: { name: PORTAL, labels: { 'app.kubernetes.io/instance': 'a' } },
      subjects,
    };
  });
  assertRefused(
    `${CONNECT} --yes`,
    /not the ClusterRole agent-workloads-portal-read-only[^]*kubectl apply/,
  );
  changeCluster(({ objects }) => {
    objects[role] = object('ClusterRole', `${PORTAL}-read-only`);
  });
  assertRefused(`${CONNECT} --yes`, /User agents-backend.*--kubeconfig/);

  connect(`${CONNECT} --kubeconfig /etc/backend.kubeconfig`);
  const { applied, objects } = readCluster();
  assert.deepEqual(
    applied.map(id => objects[id].subjects),
    [subjects],
  );
  assert.deepEqual(readSection().clusters, [
    { name: 'production', kubeconfig: '/etc/backend.kubeconfig' },
  ]);
});

test('changes nothing if it is declined, or something is missing', t => {
  assertRefused(CONNECT, /Nothing was written or applied/);
  assertRefused('--connect team-c --owner a --yes', /has no namespace team-c/);
  assertRefused('--connect team-a --yes', /Add --owner/);
  assertRefused(`${CONNECT} --retry --yes`, /Add --approvers/);
  if (fs.existsSync(join(temporary, 'bin/git'))) {
    write({ '.env.yarn': 'A=1\n' });
    for (const args of [['init'], ['add', '.env.yarn']])
      execFileSync('git', args, { cwd: folder, stdio: 'ignore' });
    assertRefused(`${CONNECT} --yes`, /Git tracks \.env\.yarn/);
  } else t.annotate('The tracked file needs Git');
  changeCluster(({ objects }) => delete objects['crd/workflows.argoproj.io']);
  assertRefused(`${CONNECT} --yes`, /has no Argo Workflows/);
  fs.rmSync(join(temporary, 'bin/kubectl'));
  assertRefused(`${CONNECT} --yes`, /Failed to run kubectl/);
});

test('completes an installation that was refused halfway', () => {
  changeCluster(cluster => Object.assign(cluster, { forbidden: 'Secret' }));
  const { status, screen } = run(`${CONNECT} --yes`);
  assert.equal(status, 1);
  assert.match(screen, /Forbidden[^]*administrator[^]*run this command again/);
  assert.equal(read('app-config.yaml'), CONFIG);

  changeCluster(cluster => delete cluster.forbidden);
  connect(CONNECT);
  assert.match(read('.env.yarn'), new RegExp(TOKEN));
});

test("keeps the keys of config files and .env, and doesn't show them", () => {
  write({
    '.env': 'export AGENT_WORKLOADS_SIGNING_KEY="-----BEGIN\nabc"\n',
    'app-config.local.yaml': 'agentWorkloads:\n  integrity:\n    key: hunter2',
  });
  const screen = connect(CONNECT);
  assert.doesNotMatch(read('.env.yarn'), /_KEY/);
  assert.match(read('app-config.local.yaml'), /key: hunter2/);
  assert.doesNotMatch(screen, /hunter2/);
  assert.match(screen, /\. \.\/\.env; yarn start/);
  assert.deepEqual(
    Object.keys(
      generateMissingKeys(
        () => false,
        parseVariables('AGENT_WORKLOADS_SIGNING_KEY=\nOTHER=1\n'),
      ),
    ),
    ['AGENT_WORKLOADS_INTEGRITY_KEY', 'AGENT_WORKLOADS_SIGNING_KEY'],
  );
});

test("writes a folder for Red Hat Developer Hub with its guide's command", () => {
  const [, target, flags] = /installer-\S+\.tgz (\S+) (--config-only.*)/.exec(
    fs.readFileSync(inRoot('docs/how-to/other-ways-to-install.md'), 'utf8'),
  );
  connect(flags, target);
  assert.deepEqual(fs.readdirSync(join(folder, target)).sort(), [
    '.env.yarn',
    '.gitignore',
    'app-config.yaml',
  ]);
});

const RELEASE_0_7 = '964efdf1';
const needsHistory = { skip: Boolean(whyMissing(RELEASE_0_7)) };

/** Installs some real manifests of 0.7.0 for a user, and then offers today's, of which one has changed and one is new. */
function installRelease(user = 'agents-backend') {
  const files = [
    'namespace',
    'portal',
    'portal-connected',
    'portal-read-only',
    'admission-approvals',
  ];
  const offer = texts =>
    changeCluster(({ manifests }) => {
      manifests['connected-only'] = [
        MANIFESTS[0],
        MANIFESTS.at(-1),
        ...texts.flatMap(parseObjects),
      ];
    });
  offer(
    files.map(file =>
      execFileSync(
        'git',
        ['show', `${RELEASE_0_7}:install/base/${file}.yaml`],
        { cwd: inRoot(), encoding: 'utf8' },
      ),
    ),
  );
  connect(CONNECT);
  changeCluster(cluster => {
    cluster.applied = [];
    cluster.objects = JSON.parse(
      JSON.stringify(cluster.objects)
        .replaceAll(
          JSON.stringify(ACCOUNT),
          JSON.stringify({ kind: 'User', name: user }),
        )
        .replaceAll(`system:serviceaccount:${SYSTEM}:${PORTAL}`, user),
    );
    delete cluster.objects[`secret/${SYSTEM}/${PORTAL}-token`];
    // As the API server fills it in.
    cluster.objects[`namespace/${SYSTEM}`].spec = {
      finalizers: ['kubernetes'],
    };
  });
  offer(
    [...files, 'argo-pods'].map(file =>
      fs.readFileSync(inRoot(`install/base/${file}.yaml`), 'utf8'),
    ),
  );
}

test(
  'upgrades the installed variant, and keeps its identity and its revoked token',
  needsHistory,
  () => {
    installRelease();
    const before = snapshot();
    assert.match(
      run('--context prod').screen,
      /add ClusterRole agent-workloads-argo-pods[^]*update ClusterRole agent-workloads-portal-connected/,
    );
    assert.deepEqual(snapshot(), before);

    connect('');
    const { applied, objects } = readCluster();
    assert.ok(applied.includes('clusterrole/agent-workloads-argo-pods'));
    assert.match(
      JSON.stringify(objects[`clusterrole/${PORTAL}-connected`]),
      /cronworkflows\/finalizers/,
    );
    assert.doesNotMatch(
      JSON.stringify(objects),
      /"ServiceAccount","name"|system:serviceaccount:|Secret"/,
    );
    assert.match(connect(CONNECT), /no longer accepts[^]*changed nothing/);
  },
);

const OWNER = 'agent-workloads.io/owner';

/** Adds the approvals namespace to an installed release. `change` edits copies of its objects. */
function installApprovals(change) {
  installRelease();
  const shipped = parseObjects(
    fs.readFileSync(
      inRoot('install/approvals/namespace/environment.yaml'),
      'utf8',
    ),
  ).slice(0, 2);
  const live = structuredClone(shipped);
  change(live, shipped);
  const [namespace, settings] = live.map(({ metadata }) => metadata.name);
  changeCluster(({ manifests, objects }) => {
    objects[`namespace/${namespace}`] = live[0];
    objects[`configmap/${settings}`] = live[1];
    objects[`rolebinding/${namespace}/${PORTAL}`] = {
      kind: 'RoleBinding',
      metadata: { name: PORTAL, namespace },
    };
    manifests['approvals-only'] = [
      ...manifests['connected-only'].filter(
        ({ metadata }) => !metadata.name.includes('argo-'),
      ),
      ...shipped,
    ];
  });
}

test('an upgrade keeps edited labels and annotations', needsHistory, () => {
  installApprovals(([namespace, settings], [, shipped]) => {
    delete namespace.metadata.labels['agent-workloads.io/environment'];
    settings.metadata.annotations[OWNER] = 'group:default/sre';
    shipped.metadata.annotations.new = 'yes';
  });
  assert.match(connect(''), /edit of \S+owner of ConfigMap/);
  const { objects, applied } = readCluster();
  const { annotations } =
    objects['configmap/agent-workloads-environment'].metadata;
  assert.equal(annotations[OWNER], 'group:default/sre');
  assert.equal(annotations.new, 'yes');
  assert.ok(!applied.includes('namespace/agent-workloads-approvals'));
  assert.match(connect(''), /changed nothing/);
});

for (const [source, owner, result] of [
  ['a release', 'group:default/platform', /update ClusterRole/],
  ['an overlay', 'group:default/sre', /has \S+owner from an overlay/],
])
  test(
    `recognizes an annotation from ${source} that is no longer shipped`,
    needsHistory,
    () => {
      installApprovals(([, { metadata }], [, shipped]) => {
        delete shipped.metadata.annotations[OWNER];
        metadata.annotations[OWNER] = owner;
        const fields = { 'f:annotations': { [`f:${OWNER}`]: {} } };
        metadata.managedFields = [
          { manager: 'kubectl', fieldsV1: { 'f:metadata': fields } },
        ];
      });
      assert.match(connect(''), result);
    },
  );

test('warns before an older installer downgrades the packages', () => {
  assert.doesNotMatch(connect(CONNECT), /downgrades/);
  const file = 'packages/backend/package.json';
  assert.doesNotMatch(run(CONNECT).screen, /downgrades/);
  write({ [file]: read(file).replace(/\^[\d.]+/, '^10.0.0') });
  assert.match(run(CONNECT).screen, /downgrades the packages from 10\.0\.0/);
});

for (const [name, change, reason] of [
  [
    'an overlay added a rule',
    role => role.rules.push({ verbs: ['get'] }),
    /is in no version.*\nIf the cluster's manifests are newer/,
  ],
  [
    'an overlay added a label',
    ({ metadata }) => {
      metadata.labels = { ...metadata.labels, team: 'platform' };
      metadata.managedFields = [
        {
          manager: 'kubectl',
          fieldsV1: { 'f:metadata': { 'f:labels': { 'f:team': {} } } },
        },
      ];
    },
    /has team from an overlay/,
  ],
  [
    'an overlay left out an object',
    (_, { objects }) =>
      delete objects[
        'validatingadmissionpolicybinding/agent-workloads-approvals'
      ],
    /agent-workloads-approvals was deleted, or left out/,
  ],
  [
    'Argo CD manages them',
    ({ metadata }) => {
      metadata.managedFields = [
        { manager: 'argocd-controller', fieldsV1: { 'f:rules': {} } },
      ];
    },
    /another tool \(argocd-controller\)/,
  ],
  [
    'it may not apply them',
    (_, cluster) => Object.assign(cluster, { forbidden: 'ClusterRole' }),
    /Forbidden/,
  ],
])
  test(`prints the command for the manifests if ${name}`, needsHistory, () => {
    installRelease();
    changeCluster(cluster =>
      change(cluster.objects[`clusterrole/${PORTAL}`], cluster),
    );
    const screen = connect(CONNECT);
    assert.match(screen, reason);
    assert.match(
      screen,
      /--print install\/connected-only \| kubectl apply --server-side --context prod -f -/,
    );
    assert.deepEqual(readCluster().applied, []);
  });

const POD = { kind: 'ServiceAccount', name: 'portal', namespace: 'backstage' };
const AS_POD = '--service-account backstage/portal';
const PRODUCTION = 'app-config.production.yaml';
const readClusters = file => parse(read(file)).agentWorkloads.clusters;
const listObjectsWith = pattern =>
  Object.entries(readCluster().objects)
    .filter(([, one]) => pattern.test(JSON.stringify(one)))
    .map(([id]) => id);
const SHIPPED =
  /"ServiceAccount","name":"agent-workloads-portal"|system:agent-workloads-portal/;
const addBinding = (namespace, role, metadata) =>
  changeCluster(({ objects }) => {
    objects[`rolebinding/${namespace}/${role}`] = {
      kind: 'RoleBinding',
      metadata: { name: role, namespace, ...metadata },
      roleRef: { name: role },
      subjects: [ACCOUNT],
    };
  });

test('--service-account installs without a token, and still tells its cluster from others', () => {
  assert.match(connect(`${CONNECT} ${AS_POD}`), /doesn't exist yet/);
  assert.deepEqual(readSection().clusters, [
    { name: 'production', inCluster: true },
  ]);
  assert.doesNotMatch(read('.env.yarn'), /TOKEN/);
  assert.deepEqual(listObjectsWith(/"Secret"/), []);
  assert.deepEqual(listObjectsWith(SHIPPED), []);
  assert.match(connect(''), /\(context prod\)\n\nNothing to change/);
  assertRefused(
    `${CONNECT} ${AS_POD} --context staging --yes`,
    /pod runs in the cluster production/,
  );
  connect(`${CONNECT} --context staging`);
  assert.equal(readSection().clusters[1].name, 'staging');
});

test("--service-account moves every binding from the laptop's token, and changes only production's config", () => {
  changeCluster(({ manifests }) =>
    manifests['connected-only'].push(
      ...parseObjects(
        fs.readFileSync(
          inRoot('install/base/admission-approvals.yaml'),
          'utf8',
        ),
      ),
    ),
  );
  connect(`${CONNECT} --approvers leads --retry`);
  connect('--connect team-b --owner b');
  addBinding('agents', `${PORTAL}-environment`);
  addBinding('synced', `${PORTAL}-connected`, {
    annotations: { 'argocd.argoproj.io/tracking-id': 'a' },
  });
  addBinding('argo', 'our-own');
  write({
    [PRODUCTION]:
      'agentWorkloads:\n  provisioning:\n    sharedServices:\n      - cluster: production\n        values: { a: 1 }\n',
  });
  const laptop = ['app-config.yaml', '.env.yarn'].map(read);
  assertRefused(AS_POD, /Nothing was written or applied/);

  // A failure halfway must not lose track of who the backend was.
  changeCluster(cluster => Object.assign(cluster, { forbiddenIn: 'team-b' }));
  assert.equal(run(`${AS_POD} --yes`).status, 1);
  changeCluster(cluster => delete cluster.forbiddenIn);
  const screen = connect(AS_POD);
  assert.match(screen, /synced\/.* is managed by another tool/);
  assert.match(screen, /argo\/our-own .* a role of your own/);
  assert.doesNotMatch(screen, /lacks its role/);
  assert.deepEqual(listObjectsWith(SHIPPED), [
    `rolebinding/synced/${PORTAL}-connected`,
    'rolebinding/argo/our-own',
    `rolebinding/${SYSTEM}/agent-workloads-lease-reader`,
  ]);
  const user = 'system:serviceaccount:backstage:portal';
  assert.deepEqual(listObjectsWith(new RegExp(user)), [
    'validatingadmissionpolicy/agent-workloads-approvals',
    `rolebinding/agents/${PORTAL}-environment`,
  ]);
  assert.deepEqual(['app-config.yaml', '.env.yarn'].map(read), laptop);
  assert.deepEqual(parse(read(PRODUCTION)).agentWorkloads, {
    provisioning: {
      sharedServices: [
        { cluster: 'production', values: { a: 1, portalUser: user } },
      ],
    },
    clusters: [{ name: 'production', inCluster: true }],
  });
  assert.match(connect(AS_POD), /another tool[^]*changed nothing/);

  connect('--connect team-platform --owner c');
  assert.deepEqual(
    readCluster().objects[`rolebinding/team-platform/${PORTAL}-read-only`]
      .subjects,
    [POD],
  );
  connect(`${CONNECT} --context staging`);
  assert.deepEqual(readClusters(PRODUCTION), [
    { name: 'production', inCluster: true },
    readClusters('app-config.yaml')[1],
  ]);
});

test('--service-account changes nothing if it is malformed, or GitOps owns the manifests', () => {
  assertRefused(`${AS_POD} --yes`, /needs --connect/);
  connect(CONNECT);
  assertRefused('--service-account portal --yes', /backstage\/backstage/);
  assertRefused(`${AS_POD} --kubeconfig a --yes`, /other credentials/);
  changeCluster(({ objects }) => {
    objects[`clusterrolebinding/${PORTAL}`].metadata.labels = {
      'kustomize.toolkit.fluxcd.io/name': 'a',
    };
  });
  assertRefused(
    `${AS_POD} --yes`,
    /Name system:serviceaccount:backstage:portal in your overlay/,
  );
});

test('a rerun renews a token that was replaced, and names what it must not give back', () => {
  connect(CONNECT);
  connect('--connect team-b --owner b');
  const secret = `secret/${SYSTEM}/${PORTAL}-token`;
  changeCluster(cluster => {
    const { objects } = cluster;
    cluster.applied = [];
    objects[secret].data.token = btoa('the-next-token');
    delete objects['namespace/team-b'];
    for (const team of ['team-a', 'team-b'])
      delete objects[`rolebinding/${team}/${PORTAL}-read-only`];
  });
  const screen = connect('');
  assert.match(screen, /lacks its role in team-a.* --connect team-a/);
  assert.match(screen, /team-b doesn't exist/);
  assert.doesNotMatch(screen, /the-next-token/);
  assert.match(read('.env.yarn'), /_TOKEN=the-next-token$/m);
  assert.deepEqual(readCluster().applied, []);

  changeCluster(({ objects }) => delete objects[secret]);
  assert.match(
    connect('--connect team-a'),
    /no longer accepts AGENT_WORKLOADS_TOKEN.*token\.yaml/,
  );
  assert.deepEqual(readCluster().applied, [
    `rolebinding/team-a/${PORTAL}-read-only`,
  ]);
});

test('a connection gets the optional modules only on request, and keeps them', () => {
  const file = 'packages/backend/package.json';
  const dependencies = Object.fromEntries(
    ['catalog', 'search'].map(name => [
      `@backstage/plugin-${name}-backend`,
      '1',
    ]),
  );
  write({ [file]: JSON.stringify({ dependencies }) });
  connect(CONNECT);
  assert.doesNotMatch(read(file), /backend-module/);
  assertRefused('--modules scaffolder --yes', /needs @backstage/);
  assertRefused('--modules all --yes', /catalog, scaffolder, search/);
  connect('--modules search');
  connect(CONNECT);
  for (const text of [file, 'packages/backend/src/index.ts'].map(read))
    assert.deepEqual(text.match(/\w+(?=-backend-module)/g), ['search']);
});

test("upgrades no cluster that the config doesn't have", () => {
  connect(CONNECT);
  changeCluster(cluster => Object.assign(cluster, { current: 'staging' }));
  assert.match(connect(''), /roles weren't checked.*staging/);
  assertRefused(
    '--context staging --yes',
    /add this one with --context and --connect/,
  );

  // As for a colleague without the secrets, whose current context has another team's installation.
  write({
    '.env.yarn': '',
    '../cluster.json.staging': read('../cluster.json'),
  });
  assertRefused(`${AS_POD} --yes`, /Name the right one with --context/);
  assert.match(connect(''), /roles weren't checked.*staging/);
  assert.match(connect('--context prod'), /Check that this is the cluster/);
});

const OWN = `auth: &shared { a: 1 }

# Our settings
agentWorkloads:
  clusters:
    - { name: test, kubeconfig: test.kubeconfig }
    - { name: prod, kubeconfig: 'prod.kubeconfig' } # the real one
  integrity: { keyFile: /etc/key }
  signing: *shared
  connectedNamespaces:
    # Ask Ada first
    - namespace: team-a
      cluster: prod
      owner: group:default/a # for now
      approvers: [group:default/a]
      templates:
        - deploy
#  old: true

# The catalog
catalog: {}
`;

function editConfig(files, flags) {
  write(files);
  const app = new AppFolder(folder);
  const kubectl = { context: 'prod', server: 'https://prod.example' };
  planConfig(app, parseRequest(flags), kubectl);
  const changed = app.listChanges().map(([file]) => file);
  app.save({});
  return Object.fromEntries(changed.map(file => [file, read(file)]));
}

for (const [name, restyle] of Object.entries({
  'as Prettier writes it': text => text,
  'from Windows': text => `\uFEFF${text.replaceAll('\n', '\r\n')}`,
  'with lists that are not indented': text =>
    text.replace(/^ {2}(?= {2})/gm, '').replace(/^ {2}(?= {4})/gm, ''),
}))
  test(`changes only its own lines in a config ${name}`, () => {
    const file = 'app-config.production.yaml';
    const edit = flags => editConfig({ [file]: restyle(OWN) }, flags);
    assert.deepEqual(edit({ connect: 'team-b', owner: 'b' }), {
      [file]: restyle(
        OWN.replace(
          '- deploy\n',
          '$&    - namespace: team-b\n      cluster: prod\n      owner: group:default/b\n      readOnly: true\n',
        ),
      ),
    });
    assert.deepEqual(
      edit({ connect: 'team-a', owner: 'b', template: ['deploy', 'test:*'] }),
      {
        [file]: restyle(
          OWN.replace('default/a #', 'default/b #').replace(
            '- deploy\n',
            "$&        - name: test\n          parameters: '*'\n",
          ),
        ),
      },
    );
  });

test('fills empty sections, and keeps their comments', () => {
  const changes = editConfig(
    {
      'app-config.yaml': `${CONFIG}agentWorkloads:\n  connectedNamespaces: [] # none yet\n`,
      'app-config.local.yaml': 'backend:\n  # listen: 7008\n',
    },
    { connect: 'team-a', owner: 'a' },
  );
  assert.match(changes['app-config.yaml'], /namespace: team-a[^]*# none yet/);
  assert.match(changes['app-config.local.yaml'], /directory[^]*# listen: 7008/);
});

test('connects fifty namespaces, and repeats each without a change', () => {
  const file = 'app-config.yaml';
  const teams = Array.from({ length: 50 }, (_, index) => `team-${index}`);
  const edit = (text, team) =>
    editConfig({ [file]: text }, { connect: team, owner: team })[file] ?? text;
  const connected = teams.reduce(edit, CONFIG);
  assert.deepEqual(
    parse(connected).agentWorkloads.connectedNamespaces,
    teams.map(team => ({
      namespace: team,
      owner: `group:default/${team}`,
      readOnly: true,
    })),
  );
  const shared = connected.replace('readOnly: true', 'readOnly: &shared true');
  assert.equal(teams.reduce(edit, shared), shared);
});

test("says that the backend won't use the context's proxy", () => {
  changeCluster(cluster => {
    cluster.settings = { 'proxy-url': 'http://proxy.example' };
  });
  assert.match(connect(CONNECT), /won't use the context's proxy-url/);
});

for (const [name, config, message] of [
  ['an included file', '$include: base.yaml\n', /from somewhere else/],
  [
    'an entry whose templates another shares',
    'agentWorkloads:\n  connectedNamespaces:\n    - { namespace: team-a, templates: &all [deploy] }\n    - { namespace: team-b, templates: *all }\n',
    /anchor or alias/,
  ],
  [
    'an entry whose readOnly is a variable',
    'agentWorkloads:\n  connectedNamespaces:\n    - namespace: team-a\n      readOnly: ${READ_ONLY}\n',
    /neither true nor false/,
  ],
])
  test(`leaves ${name} to be changed by hand`, () => {
    write({ 'app-config.yaml': config });
    assertRefused(`${CONNECT} --approvers a --template drop --yes`, message);
  });

test('--launchers sets who may launch the templates of its command', () => {
  connect(
    `${CONNECT} --approvers leads --template report:env --template backup`,
  );
  const flags = '--connect team-a --template report --template deploy';
  assert.match(
    connect(`${flags} --launchers sales,user:Ada`),
    /add '\{owner\}' to --launchers/,
  );
  const launchers = ['group:default/sales', 'user:default/ada'];
  const readTemplates = () => readSection().connectedNamespaces[0].templates;
  assert.deepEqual(readTemplates(), [
    { name: 'report', parameters: ['env'], launchers },
    { name: 'backup' },
    { name: 'deploy', launchers },
  ]);
  assert.match(connect(flags), /Nothing to change/);

  write({
    'app-config.yaml': read('app-config.yaml').replace(
      'name: backup',
      'backup',
    ),
  });
  assert.doesNotMatch(
    connect('--connect team-a --template report --launchers {owner},sales'),
    /to --launchers/,
  );
  connect('--connect team-a --template backup --launchers *');
  assert.deepEqual(readTemplates(), [
    {
      name: 'report',
      parameters: ['env'],
      launchers: ['{owner}', launchers[0]],
    },
    { name: 'backup', launchers: ['*'] },
    { name: 'deploy', launchers },
  ]);
});

test('refuses launchers that would have no effect, and malformed lists', () => {
  for (const [flags, message] of [
    ['--launchers sales', /--launchers needs --connect/],
    [`${CONNECT} --approvers a --launchers sales`, /Add --template NAME/],
    [`${CONNECT} --template report --launchers sales`, /Add --approvers/],
    [
      `${CONNECT} --approvers a --template report --launchers=`,
      /--launchers must be a group or user/,
    ],
    [`${CONNECT} --administrators {owner}`, /--administrators must be a group/],
    [`${CONNECT} --administrators=`, /--administrators must be a group/],
    [`${CONNECT} --administrators ${GUEST}`, /also applies in production/],
  ])
    assertRefused(`${flags} --yes`, message);
});

const LEADS = ['group:default/leads'];
const readRules = () => readSection().connectedNamespaces[0].approvalRules;
const editMain = (...change) =>
  write({ 'app-config.yaml': read('app-config.yaml').replace(...change) });

test("the guide's commands hold every launch of its template", () => {
  const guide = fs.readFileSync(inRoot('docs/how-to/install.md'), 'utf8');
  for (const [, flags] of guide
    .replace(/ \\\r?\n +/g, ' ')
    .matchAll(/installer-\S+\.tgz \. (--connect.*)/g))
    connect(flags);
  assert.deepEqual(readRules(), [
    {
      name: 'start-gate',
      beforeStart: true,
      match: { template: ['sales-report'] },
      approvers: ['group:default/guests'],
    },
  ]);
});

test('--start-gate adds its templates to one rule, which follows --approvers', () => {
  connect(`${CONNECT} --approvers leads --template free`);
  connect('--connect team-a --template report --start-gate');
  const flags = '--connect team-a --template deploy-* --start-gate';
  connect(flags);
  assert.match(connect(flags), /Nothing to change/);
  const rule = {
    name: 'start-gate',
    beforeStart: true,
    match: { template: ['report', 'deploy-*'] },
  };
  assert.deepEqual(readRules(), [{ ...rule, approvers: LEADS }]);
  connect('--connect team-a --approvers sre');
  assert.deepEqual(readRules(), [
    { ...rule, approvers: ['group:default/sre'] },
  ]);

  editMain(/(?<= {10}approvers: ).*/, '[user:default/ada]');
  connect('--connect team-a --approvers leads');
  assert.deepEqual(readRules(), [{ ...rule, approvers: ['user:default/ada'] }]);
});

test("refuses a start gate that wouldn't hold, or that the backend would refuse", () => {
  const gate = '--template report --start-gate --yes';
  assertRefused('--start-gate', /--start-gate needs --connect/);
  assertRefused(`${CONNECT} --approvers a --start-gate`, /Add --template/);
  assertRefused(`${CONNECT} ${gate}`, /Add --approvers/);
  assertRefused(`${CONNECT} --approvers a,b,c,d,e,f,g ${gate}`, /1 to 6/);
  connect(`${CONNECT} --approvers a --template deploy --start-gate`);
  editMain(/^( +)template: .*\n/m, '$&$1parameters: { env: production }\n');
  assertRefused(`${CONNECT} ${gate}`, /wouldn't hold every launch/);
  editMain(/approvalRules:/, rules =>
    Array.from({ length: 15 }, (_, index) => `- name: rule-${index}`).reduce(
      (text, rule) => `${text}\n        ${rule}`,
      rules,
    ),
  );
  editMain('name: start-gate', 'name: production');
  assertRefused(`${CONNECT} ${gate}`, /already has 16 approval rules/);
});

const readOptionalSettings = (file = 'app-config.yaml') =>
  Object.fromEntries(
    Object.entries(parse(read(file)).agentWorkloads).filter(([key]) =>
      ['cleanup', 'approvalFloor', 'defaults'].includes(key),
    ),
  );
const FOR_AGENTS = {
  cleanup: { after: { days: 30 } },
  approvalFloor: { threshold: '0.95', opaPolicy: 'strict' },
  defaults: { approvers: LEADS, gateSeconds: 259200 },
};

test('adds each setting when it starts to apply', () => {
  connect(CONNECT);
  connect('--administrators platform');
  assert.deepEqual(readOptionalSettings(), {});
  connect('--connect team-a --approvers a');
  assert.deepEqual(readOptionalSettings(), { cleanup: FOR_AGENTS.cleanup });
  assertRefused('--approvers leads', /Nothing was written/);
  connect('--approvers leads');
  assert.deepEqual(readOptionalSettings(), FOR_AGENTS);
  assert.match(connect('--approvers leads'), /Nothing to change/);
});

test('a new installation for agents has the same settings, and keeps them for a connection', () => {
  connect('--approvers leads --administrators platform --kubeconfig a');
  assert.deepEqual(readOptionalSettings(), FOR_AGENTS);
  connect(`${CONNECT} --approvers a`);
  assert.deepEqual(readOptionalSettings(), FOR_AGENTS);
});

for (const [name, added] of Object.entries({
  requests: 'approvals: { namespace: requests }',
  agents: 'provisioning: { sharedServices: [{ values: { agentImage: a } }] }',
}))
  test(`gives a floor to ${name} that were added by hand, unless the config has one`, () => {
    connect(CONNECT);
    editMain(/$/, `  ${added}\n`);
    const config = read('app-config.yaml');
    write({ [LOCAL]: 'agentWorkloads:\n  approvalFloor: { mode: Manual }\n' });
    connect('');
    assert.deepEqual(readOptionalSettings(), {
      approvalFloor: FOR_AGENTS.approvalFloor,
      defaults: { gateSeconds: 259200 },
    });
    write({ 'app-config.yaml': `${config}  approvalFloor: {}\n` });
    assert.match(connect(''), /Nothing to change/);
  });

test('--approvers without --connect changes no value but the default approvers', () => {
  connect(CONNECT);
  editMain(/$/, "  approvalFloor: { threshold: '0.99' }\n  defaults:\n");
  write({
    [PRODUCTION]:
      'agentWorkloads:\n  cleanup: {}\n  defaults: { approvers: [a], gateSeconds: 60 }\n',
  });
  connect('--approvers leads');
  assert.deepEqual(readOptionalSettings(), {
    approvalFloor: { threshold: '0.99', opaPolicy: 'strict' },
    defaults: { approvers: LEADS },
  });
  assert.deepEqual(readOptionalSettings(PRODUCTION), {
    cleanup: {},
    defaults: { approvers: LEADS, gateSeconds: 60 },
  });
  editMain('defaults:', 'defaults: &shared');
  assertRefused('--approvers sre --yes', /defaults has a YAML anchor/);
});

const WITH_GUEST = `${CONFIG}auth:\n  providers:\n    guest: {}\n`;
const [PLATFORM, SRE] = ['group:default/platform', 'group:default/sre'];
/** The lists of the files that have one. */
const readAdministrators = () =>
  Object.fromEntries(
    new AppFolder(folder).configFiles
      .map(file => [file, parse(read(file))?.agentWorkloads?.administrators])
      .filter(([, list]) => list),
  );

test('makes the plain guest an administrator, only in a file that Git and images leave out', () => {
  write({ 'app-config.yaml': WITH_GUEST, '.dockerignore': '.git\n' });
  assert.match(connect(CONNECT), /makes the guest an administrator/);
  assert.deepEqual(readAdministrators(), { [LOCAL]: [GUEST] });
  for (const file of ['.gitignore', '.dockerignore'])
    assert.match(read(file), /^\*\.local\.yaml$/m);
  const installed = snapshot();
  for (const flags of [CONNECT, ''])
    assert.match(connect(flags), /Nothing to change/);

  // As 0.8.0 left it.
  write({ [LOCAL]: CONFIG_BLOCKS.backend });
  connect('');
  assert.deepEqual(snapshot(), installed);

  connect(AS_POD);
  assert.deepEqual(readAdministrators(), { [LOCAL]: [GUEST] });
});

test('--administrators adds to the list of every file, and the local one hides nobody', () => {
  write({ 'app-config.yaml': WITH_GUEST });
  connect(`${CONNECT} --administrators platform`);
  assert.deepEqual(readAdministrators(), {
    'app-config.yaml': [PLATFORM],
    [LOCAL]: [PLATFORM, GUEST],
  });

  write({
    'app-config.yaml': read('app-config.yaml').replace(
      `[${PLATFORM}]`,
      `[${PLATFORM}, audit-script] # ask Ada`,
    ),
    [PRODUCTION]:
      'agentWorkloads:\n  administrators:\n    - Group:default/Platform\n',
  });
  connect('--administrators sre,platform');
  assert.deepEqual(readAdministrators(), {
    'app-config.yaml': [PLATFORM, 'audit-script', SRE],
    [LOCAL]: [PLATFORM, GUEST, SRE, 'audit-script'],
    [PRODUCTION]: ['Group:default/Platform', SRE],
  });
  assert.match(read('app-config.yaml'), /# ask Ada/);
  for (const flags of [CONNECT, '--administrators sre'])
    assert.match(connect(flags), /Nothing to change/);
});

for (const [name, files] of Object.entries({
  'has no guest': {},
  'turns its guest off locally': {
    'app-config.yaml': WITH_GUEST,
    [LOCAL]: 'auth: { providers: { guest: null } }\n',
  },
  'signs its guest in as a user of the catalog': {
    'app-config.yaml': WITH_GUEST,
    [LOCAL]:
      'auth: { providers: { guest: { userEntityRef: user:default/ada } } }\n',
  },
}))
  test(`adds no local administrator to an app that ${name}`, () => {
    write(files);
    connect(`${CONNECT} --administrators *`);
    assert.deepEqual(readAdministrators(), { 'app-config.yaml': ['*'] });
  });

test('keeps the guest out of a local config that Git tracks', t => {
  if (!fs.existsSync(join(temporary, 'bin/git'))) {
    t.skip('It needs Git');
    return;
  }
  write({ 'app-config.yaml': WITH_GUEST, [LOCAL]: '# Shared\n' });
  for (const args of [['init'], ['add', LOCAL]])
    execFileSync('git', args, { cwd: folder, stdio: 'ignore' });
  assert.match(connect(CONNECT), /Git tracks app-config\.local\.yaml/);
  assert.deepEqual(readAdministrators(), {});
});

test('needs administrators for agents and for a provisioner, and the guest is not enough', () => {
  write({ 'app-config.yaml': WITH_GUEST });
  for (const flags of ['', '--yes'])
    assertRefused(flags, /environments.* Add --administrators GROUP/);

  connect(CONNECT);
  write({
    'app-config.yaml': read('app-config.yaml').replace(
      '- name: production\n',
      '$&      provisioner: { tokenFile: /token }\n',
    ),
  });
  for (const flags of ['', '--yes', `${CONNECT} --retry --approvers a --yes`])
    assertRefused(
      flags,
      /app-config\.yaml has a provisioner.* Add --administrators GROUP/,
    );
  connect('--administrators platform');
  assert.deepEqual(readAdministrators(), {
    'app-config.yaml': [PLATFORM],
    [LOCAL]: [GUEST, PLATFORM],
  });
  assert.match(connect(''), /Nothing to change/);
});

test("neither hides nor changes administrators that it can't edit", () => {
  write({ 'app-config.yaml': WITH_GUEST });
  connect(CONNECT);
  const config = read('app-config.yaml');
  write({
    [LOCAL]: CONFIG_BLOCKS.backend,
    'app-config.yaml': `${config}  administrators: { $include: people.yaml }\n`,
  });
  assert.match(connect(''), /administrators weren't checked/);
  assert.equal(read(LOCAL), CONFIG_BLOCKS.backend);
  assertRefused('--administrators sre --yes', /from somewhere else/);

  write({
    'app-config.yaml': `${config}  administrators: &leads [${PLATFORM}]\n`,
  });
  assertRefused('--administrators sre --yes', /anchor or alias/);
});

test('refuses a template or a parameter that the namespace lacks, and suggests the nearest', () => {
  const flags = `${CONNECT} --approvers leads --yes --template`;
  assertRefused(
    `${flags} sales-reprot:env`,
    /no WorkflowTemplate sales-reprot\. Did you mean sales-report\?/,
  );
  assertRefused(
    `${flags} release:enviroment`,
    /no parameter enviroment\. Did you mean env\? Its spec.arguments has env, month/,
  );
  assertRefused(
    `${flags} nightly-*`,
    /no WorkflowTemplate nightly-\*\. Check its name/,
  );
  connect(`${flags} deploy-*:env,month`);
});

test('prints a manifest, and suggests the nearest for a wrong name', () => {
  const file = 'install/connected-retry.yaml';
  for (const path of [file, 'connected-retry.yaml'])
    assert.equal(
      run(`--print ${path}`).screen,
      fs.readFileSync(inRoot(file), 'utf8'),
    );
  assert.deepEqual(
    parseObjects(run('--print install/connected-only/').screen),
    MANIFESTS,
  );
  assertRefused(
    '--print connected-retri.yaml',
    /Did you mean install\/connected-retry\.yaml\?/,
  );
  assertRefused('--print ../package.json', /has no manifest/);
});

test('the guide quotes its help', () => {
  assert.ok(
    fs
      .readFileSync(inRoot('docs/how-to/add-to-backstage.md'), 'utf8')
      .includes(`\n${run('--help').screen}\`\`\``),
  );
});

test('has every manifest that a guide tells it to print', () => {
  const paths = fs
    .globSync(inRoot('{docs/**,.}/*.md'))
    .flatMap(
      page =>
        fs.readFileSync(page, 'utf8').match(/(?<=--print )[a-z][\w./-]+/g) ??
        [],
    );
  assert.ok(paths.length > 5);
  const offered = run('--print none').screen.split(/\s+/);
  assert.deepEqual(
    paths.filter(path => !offered.includes(path)),
    [],
  );
});
