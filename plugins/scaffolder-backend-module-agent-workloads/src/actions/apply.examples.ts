import { createExamples } from '../support';

import { stringify } from 'yaml';

export const examples = createExamples(
  { id: 'apply', name: 'Apply the manifests', action: 'kubernetes:apply' },
  {
    'Apply a rendered directory, and wait until its objects are ready': {
      cluster: 'embedded',
      namespace: 'team-a',
      path: 'environment',
      wait: { timeout: 600 },
    },
    'Apply several files, and prune objects that are no longer in them': {
      cluster: 'embedded',
      namespace: 'team-a',
      paths: ['quota.yaml', 'services/*.yaml'],
      prune: { labelSelector: 'app.kubernetes.io/part-of=team-a' },
      wait: false,
    },
    'Apply an inline YAML manifest': {
      clusterRef: 'resource:default/embedded',
      manifest: stringify({
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: { name: 'settings', namespace: 'team-a' },
        data: { colour: 'blue' },
      }),
    },
    'Apply a list of inline objects': {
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
    'Preview the changes with a dry run': {
      cluster: 'embedded',
      namespace: 'team-a',
      path: 'environment',
      dryRun: true,
    },
  },
);
