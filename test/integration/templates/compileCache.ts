// Strips the types of all files of a project in one process. Otherwise each process would load the stripper for a file or two,
// and a process that a test kills would never save what it has stripped.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Template } from '../../../src/scaffold/catalog.ts';

/** Fills the folder that NODE_COMPILE_CACHE names in `env`, without running any of the files. */
export async function fillCompileCache(project: string, { files }: Template, env: NodeJS.ProcessEnv): Promise<void> {
  const modules = files.filter(({ path }) => /^(src|test|example|exercises)\/.*(?<!\.d)\.ts$/.test(path)).map(({ path }) => `./${path}`);
  // Node.js compiles all imports before it runs the first one, which ends the process.
  const program = ['data:text/javascript,process.exit()', ...modules].map((specifier) => `import '${specifier}';`).join('');
  await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program], { cwd: project, env });
}
