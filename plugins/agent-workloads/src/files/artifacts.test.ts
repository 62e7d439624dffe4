import { artifactsOf, DONE } from '../../dev/examples';
import {
  type Artifact,
  getArtifactTitle,
  getFileName,
  listImages,
  isTooLarge,
  findReport,
  resolveArtifact,
  groupDocuments,
} from './artifacts';

const RUN = {
  workload: { cluster: 'c', namespace: 'n', name: 'w' },
  attempt: 1,
};
const STORED = artifactsOf(DONE).map(file => ({ ...file, ...RUN }));
const REPORT = findReport(STORED) as Artifact;
const resolveFile = (link: string) =>
  resolveArtifact(link, STORED, REPORT)?.file;

describe('findReport', () => {
  it('finds the report among all files', () => {
    expect(findReport(STORED)?.artifact).toBe('report');
  });
  it('takes no Markdown file of a packed checkout for it', () => {
    const packed = { ...REPORT, artifact: 'out', packedIn: 'out.tgz' };
    const summary = { ...packed, file: 'summary.md' };
    const readme = { ...packed, file: 'src/README.md' };
    expect(findReport([summary, readme])).toBe(summary);
  });
  it('finds none before it is written', () => {
    expect(findReport([])).toBeUndefined();
  });
});

describe('resolveArtifact', () => {
  it.each([
    '../screenshot/screenshots/harbor-goods-1.png',
    'screenshots/harbor-goods-1.png',
    './harbor-goods-1.png',
    'harbor%2Dgoods-1.png',
  ])('finds the stored picture that %s means', link => {
    expect(resolveFile(link)).toBe('harbor-goods-1.png');
  });

  it.each([
    ['https://example.com/harbor-goods-1.png', 'another site'],
    ['//example.com/harbor-goods-1.png', 'another site without a scheme'],
    ['/api/harbor-goods-1.png', 'an address of the portal itself'],
    ['data:image/png;base64,AAAA', 'bytes in the text'],
    ['no-such-picture.png', 'a picture that is not stored'],
    ['%E0%A4%A', 'a broken escape'],
  ])('shows nothing for %s: %s', link => {
    expect(resolveArtifact(link, STORED, REPORT)).toBeUndefined();
  });

  it('finds any stored file', () => {
    expect(resolveArtifact('../dom/facts', STORED, REPORT)?.view).toBe('json');
  });
});

describe('getFileName', () => {
  it.each([
    [{ artifact: 'facts' }, 'facts'],
    [{ artifact: 'shots', file: 'shop/tents.png' }, 'tents.png'],
  ])('calls the download of %j %s', (change, name) => {
    const [image] = listImages(STORED);
    expect(image && getFileName({ ...image, file: undefined, ...change })).toBe(
      name,
    );
  });
});

it('takes the picture beside its report, and none of another one', () => {
  const anArtifact = (nodeId: string, file: string): Artifact => ({
    ...RUN,
    nodeId,
    step: nodeId,
    artifact: 'evidence',
    file,
    view: 'image',
    contentType: 'image/png',
  });
  const [north, south] = [
    anArtifact('a', 'north/c.png'),
    anArtifact('a', 'south/c.png'),
  ];
  const other = anArtifact('b', 'c.png');
  const files = [north, south, other];
  const resolveFrom = (report: Artifact, link: string) =>
    resolveArtifact(link, files, report);
  expect(resolveFrom(anArtifact('a', 'south/report.md'), 'c.png')).toBe(south);
  expect(
    resolveFrom(anArtifact('a', 'south/report.md'), '../north/c.png'),
  ).toBe(north);
  expect(resolveFrom(anArtifact('b', 'report.md'), 'c.png#top')).toBe(other);
  expect(resolveFrom(anArtifact('a', 'report.md'), 'c.png')).toBeUndefined();
  expect(resolveFrom(anArtifact('d', 'report.md'), 'c.png')).toBeUndefined();
});

it('names the step of files that have the same title', () => {
  const anArtifact = (step: string, file: string): Artifact => ({
    ...RUN,
    nodeId: step,
    step,
    artifact: 'evidence',
    file,
    view: 'markdown',
    contentType: 'text/markdown',
  });
  const files = [
    anArtifact('north', 'report.md'),
    anArtifact('south', 'report.md'),
    anArtifact('south', 'list.md'),
  ];
  expect(groupDocuments(files).evidence.map(getArtifactTitle)).toEqual([
    'report.md (north)',
    'report.md (south)',
    'list.md',
  ]);
});

describe('isTooLarge', () => {
  it.each([
    ['16 MiB', 16 * 1024 * 1024, false],
    ['more', 16 * 1024 * 1024 + 1, true],
    ['an unknown size', undefined, false],
  ])('says of %s: %s bytes are too large: %s', (_, bytes, tooLarge) => {
    const [image] = listImages(STORED);
    expect(image && isTooLarge({ ...image, bytes })).toBe(tooLarge);
  });
});

it('shows pictures with the same digest once, with the titles of all', () => {
  const picture = (
    nodeId: string,
    title: string,
    sha256?: string,
  ): Artifact => ({
    ...RUN,
    nodeId,
    step: nodeId,
    artifact: 'shot',
    contentType: 'image/png',
    view: 'image',
    title,
    sha256,
  });
  const images = listImages([
    picture('a', 'Tents', '1'),
    picture('b', 'Tents', '1'),
    picture('c', 'Boots', '1'),
    picture('d', 'Maps', '2'),
    picture('e', 'Lamps'),
    picture('f', 'Ropes'),
  ]);
  expect(images.map(getArtifactTitle)).toEqual([
    'Tents, Boots',
    'Maps',
    'Lamps',
    'Ropes',
  ]);
});
