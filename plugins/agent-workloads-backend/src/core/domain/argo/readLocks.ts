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
        return typeof name === 'string' && !isReleased
          ? name.replace(/^[^/]*\/(Mutex|ConfigMap|Database)\//, '')
          : [];
      }),
    );
  return {
    holding: [...new Set(list('holding'))],
    waiting: [...new Set(list('waiting'))],
  };
}
