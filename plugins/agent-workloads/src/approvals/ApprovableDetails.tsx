import {
  type GateDossier,
  type ProposedAction,
  labelsOf,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { getUnstatedKind } from '../gate/proposal/unstatedKind';
import { RowFacts } from '../list/RowFacts';
import { Facts } from '../shared/components/Facts';
import { Muted } from '../shared/components/Muted';
import { useText } from '../shared/hooks/useText';
import { formatReasons } from './formatReasons';
import { formatValue } from './formatValue';

/** Everything that an approval from the list covers. Nothing is clipped, because people may never open the gate. */
export const ApprovableDetails = (props: {
  dossier: GateDossier;
  actions: readonly ProposedAction[];
}) => {
  const { dossier, actions } = props;
  const t = useText();
  const formatKind = (kind?: string) =>
    kind && t('gate.actions.kind', { kind });
  return (
    <div style={{ marginTop: 4 }}>
      {actions.map(({ id, title, kind, parameters = {} }) => {
        const getLabel = labelsOf(Object.keys(parameters));
        const values = Object.entries(parameters).map(([name, value]) => (
          <>
            <Muted>{getLabel(name)}</Muted> <bdi>{formatValue(value)}</bdi>
          </>
        ));
        return (
          <div key={id}>
            <Facts
              items={[
                <bdi>{title}</bdi>,
                formatKind(getUnstatedKind({ title, kind })),
                ...values,
              ]}
            />
          </div>
        );
      })}
      <RowFacts items={[formatReasons(t, dossier)]} />
    </div>
  );
};
