'use strict';
/** Creates the sample CronWorkflow that the first tutorial repairs, with one run that fails. */
const { readFileSync } = require('node:fs');
const { inRoot } = require('./settings');

/**
 * Does nothing if the CronWorkflow exists, so a repaired job stays repaired. Call it while the portal runs, because
 * nobody is notified of a run that ended before the backend first connected.
 *
 * @param {string} server the address of the embedded API server
 * @param {object} [overrides] fields of the CronWorkflow's spec
 */
async function createFailedJob(server, overrides) {
  const { parse } = require('yaml'); // installed only after this file loads
  const file = inRoot('examples/connected/nightly-backup.yaml');
  const sample = parse(readFileSync(file, 'utf8'));
  const { apiVersion, kind, spec } = sample;
  const create = async (plural, object) => {
    const url = `${server}/apis/${apiVersion}/namespaces/team-platform/${plural}`;
    const headers = { 'content-type': 'application/json' };
    const body = JSON.stringify({ apiVersion, ...object });
    const response = await fetch(url, { method: 'POST', headers, body });
    if (response.status === 409) return undefined;
    if (response.ok) return response.json();
    throw new Error(`The cluster refused ${file}: ${await response.text()}`);
  };
  const cron = await create('cronworkflows', {
    ...sample,
    spec: { ...spec, ...overrides },
  });
  if (!cron) return;
  const { name, uid } = cron.metadata;
  await create('workflows', {
    kind: 'Workflow',
    metadata: {
      name: `${name}-${Math.floor(Date.now() / 1000)}`,
      labels: {
        'workflows.argoproj.io/cron-workflow': name,
        'example.com/outage': 'true',
      },
      ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
    },
    spec: spec.workflowSpec,
  });
}

module.exports = { createFailedJob };
