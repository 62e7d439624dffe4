import { randomUUID } from 'node:crypto';
import { hostname } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import type { Config } from '@backstage/config';
import { InputError } from '@backstage/errors';
import { z } from 'zod';
import { checkFloor, type ApprovalFloor } from '../domain/pipeline/floor';
import {
  MAX_GATE_SECONDS,
  MIN_GATE_SECONDS,
} from '../domain/pipeline/gateSeconds';
import type { DomainSettings } from '../domain/workload/settings';
import { MIN_KEY_LENGTH } from './integrity/HmacSealer';
import { applyOAuthSettings, approvalsSchema } from './approvalsConfig';
import { artifactsSchema } from './artifactsConfig';
import { clusterSchema } from './clusterConfig';
import {
  CONFIG_ROOT_KEY,
  DNS_LABEL,
  file,
  flag,
  numberInRange,
  PLUGIN_SOURCES_KEY,
  text,
} from './configValues';
import { duration } from './duration';
import { policySchema } from './policyConfig';
import { provisioningSchema } from './provisioningConfig';
import { checkConnections } from './checkConnections';
import {
  connectionSchema,
  principalSchema,
  unknownRequesterSchema,
} from './connectionConfig';
import { listConnections, listPatterns } from './listConnections';

export type { ClusterConfig } from './clusterConfig';

const DAY_SECONDS = 24 * 60 * 60;

/** A key, or the file that has it. */
export type KeyConfig =
  { key: string } | { keyFile: string; generate: boolean };

const keySchema = <Key extends z.ZodType<string>>(key: Key) =>
  z
    .object(
      { key: key.optional(), keyFile: file.optional(), generate: flag },
      'must be an object with key or keyFile',
    )
    .refine(
      section => section.key !== undefined || section.keyFile !== undefined,
      'must have key, or keyFile with the path of a key',
    )
    .transform(({ key: value, keyFile = '', generate }): KeyConfig =>
      value === undefined ? { keyFile, generate } : { key: value },
    );

const integrityKey = text.min(
  MIN_KEY_LENGTH,
  `must have at least ${MIN_KEY_LENGTH} characters, e.g. from \`openssl rand -hex 32\``,
);

const sectionSchema = z
  .object({
    clusters: z
      .array(clusterSchema, 'must be a list of clusters')
      .min(1, 'must contain at least one cluster')
      .refine(
        clusters =>
          new Set(clusters.map(({ name }) => name)).size === clusters.length,
        'must have a different name for each cluster',
      ),
    /** Empty means all, unless `namespaceSelector` is set. */
    namespaces: z
      .array(text.regex(DNS_LABEL, 'must be the name of a namespace'))
      .default([]),
    /** The API server checks the rest. */
    namespaceSelector: text
      .regex(
        /^[-\w./=!,() ]+$/,
        'must be a label selector, e.g. agent-workloads.io/environment=true',
      )
      .optional(),
    administrators: z
      .array(principalSchema, 'must be a list of users, groups and services')
      .default([]),
    connectedNamespaces: z.array(connectionSchema).default([]),
    instance: text.regex(DNS_LABEL, 'must be a DNS label').default('default'),
    clusterTemplates: flag,
    defaults: z
      .object({
        approvers: z.array(text).default([]),
        gateSeconds: numberInRange(
          MIN_GATE_SECONDS,
          MAX_GATE_SECONDS,
        ).optional(),
        ttlSecondsAfterCompletion: numberInRange(
          0,
          365 * DAY_SECONDS,
        ).optional(),
      })
      .prefault({}),
    approvalFloor: z
      .custom<ApprovalFloor>()
      .superRefine((floor, { addIssue }) => {
        for (const { key, message } of checkFloor(floor))
          addIssue({ code: 'custom', path: key ? [key] : [], message });
      })
      .default({}),
    unknownRequester: unknownRequesterSchema.default('twoApprovers'),
    integrity: z
      .intersection(
        keySchema(integrityKey),
        z.object({
          retiredKeys: z
            .array(
              keySchema(integrityKey),
              'must be a list of entries with key or keyFile',
            )
            .optional(),
        }),
      )
      .prefault({}),
    signing: z
      .preprocess(
        // Backstage leaves an empty section if the variable for the key is not set.
        section => (isDeepStrictEqual(section, {}) ? undefined : section),
        z
          .intersection(
            keySchema(text),
            z.object({ retiredKeys: z.array(text).default([]) }),
          )
          .optional(),
      )
      .optional(),
    approvals: approvalsSchema.prefault({}),
    policy: policySchema.prefault({}),
    provisioning: provisioningSchema.prefault({}),
    artifacts: artifactsSchema.prefault({}),
    cleanup: z.object({ after: duration.optional() }).prefault({}),
    history: z
      .object({
        retention: z
          .object({ days: numberInRange(1, 36_500).optional() })
          .prefault({}),
      })
      .prefault({}),
    reconciler: z
      .object({
        concurrency: numberInRange(1, 64).default(4),
        leaderElection: flag.unwrap().default(true),
        // The same for all installations, so that those in one cluster detect each other.
        leaseNamespace: text.default('agent-workloads-system'),
        longestHoldSeconds: numberInRange(60, 90 * DAY_SECONDS).default(
          7 * DAY_SECONDS,
        ),
      })
      .prefault({}),
  })
  .refine(
    ({ namespaces, namespaceSelector }) =>
      namespaceSelector === undefined || namespaces.length === 0,
    {
      path: ['namespaceSelector'],
      message: "can't be set together with namespaces. Remove one of them",
    },
  )
  .superRefine(checkConnections)
  .superRefine(({ defaults, reconciler }, { addIssue }) => {
    // A run ends after `longestHoldSeconds` at gates, so no gate can wait longer.
    const maxSeconds = Math.min(
      MAX_GATE_SECONDS,
      reconciler.longestHoldSeconds,
    );
    if ((defaults.gateSeconds ?? 0) > maxSeconds)
      addIssue({
        code: 'custom',
        path: ['defaults', 'gateSeconds'],
        message: `must be a number from ${MIN_GATE_SECONDS} to ${maxSeconds}`,
      });
  });

