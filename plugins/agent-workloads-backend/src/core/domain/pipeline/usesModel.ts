import { findSecretReferences } from './lint/secrets';

export const MODEL_SECRET = 'agent-workloads-litellm';

/** Whether a template reads the address of its environment's model, and can't start without that model's key. */
export function usesModel({ spec }: { spec?: unknown }): boolean {
  return (
    findSecretReferences(spec, 'spec').some(
      ({ name, optional }) => name === MODEL_SECRET && !optional,
    ) && JSON.stringify(spec).includes('"key":"litellm_url"')
  );
}
