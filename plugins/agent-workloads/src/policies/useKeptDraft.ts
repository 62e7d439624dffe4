import { useEffect, useState } from 'react';
import type {
  PipelinePolicy,
  PipelineRef,
  PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { keepText, keptText } from '../shared/keptTexts';
import { useMe } from '../shared/hooks/usePeople';

type Kept = PolicyDraft & Pick<PipelinePolicy, 'version'>;

/** Keeps a policy that is not saved in the browser, and gives it back when the person returns. */
export function useKeptDraft(
  { cluster, namespace, name }: PipelineRef,
  editor: {
    saved: PipelinePolicy;
    /** Undefined if it is the saved text. */
    unsaved: PolicyDraft | undefined;
    onRestore(draft: PolicyDraft): void;
  },
): {
  /** Of the saved policy that the draft began with. */
  version: string;
  isRestored: boolean;
} {
  const { saved, unsaved, onRestore } = editor;
  const me = useMe();
  const key =
    me && saved.mayEdit
      ? ['agent-workloads.policy', me, cluster, namespace, name].join('/')
      : undefined;
  // Until the page has looked, an empty editor must not replace what is kept.
  const [hasLooked, setLooked] = useState(false);
  const [start, setStart] = useState({
    version: saved.version,
    isRestored: false,
  });
  useEffect(() => {
    if (!key || hasLooked) return;
    setLooked(true);
    const kept = unsaved ? undefined : readKept(keptText(key));
    if (!kept) return;
    setStart({ version: kept.version, isRestored: true });
    onRestore({ text: kept.text, tests: kept.tests });
  }, [key, hasLooked, unsaved, onRestore]);
  const { version, isRestored } = start;
  if (!unsaved && (isRestored || version !== saved.version))
    setStart({ version: saved.version, isRestored: false });
  useEffect(() => {
    if (key && hasLooked)
      keepText(key, unsaved && JSON.stringify({ ...unsaved, version }));
  }, [key, hasLooked, unsaved, version]);
  return start;
}

function readKept(json = ''): Kept | undefined {
  try {
    const { text, tests, version } = JSON.parse(json);
    return [text, tests, version].every(part => typeof part === 'string')
      ? { text, tests, version }
      : undefined;
  } catch {
    return undefined;
  }
}
