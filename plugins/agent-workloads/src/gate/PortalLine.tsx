import type { PortalAction } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { useText } from '../shared/useText';

/** Says what the portal runs, in the words of Backstage. The agent's title can say anything. */
export const PortalLine = (props: { use: string; portal: PortalAction }) => {
  const { title, template } = props.portal;
  const t = useText();
  return (
    <span dir="auto" style={{ flexBasis: '100%', overflowWrap: 'anywhere' }}>
      {t(template ? 'gate.portal.template' : 'gate.portal.action', {
        title,
        name: template ?? props.use,
      })}
    </span>
  );
};
