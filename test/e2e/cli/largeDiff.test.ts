// A comparison frees its large tables early, and must not read them afterwards.

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { denseKinds } from '../../support/dense/denseKinds.ts';
import { denseTrace } from '../../support/dense/denseTrace.ts';
import { waitTimeoutMs } from '../../support/timeouts.ts';
import { commandLine, makeFolder } from '../support/runs.ts';

it('diff ends for runs with so many calls that their tables are freed', () => {
  const trace = join(makeFolder(), 'calls.ctrace');
  writeFileSync(trace, denseTrace(denseKinds.exitSettle['calls that settle'], 1e6));
  // In a process of its own, because no time limit of a test ends an endless loop.
  const options = { encoding: 'utf8', timeout: waitTimeoutMs, killSignal: 'SIGKILL' } as const;
  const { status, stdout } = spawnSync(process.execPath, [commandLine, 'diff', '--json', trace, trace], options);
  expect(status).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ diverged: false, differences: [] });
});
