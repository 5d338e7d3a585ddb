// Runs `explore --duplicate` on a copy of the programs of `test/programs/duplicates`.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';
import { programs } from '../support/runs.ts';

export function makeProject(files = {}) {
  const cwd = makeFolder(files);
  cpSync(join(programs, 'duplicates'), cwd, { recursive: true });
  cpSync(join(programs, 'conformance/parts/certificate.mjs'), join(cwd, 'certificate.mjs'));
  return cwd;
}

/** `verdicts`: by route, its verdict or the code of its reason. */
export async function duplicate(...args: string[]) {
  const cwd = makeProject();
  const { stdout, stderr, code } = await launchHere(cwd, ['explore', '--duplicate', '--json', ...args]);
  if (stdout === '') throw new Error(stderr);
  const report = JSON.parse(stdout);
  const verdicts = Object.fromEntries(report.routes.map(({ name, verdict, reasonCode }) => [name, reasonCode ?? verdict]));
  return { cwd, report, verdicts, stderr, code };
}
