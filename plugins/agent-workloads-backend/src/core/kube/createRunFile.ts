import { isUtf8 } from 'node:buffer';
import { isDeepStrictEqual } from 'node:util';
import type { AgentWorkload } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  API_VERSION,
  LABELS,
  KIND,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { isSameFile } from '../domain/contract/isSameFile';
import type { RunFile } from '../domain/contract/runFiles';
import { hasErrorName } from '../runtime/hasErrorName';
import type { ConfigMap } from './storedObjects';
import type { KubeApi } from './KubeApi';
import { KINDS } from './kinds';

/** Stores a file in a ConfigMap that the workload owns. Returns false if it exists with other content. */
export async function createRunFile(
  api: KubeApi,
  { metadata }: AgentWorkload,
  file: RunFile,
): Promise<boolean> {
  const { configMap, name, text, attachment } = file;
  const { namespace, uid } = metadata;
  const ref = { namespace, name: configMap };
  const isText = attachment && isUtf8(attachment.bytes);
  const attached = attachment && {
    [attachment.name]: attachment.bytes.toString(isText ? 'utf8' : 'base64'),
  };
  const data = { [name]: text, ...(isText && attached) };
  const owner = { apiVersion: API_VERSION, kind: KIND, uid };
  try {
    await api.create(KINDS.configMaps, {
      metadata: {
        ...ref,
        labels: { [LABELS.workload]: metadata.name },
        ownerReferences: [{ ...owner, name: metadata.name }],
      },
      immutable: true,
      data,
      ...(attached && !isText && { binaryData: attached }),
    });
    return true;
  } catch (error) {
    if (!hasErrorName(error, 'ConflictError')) throw error;
    const existing = await api.read<ConfigMap>(KINDS.configMaps, ref);
    // An exceeded quota is a conflict too. The next reconcile retries.
    if (!existing) throw error;
    const { [name]: found, ...others } = {
      ...existing.data,
      ...existing.binaryData,
    };
    // An earlier release wrote no attachment.
    return (
      isSameFile(file, found) &&
      [{}, attached].some(accepted => isDeepStrictEqual(others, accepted))
    );
  }
}
