// A server that the user has stopped is meant to have open sockets.

import { expect, it } from 'vitest';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { leftAfterRun } from '../../../src/cli/check/leftText.ts';
import { styleFor } from '../../../src/cli/terminal/style.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

it('run does not list the sockets and streams of a stopped server as left, and check still has them', () => {
  const report = createCheckReport(storedTrace('keeps-process-open/servingWithPool.ts'), null);
  expect(report.left.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['stream', 'handle']));
  expect(leftAfterRun(report, true, 'run.ctrace', styleFor(process.stdout))).toEqual([]);
});
