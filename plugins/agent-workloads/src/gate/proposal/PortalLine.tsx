import type { PortalAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../../shared/hooks/useText';

/** Says what the portal runs, in the words of Backstage. The agent's title can say anything. */
export const PortalLine = (props: {
  use: string;
  portal: PortalAction;
  /** True while an approval would run the action. */
  isUndecided: boolean;
}) => {
  const { title, template, readsUser, otherGates = [] } = props.portal;
  const t = useText();
  return (
    <span dir="auto" style={{ flexBasis: '100%', overflowWrap: 'anywhere' }}>
      {t(template ? 'gate.portal.template' : 'gate.portal.action', {
        title,
        name: template ?? props.use,
      })}{' '}
      {props.isUndecided && (
        <>
          <strong>
            {t('gate.portal.permissions')}{' '}
            {readsUser && t('gate.portal.readsUser')}
          </strong>{' '}
          {otherGates.length > 0 &&
            t('gate.portal.otherGates', {
              count: otherGates.length,
              gates: otherGates.join(', '),
            })}
        </>
      )}
    </span>
  );
};
