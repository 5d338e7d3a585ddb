// Adapts the map of Yarn's Plug'n'Play to a copy of its project. The map names each package by a path relative to its own folder.
//
//     ./packages/app/                                  a workspace, which is copied
//     ../.yarn/berry/cache/a.zip/node_modules/a/       stays where it is, so the copy needs another path to it
//     ./.yarn/__virtual__/a-1f/2/.yarn/berry/…         the same for a package with peers. The 2 counts the steps up from `.yarn`

import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

/** One of them has the paths. */
export const mapFileNames: readonly string[] = ['.pnp.cjs', '.pnp.data.json'];
/** The folders of `.yarn` with packages. */
export const packageFolderNames: readonly string[] = ['cache', 'unplugged'];

const location = /(?<="packageLocation": ")[^"]+/g;
const virtualPath = /^(.*)\/(__virtual__\/[^/]+)\/(\d+)\/(.*)$/;

/** The nearest folder from `cwd` upwards that has a map. */
export function findMapFolder(cwd: string): string | undefined {
  if (existsSync(join(cwd, mapFileNames[0]!))) return cwd;
  return dirname(cwd) === cwd ? undefined : findMapFolder(dirname(cwd));
}

/** Returns the text of a map for the folder `copy`. */
export function relocatePackages(map: string, project: string, copy: string): string {
  const targetOf = (path: string): string => {
    const real = resolve(project, path);
    const [first, second = ''] = relative(project, real).split(sep);
    const isCopied = first !== '..' && !(first === '.yarn' && packageFolderNames.includes(second));
    return isCopied ? resolve(copy, path) : real;
  };
  const pathFrom = (folder: string, path: string): string => relative(folder, targetOf(path)).replaceAll(sep, '/');

  return map.replaceAll(location, (path) => {
    const [, base, name, steps, rest] = virtualPath.exec(path) ?? [];
    if (base === undefined) return pathFrom(copy, path).startsWith('../') ? `${pathFrom(copy, path)}/` : path;
    const parts = pathFrom(resolve(copy, base), join(base, '../'.repeat(Number(steps)), rest!)).split('/');
    const downwards = parts.filter((part) => part !== '..');
    return `${base}/${name}/${parts.length - downwards.length}/${downwards.join('/')}/`;
  });
}
