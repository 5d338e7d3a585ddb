// Names and source locations in a trace are those of the user's source, not of the instrumented code.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { record } from '../support/record.ts';
import { exportLines, type Line, programs } from '../support/runs.ts';

const file = join(programs, 'names.ts');

/** Name, kind, line:column and number of calls of each async function in the program. */
const functions = [
  'declared | async function | 4:1 | 2',
  'arrow | async function | 9:15 | 1',
  'named | async function | 11:20 | 1',
  'Store.load | async function | 16:3 | 1',
  'Store.open | async function | 20:3 | 1',
  'Store.#secret | async function | 25:3 | 1',
  'Store.reveal | async function | 30:21 | 1',
  'Store.items | async generator | 32:3 | 1',
  'method | async function | 40:3 | 1',
  'quoted name | async function | 45:18 | 1',
  'map(async …) | async function | 57:30 | 2',
];

/** Reason and line:column of each wait in the program. */
const waits = [
  'await 5:3',
  'await 9:58',
  'await 12:3',
  'await 17:12',
  'await 21:5',
  'await 26:5',
  'yield 33:5',
  'await 34:5',
  'yield 35:5',
  'await 41:5',
  'await 46:5',
  'await 50:15',
  'await 51:1',
  'await 52:1',
  'await 53:1',
  'await 54:1',
  'await 55:1',
  'for await 56:1',
  'await 57:1',
  'await 57:47',
  'await 60:1',
];

/** Tasks of callbacks, with the source location of the call that created them. A timer has the name of a synchronous function. */
const callbackTasks = [
  'setImmediate | immediate | 42:7',
  'setTimeout | timer | 58:15',
  'then | promise | 60:26',
  'poll | timer | 65:1',
  'flush | immediate | 66:1',
  'tick | interval | 67:18',
  'setTimeout | timer | 70:1',
  'setTimeout | timer | 64:46',
];

interface Source {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

const location = (line: Line): string => {
  const source = line.source as Source;
  return `${source.line}:${source.column}`;
};

const isInProgram = (line: Line): boolean => (line.source as Source | null)?.file === file;

describe.each(nodes)('names under Node $version', ({ path }) => {
  it('functions, waits and callbacks have the names and locations of the source', async () => {
    const lines = exportLines((await record(['names.ts'], { node: path })).trace);
    const tasks = lines.filter((line) => line.type === 'task' && isInProgram(line));

    const counts = new Map<string, number>();
    for (const task of tasks.filter((one) => String(one.kind).startsWith('async '))) {
      const text = `${task.name} | ${task.kind} | ${location(task)}`;
      counts.set(text, (counts.get(text) ?? 0) + 1);
    }
    expect([...counts].map(([text, count]) => `${text} | ${count}`).sort()).toEqual([...functions].sort());

    const places = lines.filter((line) => line.type === 'wait' && isInProgram(line) && line.reason !== 'start' && line.reason !== 'next');
    expect([...new Set(places.map((wait) => `${wait.reason} ${location(wait)}`))].sort()).toEqual([...waits].sort());

    const callbacks = tasks.filter((one) => !String(one.kind).startsWith('async ') && one.kind !== 'root');
    expect([...new Set(callbacks.map((task) => `${task.name} | ${task.kind} | ${location(task)}`))]).toEqual(callbackTasks);
  });
});
