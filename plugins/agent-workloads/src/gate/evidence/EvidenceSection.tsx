import { type Ref, useState } from 'react';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import type {
  AttemptView,
  GateDossier,
  WorkloadDetail,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { ServerQuery } from '../../shared/hooks/useServerQuery';
import {
  type Artifact,
  artifactKey,
  artifactTitle,
  imagesOf,
  textsOf,
} from '../../files/artifacts';
import { type Facts, factsFrom } from '../gates';
import { isRequest } from '../request';
import { percentOf } from '../proposal/sharedFacts';
import { EvidenceFiles } from './EvidenceFiles';
import { ArtifactViewer } from '../../files/ArtifactViewer';
import { ImageGallery } from '../../files/ImageGallery';
import type { OnMissing } from '../../files/MissingImage';
import { Failure } from '../../shared/components/Failure';
import { Section } from '../../shared/components/Section';
import { useLinks } from '../../shared/hooks/useLinks';
import { useText } from '../../shared/hooks/useText';

const SHOWN_IMAGES = 8;
const SHOWN_TEXTS = 8;
const SHOWN_FILES = 20;

const useStyles = makeStyles(theme => ({
  alert: { marginBottom: theme.spacing(2) },
  facts: {
    display: 'flex',
    flexWrap: 'wrap',
    gap: theme.spacing(2),
    margin: theme.spacing(0, 0, 2),
  },
  texts: {
    display: 'flex',
    flexWrap: 'wrap',
    alignItems: 'center',
    gap: theme.spacing(1),
    marginBottom: theme.spacing(2),
    overflowWrap: 'anywhere',
  },
  fact: {
    minWidth: 104,
    padding: theme.spacing(1, 1.5),
    borderRadius: theme.shape.borderRadius,
    background: theme.palette.background.default,
  },
  number: {
    margin: 0,
    fontSize: 22,
    fontWeight: 700,
    fontVariantNumeric: 'tabular-nums',
  },
  name: { color: theme.palette.text.secondary, fontSize: '0.75rem' },
  more: { marginTop: theme.spacing(1.5) },
}));

/** The evidence for a decision: numbers, files and pictures. */
export const EvidenceSection = (props: {
  headingRef: Ref<HTMLHeadingElement>;
  workload: WorkloadDetail;
  /** The confidence of the whole proposal. */
  confidence?: number;
  confidenceBasis?: GateDossier['confidenceBasis'];
  attempt: ServerQuery<AttemptView>;
  artifacts: readonly Artifact[];
  onMissing: OnMissing;
}) => {
  const { workload, attempt, artifacts, onMissing } = props;
  const t = useText();
  const classes = useStyles();
  const links = useLinks();
  const [viewed, setViewed] = useState<Artifact>();
  const images = imagesOf(artifacts);
  const { evidence, others } = textsOf(artifacts);
  const texts = others.slice(0, SHOWN_TEXTS);
  const hidden =
    evidence.slice(SHOWN_FILES).length +
    others.slice(SHOWN_TEXTS).length +
    images.slice(SHOWN_IMAGES).length;
  const facts = factsFrom(attempt.data?.nodes ?? []);
  // Only an agent that reads web pages is expected to take screenshots.
  const readsPages = facts.pagesTotal !== undefined;
  return (
    <Section
      title={t('gate.evidence.title')}
      headingRef={props.headingRef}
      aside={
        <Link to={links.workload(workload, 'artifacts')}>
          {t('gate.evidence.more')}
        </Link>
      }
    >
      {!attempt.data && attempt.error && (
        <Failure
          title={t('gate.evidence.factsFailed')}
          error={attempt.error}
          className={classes.alert}
        />
      )}
      <FactTiles
        confidence={
          props.confidence === undefined
            ? undefined
            : percentOf(props.confidence)
        }
        confidenceBasis={props.confidenceBasis}
        facts={facts}
        images={readsPages ? images.length : undefined}
      />
      {evidence.length > 0 && (
        <EvidenceFiles
          files={evidence.slice(0, SHOWN_FILES)}
          artifacts={artifacts}
        />
      )}
      {isRequest(workload) && (
        <Typography variant="body2" color="textSecondary" paragraph>
          {t('gate.evidence.links')}
        </Typography>
      )}
      {texts.length > 0 && (
        <div className={classes.texts}>
          <span>{t('gate.evidence.files')}:</span>
          {texts.map(text => (
            <Button
              key={artifactKey(text)}
              size="small"
              color="primary"
              variant="outlined"
              onClick={() => setViewed(text)}
            >
              {artifactTitle(text)}
            </Button>
          ))}
        </div>
      )}
      {images.length > 0 && (
        <ImageGallery
          images={images.slice(0, SHOWN_IMAGES)}
          eager
          onMissing={onMissing}
        />
      )}
      {hidden > 0 && (
        <Typography
          variant="body2"
          color="textSecondary"
          className={classes.more}
        >
          {t('gate.evidence.moreFiles', { count: hidden })}
        </Typography>
      )}
      {images.length === 0 &&
        (readsPages || evidence.length + texts.length === 0) && (
          <Typography color="textSecondary">
            {t(
              readsPages ? 'gate.evidence.noScreenshots' : 'gate.evidence.none',
            )}
          </Typography>
        )}
      {viewed && (
        <ArtifactViewer
          artifact={viewed}
          artifacts={artifacts}
          onClose={() => setViewed(undefined)}
        />
      )}
    </Section>
  );
};

function FactTiles(props: {
  confidence?: string;
  confidenceBasis?: GateDossier['confidenceBasis'];
  facts: Facts;
  images?: number;
}) {
  const t = useText();
  const classes = useStyles();
  const { pagesTotal, pagesFailed } = props.facts;
  const tiles = [
    [props.confidenceBasis ?? 'confidence', props.confidence],
    ['pagesTotal', pagesTotal],
    ['pagesFailed', pagesFailed],
    ['images', props.images?.toString()],
  ] as const;
  return (
    <dl className={classes.facts}>
      {tiles
        .filter(([, value]) => value !== undefined)
        .map(([name, value]) => (
          <div key={name} className={classes.fact}>
            <dt className={classes.name}>{t(`gate.fact.${name}`)}</dt>
            <dd className={classes.number}>{value}</dd>
          </div>
        ))}
    </dl>
  );
}
