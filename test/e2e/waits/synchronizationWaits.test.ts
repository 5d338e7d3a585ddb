// Wakers of waits on locks, queues, aborts, events and streams, and the members of Promise.all and similar calls.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readRun } from '../../../src/model/stored/recordedRun.ts';
import { replay } from '../../../src/replay/replay.ts';
import { nodes } from '../../support/nodes.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { wakersAtLine } from '../../support/wakerToText.ts';
import { record } from '../support/record.ts';
import { exportLines, type Line, programs } from '../support/runs.ts';
import { expectedCombinations, expectedWaitWakers, unobservableWaits } from './expectedWaitWakers.ts';

const file = join(programs, 'synchronization/waits.ts');
const source = readFileSync(file, 'utf8').split('\n');

function lineOf(lineText: string): number {
  const lines = source.flatMap((line, index) => (line.includes(lineText) ? [index + 1] : []));
  if (lines.length !== 1) throw new Error(`${lines.length} lines have ${lineText}`);
  return lines[0];
}

/** Whether `found` is one of the alternatives in `expected`, or unknown where that is accepted. */
function isExpectedWaker(found: string, expected: string, lineText: string): boolean {
  // The name of this resource depends on the Node version.
  const name = found.replace(/^(AsyncResource\.bind|stream\.finished)/, 'end of stream');
  return expected.split('|').includes(name) || (found === 'unknown' && unobservableWaits.includes(lineText));
}

interface Combination {
  readonly mode: string;
  readonly members: readonly string[];
  /** Whether the waker is the settle event of the member that decided the result. */
  readonly isWokenByDecidingMember: boolean;
}

/** Returns the wait for a combination of promises, such as Promise.all, at a line. */
function combinationAt(lines: readonly Line[], line: number): Combination | null {
  const tasks = new Map(lines.filter(({ type }) => type === 'task').map((task) => [task.id, task]));
  const events = new Map(lines.filter(({ type }) => type === 'event').map((event) => [event.id, event]));
  const isThere = (wait: Line): boolean => (wait.source as { readonly line: number } | null)?.line === line;
  const wait = lines.find((one) => one.type === 'wait' && one.mode !== undefined && isThere(one));
  if (wait === undefined) return null;
  const members = wait.members as readonly { readonly task: string | null; readonly settledBy: string | null }[];
  const settles = members.flatMap(({ settledBy }) => (settledBy === null ? [] : [events.get(settledBy)!]));
  const isRejected = (settle: Line): boolean => tasks.get(settle.task)?.outcome === 'rejected';
  const counting = wait.mode === 'any' ? settles.filter((settle) => !isRejected(settle)) : settles;
  const bySeq = counting.toSorted((a, b) => Number(a.seq) - Number(b.seq));
  const decider = wait.mode === 'any' || wait.mode === 'race' ? bySeq[0] : bySeq.at(-1);
  return {
    mode: String(wait.mode),
    members: members.map(({ task, settledBy }) => {
      if (task !== null) return String(tasks.get(task)!.name);
      return settledBy !== null && Number(events.get(settledBy)!.timeNs) <= Number(wait.startNs) ? 'value' : 'promise';
    }),
    isWokenByDecidingMember: wait.wokenBy === decider?.id,
  };
}

describe.each(nodes)('wakers of waits under Node $version', ({ path }) => {
  it('each wait has the expected waker, and waits for several promises have the expected members', async () => {
    const { trace: traceFile, code, stderr } = await record([file], { node: path });
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    const run = readRun(readFileSync(traceFile));
    const trace = replay(run.manifest, run.threads);
    const wrong = expectedWaitWakers.flatMap(([lineText, expectedNames]) => {
      const found = wakersAtLine(trace, lineOf(lineText));
      const isSame =
        found.length === expectedNames.length &&
        expectedNames.every((expected, index) => isExpectedWaker(found[index], expected, lineText));
      return isSame ? [] : [{ lineText, found, expectedNames }];
    });
    expect(wrong).toEqual([]);
    expect(checkTrace(trace)).toEqual([]);
    const lines = exportLines(traceFile);
    expect(expectedCombinations.map(([lineText]) => [lineText, combinationAt(lines, lineOf(lineText))])).toEqual(
      expectedCombinations.map(([lineText, mode, members]) => [lineText, { mode, members, isWokenByDecidingMember: true }]),
    );
  });
});
