import { randomBytes } from 'node:crypto';
import {
  ANNOTATIONS,
  ARGO_API_VERSION,
  LABELS,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { assertAdmitted } from '../../core/admission/admission';
import type { WorkflowTemplate } from '../../core/domain/argo/types';
import { computeRulesDigest } from '../../core/domain/pipeline/network/isolation';
import { getErrorMessage } from '../../core/domain/text';
import { INSTANCE_ID_LABEL } from '../../core/domain/workload/launch/buildWorkflow';
import type { TrialRecord } from '../../core/storage/TrialStore';
import type { NetworkServices } from './services';
import {
  digestPlatformKeys,
  readTestedKeys,
  TRIAL_TEMPLATE,
} from '../provisioning';
import { failedCheck, STARTS, TRIAL_TIMEOUT_SECONDS } from './assessTrial';
import { deleteTrialWorkflow } from './deleteTrialWorkflow';
import type { EnvironmentNetwork } from './readEnvironmentNetwork';

/** Sets only what Argo's `templateReferencing` allows. */
function buildTrialWorkflow({ metadata }: WorkflowTemplate): object {
  const instanceId = metadata.labels?.[INSTANCE_ID_LABEL];
  return {
    apiVersion: ARGO_API_VERSION,
    kind: 'Workflow',
    metadata: {
      name: `${TRIAL_TEMPLATE}-${randomBytes(4).toString('hex')}`,
      namespace: metadata.namespace,
      // A trial has no workload, but the environment's artifact repository makes the keys of logs from these.
      labels: {
        [LABELS.workloadUid]: 'none',
        [LABELS.job]: 'trial',
        ...(instanceId && { [INSTANCE_ID_LABEL]: instanceId }),
      },
      annotations: { [ANNOTATIONS.prefix]: TRIAL_TEMPLATE },
    },
    spec: {
      workflowTemplateRef: { name: TRIAL_TEMPLATE },
      // The backend deletes the Workflow sooner, unless it crashes.
      activeDeadlineSeconds: 2 * TRIAL_TIMEOUT_SECONDS,
      ttlStrategy: { secondsAfterCompletion: TRIAL_TIMEOUT_SECONDS },
    },
  };
}

async function submitTrial(
  services: NetworkServices,
  { store, namespace, policies }: EnvironmentNetwork,
): Promise<Pick<TrialRecord, 'running' | 'checks'>> {
  const template = await store.readTemplate({
    namespace,
    name: TRIAL_TEMPLATE,
  });
  if (!template) {
    const reason = `The environment has no WorkflowTemplate ${TRIAL_TEMPLATE}. Select "Change this environment", or render and apply its manifests again`;
    return { checks: [failedCheck(STARTS, reason)] };
  }
  await assertAdmitted(services.admit, {
    operation: 'launch',
    target: { cluster: store.name, namespace, pipeline: TRIAL_TEMPLATE },
  });
  try {
    const { metadata } = await store.createWorkflow(
      buildTrialWorkflow(template),
    );
    return {
      checks: [],
      running: {
        workflow: { name: metadata.name, uid: metadata.uid },
        steps: (template.spec.templates ?? []).map(({ name }) => name),
        rulesDigest:
          'value' in policies ? computeRulesDigest(policies.value) : undefined,
        platformKeys: digestPlatformKeys(services, { store, namespace }),
      },
    };
  } catch (error) {
    return { checks: [failedCheck(STARTS, getErrorMessage(error))] };
  }
}

/** Starts a trial run in place of `previous`. If another caller was faster, returns theirs. */
export async function startTrial(
  services: NetworkServices,
  environment: EnvironmentNetwork,
  previous: TrialRecord | undefined,
): Promise<TrialRecord | undefined> {
  const { trials, clock } = services;
  const { store, namespace, namespaceUid } = environment;
  const record = {
    ...(await submitTrial(services, environment)),
    cluster: store.name,
    namespace,
    version: (previous?.version ?? 0) + 1,
    startedAt: clock.now().toISOString(),
    proof: previous?.proof,
    testedKeys: readTestedKeys(previous),
  };
  const isSaved = await trials.save(namespaceUid, record);
  const unused = (isSaved ? previous : record)?.running?.workflow;
  if (unused) await deleteTrialWorkflow(services, environment, unused);
  return isSaved ? record : trials.get(namespaceUid);
}
