// Reads the folder `.vscode` of a project in a subfolder, such as a new template. VS Code ignores it.

import { readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { attempt } from '../model/attempt.ts';
import { settingsSection } from './settings.ts';

export function settingOfProject(project: string, name: string): unknown {
  return attempt(() => JSON.parse(readFileSync(join(project, '.vscode/settings.json'), 'utf8'))[`${settingsSection}.${name}`]);
}

/** The program that F5 would record in the project of `file`, if it is beside that file: `app/main.ts` for `app/contract.ts`. */
export function launchBeside(file: string): { readonly program: string; readonly cwd: string } | undefined {
  const cwd = dirname(dirname(file));
  return attempt(() => {
    const [first] = JSON.parse(readFileSync(join(cwd, '.vscode/launch.json'), 'utf8')).configurations;
    const program = resolve(cwd, first.program.replace(/^\$\{workspaceFolder\}/, '.'));
    return first.traceConcurrency && dirname(program) === dirname(file) ? { program, cwd } : undefined;
  });
}
