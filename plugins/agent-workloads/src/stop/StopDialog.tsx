import { useState } from 'react';
import FormControlLabel from '@material-ui/core/FormControlLabel';
import Radio from '@material-ui/core/Radio';
import RadioGroup from '@material-ui/core/RadioGroup';
import TextField from '@material-ui/core/TextField';
import type { EmergencyStop } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { Notice } from '../shared/components/Notice';
import { useText } from '../shared/hooks/useText';
import { ScopePicker } from './ScopePicker';
import { OtherStops } from './OtherStops';
import {
  listWiderStops,
  type StopTarget,
  useStopControl,
  useStops,
} from './useStops';
import { useScopeOptions } from './useScopeOptions';

const KINDS = ['everything', 'environment', 'pipeline'] as const;
type Kind = (typeof KINDS)[number];

const toPath = (...parts: Array<string | undefined>) => parts.join('/');

function toScope(path: string): EmergencyStop['scope'] {
  const [cluster, namespace, pipeline] = path ? path.split('/') : [];
  return { cluster, namespace, pipeline };
}

/** Asks what to stop and why. It offers only the scopes that the user may stop. With a target, its pipeline is preselected. */
export const StopDialog = ({
  target,
  widestScope,
  onClose,
}: {
  target?: StopTarget;
  /** How much the user may stop around the target. */
  widestScope?: 'namespace' | 'pipeline';
  onClose(): void;
}) => {
  const t = useText();
  const control = useStopControl();
  const namespaces = useScopeOptions('environment').first;
  const stops = useStops().data;
  const [isRepeated, setRepeated] = useState(false);
  const isOffered = {
    everything: stops?.canStopAll,
    // After an error, the picker says what failed.
    environment: widestScope
      ? widestScope === 'namespace'
      : namespaces.data?.items.length !== 0,
    pipeline: true,
  };
  const kinds = KINDS.filter(each => isOffered[each]);
  const [chosen, setKind] = useState<Kind | undefined>(target && 'pipeline');
  const kind = kinds.find(each => each === chosen) ?? kinds[0] ?? 'pipeline';
  const [reason, setReason] = useState('');
  const [paths, setPaths] = useState({
    everything: '',
    environment: target && toPath(target.cluster, target.namespace),
    pipeline:
      target && toPath(target.cluster, target.namespace, target.pipeline?.name),
  });
  const path = paths[kind];
  const stop = async () => {
    if (path === undefined) return;
    const { id } = await control.create({
      scope: toScope(path),
      reason: reason.trim(),
    });
    if (stops?.items.some(other => other.id === id)) setRepeated(true);
    else onClose();
  };
  if (isRepeated)
    return (
      <ConfirmDialog
        title={t('stop.action')}
        onConfirm={stop}
        onClose={onClose}
      >
        <Notice severity="info">{t('stop.repeated')}</Notice>
      </ConfirmDialog>
    );
  return (
    <ConfirmDialog
      title={t('stop.action')}
      action={t(`stop.confirm.${kind}`)}
      disabled={path === undefined || !reason.trim()}
      onConfirm={stop}
      onClose={onClose}
    >
      <RadioGroup row aria-label={t('stop.what')} value={kind}>
        {kinds.map(each => (
          <FormControlLabel
            key={each}
            value={each}
            label={t(`stop.kind.${each}`)}
            control={<Radio color="primary" onChange={() => setKind(each)} />}
          />
        ))}
      </RadioGroup>
      {kind !== 'everything' && (
        <ScopePicker
          key={kind}
          kind={kind}
          value={path}
          onChange={next => setPaths({ ...paths, [kind]: next })}
        />
      )}
      {path !== undefined && (
        <OtherStops
          stops={listWiderStops(stops?.items ?? [], toScope(path))}
          title={t('stop.already')}
        />
      )}
      <TextField
        id="emergency-stop-reason"
        required
        label={t('stop.reason')}
        helperText={t('stop.reasonHelp')}
        inputProps={{ maxLength: 500 }}
        value={reason}
        onChange={event => setReason(event.target.value)}
      />
      <div>{t('stop.effect')}</div>
      {kind === 'pipeline' && <div>{t('stop.calls')}</div>}
      <div>{t('stop.argo')}</div>
    </ConfirmDialog>
  );
};
