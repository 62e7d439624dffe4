import fs from 'node:fs';
import { join } from 'node:path';
import {
  APP_PACKAGE,
  BACKEND_PACKAGE,
  EXAMPLE_FOLDER,
  listVendoredTarballs,
} from '../app/addPackages';
import type { AppFolder } from '../app/AppFolder';
import {
  BACKEND_INDEX,
  blankComments,
  withoutBackendLines,
} from '../app/editBackendIndex';
import { DOCKERFILE, withoutVendorInImage } from '../app/editDockerfile';
import {
  withoutDependencies,
  withoutResolutions,
} from '../app/editPackageFiles';
import { SCOPE } from '../app/packageNames';
import { isPin } from '../app/pins';
import { formatNames } from '../text';

const SOURCE_FILE = /\.[jt]sx?$/;

/** Undoes the edits of `addPackages`. Returns the paths to delete, and what people should know about the edits. */
export function removePackages(app: AppFolder): {
  paths: string[];
  notes: string[];
} {
  const forced = app.readJson('package.json').resolutions ?? {};
  app.editJson('package.json', json => withoutResolutions(json, isPin));
  for (const file of [APP_PACKAGE, BACKEND_PACKAGE])
    app.editJson(file, withoutDependencies);
  app.edit(BACKEND_INDEX, withoutBackendLines);
  const hasExample = app.read(`${EXAMPLE_FOLDER}/org/org.yaml`) !== '';
  const ours = [
    ...listVendoredTarballs(app),
    ...(hasExample ? [EXAMPLE_FOLDER] : []),
  ];
  const isOnlyOurs = app.list('vendor').length === ours.length;
  if (isOnlyOurs) app.edit(DOCKERFILE, withoutVendorInImage);

  const kept = app.readJson('package.json').resolutions ?? {};
  const released = Object.keys(forced).filter(
    name => !name.startsWith(SCOPE) && !(name in kept),
  );
  const importers = listImporters(app);
  return {
    paths: isOnlyOurs && ours.length > 0 ? [...ours, 'vendor'] : ours,
    notes: [
      ...released.map(
        name =>
          `package.json no longer forces ${name} ${forced[name]}. If Backstage doesn't start without that, add it again.`,
      ),
      ...(importers.length > 0
        ? [
            `Remove your own imports of ${SCOPE}* from ${formatNames(importers)}, or the app won't build.`,
          ]
        : []),
    ],
  };
}

/** The app's source files that still use our packages, such as a sidebar or a permission policy. */
function listImporters(app: AppFolder): string[] {
  const folders = ['packages', 'plugins']
    .flatMap(parent => app.list(parent).map(name => `${parent}/${name}/src`))
    .filter(folder => app.list(folder).length > 0);
  return folders.flatMap(folder =>
    fs
      .readdirSync(join(app.path, folder), {
        recursive: true,
        encoding: 'utf8',
      })
      .filter(name => SOURCE_FILE.test(name))
      .map(name => `${folder}/${name}`)
      .filter(
        file =>
          app.mentions(file, SCOPE) &&
          blankComments(app.read(file)).includes(SCOPE),
      ),
  );
}
