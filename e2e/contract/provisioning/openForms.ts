import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ManifestOutcome } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parse } from 'yaml';
import {
  createApplyAction,
  createDeleteEnvironmentAction,
  createEnvironmentValuesAction,
} from '../../../plugins/scaffolder-backend-module-agent-workloads/src/actions';
import {
  renderEnvironment,
  stepInput,
  writeEnvironment,
} from '../../../scripts/lib/renderEnvironment';
import { inRoot } from '../../../scripts/lib/settings';
import {
  getEnvironment,
  createProvisioning,
  createRecords,
  PLATFORM_MANAGER,
  previewNetwork,
  systemClock,
  type ClusterConnection,
  type ClusterObjects,
} from '../engine/backend';
import { SILENT } from '../engine/connect';

type Portal = Parameters<typeof createApplyAction>[0];
type Context = Parameters<typeof getEnvironment>[0] &
  Parameters<typeof previewNetwork>[0];

/** What an administrator shares with all environments of a cluster. */
export interface SharedServices {
  values: Record<string, unknown>;
  secrets: Record<string, Record<string, string>>;
}

const cluster = 'test';
const PETRA = { fieldManager: PLATFORM_MANAGER, mayGovern: () => true };
const TEMPLATE = {
  entityRef: 'template:default/pipeline-environment',
  entity: parse(
    readFileSync(
      inRoot('templates/pipeline-environment/template.yaml'),
      'utf8',
    ),
  ),
};

async function run(
  action: { handler(context: never): Promise<void> },
  input: object,
  context: object = {},
): Promise<Record<string, unknown>> {
  const outputs: Record<string, unknown> = {};
  const whole = {
    input,
    templateInfo: TEMPLATE,
    logger: SILENT,
    getInitiatorCredentials: async () => ({}),
    checkpoint: ({ fn }: { fn: () => unknown }) => fn(),
    output: (name: string, value: unknown) => {
      outputs[name] = value;
    },
    ...context,
  };
  await action.handler(whole as never);
  return outputs;
}

/** The templates that make, change and remove an environment, with their actions and the backend behind them. */
export function openForms(options: {
  namespace: string;
  objects: ClusterObjects;
  store: ClusterConnection['store'];
  shared: SharedServices;
  /** What an earlier backend has recorded. */
  records?: ReturnType<typeof createRecords>;
}) {
  const {
    namespace,
    objects,
    store,
    shared,
    records = createRecords(),
  } = options;
  const config = {
    namespaces: [namespace],
    kinds: [],
    secrets: shared.secrets,
    sharedServices: [],
  };
  const { provisioner, remover, ...provisioning } = createProvisioning({
    ...records,
    objects,
    config,
    clock: systemClock,
    logger: SILENT,
    sharedValues: shared.values,
  });
  const all = { includes: () => true, findRefusal: () => undefined };
  const context = {
    sealer: records.sealer,
    logger: SILENT,
    auth: { getOwnServiceCredentials: async () => ({}) },
    settings: { approvalFloor: {}, defaultApprovers: ['group:default/risk'] },
    members: {
      expandToUsers: async (refs: string[]) =>
        new Map(refs.map(ref => [ref, new Set(['user:default/adam'])])),
    },
    trials: { get: async () => undefined },
    history: { listRunScopes: async () => [] },
    catalog: {
      getEntitiesByRefs: async ({ entityRefs }: { entityRefs: string[] }) => ({
        items: entityRefs.map(ref =>
          ref === TEMPLATE.entityRef ? TEMPLATE.entity : undefined,
        ),
      }),
    },
    clusters: new Map([[cluster, store]]),
    config: {
      artifacts: { stores: [] },
      provisioning: {
        ...config,
        sharedServices: [{ cluster, values: shared.values }],
      },
    },
    namespacePermissions: {
      assertAllowed: async () => {},
      authorize: async (_: unknown, asked: object) =>
        Object.fromEntries(Object.keys(asked).map(name => [name, all])),
    },
  } as unknown as Context;
  /** What the page of the environment shows. */
  const read = ({ platformValues }: { platformValues?: string[] } = {}) =>
    getEnvironment(
      context,
      { cluster, namespace },
      provisioning,
      platformValues,
    );
  /** The warnings of the backend's last answer. */
  let warnings: string[] = [];
  const portal = {
    auth: { getPluginRequestToken: async () => ({ token: '' }) },
    api: {
      getEnvironment: read,
      previewEnvironmentNetwork: (ref, { values }) =>
        previewNetwork(context, ref, JSON.parse(JSON.stringify(values))),
      planManifests: (_, request) => provisioner.plan(request, PETRA),
      async applyManifests(_, request) {
        const result = await provisioner.apply(request, PETRA);
        warnings = result.objects.flatMap(({ name, message }) =>
          message ? `${name}: ${message}` : [],
        );
        return result;
      },
      readManifestStatus: (_, keys) => provisioner.status(keys),
      deleteEnvironment: (_, { dryRun = false } = {}) =>
        remover.remove(namespace, { dryRun }),
    } satisfies Partial<Portal['api']>,
  } as unknown as Portal;

  /** Applies the folder that `write` makes. Returns what this changed in the cluster. */
  async function apply(
    write: (folder: string) => void,
    input: object = { cluster, path: 'environment', wait: false },
  ): Promise<string[]> {
    const workspacePath = mkdtempSync(join(tmpdir(), 'forms-'));
    try {
      write(join(workspacePath, 'environment'));
      const action = createApplyAction(portal);
      const outputs = await run(action, input, { workspacePath });
      return (outputs.objects as ManifestOutcome[])
        .filter(({ outcome }) => outcome !== 'unchanged')
        .map(({ kind, name, outcome }) => `${kind} ${name} ${outcome}`)
        .map(text => text.replace(/-[0-9a-f]{8} /, ' ')); // the digest of a Job
    } finally {
      rmSync(workspacePath, { recursive: true });
    }
  }

  /** Opens the form, changes some answers, and creates. */
  async function submit(changes: object, wait: boolean): Promise<string[]> {
    const present = await read(changes).catch(error => {
      if (error.name === 'NotFoundError') return undefined;
      throw error;
    });
    const { answers, basis = 'new' } = present?.form ?? {};
    const parameters = {
      cluster,
      namespace,
      ...answers,
      basis,
      delivery: 'apply',
      ...changes,
    };
    const known = new Map([[cluster, shared.values as never]]);
    const values = await run(
      createEnvironmentValuesAction({ ...portal, shared: known }),
      stepInput('values', { parameters }),
    );
    const steps = { values: { output: values } };
    const input = stepInput('apply', { parameters, steps });
    return apply(
      folder => writeEnvironment(renderEnvironment(values.values), folder),
      wait ? input : { ...input, wait },
    );
  }

  /** Returns the log of the task. */
  async function remove(isDryRun: boolean): Promise<string> {
    const log: string[] = [];
    const logger = { ...SILENT, info: (line: string) => log.push(line) };
    const action = createDeleteEnvironmentAction(portal);
    await run(action, { cluster, namespace }, { isDryRun, logger });
    return log.join('\n');
  }

  return { read, apply, submit, remove, getWarnings: () => warnings };
}
