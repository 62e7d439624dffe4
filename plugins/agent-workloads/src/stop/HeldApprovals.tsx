import { useState } from 'react';
import Button from '@material-ui/core/Button';
import type { EmergencyStop } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { Await } from '../shared/components/Await';
import { ConfirmDialog } from '../shared/components/ConfirmDialog';
import { Muted } from '../shared/components/Muted';
import { Pager } from '../shared/components/Pager';
import { Section } from '../shared/components/Section';
import { useCursorPagination } from '../shared/hooks/useCursorPagination';
import { useText } from '../shared/hooks/useText';
import { HeldApprovalTable } from './HeldApprovalTable';
import { useHeldApprovals, useStopControl } from './useStops';

const PAGE_SIZE = 25;

/** The approvals that a stop holds. Those that a client has received are revoked only when selected. */
export function HeldApprovals(props: {
  stop: EmergencyStop;
  kind: 'notReceived' | 'received';
}) {
  const { stop, kind } = props;
  const received = kind === 'received';
  const t = useText();
  const control = useStopControl();
  const [paging, setPaging] = useState<{ cursor?: string }>({});
  const pagination = useCursorPagination(paging, setPaging);
  const query = useHeldApprovals(stop.id, {
    ...paging,
    received,
    limit: PAGE_SIZE,
  });
  const [chosen, onChoose] = useState<ReadonlySet<string>>(new Set());
  const [isConfirming, setConfirming] = useState(false);
  const total = query.data?.counts[kind] ?? 0;
  const revokesAll = !received && chosen.size === 0;
  const count = revokesAll ? total : chosen.size;
  const revoke = async () => {
    await control.revoke(
      stop.id,
      revokesAll ? { allNotReceived: true } : { ids: [...chosen] },
    );
    setConfirming(false);
    onChoose(new Set());
    pagination.first?.();
  };
  const title = t(`stop.held.${kind}.title`);
  const button = stop.canRelease && total > 0 && (
    <Button
      variant="outlined"
      color="primary"
      disabled={count === 0}
      onClick={() => setConfirming(true)}
    >
      {t(revokesAll ? 'stop.held.revokeAll' : 'stop.held.revokeSelected', {
        number: String(count),
      })}
    </Button>
  );
  if (received && query.data && total === 0) return null;
  return (
    <Section title={title} aside={button} flush>
      <Await query={query} errorTitle={t('stop.held.failed')} skeleton={80}>
        {({ items, nextCursor }) => (
          <>
            <Muted as="p" style={{ margin: '8px 16px 16px' }}>
              {total === 0 ? t('stop.held.empty') : t(`stop.held.${kind}.help`)}{' '}
              {!paging.cursor &&
                !nextCursor &&
                items.length < total &&
                t('stop.held.hidden', { number: String(total - items.length) })}
            </Muted>
            {items.length > 0 && (
              <HeldApprovalTable
                label={title}
                items={items}
                selection={stop.canRelease ? { chosen, onChoose } : undefined}
              />
            )}
            {total > 0 && (
              <Pager
                total={t('stop.held.total', { count: total })}
                pagination={pagination}
                next={nextCursor}
              />
            )}
          </>
        )}
      </Await>
      {isConfirming && (
        <ConfirmDialog
          title={t('stop.held.revokeTitle', { count })}
          action={t('stop.held.revoke')}
          onConfirm={revoke}
          onClose={() => setConfirming(false)}
        >
          {t(`stop.held.${kind}.effect`)}
        </ConfirmDialog>
      )}
    </Section>
  );
}
