// What the analysis says about concurrent requests at level `watch`. Their findings depend on durations, and are judged on the stored trace.

import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { tasksOfActivity } from '../../../src/analysis/attribution/owners.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { anchorOf } from '../../../src/viewmodel/causes/anchor.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';
import { record } from '../support/record.ts';
import { programs } from '../support/runs.ts';

const program = 'slow-await/watchedRequests.mjs';

async function recordWithoutLooks(): Promise<Trace> {
  const options = { node: process.execPath };
  return loadTrace((await record(['--level', 'watch', join(programs, 'rules', program)], options)).trace).trace;
}

// A request that arrives during a closer look has its own tasks. Only a stored trace is sure to have its look after the last arrival.
describe.each([
  ['mixed', async () => storedTrace(program)],
  ['watch', recordWithoutLooks],
])('concurrent requests that arrive at level watch, in a trace of level %s', (level, load) => {
  let trace: Trace;
  const request = (path: string): number => [...trace.spans.name].indexOf(trace.strings.indexOf(`GET ${path}`));
  beforeAll(async () => {
    trace = await load();
    expect(trace.header.level).toBe(level);
  });

  it('have no causes if a callback without records has answered them', () => {
    expect(anchorOf(new TraceIndex(trace), { kind: 'span', index: request('/soon') })).toMatchObject({ point: null });
  });

  it.each(['/shared', '/callback'])('are not connected to the calls of others: %s', (path) => {
    expect(request(path)).toBeGreaterThanOrEqual(0);
    expect([...tasksOfActivity(trace, request(path))]).toEqual([]);
  });
});
