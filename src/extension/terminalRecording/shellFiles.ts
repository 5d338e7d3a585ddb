// Finds the line of a shell's startup file that overwrites NODE_OPTIONS, which keeps terminals from being recorded.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { valueOrNull } from '../../host/valueOrNull.ts';

const startupFiles = [
  ...['.profile', '.bash_profile', '.bash_login', '.bashrc', '.zshenv', '.zprofile', '.zshrc', '.zlogin', '.config/fish/config.fish'],
  ...['.config/powershell', 'Documents/PowerShell', 'Documents/WindowsPowerShell'].map(
    (folder) => `${folder}/Microsoft.PowerShell_profile.ps1`,
  ),
];

const assignment = /^\s*(?:(?:export\s+|\$env:)?NODE_OPTIONS\s*=|(?:unset|set(?:\s+-\S+)*)\s+NODE_OPTIONS\b)(.*)/i;
/** `NODE_OPTIONS=… command` */
const forOneCommand = /^\s*NODE_OPTIONS=(?:"[^"]*"|'[^']*'|[^\s"';]*)\s+[^\s#;&]/;
const previousValue = /\$\{?(?:env:)?NODE_OPTIONS\b/i;

/** `line` starts at 0. Does not follow files that these files load. */
export function findOverwrittenOptions(home: string): { readonly path: string; readonly line: number } | undefined {
  return startupFiles
    .map((name) => join(home, name))
    .map((path) => ({ path, line: (valueOrNull(() => readFileSync(path, 'utf8')) ?? '').split('\n').findIndex(overwritesOptions) }))
    .find(({ line }) => line >= 0);
}

function overwritesOptions(line: string): boolean {
  const value = assignment.exec(line)?.[1];
  return value !== undefined && !previousValue.test(value) && !forOneCommand.test(line);
}
