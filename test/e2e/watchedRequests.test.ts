// What the analysis says about concurrent requests at level `watch`.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { tasksOfActivity } from '../../src/analysis/activities/taskActivities.ts';
import { collectFindings } from '../../src/analysis/findings/collectFindings.ts';
import { slowAwait } from '../../src/analysis/rules/slow-await/rule.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { TraceIndex } from '../../src/layout/traceIndex.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { translateText } from '../../src/text/translate.ts';
import { anchorOf } from '../../src/viewmodel/causes/anchor.ts';
import { record } from './support/record.ts';
import { programs } from './support/runs.ts';

const file = join(programs, 'levels/concurrentRequests.mjs');
const lines = readFileSync(file, 'utf8').split('\n');

describe('concurrent requests at level watch', () => {
  let trace: Trace;
  const request = (path: string): number => [...trace.spans.name].indexOf(trace.strings.indexOf(`GET ${path}`));
  beforeAll(async () => {
    trace = loadTrace((await record(['--level', 'watch', file], { node: process.execPath })).trace).trace;
  });

  it('have findings at the lines where they waited', () => {
    const found = collectFindings(trace)
      .filter(({ rule }) => rule === slowAwait.name)
      .map(({ message, location }) => `${translateText(message).split(' ')[1]} at ${lines[location!.line - 1].split('// ')[1]}`);
    expect(found.sort()).toEqual(['/filling', '/hook', '/nested', '/returned', '/wrapped'].map((path) => `${path} at ${path}`));
  });

  it('have no causes if a callback without records has answered them', () => {
    expect(anchorOf(new TraceIndex(trace), { kind: 'span', index: request('/soon') })).toMatchObject({ point: null });
  });

  it.each(['/shared', '/callback'])('are not connected to the calls of others: %s', (path) => {
    expect(request(path)).toBeGreaterThanOrEqual(0);
    expect(tasksOfActivity(trace, request(path))).toEqual([]);
  });
});
