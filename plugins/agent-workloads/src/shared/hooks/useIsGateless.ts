import { type PipelineUser, useFindPipeline } from './useFindPipeline';

/** Tells whether the next run of a workload or schedule can't reach a gate. False while that isn't known. */
export function useIsGateless(
  subjects: readonly PipelineUser[],
): (subject: PipelineUser) => boolean {
  const findPipeline = useFindPipeline(subjects);
  return subject => findPipeline(subject)?.gateless === true;
}
