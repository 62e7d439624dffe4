import { usePipelines } from '../shared/hooks/usePipelines';
import { MAX_PIPELINES } from './planPage';

/** One page of the pipelines in connected namespaces that match a search. */
export const useConnectedPipelines = (search: string, offset = 0) =>
  usePipelines({ connected: true, text: search, limit: MAX_PIPELINES, offset });
