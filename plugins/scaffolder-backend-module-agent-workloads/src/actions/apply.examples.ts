import { examplesOf } from '../support';

import { stringify } from 'yaml';

export const examples = examplesOf(
  { id: 'apply', name: 'Apply the manifests', action: 'kubernetes:apply' },
  {
    'Apply a folder that an earlier step rendered, and wait for it': {
      cluster: 'embedded',
      namespace: 'team-a',
      path: 'environment',
      wait: { timeout: 600 },
    },
    'Apply some files, and delete what earlier versions had': {
      cluster: 'embedded',
      namespace: 'team-a',
      paths: ['quota.yaml', 'services/*.yaml'],
      prune: { labelSelector: 'app.kubernetes.io/part-of=team-a' },
      wait: false,
    },
    'Apply a manifest that stands in the template': {
      clusterRef: 'resource:default/embedded',
      manifest: stringify({
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'settings', namespace: 'team-a' },
        data: { colour: 'blue' },
      }),
    },
    'Apply objects': {
      cluster: 'embedded',
      namespace: 'team-a',
      manifests: [
        {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'settings' },
          data: { colour: 'blue' },
        },
      ],
    },
    'Only report what would change': {
      cluster: 'embedded',
      namespace: 'team-a',
      path: 'environment',
      dryRun: true,
    },
  },
);
