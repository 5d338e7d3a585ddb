// Shared memory: compares the wake-ups by Atomics.notify in a trace with those that the traced programs print.

import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nodes } from '../../support/nodes.ts';
import { onlyThorough } from '../../support/thorough.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { record } from '../support/record.ts';
import { exportLines, type Line, programs } from '../support/runs.ts';

const folder = `${programs}/synchronization`;
const transport = 'atomics';

/** Returns `sender receiver atomics n` for every wake-up, where n numbers the notifies of the sending thread. */
function edgesOf(lines: readonly Line[]): readonly string[] {
  const threads = new Map(lines.filter(({ type }) => type === 'lane').map((lane) => [lane.id, `${lane.pid}.${lane.threadId}`]));
  const events = new Map(lines.filter(({ type }) => type === 'event').map((event) => [event.id, event]));
  const counts = new Map<unknown, number>();
  const numbers = new Map<unknown, number>();
  for (const [id, { kind, thread, transport: by }] of events) {
    if (kind !== 'send' || by !== transport) continue;
    counts.set(thread, (counts.get(thread) ?? 0) + 1);
    numbers.set(id, counts.get(thread)!);
  }
  return messagesOf(lines).map(({ send, receive }) => {
    const [from, to] = [send, receive].map((event) => threads.get(events.get(event)?.thread) ?? '?');
    return `${from} ${to} ${transport} ${numbers.get(send) ?? '?'}`;
  });
}

function messagesOf(lines: readonly Line[]): readonly Line[] {
  return lines.filter((line) => line.type === 'message' && line.transport === transport);
}

function printedEdges(stdout: string): readonly string[] {
  const lines = stdout.split('\n').filter((line) => line.startsWith('{"edge"'));
  return lines.map((line) => (JSON.parse(line) as { readonly edge: readonly string[] }).edge.join(' '));
}

/** Returns `file:line: result` for every call of Atomics.wait that was not ended by a notify. */
function endedWithoutNotify(lines: readonly Line[]): readonly string[] {
  const names = new Map(
    lines.filter((line) => line.type === 'event' && line.kind === 'wake').map((event) => [`${event.task} ${event.timeNs}`, event.name]),
  );
  return lines
    .filter((line) => line.type === 'wait' && line.reason === 'Atomics.wait' && line.wokenBy === null)
    .map((wait) => {
      const { file, line } = wait.source as { readonly file: string; readonly line: number };
      return `${basename(file)}:${line}: ${names.get(`${wait.task} ${wait.endNs}`)}`;
    });
}

describe.each(nodes)('shared memory under Node $version', ({ path }) => {
  it('the trace has exactly the wake-ups that its programs print, and an Atomics.wait that times out is a wait', async () => {
    const files = ['sleepers.mjs', 'passing.mjs', 'waitAsync.mjs', ...onlyThorough('lock.mjs')];
    const traced = await record(['../inSequence.cjs', ...files], { node: path, cwd: folder });
    expect({ stderr: traced.stderr, code: traced.code }).toEqual({ stderr: '', code: 0 });
    const printed = printedEdges(traced.stdout);
    expect(printed.length).toBeGreaterThan(0);
    const lines = exportLines(traced.trace);
    expect(edgesOf(lines).toSorted()).toEqual(printed.toSorted());
    expect(checkTrace(loadTrace(traced.trace).trace)).toEqual([]);
    expect(endedWithoutNotify(lines)).toContain('sleepers.mjs:31: timed-out');
  });

  it('level watch records wake-ups too', async () => {
    const traced = await record(['--level', 'watch', 'lock.mjs'], { node: path, cwd: folder });
    const lines = exportLines(traced.trace);
    expect(edgesOf(lines).toSorted()).toEqual(printedEdges(traced.stdout).toSorted());
    const slept = lines.filter((line) => line.type === 'wait' && line.reason === 'Atomics.wait' && line.wokenBy !== null);
    expect(slept.length).toBe(printedEdges(traced.stdout).length);
  });
});
