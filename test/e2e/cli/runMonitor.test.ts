// What the launcher finds out while a program runs, because the threads of the program can't: limits of ended threads, and untraced processes.

import { describe, expect, it } from 'vitest';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

/** The gaps in the summary of a run. */
async function gapsOf(folder: string, ...args: readonly string[]): Promise<unknown> {
  const { stderr } = await runCliHere(folder, 'run', '--json', ...args);
  return (JSON.parse(stderr) as { readonly gaps: unknown }).gaps;
}

describe('run', () => {
  it('drops the oldest of many short workers at the size limit', async () => {
    const worker = 'async function work() { await null } (async () => { for (let n = 0; n < 5000; n++) await work() })()';
    const folder = makeFolder({
      'app.mjs': `import { once } from 'node:events'; import { readdirSync } from 'node:fs'; import { Worker } from 'node:worker_threads';
        for (let n = 0; n < 4; n++) await once(new Worker(${JSON.stringify(worker)}, { eval: true }), 'exit');
        const hasFirstWorker = () => readdirSync('a.ctrace-run').some((name) => /^\\d+-\\d+-1\\b/.test(name));
        for (let round = 0; round < 300 && hasFirstWorker(); round++) await new Promise((resume) => setTimeout(resume, 100));`,
    });
    expect(await gapsOf(folder, '--limit', '50kB', '--out', 'a.ctrace', 'app.mjs')).toContainEqual(
      expect.stringMatching(/^Threads that had ended \(\d, with \d+ rec/),
    );
  });

  it.runIf(process.platform === 'linux')('reports an untraced process that a shell script has started', async () => {
    const folder = makeFolder({
      'run.sh': `env -u NODE_OPTIONS "${process.execPath}" hidden.mjs\ntrue`,
      // Long enough to be seen twice, also on a busy machine, where the launcher looks less often.
      'hidden.mjs': 'setTimeout(() => {}, 6000)',
    });
    expect(await gapsOf(folder, '--', 'sh', 'run.sh')).toContainEqual(
      expect.stringMatching(/^Process \d+ \(.* hidden.mjs\) was not traced/),
    );
  });
});
