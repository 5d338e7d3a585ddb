// Finds the installed package that a file belongs to.

import { isInPackage } from './userCode.ts';

const innermostPackage = /^.*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)/;

/** `@scope/name` or `name`; undefined for a file of the user. `path` can be a URL. */
export function packageNameOf(path: string): string | undefined {
  return isInPackage(path) ? (innermostPackageOf(path) ?? 'a package') : undefined;
}

/** `name/lib/file.js` for a file of an installed package. */
export function pathInPackage(path: string): string | undefined {
  return /^.*[\\/]node_modules[\\/]([^.].*)/.exec(path)?.[1]?.replaceAll('\\', '/');
}

/** The folder of the installed package that a file belongs to. */
export function packageFolderOf(path: string): string | undefined {
  return innermostPackage.exec(path)?.[0];
}

/** As {@link packageNameOf}, but from the path alone: a package that counts as user code also has its name. */
export function innermostPackageOf(path: string): string | undefined {
  return innermostPackage.exec(path)?.[1]?.replace('\\', '/');
}
