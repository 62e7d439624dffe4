import { type CSSProperties, forwardRef } from 'react';
import Button from '@material-ui/core/Button';
import Alert from '@material-ui/lab/Alert';
import AlertTitle from '@material-ui/lab/AlertTitle';
import { isSignedOut } from '../format/errors';
import { useText } from '../hooks/useText';

/** Says what failed, why, and what to do next. */
export const Failure = forwardRef<
  HTMLDivElement,
  {
    title?: string;
    error: Error;
    severity?: 'warning';
    className?: string;
    style?: CSSProperties;
    tabIndex?: number;
    onRetry?(): void;
  }
>((props, ref) => {
  const { title, error, severity = 'error', onRetry, ...rest } = props;
  const t = useText();
  const look = { color: 'inherit', size: 'small' } as const;
  return (
    <Alert
      {...rest}
      ref={ref}
      severity={severity}
      action={
        onRetry && (
          <Button {...look} onClick={onRetry}>
            {t('common.retry')}
          </Button>
        )
      }
    >
      {title && <AlertTitle>{title}</AlertTitle>}
      {error.message}
      {isSignedOut(error) && (
        <div>
          {/* In a new tab, because a reload would forget what the user typed. */}
          <Button
            {...look}
            variant="outlined"
            href={window.location.href}
            target="_blank"
            style={{ marginTop: 8 }}
          >
            {t('common.signIn')}
          </Button>
        </div>
      )}
    </Alert>
  );
});
