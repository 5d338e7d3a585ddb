// Replay of callbacks as tasks: timers, ticks, I/O and promise reactions.

import { describe, expect, it } from 'vitest';
import { traceFromText } from '../../support/traceFromText.ts';
import { eventsToText, tasksToText } from '../../support/traceToText.ts';

const tasksOf = (drawing: string): string => tasksToText(traceFromText(drawing));

describe('replay, for callbacks', () => {
  it('shows a timer at the call that created it, from its creation to its callback', () => {
    const text = tasksOf(`
A: call(setTimeout) init(t,Timeout) before(t) after(t) exit
`);
    expect(text).toMatchInlineSnapshot(`
      "machine ▸ A ▸ main thread ▸ top-level code
        top-level code.1: root 2.5–20 finished
          ran 2.5–20 depth 0
      machine ▸ A ▸ main thread ▸ setTimeout
        setTimeout.1: timer 20–46 finished of top-level code.1
          ran 36–46 depth 0
          start 20–(…)–36 line 3 by ?
      "
    `);
  });

  it('shows an interval timer as one task with a slice for each callback', () => {
    const text = tasksOf(`
A: call(setInterval) init(t,Timeout) before(t) after(t) before(t) after(t) cancel(t) exit
`);
    expect(text).toMatchInlineSnapshot(`
      "machine ▸ A ▸ main thread ▸ top-level code
        top-level code.1: root 2.5–21 finished
          ran 2.5–21 depth 0
      machine ▸ A ▸ main thread ▸ setInterval
        setInterval.1: interval 21–75 cancelled of top-level code.1
          ran 37–47 depth 0
          ran 56–66 depth 0
          start 21–(…)–37 line 3 by ?
          next 47–(…)–56 line 3 by ?
          next 66–(…)–75 line 3 by ?
      "
    `);
  });

  it('names I/O operations, and omits handles that never ran a callback', () => {
    const text = tasksOf(`
A: init(fs,FSREQCALLBACK) init(tcp,TCPWRAP) init(dns,GETADDRINFOREQWRAP) init(pool,MyPool) before(fs) before(pool) after(pool) after(fs)
`);
    expect(text).toMatchInlineSnapshot(`
      "machine ▸ A ▸ main thread ▸ top-level code
        top-level code.1: root 2.5–73 finished
          ran 2.5–73 depth 0
      machine ▸ A ▸ main thread ▸ fs
        fs.1: io 3–127 finished of top-level code.1
          ran 91–127 depth 0
          start 3–(…)–91 by ?
      machine ▸ A ▸ main thread ▸ dns lookup
        dns lookup.1: io 44–… pending of top-level code.1
          start 44–(…)–… by ?
      machine ▸ A ▸ main thread ▸ MyPool
        MyPool.1: io 73–115 finished of top-level code.1
          ran 102–115 depth 1
          start 73–(…)–102 by ?
      "
    `);
  });

  it('shows a handle with several callbacks as one task', () => {
    const text = tasksOf(`
A: init(h,HTTPCLIENTREQUEST) before(h) after(h) before(h) after(h) before(h) after(h) exit
`);
    expect(text.match(/http response\.\d+/g)).toEqual(['http response.1']);
    expect(text.match(/ran/g)).toHaveLength(4);
  });

  it('shows a promise reaction as a task that the settled promise woke', () => {
    const trace = traceFromText(`
A: promise(p) call(then) promise(q,p) init(i,Immediate) before(i) settle(p) after(i) react(q) settle(q) reacted(q)
`);
    expect(tasksToText(trace)).toMatchInlineSnapshot(`
      "machine ▸ A ▸ main thread ▸ top-level code
        top-level code.1: root 2.5–38 finished
          ran 2.5–38 depth 0
      machine ▸ A ▸ main thread ▸ setImmediate
        setImmediate.1: immediate 38–76 finished of top-level code.1
          ran 56–76 depth 0
          start 38–(38)–56 by 0:2 create setImmediate.1
      machine ▸ A ▸ main thread ▸ then
        then.1: promise 2.5–94 finished of top-level code.1
          ran 85–104 depth 0
          start 2.5–(66)–85 line 3 by 0:5 settle setImmediate.1
      "
    `);
    expect(eventsToText(trace)).toMatchInlineSnapshot(`
      "0:1 start top-level code.1 A
      0:2 create setImmediate.1
      0:3 settle top-level code.1
      0:4 wake setImmediate.1 ← 0:2 create setImmediate.1
      0:5 settle setImmediate.1
      0:6 settle setImmediate.1
      0:7 wake then.1 ← 0:5 settle setImmediate.1
      0:8 settle then.1 ← 0:5 settle setImmediate.1
      "
    `);
  });

  it('does not show promises of the module loader as tasks', () => {
    const text = tasksOf(`
A: promise(p) promise(q,p) settle(p) react(q) reacted(q) topLevelCode exit
`);
    expect(text).toMatchInlineSnapshot(`
      "machine ▸ A ▸ main thread ▸ top-level code
        top-level code.1: root 2.5–70 finished
          ran 2.5–70 depth 0
      "
    `);
  });
});
