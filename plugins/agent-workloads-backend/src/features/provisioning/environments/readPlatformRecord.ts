import {
  ANNOTATIONS,
  type ObjectMeta,
  parsePlatformRecord,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { LRUCache } from 'lru-cache';

type PlatformRecord = ReturnType<typeof parsePlatformRecord>;

/** A list reads each environment's record several times, and most environments have the same one. */
const records = new LRUCache<string, { record: PlatformRecord }>({
  max: 1000,
  memoMethod: text => ({ record: parsePlatformRecord(text) }),
});

/** The platform's values that an environment was created with. Callers share the result. */
export function readPlatformRecord(
  configMap: { metadata: Pick<ObjectMeta, 'annotations'> } | undefined,
): Readonly<PlatformRecord> {
  const text = configMap?.metadata.annotations?.[ANNOTATIONS.platformValues];
  return records.memo(text ?? '').record;
}
