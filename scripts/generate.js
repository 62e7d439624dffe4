'use strict';
/**
 * Generates the TypeScript types of the CRDs and openapi.yaml, the reference page of the config, the
 * schemas of the agent contract's files, the policy manifest for an environment's OPA, the examples in the policy
 * editor, the known config keys, and the backend's RBAC permissions.
 * With `--check` it writes nothing, and fails if the committed files differ.
 */
const { createHash } = require('node:crypto');
const fs = require('node:fs');
const { join } = require('node:path');
const {
  loadConfigSchema,
  mergeConfigSchemas,
} = require('@backstage/config-loader');
const { parse, parseAllDocuments } = require('yaml');
const {
  checkDescriptions,
  renderConfigPage,
} = require('./lib/referencePages');
const { inRoot } = require('./lib/settings');

const COMMON = 'plugins/agent-workloads-common';
const BACKEND = 'plugins/agent-workloads-backend';
const SKELETON = 'templates/pipeline-environment/skeleton';
const OPENAPI = `${BACKEND}/src/schema/openapi.yaml`;

/** Reads a file of the project. */
const read = (...path) => fs.readFileSync(inRoot(...path), 'utf8');
const HEADER = source =>
  `// Generated from ${source} by \`npm run generate\`. Do not edit.\n/* eslint-disable */\n`;
/** A module that exports one value. */
const constant = (source, name, value, end = ';') =>
  `${HEADER(source)}export const ${name} = ${JSON.stringify(
    value,
    null,
    2,
  )}${end}\n`;

/** Removes the Kubernetes extensions of a CRD that JSON Schema tools do not know. They do not change the types. */
function plainSchema(node) {
  if (Array.isArray(node)) return node.map(plainSchema);
  if (!node || typeof node !== 'object') return node;
  const out = {};
  for (const [key, value] of Object.entries(node)) {
    if (key.startsWith('x-kubernetes-')) continue;
    // With these limits, the tool would generate a tuple type for every length.
    if (key === 'maxItems' || key === 'minItems') continue;
    // The descriptions name the defaults, and TSDoc has no tag `@default`.
    if (key === 'default') continue;
    out[key] =
      key === 'properties'
        ? Object.fromEntries(
            Object.entries(value).map(([k, v]) => [k, plainSchema(v)]),
          )
        : plainSchema(value);
  }
  if (
    out.type === 'object' &&
    out.properties &&
    out.additionalProperties === undefined
  )
    out.additionalProperties = false;
  return out;
}

const CRDS = [
  ['AgentWorkload', 'agentworkloads.agent-workloads.io.yaml'],
  ['AgentWorkloadSchedule', 'agentworkloadschedules.agent-workloads.io.yaml'],
];

async function crdTypes() {
  const { compile } = await import('json-schema-to-typescript');
  const parts = [];
  for (const [kind, name] of CRDS) {
    const crd = parse(read(COMMON, 'crds', name));
    const { spec, status } =
      crd.spec.versions[0].schema.openAPIV3Schema.properties;
    for (const [title, schema] of [
      [`${kind}Spec`, spec],
      [`${kind}Status`, status],
    ]) {
      parts.push(
        await compile({ ...plainSchema(schema), title }, title, {
          bannerComment: '',
          format: false,
          declareExternallyReferenced: true,
        }),
      );
    }
  }
  return `${HEADER('crds/')}${parts
    .map(part => part.replace(/^export /gm, '/** @public */\nexport '))
    // Editors show only the last comment, so the tag joins the description.
    .map(part => part.replaceAll(' */\n/** @public */', ' * @public\n */'))
    .join('\n')}`;
}

async function apiTypes() {
  const { default: openapiTS, astToString } = await import(
    'openapi-typescript'
  );
  const ast = await openapiTS(parse(read(OPENAPI)), { alphabetize: false });
  return HEADER(OPENAPI) + astToString(ast);
}

