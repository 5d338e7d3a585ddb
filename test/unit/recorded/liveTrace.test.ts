// Live traces of real runs: after each update, selections refer to the same items, and the live index equals the index of the full trace.

import { describe, expect, it } from 'vitest';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { checkStableIndexes } from '../../support/checkStableIndexes.ts';
import { compareLiveIndex } from '../../support/compareLiveIndex.ts';
import { LiveRun } from '../../support/liveRun.ts';
import { programFiles, storedRun } from '../../support/storedRuns.ts';
import { onlyThorough } from '../../support/thorough.ts';

describe('live trace', () => {
  // With buffered recording, the records arrive in more and smaller frames.
  it.each<readonly [string, string]>([
    ['tree', 'mapped'],
    ['ports', 'buffered'],
    ...onlyThorough(
      ['tree', 'buffered'],
      ['ports', 'mapped'],
      ['http', 'mapped'],
      ['http', 'buffered'],
      ['workers', 'mapped'],
      ['workers', 'buffered'],
    ),
  ])('selections and index of %s stay correct while the trace grows, with %s recording', async (name, writeMode) => {
    const files = programFiles('transports', `${name}.mjs`, 'edges.mjs');
    const trace = await storedRun({ files, args: ['--write-mode', writeMode, `${name}.mjs`] });
    const { manifest, threads } = readRecordedRun(trace);
    const run = new LiveRun(manifest);
    let previous: Trace | null = null;
    let messageCount = 0;
    for (let step = 1; step <= 6; step++) {
      threads.forEach(({ frames }, thread) => {
        const cut = (at: number): number => Math.floor((frames.length * at) / 6);
        run.push(thread, frames.slice(cut(step - 1), cut(step)));
      });
      if (step < 6) expect(compareLiveIndex(run.grow())).toEqual([]);
      const current = run.copy(step < 6 ? 'growing' : 'ended');
      if (previous !== null) expect(checkStableIndexes(previous, current).join('\n')).toBe('');
      previous = current;
      messageCount += current.messages.count;
    }
    expect(messageCount).toBeGreaterThan(0);
  });
});
