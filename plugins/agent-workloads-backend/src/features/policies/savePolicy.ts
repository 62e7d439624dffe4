import type { PolicyDraft } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConflictError } from '@backstage/errors';
import {
  computeDigest,
  type ClusterStore,
  getPolicyFileNames,
  listMissingPipelines,
} from '../../core';
import { getPolicyDraft, type PipelineRef } from './authorizePipelineRead';

/** All pipelines of an environment share one ConfigMap. Each conflict means that another save has completed. */
const MAX_TRIES = 20;

/** Writes the policy of a pipeline into its environment, unless somebody has changed this policy. Returns the old one. */
export async function savePolicy(
  store: ClusterStore,
  ref: PipelineRef,
  draft: PolicyDraft & { version: string; replaces?: string },
): Promise<PolicyDraft> {
  const { text, tests, version, replaces } = draft;
  const keys = getPolicyFileNames(ref.name);
  const old = replaces === undefined ? undefined : getPolicyFileNames(replaces);
  const changed = {
    ...(old && { [old.text]: null, [old.tests]: null }),
    [keys.text]: text.trim() === '' ? null : text,
    [keys.tests]: tests.trim() === '' ? null : tests,
  };
  for (let tries = 1; ; tries += 1) {
    const policies = await store.readPolicies(ref.namespace);
    const before = getPolicyDraft(policies.files, ref);
    if (computeDigest(before) !== version) {
      throw new ConflictError(
        `Somebody changed the policy of ${ref.name}. Reload the page, and make your change again`,
      );
    }
    if (
      replaces !== undefined &&
      !listMissingPipelines(store, ref.namespace, policies).includes(replaces)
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
