'use strict';
/**
 * Intended breaks. `changes` are the lines that the check prints. `upgradeStep` is the anchor, without `#`, of the
 * heading in docs/reference/release-notes.md that tells users what to do.
 * @type {{ upgradeStep: string, changes: string[] }[]}
 */
const EXCEPTIONS = [
  {
    upgradeStep: 'the-installer',
    changes: [
      'The product no longer has scripts/add-to-backstage.js --from',
      'The product no longer has scripts/release-branch.js',
    ],
  },
  {
    upgradeStep: 'copies-and-links-from-before-080',
    changes: [
      'output of the action agent-workload:pipeline:values no longer has warnings',
      'output of the action agent-workload:pull-request:prepare no longer has notes',
    ],
  },
  {
    upgradeStep: 'software-templates',
    changes: [
      String.raw`templates/pipeline-environment/template.yaml > storage now has the pattern ^(0|[0-9]+(\.[0-9]+)?(k|Ki|M|Mi|G|Gi|T|Ti)|[0-9]{9,}(\.[0-9]+)?)$`,
    ],
  },
  {
    upgradeStep: 'gates-and-stops',
    changes: [
      'POST /workloads > application/json',
      'POST /schedules > application/json > launch',
      'PATCH /schedules/{cluster}/{namespace}/{name} > application/json > launch',
      'POST /batches > application/json > launch',
    ].flatMap(body => [
      `${body} > autoApproveThreshold now has a stricter maxLength`,
      `${body} > approval > threshold now has a stricter maxLength`,
    ]),
  },
];

module.exports = { EXCEPTIONS };
