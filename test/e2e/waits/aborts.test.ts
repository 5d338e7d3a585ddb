// Abort signals: compares the aborts in a trace, and the waits that they ended, with what the traced program prints.

import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nodes } from '../../support/nodes.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { record } from '../support/record.ts';
import { exportLines, type Line, programs, run } from '../support/runs.ts';

const folder = `${programs}/synchronization`;

interface Printed {
  readonly abort?: string;
  readonly ended?: string;
  readonly by?: string;
}

/** Returns the names of the aborts in order, and a line like `hears: first` for each wait and the abort that ended it. */
function readPrinted(stdout: string): { readonly aborts: readonly string[]; readonly ended: readonly string[] } {
  const lines = stdout.trimEnd().split('\n');
  const printed = lines.map((line) => JSON.parse(line) as Printed);
  return {
    aborts: printed.flatMap(({ abort }) => abort ?? []),
    ended: printed.flatMap(({ ended, by }) => (ended === undefined ? [] : `${ended}: ${by}`)),
  };
}

/** Returns the same lines from a trace. `names`: the names of its aborts, in order. */
function endedIn(lines: readonly Line[], functions: ReadonlySet<string>, names: readonly string[]): readonly string[] {
  const events = new Map(lines.filter(({ type }) => type === 'event').map((event) => [event.id, event]));
  const tasks = new Map(lines.filter(({ type }) => type === 'task').map((task) => [task.id, task]));
  const aborts = abortsIn(lines).map(({ id }) => id);
  return lines.flatMap((line) => {
    const name = String(tasks.get(line.task)?.name);
    if (line.type !== 'wait' || !functions.has(name)) return [];
    let event = events.get(line.wokenBy);
    while (event !== undefined && event.kind !== 'abort') event = events.get(event.cause);
    return event === undefined ? [] : [`${name}: ${names[aborts.indexOf(event.id)]}`];
  });
}

function abortsIn(lines: readonly Line[]): readonly Line[] {
  return lines.filter(({ type, kind }) => type === 'event' && kind === 'abort').toSorted((a, b) => Number(a.seq) - Number(b.seq));
}

describe.each(nodes)('abort signals under Node $version', ({ path }) => {
  it('the trace has an event for every abort, which is the cause of the waits that it ends and of the aborts by its listeners', async () => {
    const traced = await record(['aborts.mjs'], { node: path, cwd: folder });
    expect({ stderr: traced.stderr, code: traced.code }).toEqual({ stderr: '', code: 0 });
    const { aborts, ended } = readPrinted(traced.stdout);
    const lines = exportLines(traced.trace);
    expect(abortsIn(lines)).toHaveLength(aborts.length);
    const functions = new Set(ended.map((text) => text.replace(/:.*/, '')));
    expect(endedIn(lines, functions, aborts).toSorted()).toEqual(ended.toSorted());
    const causes = abortsIn(lines).map(({ cause }, _, events) => aborts[events.findIndex(({ id }) => id === cause)] ?? null);
    expect(causes).toEqual(aborts.map((name) => (name === 'passed on' ? 'in a listener' : null)));
    expect(checkTrace(loadTrace(traced.trace).trace)).toEqual([]);
  });

  it('level watch records no aborts, and the program behaves the same when traced', async () => {
    const untraced = await run(path, ['aborts.mjs'], { cwd: folder });
    const { trace, ...traced } = await record(['--level', 'watch', 'aborts.mjs'], { node: path, cwd: folder });
    expect(traced).toEqual(untraced);
    const lines = exportLines(trace);
    expect(lines.filter(({ type, kind }) => type === 'span' && kind === 'look')).toEqual([]);
    expect(abortsIn(lines)).toEqual([]);
  });
});