/** Copies the portal's policy for an environment's OPA, because a template cannot read files outside its folder. */
function environmentPolicy() {
  const source = `${BACKEND}/policies/agent_workloads/gate.rego`;
  const rego = read(source);
  // The scaffolder would treat these characters as its own syntax.
  if (/[{][{%#]/.test(rego))
    throw new Error(`${source} holds "{{", "{%" or "{#"`);
  const indented = rego.trimEnd().replace(/^(?=.)/gm, '    ');
  return `# The platform policy, for the environment's OPA server. Generated from ${source} by \`npm run generate\`.
apiVersion: v1
kind: ConfigMap
metadata:
  name: agent-workloads-policy
  labels:
    app.kubernetes.io/part-of: agent-workloads
data:
  gate.rego: |
${indented}
`;
}

/** Changes with each file of a skeleton. */
function hashSkeleton(skeleton, generated = {}) {
  const hash = createHash('sha256');
  const files = fs
    .readdirSync(inRoot(skeleton), { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => join(entry.parentPath, entry.name).slice(inRoot().length + 1))
    .sort();
  for (const file of files)
    hash.update(`${file}\0${generated[file] ?? read(file)}\0`);
  return hash.digest('hex').slice(0, 8);
}

/** The shipped software templates, each with the hash of its skeleton as its version. */
function versionedTemplates(generated) {
  return Object.fromEntries(
    ['pipeline-environment', 'new-pipeline'].map(name => {
      const file = `templates/${name}/template.yaml`;
      const version = hashSkeleton(`templates/${name}/skeleton`, generated);
      return [
        file,
        read(file).replace(/(\/template-version: ).*/, `$1'${version}'`),
      ];
    }),
  );
}

function templateVersion(generated) {
  return `${HEADER(SKELETON)}/**
 * A hash of the template files from which a pipeline environment's manifests are rendered. It is the version of the
 * shipped software template, and of environments that are rendered from a values file.
 * @public
 */
export const TEMPLATE_VERSION = '${hashSkeleton(SKELETON, generated)}';
`;
}

/** The examples that people can start with in the policy editor. */
function policyExamples() {
  const folder = 'examples/policies';
  const examples = fs
    .readdirSync(inRoot(folder))
    .filter(name => name.endsWith('_test.rego'))
    .map(name => name.replace('_test.rego', ''))
    .map(name => ({
      name,
      text: read(folder, `${name}.rego`),
      tests: read(folder, `${name}_test.rego`),
    }));
  return constant(`${folder}/`, 'POLICY_EXAMPLES', examples, ' as const;');
}

/** The files that agents write. They can use more forms than the portal. */
const OF_AGENTS = ['proposal.json', 'result.json', 'usage.json'];

/** JSON Schemas for authors of agents. The portal checks the same files with the same source. */
async function fileSchemas() {
  const { z } = await import('zod');
  const { require: requireTypeScript } = require('tsx/cjs/api');
  const { AGENT_FILES } = requireTypeScript(
    inRoot(BACKEND, 'src/core/domain/contract/agentFiles.ts'),
    __filename,
  );
  return Object.fromEntries(
    Object.entries(AGENT_FILES).map(([name, schema]) => [
      `${COMMON}/schemas/${name}`,
      `${JSON.stringify(
        {
          title: name,
          ...z.toJSONSchema(schema, {
            io: OF_AGENTS.includes(name) ? 'input' : 'output',
          }),
        },
        null,
        2,
      )}\n`,
    ]),
  );
}

/** The JSON Schemas of the plugins' config.d.ts files. */
async function loadConfigSchemas() {
  const schema = await loadConfigSchema({
    dependencies: [],
    packagePaths: fs
      .readdirSync(inRoot('plugins'))
      .filter(plugin => fs.existsSync(inRoot('plugins', plugin, 'config.d.ts')))
      .map(plugin => inRoot('plugins', plugin, 'package.json')),
  });
  const { schemas } = schema.serialize();
  return (
    schemas
      .filter(({ packageName }) => packageName.includes('agent-workloads'))
      // The packages are read at the same time, so they come in any order.
      .sort((one, other) => (one.path < other.path ? -1 : 1))
      .map(({ value }) => value)
  );
}

/** The reference pages, by path. Throws if a field has no description. */
function referencePages(configSchemas) {
  for (const [, name] of CRDS)
    checkDescriptions(parse(read(COMMON, 'crds', name)));
  return {
    'docs/reference/configuration.md': renderConfigPage(
      mergeConfigSchemas(configSchemas),
    ),
  };
}

/** The keys under `agentWorkloads` as nested objects. An empty object stands for any value. */
function configKeys(configSchemas) {
  const keysOf = ({ properties, items, additionalProperties }) =>
    items
      ? keysOf(items)
      : Object.fromEntries(
          Object.entries((!additionalProperties && properties) || {}).map(
            ([key, value]) => [key, keysOf(value)],
          ),
        );
  // mergeConfigSchemas would lose which objects accept any key.
  const merge = (some, others) => {
    const merged = { ...some };
    for (const [key, value] of Object.entries(others)) {
      merged[key] = merge(merged[key] ?? {}, value);
    }
    return merged;
  };
  const keys = configSchemas
    .flatMap(({ properties }) => properties.agentWorkloads ?? [])
    .map(keysOf)
    .reduce(merge, {});
  return constant('config.d.ts', 'CONFIG_KEYS', keys);
}

/** The rights of the portal's account as single questions, from the roles in install/. */
function portalRights() {
  const rightsIn = (file, kind, name) => {
    const { rules } = parseAllDocuments(read('install/base', file))
      .map(document => document.toJS())
      .find(object => object.kind === kind && object.metadata.name === name);
    return rules.flatMap(
      ({ apiGroups, resources, resourceNames = [''], verbs }) =>
        apiGroups.flatMap(group =>
          resources.flatMap(of => {
            const [resource, subresource = ''] = of.split('/');
            return resourceNames.flatMap(named =>
              verbs.map(verb => ({
                verb,
                group,
                resource,
                subresource,
                name: named,
              })),
            );
          }),
        ),
    );
  };
  const rights = {
    cluster: rightsIn('portal.yaml', 'ClusterRole', 'agent-workloads-portal'),
    own: rightsIn('portal.yaml', 'Role', 'agent-workloads-portal'),
    environment: rightsIn(
      'portal-environment.yaml',
      'ClusterRole',
      'agent-workloads-portal-environment',
    ),
    connected: rightsIn(
      'portal-connected.yaml',
      'ClusterRole',
      'agent-workloads-portal-connected',
    ),
    readOnly: rightsIn(
      'portal-read-only.yaml',
      'ClusterRole',
      'agent-workloads-portal-read-only',
    ),
  };
  return constant('install/base/', 'PORTAL_RIGHTS', rights);
}

/** The parts of the CRDs' schemas that the backend compares with those of a cluster. */
function crdSchemas() {
  const outline = schema =>
    schema && {
      properties:
        schema.properties &&
        Object.fromEntries(
          Object.entries(schema.properties).map(([key, field]) => [
            key,
            outline(field),
          ]),
        ),
      items: outline(schema.items),
      additionalProperties: outline(schema.additionalProperties),
      enum: schema.enum,
      maxLength: schema.maxLength,
      maxItems: schema.maxItems,
      maxProperties: schema.maxProperties,
      maximum: schema.maximum,
    };
  const schemas = CRDS.map(([kind, name]) => {
    const crd = parse(read(COMMON, 'crds', name));
    const { spec, status } =
      crd.spec.versions[0].schema.openAPIV3Schema.properties;
    return [kind, outline({ properties: { spec, status } })];
  });
  return constant('crds/', 'CRD_SCHEMAS', Object.fromEntries(schemas));
}

async function main() {
  const check = process.argv.includes('--check');
  const policy = {
    [`${SKELETON}/services/{% if values.installOpa %}opa{% endif %}/policy.yaml`]:
      environmentPolicy(),
  };
  const configSchemas = await loadConfigSchemas();
  const outputs = {
    ...policy,
    ...versionedTemplates(policy),
    [`${COMMON}/src/environment/templateVersion.generated.ts`]:
      templateVersion(policy),
    [`${COMMON}/src/crd.generated.ts`]: await crdTypes(),
    [`${COMMON}/src/api/openapi.generated.ts`]: await apiTypes(),
    [`${BACKEND}/src/schema/openapi.generated.ts`]: constant(
      'openapi.yaml',
      'spec',
      parse(read(OPENAPI)),
      ' as const;',
    ),
    'plugins/agent-workloads/src/policies/policyExamples.generated.ts':
      policyExamples(),
    [`${BACKEND}/src/core/config/configKeys.generated.ts`]:
      configKeys(configSchemas),
    ...referencePages(configSchemas),
    [`${BACKEND}/src/core/kube/manifests/rights.generated.ts`]: portalRights(),
    [`${BACKEND}/src/core/kube/manifests/schemas.generated.ts`]: crdSchemas(),
    ...(await fileSchemas()),
  };
  const isStale = ([file, text]) =>
    !fs.existsSync(inRoot(file)) || read(file) !== text;
  for (const [file, text] of Object.entries(outputs).filter(isStale)) {
    if (check) {
      process.exitCode = 1;
      console.error(
        `${file} is not what its source makes; run \`npm run generate\``,
      );
    } else {
      fs.writeFileSync(inRoot(file), text);
      console.log(`wrote ${file}`);
    }
  }
}

main().catch(error => {
  console.error(error.message);
  process.exitCode = 1;
});
