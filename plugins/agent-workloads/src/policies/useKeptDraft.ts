import { useEffect, useState } from 'react';
import type {
  PipelinePolicy,
  PipelineRef,
  PolicyDraft,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { keepText, keptText } from '../shared/keptTexts';
import { useMe } from '../shared/usePeople';

type Kept = PolicyDraft & Pick<PipelinePolicy, 'version'>;

/**
 * Keeps a policy that is not saved in the browser, and gives it back when the person returns. Returns what it gave back:
 * `outdated` if somebody has saved another text since.
 */
export function useKeptDraft(
  { cluster, namespace, name }: PipelineRef,
  editor: {
    saved: PipelinePolicy;
    /** Undefined if it is the saved text. */
    unsaved: PolicyDraft | undefined;
    onRestore(draft: PolicyDraft): void;
  },
): 'restored' | 'outdated' | undefined {
  const { saved, unsaved, onRestore } = editor;
  const me = useMe();
  const key =
    me && saved.mayEdit
      ? ['agent-workloads.policy', me, cluster, namespace, name].join('/')
      : undefined;
  // Until the page has looked, an empty editor must not replace what is kept.
  const [look, setLook] = useState<{ kept?: Kept }>();
  useEffect(() => {
    if (!key || look) return;
    const kept = unsaved ? undefined : readKept(keptText(key));
    setLook({ kept });
    if (kept) onRestore({ text: kept.text, tests: kept.tests });
  }, [key, look, unsaved, onRestore]);
  const version = look?.kept?.version ?? saved.version;
  useEffect(() => {
    if (!key || !look) return;
    keepText(key, unsaved && JSON.stringify({ ...unsaved, version }));
    if (!unsaved && look.kept) setLook({});
  }, [key, look, unsaved, version]);
  if (!look?.kept) return undefined;
  return version === saved.version ? 'restored' : 'outdated';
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
