import { POLICIES_CONFIGMAP } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ClusterStore, PolicyFiles } from '../kube/ClusterStore';

/** A pipeline of an environment. */
export interface PipelineKey {
  namespace: string;
  pipeline: string;
}

/** The keys of a pipeline's policy and of its tests in the ConfigMap. */
export const getPolicyFileNames = (pipeline: string) => ({
  text: `${pipeline}.rego`,
  tests: `${pipeline}_test.rego`,
});

const POLICY_FILE_PATTERN = /^(.+)(?<!_test)\.rego$/;

/** The pipeline whose policy has this key in the ConfigMap. Undefined for other files. */
export function getPipelineOfFile(name: string): string | undefined {
  return POLICY_FILE_PATTERN.exec(name)?.[1];
}

export function listPoliciesByPipeline(
  files: PolicyFiles['files'],
): Map<string, string> {
  return new Map(
    Object.entries(files).flatMap(([name, text]) => {
      const pipeline = getPipelineOfFile(name);
      return pipeline && text.trim() !== '' ? [[pipeline, text] as const] : [];
    }),
  );
}

/** The policy of a pipeline: its text, or why the backend can't use it. Undefined if the pipeline has none. */
export type FoundPolicy = { name: string; text: string } | { problem: string };

type Policies = Pick<ClusterStore, 'readPolicies' | 'findPolicyCopies'>;

/** Reads the policies of an environment, and finds that of a pipeline. */
export async function readPolicy(
  store: Policies,
  { namespace, pipeline }: PipelineKey,
): Promise<{ policies: PolicyFiles; found?: FoundPolicy }> {
  const { text: name } = getPolicyFileNames(pipeline);
  const [policies, copies] = await Promise.all([
    store.readPolicies(namespace),
    store.findPolicyCopies(namespace),
  ]);
  // `kubectl apply -k` leaves old ConfigMaps behind, so it is unclear which policy is meant.
  const text = policies.files[name];
  const copy = copies.find(
    ({ files, unreadable }) =>
      Object.hasOwn(unreadable, name) ||
      (files[name]?.trim() && files[name] !== text),
  );
  if (!copy) return { policies, found: findPolicy(policies, pipeline) };
  return {
    policies,
    found: {
      problem: `The backend reads ${name} only from the ConfigMap ${POLICIES_CONFIGMAP}, but ${
        copy.configMap
      } has ${
        text === undefined ? 'it' : 'another text'
      }. Apply the right one there (Kustomize: disableNameSuffixHash: true), and delete ${
        copy.configMap
      }`,
    },
  };
}

/** Finds the policy of a pipeline among the files of its environment. */
export function findPolicy(
  { files, unreadable }: Pick<PolicyFiles, 'files' | 'unreadable'>,
  pipeline: string,
): FoundPolicy | undefined {
  const { text: name } = getPolicyFileNames(pipeline);
  const text = files[name];
  if (Object.hasOwn(unreadable, name))
    return { problem: `Can't read ${name}: ${unreadable[name]}` };
  // Some clusters keep an empty text where a policy was removed.
  if (text !== undefined)
    return text.trim() === '' ? undefined : { name, text };
  // E.g. refunds.rego.txt, as Windows names it, or Refunds.rego.
  const similarName = [...Object.keys(files), ...Object.keys(unreadable)].find(
    file => file.toLowerCase().startsWith(name.toLowerCase()),
  );
  return similarName === undefined
    ? undefined
    : {
        problem: `The backend ignores the policy ${similarName}, because its name must be ${name}. Rename the file, or delete it`,
      };
}
