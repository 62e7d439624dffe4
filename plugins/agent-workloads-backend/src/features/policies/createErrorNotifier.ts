import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { stringifyError } from '@backstage/errors';
import { computeDigest } from '../../core/domain/digest';
import {
  getErrorPlace,
  IGNORED_ERROR_CODE,
} from '../../core/domain/rules/policyErrors';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { getPolicyFileNames } from '../../core/policy/findPolicy';
import { createControllerService } from '../../core/runtime/createControllerService';
import type { Service } from '../../core/runtime/Service';
import type { CoreServices } from '../../core/wiring/createCoreServices';
import { buildPolicyPageLink } from './buildPolicyPageLink';
import { STRICT_ADVICE } from './domain/describeTrialErrors';
import {
  getPolicyId,
  notifyPolicyOwners,
  type PolicyNotice,
} from './notifyPolicyOwners';
import { sendOnce } from './sendOnce';

/** Tells the owners of a policy how to make it strict, the first time that a gate ignores an error in it. */
export function createErrorNotifier(
  services: CoreServices,
  store: ClusterStore,
): Service {
  const { clock, logger } = services;
  /** By policy. A notice outlives its workload, which may be deleted before a retry. */
  const notices = new Map<string, PolicyNotice>();
  return createControllerService(
    {
      clock,
      concurrency: 1,
      timeoutMs: 60_000,
      async reconcile(id) {
        const notice = notices.get(id);
        if (notice)
          await sendOnce(
            services,
            computeDigest([notice.occasion, id]),
            'once',
            () => notifyPolicyOwners(services, store, notice),
          );
        return {};
      },
      onError: (_id, error) =>
        logger.warn('Failed to notify the owners of a policy with an error', {
          cluster: store.name,
          error: stringifyError(error),
        }),
    },
    enqueue => {
      const inspect = (workload: AgentWorkload) => {
        for (const notice of listNotices(store, workload)) {
          const id = getPolicyId(store, notice.key);
          if (notices.has(id)) continue;
          notices.set(id, notice);
          enqueue(id);
        }
      };
      notices.clear();
      store.workloads.list().forEach(inspect);
      return [store.workloads.onChange(inspect)];
    },
  );
}

/** An error's message can quote a proposal that the owners may not read, so a notice has only its line. */
function listNotices(
  store: ClusterStore,
  { metadata, spec, status }: AgentWorkload,
): PolicyNotice[] {
  return (status?.gates ?? [])
    .flatMap(gate => gate.policy?.reasons ?? [])
    .filter(({ code }) => code === IGNORED_ERROR_CODE)
    .map(getErrorPlace)
    .map(({ file, line }) => {
      const { namespace } = metadata;
      const pipeline = spec.orchestration.workflowTemplateRef.name;
      const key = { namespace, pipeline };
      const isOwn = file === getPolicyFileNames(pipeline).text;
      return {
        occasion: 'policy-error',
        key: isOwn ? key : undefined,
        title: isOwn
          ? `The policy of ${pipeline} in ${namespace} had an error`
          : 'The platform policy had an error',
        description: `A gate of ${pipeline} ignored an error ${
          line ? `in line ${line}` : 'in the decision'
        }. ${STRICT_ADVICE} You won't be told again.`,
        link: buildPolicyPageLink(store, key),
      };
    });
}
