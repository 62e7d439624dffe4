import { z } from 'zod';
import {
  DNS_LABEL,
  flag,
  httpUrl,
  numberInRange,
  strict,
  text,
} from './configValues';
import { isUserOrGroup } from '../domain/pipeline/connected/launchers';
import {
  NAMESPACE_PLACEHOLDER,
  OWNER_PLACEHOLDER,
} from '../domain/pipeline/connected/patterns';
import { isRecord } from '../domain/isRecord';
import { logUrlSchema } from './logUrlSchema';

const ENTITY_REF = /^(user|group):[a-zA-Z0-9][-\w.]*\/[a-zA-Z0-9][-\w.]*$/;
const NO_ENTITY_REF =
  'must be a full entity ref, such as group:default/platform';
const NAMESPACE_PATTERN = /^(?=.*\*)[-a-z0-9*]{1,63}$/;
const LABEL = /^([a-z0-9][-a-z0-9.]*\/)?[a-zA-Z0-9][-\w.]*(=[-\w.]*)?$/;

const entityRef = text.regex(ENTITY_REF, NO_ENTITY_REF);

const approver = text.refine(
  value => value === OWNER_PLACEHOLDER || ENTITY_REF.test(value),
  `${NO_ENTITY_REF}, or "${OWNER_PLACEHOLDER}"`,
);

export const unknownRequesterSchema = z.enum(
  ['allow', 'twoApprovers', 'refuse'],
  'must be one of allow, twoApprovers, refuse',
);

/** A user, a group, `*` or a service. */
export const principalSchema = text.refine(
  value => !isUserOrGroup(value) || entityRef.safeParse(value).success,
  "must be a full entity ref, such as group:default/platform, or the subject of a service's token",
);

const templateSchema = z.preprocess(
  entry => (typeof entry === 'string' ? { name: entry } : entry),
  strict({
    name: text.regex(
      /^[-.*a-z0-9]+$/,
      'must be the name of a template, or a pattern such as deploy-*',
    ),
    clusterScope: flag,
    parameters: z.preprocess(
      names => (names === '*' ? [names] : names),
      z.array(text, 'must be a list of names, or "*"').default([]),
    ),
    launchers: z
      .array(principalSchema, 'must be a list of users, groups and services')
      .min(1, 'must name at least one user, group or service')
      .optional(),
  }),
);

const approverList = (max: number, ref = approver) =>
  z
    .array(ref, 'must be a list of users and groups')
    .min(1, 'must name at least one user or group')
    .max(max, `must name at most ${max} users and groups`);

const requiredApprovals = numberInRange(1, 10)
  .refine(Number.isInteger, 'must be an integer')
  .default(1);

const oneOrMore = (item: z.ZodType<string>) =>
  z.preprocess(
    value => [value].flat(),
    z.array(item).min(1, 'must not be empty'),
  );

const namePatterns = oneOrMore(
  text.regex(/^[-\w.*]+$/, 'must be one name, with * for any characters'),
);

/** YAML turns 1.10 into 1.1, so a fraction needs quotes. */
const valuePatterns = oneOrMore(
  z.preprocess(
    value =>
      typeof value === 'boolean' || Number.isInteger(value)
        ? String(value)
        : value,
    text,
  ),
);

const exceptions = strict({ except: valuePatterns });

/** Unlike a union, this reports what is wrong with the form that was meant. */
const valueCondition = z.unknown().transform((value, context) => {
  const result = (isRecord(value) ? exceptions : valuePatterns).safeParse(
    value,
  );
  for (const issue of result.error?.issues ?? [])
    context.addIssue({ ...issue });
  return result.data ?? z.NEVER;
});

