import { useTheme } from '@material-ui/core/styles';
import { Muted } from '../shared/components/Muted';
import { useText } from '../shared/hooks/useText';
import { useTimeFormat } from '../shared/hooks/useTimeFormat';
import { toneColor, toneTint } from '../shared/theme/toneColors';

const SPACE_BETWEEN = { display: 'flex', justifyContent: 'space-between' };

/** How many components weren't merged yet, from the launch until now, or until the last one was. */
export const Burndown = (props: {
  total: number;
  startedAt: string;
  mergedAt: readonly string[];
}) => {
  const { total, startedAt } = props;
  const t = useText();
  const theme = useTheme();
  const { moment } = useTimeFormat();
  const now = Date.now();
  const start = Date.parse(startedAt);
  const times = props.mergedAt.map(Date.parse).sort((a, b) => a - b);
  const left = total - times.length;
  const end = Math.max(start + 1, ...times, left > 0 ? now : 0);
  const steps = times.map(
    time => `H${Math.max(0, (100 * (time - start)) / (end - start))}v1`,
  );
  const line = `M0 0${steps.join('')}H100`;
  return (
    <figure style={{ margin: 0 }}>
      <Muted
        as="div"
        small
        style={{
          display: 'grid',
          gridTemplateColumns: 'auto 1fr',
          gap: '4px 8px',
        }}
      >
        <div
          style={{
            ...SPACE_BETWEEN,
            flexDirection: 'column',
            textAlign: 'end',
          }}
        >
          <span>{total}</span>
          <span>0</span>
        </div>
        <svg
          role="img"
          aria-label={t('batch.burndown', {
            left: String(left),
            total: String(total),
          })}
          viewBox={`0 0 100 ${total}`}
          preserveAspectRatio="none"
          style={{
            width: '100%',
            height: 110,
            overflow: 'visible',
            borderBottom: '1px solid',
          }}
        >
          <path d={`${line}V${total}H0`} fill={toneTint(theme, 'running')} />
          <path
            d={line}
            fill="none"
            stroke={toneColor(theme, 'running')}
            strokeWidth={2}
            vectorEffect="non-scaling-stroke"
          />
        </svg>
        <div style={{ ...SPACE_BETWEEN, gridColumn: 2, gap: 8 }}>
          <span>{moment(startedAt, now)}</span>
          <span>{t('batch.notMerged')}</span>
          <span>{moment(new Date(end).toISOString(), now)}</span>
        </div>
      </Muted>
    </figure>
  );
};
