import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { CONFIG_FILE } from '../product';

export const RELEASED_TEMPLATE = 'released-pipeline';
const PATH = 'templates/new-pipeline';

/** Writes a release's form for pipelines into a folder. Returns a config file that adds it to the catalog. */
export function unpackReleasedTemplate(
  release: string,
  folder: string,
): string {
  const input = execFileSync('git', ['archive', release, PATH], {
    cwd: join(__dirname, '../../..'),
  });
  execFileSync('tar', ['-x', '-C', folder], { input });
  const target = join(folder, PATH, 'template.yaml');
  const template = parse(readFileSync(target, 'utf8'));
  template.metadata.name = RELEASED_TEMPLATE;
  // Without a version, its task would be refused, and could write no pipeline in the release's format.
  template.metadata.annotations ??= {
    'agent-workloads.io/template-version': release,
  };
  writeFileSync(target, stringify(template));

  // Backstage doesn't merge the lists of config files.
  const { catalog } = parse(readFileSync(CONFIG_FILE, 'utf8'));
  catalog.locations.push({
    type: 'file',
    target,
    rules: [{ allow: ['Template'] }],
  });
  const configFile = join(folder, PATH, 'app-config.yaml');
  writeFileSync(configFile, stringify({ catalog }));
  return configFile;
}
