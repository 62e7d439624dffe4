import { Muted } from '../../shared/components/Muted';
import { useText } from '../../shared/hooks/useText';
import { useTimeFormat } from '../../shared/hooks/useTimeFormat';
import type { GateContext } from './plainGate';

/** Says when Argo deletes the files of a gate, after which nobody can read what was approved. */
export const FileDeletionNote = ({
  strategy,
  ttlSeconds,
}: NonNullable<GateContext['artifactGC']>) => {
  const t = useText();
  const { duration } = useTimeFormat();
  const formatWhen = () => {
    if (strategy === 'OnWorkflowCompletion' || ttlSeconds === 0)
      return t('gate.context.deletion.atEnd');
    return ttlSeconds === undefined
      ? t('gate.context.deletion.withWorkflow')
      : t('gate.context.deletion.afterTtl', {
          time: duration(ttlSeconds * 1000),
        });
  };
  return (
    <Muted as="div">
      {formatWhen()} {t('gate.context.deletion.digests')}
    </Muted>
  );
};
