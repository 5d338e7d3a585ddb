// The trace of a program that a debugger holds, and the expressions that the debugger evaluates in it.

import { setTimeout } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { totalsOfTrace } from '../../../src/analysis/summary/totalsOfTrace.ts';
import { loadTotals, loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { indexes } from '../../../src/model/columns/orderByTime.ts';
import {
  anotherCallWaitsCondition,
  type DebugPosition,
  inTaskCondition,
  positionExpression,
  receivedCondition,
} from '../../../src/model/contract/debugging.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { outcomes, type SpanKind, spanKinds } from '../../../src/model/vocabulary.ts';
import { asyncStackOf, findTask, findThread } from '../../../src/viewmodel/debugTasks.ts';
import { nodes } from '../../support/nodes.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import type { Debuggee } from './debuggee.ts';
import { launch } from './launch.ts';

const source = `import { createServer, get } from 'node:http'; debugger;
async function load(name) {
  await null;
  return name;
}
async function main() {
  await Promise.all([load('a'), load('b'), load('c')]);
  await load('d');
}
await new Promise((done) => setTimeout(() => {
  main().then(done);
}));
const server = createServer(({ url: name }, response) => {
  response.end();
}).listen(0, '127.0.0.1', async () => {
  for (const path of ['/a', '/b', '/c']) await new Promise((done) => get({ host: '127.0.0.1', port: server.address().port, path, agent: false }, done));
  server.close();
});
process.on('exit', () => {
  process.nextTick(console.log, 'too late');
  queueMicrotask(() => console.log('microtask'));
  console.log('done');
});`;

const blocking = `debugger;
const block = () => { for (const end = Date.now() + 120; Date.now() < end; ); };
setTimeout(async () => {
  block();
  await (async () => { await null; block(); })();
  block();
  console.log('done');
});`;

const positionOf = async (debuggee: Debuggee): Promise<DebugPosition> => JSON.parse(await debuggee.evaluate(positionExpression));
const spansOf = ({ spans }: Trace, kind: SpanKind): (readonly [number, number])[] =>
  [...indexes(0, spans.count)]
    .filter((span) => spanKinds[spans.kind[span]] === kind)
    .map((span) => [spans.startNs.at(span), spans.endNs.at(span)]);

async function remainingStops(debuggee: Debuggee): Promise<string[]> {
  const stops: string[] = [];
  while (await debuggee.run('resume')) stops.push(`${debuggee.frames[0].location.lineNumber + 1} ${await debuggee.evaluate('name')}`);
  return stops;
}

describe.each(nodes)('under Node $version', ({ path }) => {
  async function stopAt(line: number, condition = '', isTraced = true) {
    const program = launch(path, source, isTraced);
    const debuggee = await program.attach();
    await debuggee.run('start');
    await debuggee.setBreakpoint(line, 1, condition);
    await debuggee.run('resume');
    return { debuggee, detach: program.detach, folder: program.folder, read: () => loadTrace(program.folder).trace };
  }

  it('the trace has the stopped task and its callers while the thread is held, and functions that the debugger calls are tasks', async () => {
    const { debuggee, detach, read } = await stopAt(4, 'name === "b"');
    const position = await positionOf(debuggee);
    const trace = read();
    const task = findTask(trace, position)!;
    const index = task.kind === 'task' ? task.index : -1;
    expect([trace.tasks.id[index], trace.threads[trace.tasks.thread[index]!]?.lane]).toEqual([4, findThread(trace, position)]);
    expect(findTask(trace, { ...position, taskId: 0 })).toEqual(task);
    const stack = asyncStackOf(trace, task).map(({ relation, name, source }) => `${relation} ${name} ${source?.line}`);
    expect(stack.slice(0, 2)).toEqual(['awaiter main 7', 'creator setTimeout 10']);

    await debuggee.evaluate('void load("x").then(() => setImmediate(String))');
    expect(await positionOf(debuggee)).toEqual(position);
    await detach();
    const whole = read();
    const calls = [...indexes(0, whole.tasks.count)].filter((each) => whole.strings[whole.tasks.name[each]] === 'load');
    expect(calls.map((each) => outcomes[whole.tasks.outcome[each]])).toEqual(Array(5).fill('fulfilled'));
    expect(checkTrace(whole)).toEqual([]);
  });

  it('a pause is neither running time nor a stall', async () => {
    const { detach, read, folder } = await stopAt(3);
    await setTimeout(100);
    await detach();
    const trace = read();
    const { slices } = trace;
    const { atNs, clockFromNs, clockToNs } = trace.header.standstills![1];
    expect(spansOf(trace, 'paused')[1]).toEqual([atNs, atNs]);
    expect(clockToNs - clockFromNs).toBeGreaterThan(90e6);
    const running = Array.from(indexes(0, slices.count), (slice) => [slices.startNs.at(slice), slices.endNs.at(slice)]);
    expect([...running, ...spansOf(trace, 'stall')].filter(([start, end]) => start < atNs && atNs < end)).toEqual([]);
    expect(loadTotals(folder, totalsOfTrace).totals.header.durationNs).toBe(trace.header.durationNs);
  });

  it('a slow step is no stall, unlike the same code on the way to a breakpoint', async () => {
    const program = launch(path, blocking, true);
    const debuggee = await program.attach();
    await debuggee.run('start');
    for (const line of [4, 7]) await debuggee.setBreakpoint(line, 1, '');
    for (const action of ['resume', 'stepOver', 'stepOver', 'resume'] as const) await debuggee.run(action);
    await program.detach();
    const { trace } = loadTrace(program.folder);
    const stops = spansOf(trace, 'paused').map(([atNs]) => atNs);
    const stallsBefore = (stop: number): number =>
      spansOf(trace, 'stall').filter(([from]) => from >= stops[stop - 1] && from < stops[stop]).length;
    expect([2, 3, 4].map(stallsBefore)).toEqual([0, 0, 1]);
  });

  it('generated conditions stop only for their task, overlapping call or message', async () => {
    const { debuggee } = await stopAt(11);
    await debuggee.setBreakpoint(3, 1, anotherCallWaitsCondition);
    await debuggee.setBreakpoint(4, 1, inTaskCondition({ ...(await positionOf(debuggee)), taskId: 3 }));
    await debuggee.setBreakpoint(14, 1, receivedCondition({ transport: 'http', name: 'GET /b' }));
    expect(await remainingStops(debuggee)).toEqual(['3 b', '3 c', '4 a', '14 /b']);
  });

  it('a stop in an exit listener runs no queued callbacks', async () => {
    const [plain, traced] = await Promise.all([false, true].map(async (isTraced) => (await stopAt(22, '', isTraced)).detach()));
    expect(traced).toBe(plain);
  });
});
