import { KINDS } from '../../store';
import { ServerContext } from '../resources/call';

const STALLED = {
  type: 'Stalled',
  status: 'True',
  reason: 'NotSupported',
  message:
    'the embedded cluster starts no services. In the form, choose "Shared by the platform" or a service of your own',
};

/** Says in their status that Deployments and StatefulSets get no pods here, so that nobody waits for them. */
export function stallServices({ store }: ServerContext): () => void {
  const watches = [KINDS.Deployment, KINDS.StatefulSet].map(kind =>
    store.watch(kind, ({ type, object }) => {
      if (type === 'DELETED') return;
      store
        .mutate(kind, object.metadata, draft => {
          const observedGeneration = draft.metadata.generation;
          draft.status = { observedGeneration, conditions: [STALLED] };
        })
        // Somebody has deleted it in the meantime.
        .catch(() => {});
    }),
  );
  return () => watches.forEach(end => end());
}
