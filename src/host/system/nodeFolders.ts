// Where Node.js is installed. An editor that was started from the Dock or the Start menu may have none of these folders on its PATH.

import { homedir } from 'node:os';
import { posix, win32 } from 'node:path';
import { valueOrNull } from '../valueOrNull.ts';
import { readVariable } from './environment.ts';

/** `~` is the home folder, and `$NAME` a variable. A folder is skipped if its variable is not set. */
const managers = [
  ...['$NVM_DIR', '~/.nvm', '$XDG_CONFIG_HOME/nvm'].map((root) => `${root}/versions/node`),
  ...['$NVM_HOME', '$APPDATA/nvm', '$LOCALAPPDATA/nvm'],
  ...['$FNM_DIR', '$XDG_DATA_HOME/fnm', '~/.local/share/fnm', '~/.fnm', '~/Library/Application Support/fnm', '$APPDATA/fnm'].map(
    (root) => `${root}/node-versions`,
  ),
  ...['$VOLTA_HOME', '~/.volta', '$LOCALAPPDATA/Volta'].map((root) => `${root}/tools/image/node`),
  ...['$ASDF_DATA_DIR', '~/.asdf'].map((root) => `${root}/installs/nodejs`),
  ...['$MISE_DATA_DIR', '$XDG_DATA_HOME/mise', '~/.local/share/mise', '$LOCALAPPDATA/mise'].map((root) => `${root}/installs/node`),
];

const installers: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  // Homebrew on both processors, which links only its newest version into `bin`; the official package; MacPorts.
  darwin: [
    ...['/opt/homebrew', '/usr/local'].flatMap((root) =>
      ['', '/opt/node@26', '/opt/node@24', '/opt/node@22'].map((keg) => `${root}${keg}/bin`),
    ),
    '/opt/local/bin',
  ],
  win32: ['$ProgramFiles/nodejs', '~/scoop/apps/nodejs/current', '~/scoop/apps/nodejs-lts/current'],
};

/** The folders in which nvm, fnm, Volta, asdf and mise keep one subfolder for each version. */
export function versionFolders(environment: NodeJS.ProcessEnv, platform: NodeJS.Platform = process.platform): readonly string[] {
  return expand(managers, environment, platform);
}

/** The folders into which installers put the executable. */
export function installFolders(environment: NodeJS.ProcessEnv, platform: NodeJS.Platform = process.platform): readonly string[] {
  return expand(installers[platform] ?? [], environment, platform);
}

function expand(patterns: readonly string[], environment: NodeJS.ProcessEnv, platform: NodeJS.Platform): readonly string[] {
  const { join, isAbsolute } = platform === 'win32' ? win32 : posix;
  const home = readVariable(environment, platform === 'win32' ? 'USERPROFILE' : 'HOME', platform) || valueOrNull(homedir);
  return patterns.flatMap((pattern) => {
    const [first, ...rest] = pattern.split('/') as [string, ...string[]];
    const root = first === '~' ? home : first === '' ? '/' : readVariable(environment, first.slice(1), platform);
    return root && isAbsolute(root) ? join(root, ...rest) : [];
  });
}
