import { useEffect, useState } from 'react';
import type {
  PipelinePolicy,
  PipelineRef,
  PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { setStoredItem, getStoredItem } from '../shared/browserStorage';
import { useUserEntityRef } from '../shared/hooks/usePeople';

type StoredDraft = PolicyDraft & Pick<PipelinePolicy, 'version'>;

/** Stores unsaved policy edits in the browser, and restores them when the user returns. */
export function useStoredDraft(
  { cluster, namespace, name }: PipelineRef,
  editor: {
    saved: PipelinePolicy;
    /** Undefined if it is the saved text. */
    unsaved: PolicyDraft | undefined;
    onRestore(draft: PolicyDraft): void;
  },
): {
  /** The version of the policy that the draft is based on. */
  version: string;
  isRestored: boolean;
} {
  const { saved, unsaved, onRestore } = editor;
  const me = useUserEntityRef();
  const key =
    me && saved.mayEdit
      ? ['agent-workloads.policy', me, cluster, namespace, name].join('/')
      : undefined;
  // Don't overwrite the stored draft before it has been read.
  const [isLoaded, setLoaded] = useState(false);
  const [start, setStart] = useState({
    version: saved.version,
    isRestored: false,
  });
  useEffect(() => {
    if (!key || isLoaded) return;
    setLoaded(true);
    const stored = unsaved ? undefined : parseStoredDraft(getStoredItem(key));
    if (!stored) return;
    setStart({ version: stored.version, isRestored: true });
    onRestore({ text: stored.text, tests: stored.tests });
  }, [key, isLoaded, unsaved, onRestore]);
  const { version, isRestored } = start;
  if (!unsaved && (isRestored || version !== saved.version))
    setStart({ version: saved.version, isRestored: false });
  useEffect(() => {
    if (key && isLoaded)
      setStoredItem(key, unsaved && JSON.stringify({ ...unsaved, version }));
  }, [key, isLoaded, unsaved, version]);
  return start;
}

function parseStoredDraft(json = ''): StoredDraft | undefined {
  try {
    const { text, tests, version } = JSON.parse(json);
    return [text, tests, version].every(part => typeof part === 'string')
      ? { text, tests, version }
      : undefined;
  } catch {
    return undefined;
  }
}
