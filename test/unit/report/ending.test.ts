// How an exit status is classified and named.

import { expect, it } from 'vitest';
import { describeStatus, endingOf } from '../../../src/report/ending.ts';

it.each([
  [0, null, 'succeeded', 'exit code 0'],
  [3, null, 'failed', 'exit code 3'],
  [null, 'SIGKILL', 'failed', 'killed by SIGKILL'],
  [null, 'SIGHUP', 'stopped', 'stopped by SIGHUP'],
  [null, 'unknown', 'stopped', 'stopped by a signal'],
  [null, null, 'detached', 'detached'],
])('code %s and signal %s count as %s: "%s"', (code, signal, ending, text) => {
  expect([endingOf({ code, signal }), describeStatus({ code, signal })]).toEqual([ending, text]);
});
