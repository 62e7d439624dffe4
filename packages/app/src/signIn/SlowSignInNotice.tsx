import { useEffect, useState } from 'react';
import { WarningPanel } from '@backstage/core-components';

const PATIENCE_MS = 10_000;

/** Backstage's sign-in has no deadline, and shows only a progress bar while its database hangs. */
export const SlowSignInNotice = () => {
  const [isSlow, setSlow] = useState(false);
  useEffect(() => {
    const timer = setTimeout(setSlow, PATIENCE_MS, true);
    return () => clearTimeout(timer);
  }, []);
  return isSlow ? (
    <WarningPanel title="You aren't signed in yet. If this lasts, check the backend and its database" />
  ) : null;
};
