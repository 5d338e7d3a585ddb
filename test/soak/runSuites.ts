// Runs tests of `npm test` with other settings.

import { type SoakResult, watchRun } from './soak.ts';

/** `suites`: paths below `test/`. `env` is added to the environment. */
export async function runSuites(suites: readonly string[], env: Readonly<Record<string, string>>): Promise<SoakResult> {
  const { code, stdout } = await watchRun(process.execPath, ['scripts/test.mjs', ...suites], undefined, env);
  const summary = stdout.slice(stdout.lastIndexOf('JSON report written')).split('\n').slice(1);
  return { text: summary.join('\n  ').trim(), hasPassed: code === 0 };
}
