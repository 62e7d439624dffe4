import type { PolicyDraft } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import { digestOf } from '../../core/domain/digest';
import type { ClusterStore } from '../../core/kube/ClusterStore';
import { policyKeys } from '../../core/policy/findPolicy';
import { pipelinesGone } from '../../core/policy/LeftOverPolicies';
import { draftIn, type PipelineRef } from './seePipeline';

/** All pipelines of an environment share one ConfigMap. Each conflict means that another save has ended. */
const MAX_TRIES = 20;

/** Writes the policy of a pipeline into its environment, unless somebody has changed this policy. Returns the old one. */
export async function savePolicy(
  store: ClusterStore,
  ref: PipelineRef,
  draft: PolicyDraft & { version: string; replaces?: string },
): Promise<PolicyDraft> {
  const { text, tests, version, replaces } = draft;
  const keys = policyKeys(ref.name);
  const old = replaces === undefined ? undefined : policyKeys(replaces);
  const changed = {
    ...(old && { [old.text]: null, [old.tests]: null }),
    [keys.text]: text.trim() === '' ? null : text,
    [keys.tests]: tests.trim() === '' ? null : tests,
  };
  for (let tries = 1; ; tries += 1) {
    const policies = await store.readPolicies(ref.namespace);
    const before = draftIn(policies.files, ref);
    if (digestOf(before) !== version) {
      throw new ConflictError(
        `Somebody changed the policy of ${ref.name}. Reload the page, and make your change again`,
      );
    }
    if (
      replaces !== undefined &&
      !pipelinesGone(store, ref.namespace, policies).includes(replaces)
    ) {
      throw new ConflictError(
        `The pipeline ${replaces} exists, or it has no policy. Reload the page`,
      );
    }
    try {
      await store.changePolicies(ref.namespace, changed, policies.version);
      return before;
    } catch (error) {
      if (!ConflictError.is(error) || tries === MAX_TRIES) throw error;
    }
  }
}
