// Finding the waker of a wait: the event that settled the awaited promise.

import { describe, expect, it } from 'vitest';
import { findWaitCauses, wakerOf } from '../../../src/analysis/blocks/waitCauses.ts';
import { waitsOf } from '../../../src/model/trace/taskHistory.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { traceFromText } from '../../support/traceFromText.ts';
import { eventToText, tasksToText, taskToText } from '../../support/traceToText.ts';

/** The first wait of function `f`. */
function waitOfF(trace: Trace): number {
  const task = [...trace.tasks.name].findIndex((name) => trace.strings[name] === 'f');
  return waitsOf(trace, task)[0];
}

const chainOfF = (trace: Trace): readonly string[] =>
  findWaitCauses(trace, waitOfF(trace)).map((hop) =>
    hop.kind === 'event' ? eventToText(trace, hop.event) : `wait ${taskToText(trace, hop.task)}`,
  );

describe('replay, for the waker of a wait', () => {
  it('shows a wait as ready immediately when the awaited promise had already settled', () => {
    const trace = traceFromText(`
A: promise(p) settle(p) enter(f) await(f,p) resume(f)
`);
    const wait = waitOfF(trace);
    expect([trace.waits.startNs.at(wait), trace.waits.readyNs.at(wait), trace.waits.endNs.at(wait)]).toEqual([33_000, 33_000, 44_000]);
  });

  it('follows a function that returned a promise to the event that settled that promise', () => {
    const trace = traceFromText(`
A: enter(f) enter(g) promise(p) init(t,Timeout) return(g,p) await(f,g) before(t) settle(p) after(t) settle(g) resume(f)
`);
    expect(chainOfF(trace)).toEqual(['0:11 settle g.1', '0:9 settle timer.1', 'wait timer.1']);
  });

  it('attributes a promise that the runtime settled to the reaction that caused it', () => {
    const trace = traceFromText(`
A: enter(f) enter(g) await(g) promise(all) promise(each,g) await(f,all) resume(g) exit(g) settle(all) settle(each) resume(f)
`);
    expect(chainOfF(trace).slice(0, 2)).toEqual(['0:9 settle', '0:8 settle g.1']);
    expect(eventToText(trace, wakerOf(trace, waitOfF(trace)))).toBe('0:8 settle g.1');
  });

  it('attributes a thenable to the callback that resolved it, which belongs to the awaiting function', () => {
    const trace = traceFromText(`
A: enter(f) await(f,thenable) promise(p) react(p) init(t,Timeout) reacted(p) before(t) settle(p) after(t) resume(f)
`);
    const waker = wakerOf(trace, waitOfF(trace));
    expect(eventToText(trace, waker)).toContain('settle timer.1');
    const reaction = trace.tasks.parent[trace.events.task[waker]];
    expect(taskToText(trace, trace.tasks.parent[reaction])).toBe('f.1');
  });

  it('leaves the waker unknown when the runtime does not report it', () => {
    const trace = traceFromText(`
A: enter(f) promise(p) await(f,p) init(i,Immediate) before(i) after(i) settle(p) resume(f)
`);
    expect(wakerOf(trace, waitOfF(trace))).toBe(-1);
    expect(trace.waits.readyNs.at(waitOfF(trace))).toBe(71_000);
  });
});

describe('replay, for tasks', () => {
  it('gives a reaction the time at which it was created, although it is added when it first runs', () => {
    const trace = traceFromText(`
A: promise(p) one call(then) promise(a,p) two call(then) promise(b,p) settle(p) react(b) reacted(b) react(a) reacted(a)
`);
    expect([...trace.tasks.createdNs.toArray().toSorted()]).toEqual([2500, 14_000, 42_000]);
  });

  it('shows one slice for a task that is entered again while it runs', () => {
    const trace = traceFromText(`
A: init(r,MyPool) before(r) before(r) after(r) after(r)
`);
    expect(
      tasksToText(trace)
        .split('MyPool.1:')[1]
        .match(/ran \S+/g),
    ).toEqual(['ran 18–47']);
  });
});
