// Locks between threads have edges, holders and cycles.

import { beforeAll, describe, expect, it } from 'vitest';
import { pointOfEvent } from '../../../src/analysis/blocks/blocks.ts';
import { allClocks } from '../../../src/analysis/clocks/allClocks.ts';
import { clockOf, happensBefore, indexClocks } from '../../../src/analysis/clocks/clocks.ts';
import { handlesOpenDuring } from '../../../src/analysis/handles/openHandles.ts';
import { dependenciesOf } from '../../../src/analysis/path/dependencies.ts';
import { peakHolders } from '../../../src/analysis/waitGraph/lockFacts.ts';
import { locksOf } from '../../../src/analysis/waitGraph/lockUses.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { eventCode } from '../../../src/model/codes.ts';
import { translateText } from '../../../src/text/translate.ts';
import { recordRuleProgram } from '../../support/recordRuleProgram.ts';
import { folder, readByComments, rows } from '../support/commentedLocks.ts';
import { makeFolder, rejectTracerFailures } from '../support/runs.ts';

async function open(file: string, options = {}) {
  const path = await recordRuleProgram(file, makeFolder(), { folder, takesHeapSnapshot: false, ...options });
  rejectTracerFailures(path);
  return readByComments(loadTrace(path).trace, file);
}

type Run = Awaited<ReturnType<typeof open>>;

describe('Web Locks', () => {
  let run: Run;
  let output = '';
  beforeAll(async () => {
    run = await open('webLocks.mjs', { onOutput: (text) => (output += text) });
  });

  it.each([
    ['read 1', 'write', true],
    ['read 2', 'write', true],
    ['read 1', 'read 2', false],
    ['read 2', 'read 1', false],
    ['missed', 'read 1', false],
    ['first', 'second', true],
    ['thief', 'later', true],
    ['robbed', 'later', false],
  ])('"%s" happens before "%s": %s', (a, b, isOrdered) => {
    const clocks = indexClocks(run.trace);
    expect(happensBefore(clocks, run.mark(a), run.mark(b))).toBe(isOrdered);
    expect(allClocks(run.trace)[run.mark(b)]).toEqual(clockOf(clocks, run.mark(b)));
  });

  it('a wait names the holder, and depends on its release', () => {
    const { trace } = run;
    expect(run.target('waits')).toMatch(/^for a lock .* first held by webLocks \d/);
    const causes = dependenciesOf(trace, pointOfEvent(trace, run.mark('write')).block).map(({ event }) => trace.events.cause[event]);
    expect(causes.map((event) => trace.events.kind[event])).toContain(eventCode.release);
  });

  it('only the shared lock has had two holders, and not the stolen one', () => {
    expect(locksOf(run.trace).map(peakHolders).sort()).toEqual([1, 1, 2]);
  });

  it('requests that fail keep their results and have no finding, and no name is recorded', () => {
    expect(output).toBe('null\nAbortError\nSyntaxError\n');
    expect(run.errors).toEqual([]);
    expect(JSON.stringify([run.trace.strings, run.trace.observations])).not.toContain('secret name');
  });
});

describe('threads that wait for each other', () => {
  let run: Run;
  beforeAll(async () => {
    run = await open('heldLocks.mjs');
  });

  it('each cycle is a deadlock at the line that asks, unless a signal can end it', () => {
    const deadlocks = run.errors.filter(({ rule }) => rule === 'deadlock');
    expect(deadlocks.map(({ at }) => at).sort()).toEqual(['messages', 'wait', 'waitAsync', 'web']);
  });

  it.each(['wait', 'waitAsync', 'web'])('the cycle of "%s" has two threads with their locks', (comment) => {
    const { cycle } = run.errors.find(({ at }) => at === comment);
    expect(cycle.map(({ holds, wants }) => `${holds?.lock} ${wants?.lock}`)).toEqual(['1 2', '2 1']);
    expect(cycle[0].name).not.toEqual(cycle[1].name);
  });

  it('a holder that has exited is named, with the line that took the lock', () => {
    expect(run.errors.find(({ at }) => at === 'exited').text).toMatch(/^The thread heldLocks 1 exited without releasing/);
    expect(rows(run.trace.waits.count).map(run.describeWait)).toContain('for a lock held by heldLocks 1');
  });
});

describe('threads that nothing notifies', () => {
  let run: Run;
  beforeAll(async () => {
    run = await open('unnotified.mjs');
  });

  it('waitAsync is part of a deadlock without locks', () => {
    expect(run.errors.map(({ rule, cycle }) => [rule, cycle.map(({ holds }) => holds)])).toEqual([['deadlock', [null, null]]]);
  });

  it('only the timer that has not fired keeps a blocked thread open', () => {
    const { endNs } = run.trace.threads[1];
    expect(handlesOpenDuring(run.trace, 1, endNs, endNs).map(({ location }) => run.comments[location.line])).toEqual(['pending']);
  });
});

it('a terminated holder of a Web Lock has exited, and no finally block would have helped', async () => {
  const { errors } = await open('terminatedHolder.mjs');
  expect(errors.map(({ at, text }) => [at, text])).toEqual([['holder', expect.stringContaining('exited without releasing')]]);
  expect(translateText(errors[0].suggestion)).toContain('terminate()');
});
