'use strict';
/**
 * Changes that break a released version on purpose, e.g. because the old result was wrong. Each has the line that the
 * check prints, and a reason.
 * @type {{ change: string, reason: string }[]}
 */
const EXCEPTIONS = [
  {
    change:
      '0a21568: The product no longer has PersistentVolumeClaim minio in install/',
    reason:
      'Only clusters of setup-kind.sh have it. The script refuses to change such a cluster, so its volume stays.',
  },
  {
    change:
      'c36184e4: AgentWorkload v1alpha1 > status > gates[] > doneBefore now has the pattern ^[-1-9a-zA-Z]+$',
    reason:
      'It accepts every earlier value. The new capital letters mark actions that are only alike.',
  },
  {
    change:
      '0a21568: templates/launch-workload/template.yaml > autoApproveThreshold now has the pattern ^(0?[.,][0-9]{1,2}|0|1([.,]0{1,2})?)$',
    reason: 'It accepts the same numbers, and shorter ones too.',
  },
  {
    change:
      'c36184e4: templates/launch-workload/template.yaml > autoApproveThreshold now has the pattern ^(0?[.,][0-9]{1,2}|0|1([.,]0{1,2})?)$',
    reason: 'It accepts the same numbers, and shorter ones too.',
  },
  {
    change:
      '0a21568: templates/pipeline-environment/template.yaml > allowedHosts now has the pattern ^[\\s,]*(([-a-zA-Z0-9.]+|\\[[0-9a-fA-F:.]+\\]):[1-9][0-9]{0,4}([\\s,]+|$))*$',
    reason:
      'It refuses only what the task refused, and ports that start with 0, which no request of a step ever matched.',
  },
  {
    change:
      'c36184e4: templates/pipeline-environment/template.yaml > allowedHosts now has the pattern ^[\\s,]*(([-a-zA-Z0-9.]+|\\[[0-9a-fA-F:.]+\\]):[1-9][0-9]{0,4}([\\s,]+|$))*$',
    reason:
      'It refuses only what the task refused, and ports that start with 0, which no request of a step ever matched.',
  },
  {
    change:
      '0a21568: templates/pipeline-environment/template.yaml > cpu now has the pattern ^(?=.*[1-9])[0-9]+(\\.[0-9]+)?m?$',
    reason: 'It refuses only a limit of 0 CPUs, in which nothing runs.',
  },
  {
    change:
      'c36184e4: templates/pipeline-environment/template.yaml > cpu now has the pattern ^(?=.*[1-9])[0-9]+(\\.[0-9]+)?m?$',
    reason: 'It refuses only a limit of 0 CPUs, in which nothing runs.',
  },
  ...['0a21568', 'c36184e4'].flatMap(release =>
    ['pipeline-environment', 'new-pipeline'].map(template => ({
      change: `${release}: templates/${template}/template.yaml > title now has the pattern \\S`,
      reason:
        'It refuses only blank titles, which gave entries without a name.',
    })),
  ),
  ...['0a21568', 'c36184e4', '15110028'].map(release => ({
    change: `${release}: templates/new-pipeline/template.yaml > act > secret now has the pattern ^(?!agent-workloads-litellm-master$)[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?$`,
    reason:
      "It refuses only the new Secret with LiteLLM's master key, which no step may read.",
  })),
  ...[
    ...['0a21568', 'c36184e4', '15110028', '4aff8503'],
    ...['47d01907', '0723820a', '24e77f59', '4f77c68f', '964efdf1'],
  ].map(release => ({
    change: `${release}: templates/new-pipeline/template.yaml > parameters[] > choices now has the pattern ^(?=[\\s\\S]*[^\\s,])((?!\\{\\{)[\\s\\S])*$`,
    reason:
      'Beyond the tags that every release refused, it refuses only texts without a choice, such as ",".',
  })),
  ...['0a21568', 'c36184e4', '15110028'].map(release => ({
    change: `${release}: templates/pipeline-environment/template.yaml > memory now has the pattern ^(?=.*[1-9])([0-9]+(\\.[0-9]+)?(k|Ki|M|Mi|G|Gi|T|Ti)|[0-9]{9,}(\\.[0-9]+)?)$`,
    reason:
      'It refuses only 0, and less than 100 MB without a unit, e.g. 24. Nothing runs in them.',
  })),
  ...['0a21568', 'c36184e4', '15110028'].flatMap(release =>
    ['gitProvider', 'allowedRepositories'].map(field => ({
      change: `${release}: templates/pipeline-environment/template.yaml now needs ${field}`,
      reason:
        'Only with pipeline: change-component, which no released version has.',
    })),
  ),
  ...['0a21568', 'c36184e4', '15110028', '4aff8503'].flatMap(release =>
    [
      'spec > orchestration > parameters now has the rule self.map(name, size(bytes(self[name]))).sum() <= 49152',
      'status > runRequests[] > changes > parameters now has the rule self.map(name, size(bytes(self[name]))).sum() <= 49152',
      'status > runRequests[] > changes now has the rule (has(self.targetUrls) ? self.targetUrls.map(url, size(url)).sum() : 0) + (has(self.parameters) ? self.parameters.map(name, size(self.parameters[name])).sum() : 0) <= 63488',
    ].map(rule => ({
      change: `${release}: AgentWorkload v1alpha1 > ${rule}`,
      reason:
        'It refuses nothing that was valid: the limit is the sum of the earlier ones, 16 values of 768 characters and 50 URLs of 1,024.',
    })),
  ),
  ...[
    ...['0a21568', 'c36184e4', '15110028', '4aff8503'],
    ...['47d01907', '0723820a', '24e77f59'],
  ].flatMap((release, index) =>
    [
      'POST /workloads > application/json',
      'POST /schedules > application/json > launch',
      index >= 1 &&
        'PATCH /schedules/{cluster}/{namespace}/{name} > application/json > launch',
      index >= 3 && 'POST /batches > application/json > launch',
    ]
      .filter(Boolean)
      .flatMap(place =>
        ['approvers', 'mustInclude'].map(field => ({
          change: `${release}: ${place} > approval > ${field} now has a stricter maxItems`,
          reason:
            'These are the limits of the CRD, so no longer list ever ran.',
        })),
      ),
  ),
  ...[
    ...['0a21568', 'c36184e4', '15110028', '4aff8503'],
    ...['47d01907', '0723820a', '24e77f59', '4f77c68f'],
  ].flatMap(release =>
    [
      'pipeline-environment/template.yaml > approvers no longer has the default "group:default/approvers"',
      'new-pipeline/template.yaml > approvers no longer has the default ["group:default/approvers"]',
    ].map(change => ({
      change: `${release}: templates/${change}`,
      reason:
        'The field is optional. Without it, the task takes defaults.approvers, or this group if app-config names nobody.',
    })),
  ),
];

module.exports = { EXCEPTIONS };
