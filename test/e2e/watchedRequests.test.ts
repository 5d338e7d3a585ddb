// What the analysis says about concurrent requests at level `watch`. Their findings depend on durations, and are judged on the stored trace.

import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { tasksOfActivity } from '../../src/analysis/attribution/owners.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { TraceIndex } from '../../src/layout/traceIndex.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { anchorOf } from '../../src/viewmodel/causes/anchor.ts';
import { record } from './support/record.ts';
import { programs } from './support/runs.ts';

const file = join(programs, 'rules/slow-await/watchedRequests.mjs');

describe('concurrent requests at level watch', () => {
  let trace: Trace;
  const request = (path: string): number => [...trace.spans.name].indexOf(trace.strings.indexOf(`GET ${path}`));
  beforeAll(async () => {
    trace = loadTrace((await record(['--level', 'watch', file], { node: process.execPath })).trace).trace;
  });

  it('have no causes if a callback without records has answered them', () => {
    expect(anchorOf(new TraceIndex(trace), { kind: 'span', index: request('/soon') })).toMatchObject({ point: null });
  });

  it.each(['/shared', '/callback'])('are not connected to the calls of others: %s', (path) => {
    expect(request(path)).toBeGreaterThanOrEqual(0);
    expect([...tasksOfActivity(trace, request(path))]).toEqual([]);
  });
});
