import { type PipelineUser, useFindPipeline } from './useFindPipeline';

/** Tells whether the next run of a workload or schedule can't reach a gate. False while that isn't known. */
export function useIsGateless(): (subject: PipelineUser) => boolean {
  const findPipeline = useFindPipeline();
  return subject => findPipeline(subject)?.gateless === true;
}
