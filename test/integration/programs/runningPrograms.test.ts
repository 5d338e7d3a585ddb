// Further programs that are explained while they run.

import { expect, it, vi } from 'vitest';
import { hasListeningThread } from '../../../src/analysis/handles/openHandles.ts';
import { readRunUntilNow } from '../../../src/host/runFolder/present.ts';
import { replayRun } from '../../../src/host/traces/loadTrace.ts';
import { patiently, startRunning, waits } from '../../e2e/support/runningProgram.ts';

it('the headline of a server without clients is not about the wait of its launcher', async () => {
  const { folder, stop } = startRunning('launcher.mjs');
  await vi.waitFor(() => expect(hasListeningThread(replayRun(folder, readRunUntilNow(folder)))).toBe(true), patiently);
  expect((await stop()).analysis.story.ofRun.headline).toMatch(/^Listened but got no request, and was stopped after/);
});

it('calls that wait for a library are listed by line', async () => {
  const { report } = startRunning('client.mjs');
  const expected =
    /^2 calls of load have waited (up to )?… at client.mjs:8 for Node.js or a library\. Meanwhile, a message to \S+ got no reply\.$/;
  await vi.waitFor(() => expect(waits(report(), false)).toEqual([expect.stringMatching(expected)]), patiently);
});
