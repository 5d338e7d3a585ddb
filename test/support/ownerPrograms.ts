// The files of test/programs/owners as a project, in which all that handles requests is a package.

import { programFiles } from './storedRuns.ts';

export function projectWith(program: string, ...packages: readonly string[]): Readonly<Record<string, string>> {
  const installed = packages.map((name) => [`node_modules/${name}/index.js`, programFiles('owners', `${name}.cjs`)[`${name}.cjs`]]);
  return { ...programFiles('owners', program), ...Object.fromEntries(installed) };
}
