import Skeleton from '@material-ui/lab/Skeleton';

/** Placeholder for the page of a run while it loads. */
export const RunSkeleton = () => (
  <>
    <Skeleton width={320} height={48} />
    <Skeleton width="60%" />
    <Skeleton width="80%" height={56} />
    <Skeleton variant="rect" height={340} style={{ marginTop: 24 }} />
  </>
);
