import { useServerQuery } from './useServerQuery';

export const usePipelines = () =>
  useServerQuery(['pipelines'], (api, options) => api.listPipelines(options));
