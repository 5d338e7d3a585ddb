// Lets a survey treat the packages that the user's files import as user code, because a library can have the class of the nodes.

import { dirname, sep } from 'node:path';
import { attempt } from '../../../model/attempt.ts';
import { includeInUserCode, isInPackage, maxIncludedPaths } from '../../../model/userCode.ts';
import { join } from '../../base/joinPath.ts';
import { hasRoom } from '../../base/refusals.ts';
import { packagesImportedBy } from '../../loading/deepPackages.ts';
import { topicOf } from '../../sources/topics.ts';

/** `given`: the paths of `--include`. The function returns the folder of the package that the survey has added for a site, or ''. */
export function includeImportedPackages(given: readonly string[]): (site: number) => string {
  const added = new Set<string>();
  const files: { readonly firstSite: number; readonly folder: string }[] = [];
  let folder = '';
  topicOf('userSourceLoaded').listen('instances', (source, path) => {
    folder = isInPackage(path, given) ? ([...added].find((each) => path.startsWith(each + sep)) ?? '') : '';
    if (folder !== '') return;
    for (const name of packagesImportedBy(source)) {
      const found = findPackage(name, dirname(path));
      if (found !== undefined && hasRoom(added, maxIncludedPaths - given.length, 'details')) added.add(found);
    }
    includeInUserCode([...given, ...added]);
  });
  topicOf('sitesAdded').listen('instances', (firstSite) => void files.push({ firstSite, folder }));
  const known: string[] = [];
  return (site) => (known[site] ??= files.findLast(({ firstSite }) => firstSite <= site)?.folder ?? '');
}

function findPackage(name: string, from: string): string | undefined {
  const found = attempt(() => process.getBuiltinModule('node:fs').realpathSync.native(join(from, 'node_modules', name)));
  return found ?? (dirname(from) === from ? undefined : findPackage(name, dirname(from)));
}
