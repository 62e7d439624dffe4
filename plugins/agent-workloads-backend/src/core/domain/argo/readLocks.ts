import { isRecord } from '../isRecord';
import type { Workflow } from './types';

/** The names of mutexes and semaphores, such as `deploy` or `limits/deploys` for a key of a ConfigMap. */
export interface Locks {
  holding: string[];
  waiting: string[];
}

export function readLocks({ status }: Workflow): Locks {
  const synchronization = Object(status?.synchronization);
  const list = (state: keyof Locks) =>
    ['mutex', 'semaphore'].flatMap(type =>
      [synchronization[type]?.[state] ?? []].flat().flatMap(entry => {
        const name = isRecord(entry) && entry[type];
        // Argo keeps the entry of a semaphore that the run has released.
        const isReleased =
          state === 'holding' &&
          type === 'semaphore' &&
          !entry?.holders?.length;
        return typeof name === 'string' && !isReleased ? toLockName(name) : [];
      }),
    );
  return {
    holding: [...new Set(list('holding'))],
    waiting: [...new Set(list('waiting'))],
  };
}

/** A lock's key without its namespace and kind. */
export function toLockName(key: string): string {
  return key.replace(/^[^/]*\/(Mutex|ConfigMap|Database)\//, '');
}

export interface LockHolder {
  namespace: string;
  name: string;
}

/** The other Workflows that held a lock when Argo last tried to get it for this one. */
export function listLockHolders(
  { metadata, status }: Workflow,
  key: string,
): LockHolder[] {
  const synchronization = Object(status?.synchronization);
  const ids = ['mutex', 'semaphore']
    .flatMap(type =>
      [synchronization[type]?.waiting ?? []]
        .flat()
        .filter(entry => entry?.[type] === key)
        .flatMap(({ holder, holders }): unknown => holders ?? holder),
    )
    .filter(holder => typeof holder === 'string')
    // A holder is NAMESPACE/WORKFLOW, followed by /NODE for a step. Older versions of Argo also wrote only the name.
    .map(holder =>
      holder.includes('/')
        ? holder.split('/', 2).join('/')
        : `${metadata.namespace}/${holder}`,
    );
  return [...new Set(ids)].flatMap(id => {
    const [namespace, name] = id.split('/');
    const isOwn = namespace === metadata.namespace && name === metadata.name;
    return namespace && name && !isOwn ? { namespace, name } : [];
  });
}
