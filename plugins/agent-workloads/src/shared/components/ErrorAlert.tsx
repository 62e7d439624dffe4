import { forwardRef } from 'react';
import Button from '@material-ui/core/Button';
import { isOutcomeUnknown, isRefusal, isSignedOut } from '../format/errors';
import { useText } from '../hooks/useText';
import { type NoticeProps, Notice } from './Notice';
import { RefText } from './RefText';

/** Says what failed, why, and what to do next. If a write's outcome is unknown, that replaces the title. */
export const ErrorAlert = forwardRef<
  HTMLDivElement,
  NoticeProps & { error: Error; onRetry?(): void }
>((props, ref) => {
  const { error, severity = 'error', onRetry, ...rest } = props;
  const t = useText();
  const buttonProps = { color: 'inherit', size: 'small' } as const;
  return (
    <Notice
      {...rest}
      ref={ref}
      severity={severity}
      {...(isOutcomeUnknown(error) && {
        severity: 'warning',
        title: t('common.outcomeUnknown'),
      })}
      action={
        onRetry && (
          <Button {...buttonProps} onClick={onRetry}>
            {t('common.retry')}
          </Button>
        )
      }
    >
      {isRefusal(error) ? <RefText text={error.message} /> : error.message}
      {isSignedOut(error) && (
        <div>
          {/* In a new tab, because a reload would forget what the user typed. */}
          <Button
            {...buttonProps}
            variant="outlined"
            href={window.location.href}
            target="_blank"
            style={{ marginTop: 8 }}
          >
            {t('common.signIn')}
          </Button>
        </div>
      )}
    </Notice>
  );
});
