// The script `prepare` of npm: builds dist/ for `npm pack` and for an installation from Git or from a folder.

import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const root = process.cwd();
const { npm_command: command, npm_config_local_prefix: project, npm_config_global_prefix: prefix, npm_package_name: name } = process.env;

/**
 * For `npm install --global git+…`, npm runs `npm install` in a temporary clone to get its development dependencies. That inherits
 * `--global`, and so replaces the folder of the installation by a link to the clone. npm would then unpack the package into the clone,
 * and delete it. This puts the empty folder back.
 */
function undoLinkToClone() {
  const installed = join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', name);
  if (!lstatSync(installed, { throwIfNoEntry: false })?.isSymbolicLink()) return;
  if (!existsSync(installed) || realpathSync(installed) !== realpathSync(root)) return;
  unlinkSync(installed);
  mkdirSync(installed);
}

const isNpmClone = basename(root).startsWith('git-clone') && basename(dirname(root)) === 'tmp';
/** npm runs this script twice in its clone: after the `npm install` there, and before it packs the clone. */
const isInstallInClone = isNpmClone && project !== undefined && basename(project) === basename(root);
/** `npm start` and `npm test` build anyway. */
const isCleanInstall = command === 'ci' && project === root;

// The package contains this script, but no sources.
if (existsSync('src') && !isInstallInClone && !isCleanInstall) {
  if (isNpmClone && prefix !== undefined) undoLinkToClone();
  (await import('./building/buildPackages.mjs')).ensureBuildPackages();
  await import('./build.mjs');
}
