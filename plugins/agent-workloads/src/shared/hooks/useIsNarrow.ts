import type { Theme } from '@material-ui/core/styles';
import useMediaQuery from '@material-ui/core/useMediaQuery';

/** True on screens that have no room for a table. */
export const useIsNarrow = (): boolean =>
  useMediaQuery<Theme>(theme => theme.breakpoints.down('sm'));
