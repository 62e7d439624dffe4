import { PLATFORM_MANAGER } from '../../../core/domain/fieldManagers';
import { aTemplate } from '../../../testUtils';
import { describeManager } from './fieldManagers';

const flux = (group: string) => ({
  labels: {
    [`${group}.toolkit.fluxcd.io/name`]: 'teams',
    [`${group}.toolkit.fluxcd.io/namespace`]: 'flux-system',
  },
});
const HELM = { annotations: { 'meta.helm.sh/release-name': 'teams' } };

it.each<[string | undefined, object]>([
  [
    'the Argo CD application “teams”',
    {
      annotations: { 'argocd.argoproj.io/tracking-id': 'teams:/ConfigMap:a/b' },
    },
  ],
  ['the Flux Kustomization “flux-system/teams”', flux('kustomize')],
  ['the Flux HelmRelease “flux-system/teams”', { ...HELM, ...flux('helm') }],
  ['the Helm release “teams”', HELM],
  [
    'argocd-controller',
    {
      annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{}' },
      managedFields: [
        { manager: 'argocd-controller', operation: 'Update' },
        { manager: 'agent-workloads-removal', operation: 'Update' },
      ],
    },
  ],
  [
    undefined,
    {
      labels: { 'app.kubernetes.io/instance': 'teams' },
      managedFields: [
        { manager: PLATFORM_MANAGER, operation: 'Apply' },
        { manager: 'kubectl-edit', operation: 'Update' },
      ],
    },
  ],
])('describes the manager as %s', (expected, marks) => {
  const metadata = { ...aTemplate().metadata, ...marks };
  expect(describeManager({ metadata })).toBe(expected);
});
