import fs from 'node:fs';
import { posix, sep } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { inPackage } from '../contents';
import { suggest } from '../text';
import { type KubeObject, runKubectl } from './Kubectl';

const KUSTOMIZATION = 'kustomization.yaml';
/** The folders with what `--print` offers. */
export const MANIFEST_FOLDERS = ['install', 'examples'];

/** The YAML files, and the folders that Kustomize can render. */
function listSources(): string[] {
  return MANIFEST_FOLDERS.flatMap(folder =>
    fs
      .readdirSync(inPackage(folder), { recursive: true, encoding: 'utf8' })
      .map(file => posix.join(folder, ...file.split(sep)))
      .filter(file => file.endsWith('.yaml'))
      .map(file =>
        posix.basename(file) === KUSTOMIZATION ? posix.dirname(file) : file,
      ),
  );
}

/** The text of a file, or the rendering of a folder. A path may leave out `install/`. */
export function readManifestText(path: string): string {
  const wanted = posix.normalize(path).replace(/\/$/, '');
  const sources = listSources();
  const source = [wanted, `install/${wanted}`].find(one =>
    sources.includes(one),
  );
  if (!source)
    throw new Error(
      `The installer has no manifest "${path}".${
        suggest(wanted, sources) || suggest(`install/${wanted}`, sources)
      } It has:\n  ${sources.sort().join('\n  ')}`,
    );
  return source.endsWith('.yaml')
    ? fs.readFileSync(inPackage(source), 'utf8')
    : runKubectl(`render ${source}`, ['kustomize', inPackage(source)]);
}

/** Kubernetes reads YAML 1.1. */
export const readManifests = (path: string): KubeObject[] =>
  parseAllDocuments(readManifestText(path), { version: '1.1' }).map(document =>
    document.toJS(),
  );
