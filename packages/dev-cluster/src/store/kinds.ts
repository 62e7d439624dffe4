import { ResourceKind } from './types';

interface Spec {
  plural?: string;
  short?: string[];
  cluster?: true;
  status?: true;
  generation?: true;
  categories?: string[];
}

/** The kinds of one version, by their names. */
const version = <Kind extends string>(
  group: string,
  name: string,
  specs: Record<Kind, Spec>,
) =>
  Object.fromEntries(
    Object.entries<Spec>(specs).map(([kind, spec]): [string, ResourceKind] => [
      kind,
      {
        group,
        version: name,
        plural: spec.plural ?? `${kind.toLowerCase()}s`,
        singular: kind.toLowerCase(),
        kind,
        listKind: `${kind}List`,
        namespaced: !spec.cluster,
        shortNames: spec.short ?? [],
        categories: spec.categories ?? [],
        statusSubresource: spec.status ?? false,
        generation: spec.generation ?? false,
      },
    ]),
  ) as Record<Kind, ResourceKind>;

const workload = { status: true, generation: true } as const;
const listed = { ...workload, categories: ['all'] };

/** Every kind that is served without a CustomResourceDefinition. */
export const KINDS = {
  ...version('', 'v1', {
    Namespace: { short: ['ns'], cluster: true, status: true },
    ConfigMap: { short: ['cm'] },
    Secret: {},
    ServiceAccount: { short: ['sa'] },
    Pod: { short: ['po'], ...listed },
    Event: { short: ['ev'] },
    Service: { short: ['svc'], categories: ['all'], status: true },
    ResourceQuota: { short: ['quota'], status: true },
    LimitRange: { short: ['limits'] },
    PersistentVolumeClaim: { short: ['pvc'], status: true },
  }),
  ...version('rbac.authorization.k8s.io', 'v1', {
    Role: {},
    RoleBinding: {},
    ClusterRole: { cluster: true },
    ClusterRoleBinding: { cluster: true },
  }),
  ...version('apps', 'v1', {
    Deployment: { short: ['deploy'], ...listed },
    StatefulSet: { short: ['sts'], ...listed },
  }),
  ...version('batch', 'v1', { Job: listed }),
  ...version('policy', 'v1', {
    PodDisruptionBudget: { short: ['pdb'], ...workload },
  }),
  ...version('networking.k8s.io', 'v1', {
    NetworkPolicy: {
      plural: 'networkpolicies',
      short: ['netpol'],
      generation: true,
    },
  }),
  ...version('coordination.k8s.io', 'v1', { Lease: {} }),
  ...version('apiextensions.k8s.io', 'v1', {
    CustomResourceDefinition: {
      short: ['crd', 'crds'],
      cluster: true,
      ...workload,
    },
  }),
  // Custom resources without a status subresource: every change outside metadata raises the generation.
  ...version('argoproj.io', 'v1alpha1', {
    Workflow: { short: ['wf'], generation: true },
    WorkflowTemplate: { short: ['wftmpl'], generation: true },
    ClusterWorkflowTemplate: {
      short: ['clusterwftmpl', 'cwft'],
      cluster: true,
      generation: true,
    },
    CronWorkflow: { short: ['cwf', 'cronwf'], generation: true },
    WorkflowTaskResult: { generation: true },
  }),
};

/** The built-in kinds as a list. */
export const BUILT_IN_KINDS: readonly ResourceKind[] = Object.values(KINDS);
