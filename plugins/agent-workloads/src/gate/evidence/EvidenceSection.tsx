import { type Ref, useId, useState } from 'react';
import { Link } from '@backstage/core-components';
import Button from '@material-ui/core/Button';
import { makeStyles } from '@material-ui/core/styles';
import type {
  AttemptView,
  ProposedAction,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  type Artifact,
  getArtifactKey,
  getArtifactTitle,
  listImages,
  isDiff,
  groupDocuments,
} from '../../files/artifacts';
import { ArtifactViewer } from '../../files/ArtifactViewer';
import { ImageGallery } from '../../files/ImageGallery';
import type { OnMissing } from '../../files/MissingImage';
import { ButtonRow } from '../../shared/components/ButtonRow';
import { Definitions } from '../../shared/components/Definitions';
import { ErrorAlert } from '../../shared/components/ErrorAlert';
import type { ServerQuery } from '../../shared/hooks/useServerQuery';
import { useText } from '../../shared/hooks/useText';
import { readPageCounts } from '../gates';
import { formatPercent } from '../proposal/sharedFacts';
import { listFailedChecks } from './boundEvidence';
import { EvidenceDiffs } from './EvidenceDiffs';
import { EvidenceFiles } from './EvidenceFiles';
import type { OnDiffState } from './useDiffCheck';

const SHOWN_IMAGES = 8;
const SHOWN_TEXTS = 8;
const SHOWN_FILES = 20;

const useStyles = makeStyles(theme => ({
  root: {
    display: 'grid',
    gridTemplateColumns: 'minmax(0, 1fr)',
    gap: theme.spacing(1),
    marginTop: theme.spacing(2),
    '& > h3': { margin: 0, fontSize: '0.875rem' },
    // Only the rendered files know whether they have links.
    '&:not(:has(a[href^="http"])) > $links': { display: 'none' },
  },
  links: { color: theme.palette.text.secondary },
}));

/** The evidence for a decision: numbers, files and screenshots. Nothing if there is none. */
export const EvidenceSection = (props: {
  headingRef: Ref<HTMLHeadingElement>;
  /** From 0 to 1, if that is what the proposal's confidence measures. */
  completeness?: number;
  attempt: ServerQuery<AttemptView>;
  artifacts: readonly Artifact[];
  /** The URL of the Artifacts tab. */
  allLink: string;
  isRequest: boolean;
  actions: ReadonlyArray<Pick<ProposedAction, 'evidence'>>;
  onMissing: OnMissing;
  onDiffState: OnDiffState;
}) => {
  const { completeness, attempt, artifacts, onMissing } = props;
  const t = useText();
  const classes = useStyles();
  const id = useId();
  const [viewed, setViewed] = useState<Artifact>();
  const images = listImages(artifacts);
  const { evidence, others } = groupDocuments(artifacts);
  const diffs = evidence.filter(isDiff);
  const files = evidence.filter(file => !isDiff(file));
  // Beside a diff, the files that steps pass to each other would only distract.
  const relevant = diffs.length > 0 ? [] : others;
  const shownOthers = relevant.slice(0, SHOWN_TEXTS);
  const hidden =
    files.slice(SHOWN_FILES).length +
    relevant.slice(SHOWN_TEXTS).length +
    images.slice(SHOWN_IMAGES).length;
  const { pagesTotal, pagesFailed } = readPageCounts(attempt.data?.nodes ?? []);
  const facts = [
    [
      t('gate.fact.completeness'),
      completeness === undefined ? undefined : formatPercent(completeness),
    ],
    [t('gate.fact.pagesTotal'), pagesTotal],
    [t('gate.fact.pagesFailed'), pagesFailed],
    // Only an agent that reads web pages is expected to take screenshots.
    [t('gate.fact.images'), pagesTotal && String(images.length)],
  ] as const;
  const hasFacts = facts.some(([, value]) => value !== undefined);
  const error = attempt.data ? undefined : attempt.error;
  if (
    !hasFacts &&
    !error &&
    evidence.length + others.length + images.length === 0
  )
    return null;
  return (
    <section className={classes.root} aria-labelledby={id}>
      <h3 id={id} ref={props.headingRef} tabIndex={-1}>
        {t('gate.evidence.title')}
      </h3>
      {error && (
        <ErrorAlert title={t('gate.evidence.factsFailed')} error={error} />
      )}
      {hasFacts && <Definitions items={facts} />}
      <EvidenceFiles
        files={files.slice(0, SHOWN_FILES)}
        failed={listFailedChecks(props.actions).flatMap(
          ({ file }) => file ?? [],
        )}
        isAboveDiff={diffs.length > 0}
        artifacts={artifacts}
      />
      {props.isRequest && (
        <div className={classes.links}>{t('gate.evidence.links')}</div>
      )}
      {shownOthers.length > 0 && (
        <ButtonRow style={{ overflowWrap: 'anywhere' }}>
          {shownOthers.map(text => (
            <Button
              key={getArtifactKey(text)}
              size="small"
              color="primary"
              variant="outlined"
              onClick={() => setViewed(text)}
            >
              {getArtifactTitle(text)}
            </Button>
          ))}
        </ButtonRow>
      )}
      {images.length > 0 && (
        <ImageGallery
          images={images.slice(0, SHOWN_IMAGES)}
          eager
          onMissing={onMissing}
        />
      )}
      {hidden > 0 && (
        <Link to={props.allLink}>
          {t('gate.evidence.moreFiles', { count: hidden })}
        </Link>
      )}
      <EvidenceDiffs
        diffs={diffs}
        actions={props.actions}
        onState={props.onDiffState}
      />
      {viewed && (
        <ArtifactViewer
          artifact={viewed}
          artifacts={artifacts}
          onClose={() => setViewed(undefined)}
        />
      )}
    </section>
  );
};
