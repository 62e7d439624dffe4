import type { Gap } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Notice } from './Notice';

/** Says what the backend can't read now, and why. Renders nothing if there are no gaps. */
export const GapNotice = ({
  title,
  gaps,
}: {
  title: string;
  gaps: readonly Gap[];
}) =>
  gaps.length > 0 && (
    <Notice
      severity="warning"
      title={title}
      gutterBottom
      style={{ marginTop: 8 }}
    >
      {gaps.map(({ cluster, namespace, message }, index) => (
        <div key={index}>
          <strong>{namespace ?? cluster}</strong>: {message}
        </div>
      ))}
    </Notice>
  );