/** Reads and checks the whole section. Throws with the path of each wrong value and what is expected. */
export function readConfig(root: Config) {
  const { success, data, error } = sectionSchema.safeParse(
    root.get(CONFIG_ROOT_KEY),
    {
      error: issue =>
        issue.code === 'invalid_type'
          ? `must be of the type ${issue.expected}`
          : undefined,
    },
  );
  if (!success)
    throw new InputError(
      error.issues
        .map(({ path, message }) => {
          const at = z.core.toDotPath([CONFIG_ROOT_KEY, ...path]);
          return `Config ${at} ${message}`;
        })
        .join('. '),
    );
  const { defaults, history, instance, reconciler, ...others } = data;
  const { approvalFloor, unknownRequester, cleanup, ...section } = others;
  const { timeZone, ...policy } = section.policy;
  const { days } = history.retention;
  const settings: DomainSettings = {
    instance,
    portalUrl: root.getOptionalString('app.baseUrl')?.replace(/\/$/, ''),
    approvalFloor,
    defaultApprovers: defaults.approvers,
    unknownRequester,
    gateSeconds: defaults.gateSeconds,
    longestHoldSeconds: reconciler.longestHoldSeconds,
    ttlSecondsAfterCompletion: defaults.ttlSecondsAfterCompletion,
    timeZone,
    withoutPeople: section.approvals.withoutPeople,
  };
  return {
    ...section,
    connectedNamespaces: listConnections(data),
    connectionPatterns: listPatterns(data),
    approvals: applyOAuthSettings(section.approvals, root),
    policy,
    cleanupAfterMs: cleanup.after,
    history: { retentionMs: days && days * DAY_SECONDS * 1000 },
    reconciler: {
      concurrency: reconciler.concurrency,
      leaderElection: reconciler.leaderElection,
      lease: {
        namespace: reconciler.leaseNamespace,
        name: `agent-workloads-${instance}`,
      },
      /**
       * The name of this replica in elections. A restarted replica must be a new candidate, but in a container it keeps
       * its hostname and process id.
       */
      identity: `${hostname()}-${randomUUID()}`,
    },
    /** The plugins whose actions Backstage lists. */
    pluginSources: root.getOptionalStringArray(PLUGIN_SOURCES_KEY) ?? [],
    /** The base URL of the frontend. */
    portalUrl: root.getOptionalString('app.baseUrl') ?? 'no known address',
    settings,
  };
}

/** Everything under `agentWorkloads`, checked. No other code reads Config. */
export type AgentWorkloadsConfig = ReturnType<typeof readConfig>;
export type SigningConfig = NonNullable<AgentWorkloadsConfig['signing']>;
