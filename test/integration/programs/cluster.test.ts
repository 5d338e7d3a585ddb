// `run --start` with slow readers, and with scripts.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { launchHere } from '../../e2e/support/launchHere.ts';
import { commandLine, makeFolder, run } from '../../e2e/support/runs.ts';

// On Windows, there is no `sh`.
describe.skipIf(process.platform === 'win32')('the output of a cluster', () => {
  it.each([
    ['a slow reader gets all output', '--start "seq 1000000" --start "seq 1000000" | (sleep 1; wc -l)', '2000000'],
    [
      'the run ends with its reader',
      '--start "for i in $(seq -s " " 200); do echo y; sleep 0.05; done; touch done" | head -1 >/dev/null; test -e done; echo $?',
      '1',
    ],
  ])('%s', async (_, rest, expected) => {
    const line = `"$0" "$1" run --quiet --out run.ctrace ${rest}`;
    const { stdout } = await run('/bin/sh', ['-c', line, process.execPath, commandLine], { cwd: makeFolder() });
    expect(stdout.trim()).toBe(expected);
  });

  it('the output of a script has the name of the program that it runs at that time', async () => {
    const cwd = makeFolder();
    writeFileSync(join(cwd, 'start'), 'for file in prepare site; do node $file.js $1; done');
    writeFileSync(join(cwd, 'prepare.js'), 'setTimeout(() => {});');
    writeFileSync(join(cwd, 'site.js'), 'console.log("up");');
    const { stdout } = await launchHere(cwd, ['run', '--quiet', '--start', 'sh start 1', '--start', 'sh start 2']);
    expect(stdout.match(/^.+?(?= +\|)/gm)!.sort()).toEqual(['site 1', 'site 2']);
  });
});
