import { useServerQuery } from '../shared/hooks/useServerQuery';

export const usePipelines = () =>
  useServerQuery(['pipelines'], (api, options) => api.listPipelines(options));
