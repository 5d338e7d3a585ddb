// How the platform spells a path, and where it keeps caches.

import { homedir } from 'node:os';
import { join } from 'node:path';

/** VS Code writes the letter of a drive in lower case. Node.js would then load a module twice, and Vitest would find no tests. */
export function spellPath(path: string, platform: NodeJS.Platform = process.platform): string {
  return platform === 'win32' ? path.replace(/^[a-z]:/, (drive) => drive.toUpperCase()) : path;
}

export function platformCache(environment: NodeJS.ProcessEnv, platform: NodeJS.Platform): string {
  if (platform === 'win32') return environment.LOCALAPPDATA ?? join(homedir(), 'AppData', 'Local');
  if (environment.XDG_CACHE_HOME) return environment.XDG_CACHE_HOME;
  return platform === 'darwin' ? join(homedir(), 'Library', 'Caches') : join(homedir(), '.cache');
}