/** The limits are those of the CRD, which stores the rules that apply with each gate. */
const approvalRuleSchema = strict({
  name: text.regex(
    DNS_LABEL,
    'must consist of up to 63 lowercase letters, digits and hyphens',
  ),
  beforeStart: flag.optional(),
  match: strict({
    template: namePatterns.optional(),
    step: namePatterns.optional(),
    parameters: z
      .record(text, valueCondition, 'must map names to values')
      .default({}),
  }).prefault({}),
  approvers: approverList(
    6,
    approver.max(133, 'is too long for an entity ref'),
  ).refine(
    refs => refs.length === 1 || !refs.includes(OWNER_PLACEHOLDER),
    `can't have ${OWNER_PLACEHOLDER} beside others, because whoever annotates the Namespace could then approve in their place. Write a second rule for the owner`,
  ),
  requiredApprovals,
})
  .refine(
    ({ beforeStart, match: { template, step, parameters } }) =>
      beforeStart || template || step || Object.keys(parameters).length > 0,
    {
      path: ['match'],
      message:
        'must have a template, a step or parameters. For every gate, set step: "*"',
    },
  )
  .refine(({ beforeStart, match }) => !beforeStart || match.template, {
    path: ['match'],
    message:
      'must have a template, because the rule has beforeStart. For every template, set template: "*"',
  })
  .refine(({ beforeStart, match }) => !beforeStart || !match.step, {
    path: ['match'],
    message:
      "can't have a step, because the rule has beforeStart. Write a second rule for that step",
  });

const entrySchema = strict({
  namespace: text.refine(
    name => DNS_LABEL.test(name) || NAMESPACE_PATTERN.test(name),
    'must be the name of a namespace, or a pattern such as jobs-*',
  ),
  label: text
    .regex(
      LABEL,
      'must be one label, such as example.com/argo=true, or only its key',
    )
    .optional(),
  cluster: text.optional(),
  owner: entityRef,
  readOnly: flag.unwrap().optional(),
  approvers: approverList(16).optional(),
  requiredApprovals,
  approvalRules: z
    .array(approvalRuleSchema, 'must be a list of rules')
    .max(16, 'must have at most 16 rules')
    .refine(
      rules => new Set(rules.map(({ name }) => name)).size === rules.length,
      'must have a different name for each rule',
    )
    .default([]),
  unknownRequester: unknownRequesterSchema.optional(),
  templates: z.array(templateSchema).default([]),
  timedGates: z.array(text).default([]),
  excludedSteps: z.array(text).default([]),
  showAllRuns: flag.unwrap().optional(),
  operators: approverList(16).optional(),
  catalogEntities: flag.unwrap().optional(),
  excludedRuns: z
    .array(
      text.regex(
        /^[-.*a-z0-9]+$/,
        'must be the name of a template or a CronWorkflow, or a pattern such as ping-*',
      ),
    )
    .optional(),
  artifacts: strict({
    bucket: text,
    // Without the slash, the prefix team-a would also cover team-ab.
    prefix: z
      .string()
      .transform(prefix => `${prefix.replace(/\/+$/, '')}/`.replace(/^\/+/, ''))
      // Namespaces that the backend doesn't know may use the bucket too, so only the config can say that none does.
      .prefault(NAMESPACE_PLACEHOLDER),
    endpoint: httpUrl.optional(),
  }).optional(),
  instanceID: text.optional(),
  argoUrl: httpUrl.transform(url => url.replace(/\/+$/, '')).optional(),
  logUrl: logUrlSchema.optional(),
});

function checkReadOnly(
  entry: z.infer<typeof entrySchema>,
  { addIssue }: z.RefinementCtx,
): void {
  const report = (key: keyof typeof entry, message: string) =>
    addIssue({ code: 'custom', path: [key], message });
  if (entry.operators && (entry.readOnly || !entry.showAllRuns))
    report(
      'operators',
      entry.readOnly
        ? "can't be set beside readOnly, because a read-only connection starts no runs. Remove one of them"
        : 'needs showAllRuns: true, because Backstage must record the runs that operators start',
    );
  if (!entry.readOnly) {
    if (!entry.approvers)
      report(
        'approvers',
        'must be a list of users and groups. To only show the runs, set readOnly: true instead',
      );
    return;
  }
  for (const key of ['templates', 'approvalRules'] as const)
    if (entry[key].length > 0)
      report(
        key,
        "can't be set beside readOnly, because a read-only connection has no launches and no gates. Remove one of them",
      );
  if (entry.showAllRuns === false)
    report(
      'showAllRuns',
      "can't be false beside readOnly, because nothing would be shown. Remove it",
    );
}

/** An entry of `connectedNamespaces`. */
export const connectionSchema = entrySchema
  .superRefine(checkReadOnly)
  .transform(({ approvers = [], ...entry }) =>
    entry.readOnly
      ? { ...entry, approvers: [], showAllRuns: true }
      : { ...entry, approvers },
  );

export type ConnectionEntry = z.infer<typeof connectionSchema>;
