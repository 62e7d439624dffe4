'use strict';
const fs = require('node:fs');
const { inRoot } = require('./settings');

const CONFIGMAP = 'agent-workloads-policies';
const PIPELINE = 'payment-approvals';

const readPolicy = file =>
  fs.readFileSync(inRoot('examples/policies', file), 'utf8');

async function get(url) {
  const response = await fetch(url);
  if (response.status === 404) return undefined;
  await assertOk(response);
  return response.json();
}

async function assertOk(response) {
  if (!response.ok)
    throw new Error(
      `Failed to install the sample policy: ${
        response.status
      } ${await response.text()}`,
    );
}

/** Gives the sample pipeline for payments its policy, just before that pipeline is created. */
async function installPaymentPolicy(server, namespace) {
  const url = (api, path) => `${server}/${api}/namespaces/${namespace}/${path}`;
  const configMapUrl = url('api/v1', `configmaps/${CONFIGMAP}`);
  const configMap = await get(configMapUrl);
  const pipeline = await get(
    url('apis/argoproj.io/v1alpha1', `workflowtemplates/${PIPELINE}`),
  );
  if (pipeline || configMap?.data?.[`${PIPELINE}.rego`]) return;
  const data = {
    [`${PIPELINE}.rego`]: readPolicy('amount-limit.rego'),
    [`${PIPELINE}_test.rego`]: readPolicy('amount-limit_test.rego'),
  };
  await assertOk(
    configMap
      ? await fetch(configMapUrl, {
          method: 'PATCH',
          headers: { 'content-type': 'application/merge-patch+json' },
          body: JSON.stringify({ data }),
        })
      : await fetch(url('api/v1', 'configmaps'), {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify({
            apiVersion: 'v1',
            kind: 'ConfigMap',
            metadata: { name: CONFIGMAP, namespace },
            data,
          }),
        }),
  );
}

module.exports = { installPaymentPolicy };
