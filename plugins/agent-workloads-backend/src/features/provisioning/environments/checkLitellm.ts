import {
  ANNOTATIONS,
  ENVIRONMENT_IMAGES,
  type SetupLine,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { findSecretReferences } from '../../../core/domain/pipeline/lint/secrets';
import { MASTER_KEY_SECRET } from '../../../core/domain/pipeline/masterKey';
import type { KubeObject } from '../../../core/kube/ClusterObjects';
import type { ConfigMap } from '../../../core/kube/storedObjects';
import { skippedCheck } from './environmentChecks';
import { compareWithShipped } from './litellmImage';

const CHECK_TITLE = 'LiteLLM is up to date';
const ADVICE =
  'Select "Change this environment" on its page and submit the form. If the environment is kept in Git, choose a pull request there. Then rotate the key of the model provider in the Secret agent-workloads-litellm-upstream, because a step may have read it';

interface Installation {
  /** Undefined if the environment does not record it. */
  image: string | undefined;
  hasOwnMasterKey: boolean;
}

interface PodSpec {
  containers?: Array<{ image?: string }>;
}

/** Checks the LiteLLM that an environment installs. Pods count too: the old one keeps running while an update is stuck. */
export function checkLitellm(
  deployments: readonly KubeObject[],
  pods: readonly KubeObject[],
): SetupLine[] {
  const isLitellm = ({ metadata }: KubeObject) =>
    metadata.labels?.['app.kubernetes.io/name'] === 'litellm' &&
    metadata.labels['app.kubernetes.io/part-of'] === 'agent-workloads' &&
    !metadata.deletionTimestamp;
  const specs = [
    ...deployments
      .filter(isLitellm)
      .map(({ spec }) => (spec as { template?: KubeObject }).template?.spec),
    ...pods
      .filter(pod => isLitellm(pod) && pod.status?.phase !== 'Failed')
      .map(({ spec }) => spec),
  ];
  const lines = specs.map(spec =>
    checkInstallation({
      image: (spec as PodSpec | undefined)?.containers?.[0]?.image,
      hasOwnMasterKey: findSecretReferences(spec, '').some(
        ({ name }) => name === MASTER_KEY_SECRET,
      ),
    }),
  );
  const worst =
    lines.find(({ healthy, unchecked }) => !healthy && !unchecked) ??
    lines.find(({ healthy }) => !healthy);
  return worst ? [worst] : lines.slice(0, 1);
}

/** The same check from the environment's ConfigMap alone, which needs no provisioner account and no request. */
export function checkRecordedLitellm({
  metadata,
  data,
}: ConfigMap): SetupLine[] {
  if (data?.litellm_url !== `http://litellm.${metadata.namespace}.svc:4000`)
    return [];
  // The annotation came with the separate master key.
  const image = metadata.annotations?.[ANNOTATIONS.litellmImage];
  return [checkInstallation({ image, hasOwnMasterKey: image !== undefined })];
}

function checkInstallation({
  image = '',
  hasOwnMasterKey,
}: Installation): SetupLine {
  const age = compareWithShipped(image);
  const problems = [
    age === 'older' &&
      `The image ${image} has known vulnerabilities. Before LiteLLM 1.83.7, anybody with a key can run commands in it (CVE-2026-42271)`,
    !hasOwnMasterKey && "Steps get LiteLLM's master key",
  ].filter(problem => problem !== false);
  if (problems.length > 0)
    return {
      what: CHECK_TITLE,
      healthy: false,
      reason: [...problems, ADVICE].join('. '),
    };
  return age === 'unknown'
    ? skippedCheck(
        `the tag of ${image} names no LiteLLM version. Make sure that it is not older than ${ENVIRONMENT_IMAGES.litellm}, and put the version into the tag`,
        CHECK_TITLE,
      )
    : { what: CHECK_TITLE, healthy: true };
}
