import { type ReactElement, useRef, useState } from 'react';
import { makeStyles } from '@material-ui/core/styles';
import Skeleton from '@material-ui/lab/Skeleton';
import { useInView } from '../shared/hooks/useInView';
import { useArtifactImage } from './useStoredFile';
import { type Artifact, isTooLarge } from './artifacts';
import { MissingImage, type OnMissing } from './MissingImage';
import { useText } from '../shared/hooks/useText';

const useStyles = makeStyles({ waiting: { height: '100%', minHeight: 124 } });

/** Charts often have black lines and no background. */
const WHITE_BACKGROUND = { backgroundColor: 'white' };

type Props = {
  artifact: Artifact;
  alt: string;
  className?: string;
  /** Loads the image at once. By default it loads when it comes near the viewport. */
  eager?: boolean;
  /** Wraps the image, e.g. in a button. */
  wrap?(image: ReactElement): ReactElement;
  onMissing?: OnMissing;
};

/**
 * A stored image, or the reason why it can't be shown. The request needs the user's token, so an `<img>` can't load it
 * directly.
 */
export const ArtifactImage = (props: Props) => {
  const t = useText();
  const classes = useStyles();
  const frame = useRef<HTMLSpanElement>(null);
  const isInView = useInView(frame);
  if (isTooLarge(props.artifact)) {
    const reason = t('workload.artifacts.imageTooLarge');
    return <MissingImage {...props} reason={reason} />;
  }
  return isInView || props.eager ? (
    <FetchedImage {...props} />
  ) : (
    <span ref={frame}>
      <Skeleton variant="rect" className={classes.waiting} />
    </span>
  );
};

function FetchedImage(props: Props) {
  const { artifact, alt, className, wrap = image => image } = props;
  const t = useText();
  const classes = useStyles();
  const { data, error, refetch } = useArtifactImage(artifact);
  const [broken, setBroken] = useState(false);
  if (error) {
    return <MissingImage {...props} reason={error.message} onRetry={refetch} />;
  }
  if (broken) {
    const reason = t('workload.artifacts.imageBroken');
    return <MissingImage {...props} reason={reason} />;
  }
  return wrap(
    data ? (
      <img
        src={data}
        alt={alt}
        className={className}
        style={WHITE_BACKGROUND}
        onError={() => setBroken(true)}
      />
    ) : (
      <Skeleton variant="rect" className={classes.waiting} />
    ),
  );
}
