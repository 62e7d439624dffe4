import { useParams, useSearchParams } from 'react-router-dom';
import type { WorkloadRef } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** The workload in the page's URL. */
export function useWorkloadRef(): WorkloadRef {
  const { cluster = '', namespace = '', name = '' } = useParams();
  const uid = useSearchParams()[0].get('uid');
  return { cluster, namespace, name, ...(uid && { uid }) };
}
