// A job that waits for a promise also waits for the queued job that would settle it. Only a heap snapshot links the two.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../support/record.ts';

async function findingsOf(program: string) {
  const { trace } = await record(['--level=full', `locks/${program}`], { node: process.execPath, takesHeapSnapshot: true });
  return collectFindings(loadTrace(trace).trace);
}

it('reports a deadlock at a job that returns a promise which the job behind it would settle', async () => {
  expect(await findingsOf('adoptedClaim.ts')).toMatchObject([
    {
      rule: 'deadlock',
      location: { line: 23 },
      cycle: [
        { name: 'deliver', holds: null, wants: { location: { line: 16 } } },
        { name: 'dismiss', holds: { location: { line: 23 } }, wants: null },
      ],
    },
  ]);
});

it('reports no deadlock if the job behind it settles another promise', async () => {
  expect(await findingsOf('forgottenClaim.ts')).toMatchObject([{ rule: 'never-settled', location: { line: 18 } }]);
});
