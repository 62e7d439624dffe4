import { makeStyles } from '@material-ui/core/styles';
import Lightbox, { type Slide } from 'yet-another-react-lightbox';
import 'yet-another-react-lightbox/styles.css';
import { type Artifact, getArtifactKey, getArtifactTitle } from './artifacts';
import { ArtifactImage } from './ArtifactImage';

const useStyles = makeStyles(theme => ({
  slide: {
    width: '100%',
    height: '100%',
    display: 'flex',
    flexDirection: 'column',
    alignItems: 'center',
    gap: theme.spacing(1),
  },
  // Screenshots of whole pages are tall, so they scroll instead of shrinking.
  scroll: {
    width: 'min(100%, 1180px)',
    flex: 1,
    minHeight: 0,
    overflow: 'auto',
  },
  image: { width: '100%', display: 'block' },
  caption: { color: '#fff', overflowWrap: 'anywhere', textAlign: 'center' },
}));

type Props = {
  images: readonly Artifact[];
  index: number;
  onClose(): void;
};

/** Shows large images, one at a time. */
export const LightBox = ({ images, index, onClose }: Props) => {
  const classes = useStyles();
  const bySource = new Map(images.map(image => [getArtifactKey(image), image]));
  const renderSlide = ({ slide }: { slide: Slide }) => {
    const image = 'src' in slide ? bySource.get(slide.src ?? '') : undefined;
    return (
      image && (
        <figure className={classes.slide} style={{ margin: 0 }}>
          <div className={classes.scroll}>
            <ArtifactImage
              artifact={image}
              alt={getArtifactTitle(image)}
              className={classes.image}
            />
          </div>
          <figcaption className={classes.caption}>
            {getArtifactTitle(image)}
          </figcaption>
        </figure>
      )
    );
  };
  return (
    <Lightbox
      open
      close={onClose}
      index={index}
      slides={[...bySource.keys()].map(src => ({ src }))}
      render={{ slide: renderSlide }}
      carousel={{ finite: true, preload: 1 }}
      controller={{ closeOnBackdropClick: true }}
    />
  );
};
