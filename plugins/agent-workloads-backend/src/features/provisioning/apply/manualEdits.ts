import { isDeepStrictEqual } from 'node:util';
import {
  ANNOTATIONS,
  parsePlatformRecord,
  type ManualEdit,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parse } from 'yaml';
import { isManualEditManager } from '../../../core/domain/fieldManagers';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import type { ApplyPlan } from './ApplyPlan';
import { isManualEditor, isOnlyAppliedBy } from './fieldManagers';
import type { FieldConflict } from './kubeFailures';
import {
  formatKindAndName,
  getData,
  isEnvironmentConfigMap,
  toObjectKey,
  type Manifest,
} from './manifests';

const annotations = (...keys: string[]) =>
  keys.map(key => `.metadata.annotations.${key}`);

/** The beginnings of the paths whose values an environment's form reads from the cluster, by object. */
const FIELDS_IN_FORM: Partial<Record<string, readonly string[]>> = {
  'ResourceQuota agent-workloads': [
    'limits.cpu',
    'limits.memory',
    'pods',
    'requests.',
    'services.loadbalancers',
    'services.nodeports',
  ].map(key => `.spec.hard.${key}`),
  'ConfigMap agent-workloads-environment': annotations(
    ANNOTATIONS.title,
    ANNOTATIONS.description,
    ANNOTATIONS.owner,
    ANNOTATIONS.launchers,
    ANNOTATIONS.system,
    ANNOTATIONS.secretsBeforeGate,
  ),
  'WorkflowTemplate visual-analysis-template': annotations(ANNOTATIONS.budget),
  'WorkflowTemplate change-component': annotations(ANNOTATIONS.budget),
};

/** Keys of the environment's ConfigMap that the form doesn't show while they follow the platform, with their values' names. */
const HIDDEN_KEYS: Partial<Record<string, string>> = {
  agent_image: 'agentImage',
  s3_credentials_url: 's3Identity',
  s3_region: 's3Region',
  model_name: 'modelName',
};

const FLOOR = `.metadata.annotations.${ANNOTATIONS.approvalFloor}`;

/** The approval floor without its approvers, which the form shows. Undefined if it has none or can't be read. */
function readOtherRules({ metadata }: Manifest): unknown {
  try {
    const { approvers, ...rules } = parse(
      metadata.annotations?.[ANNOTATIONS.approvalFloor] ?? '',
    );
    return approvers?.length > 0 ? rules : undefined;
  } catch {
    return undefined;
  }
}

/** Whether the form starts with the field's edited value, so that it stays unless the user changes it there. */
export function isShownInForm(
  object: KubeObject,
  manifest: Manifest,
  field: string,
): boolean {
  if (field === FLOOR) {
    const rules = readOtherRules(object);
    return (
      rules !== undefined && isDeepStrictEqual(rules, readOtherRules(manifest))
    );
  }
  if (
    field === '.subjects' &&
    object.metadata.name === 'agent-workloads-reader'
  )
    return (
      Array.isArray(object.subjects) &&
      object.subjects.length === 1 &&
      object.subjects[0].kind === 'Group'
    );
  const paths = FIELDS_IN_FORM[formatKindAndName(toObjectKey(object))] ?? [];
  if (paths.some(path => field.startsWith(path))) return true;
  if (!isEnvironmentConfigMap(object) || !field.startsWith('.data.'))
    return false;
  const key = field.slice('.data.'.length);
  // An empty field stands for the platform's value.
  if (!getData(object)[key]) return false;
  const name = HIDDEN_KEYS[key];
  const record = parsePlatformRecord(
    object.metadata.annotations?.[ANNOTATIONS.platformValues],
  );
  return (
    name === undefined || (record !== undefined && !(name in record.values))
  );
}

/** Whether a request may take a field of an existing object from another client. */
export function mayOverwriteEdit(
  { replaceEdits, overwrite }: Pick<ApplyPlan, 'replaceEdits' | 'overwrite'>,
  object: KubeObject | undefined,
  manifest: Manifest,
  { field, manager }: FieldConflict,
): boolean {
  if (replaceEdits && isManualEditManager(manager)) return true;
  if (!overwrite || !object || !isManualEditor(manager, object)) return false;
  const isSame = (edit: ManualEdit) =>
    edit.kind === object.kind &&
    edit.name === object.metadata.name &&
    edit.field === field &&
    edit.manager === manager;
  return (
    overwrite.some(isSame) ||
    (isShownInForm(object, manifest, field) &&
      !isOnlyAppliedBy(manager, object))
  );
}
