// A program under `node --watch`: views show its latest start, and fold the earlier ones.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withoutPauses } from '../../../src/analysis/pausable.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { defaultRowOptions } from '../../../src/layout/rows/rowLayout.ts';
import { layoutRows, newViewOptions } from '../../../src/layout/rows.ts';
import { earlierStartsOf } from '../../../src/layout/threads/earlierStarts.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { createFindings } from '../../../src/viewmodel/findings.ts';
import { overviewOf } from '../../../src/viewmodel/overview.ts';
import { layoutSwimLanes } from '../../../src/viewmodel/own/ownLanes.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const versionWith = (name: string, last: string): string => `import { writeFileSync } from 'node:fs';
async function ${name}() { await null; throw new Error('${name}'); }
process.on('unhandledRejection', () => { ${last} });
${name}();`;

/** The first start edits the program until it is replaced, and the second one ends the watcher. */
const second = `\n${versionWith('after', "process.kill(process.ppid, 'SIGINT');")}`;
const edit = `writeFileSync(import.meta.filename, ${JSON.stringify(second)});`;

async function recordStarts(first: string, command: readonly string[]) {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.mjs'), first);
  return loadTrace((await record(['--', ...command], { node: process.execPath, cwd })).trace).trace;
}

it('shows the rows and findings of the latest start, and keeps the others one click away', async () => {
  const trace = await recordStarts(versionWith('before', `setInterval(() => { ${edit} }, 1000);`), ['node', '--watch', 'app.mjs']);
  const findings = withoutPauses(createFindings(trace));
  const rejected = (list) => list.filter(({ rule }) => rule === 'unhandled-rejection').map(({ name }) => name);
  expect([rejected(findings.list()), rejected(findings.ofEarlierStarts())]).toEqual([['after'], ['before']]);

  expect(overviewOf(trace, { isPartial: false, damage: null, numbering: '' }).replacedThreads).toBeGreaterThan(0);

  const index = new TraceIndex(trace);
  expect(layoutSwimLanes(index, { isPartial: false, damage: null, numbering: '' }, newViewOptions)).toBeNull();
  const { rows } = layoutRows(index, defaultRowOptions);
  const ofFunctions = rows.filter(({ kind }) => kind !== 'thread');
  expect(ofFunctions.map(({ label }) => label).filter((label) => /^(before|after|Earlier starts)$/.test(label))).toEqual([
    'after',
    'Earlier starts',
  ]);
  const { key } = ofFunctions.find(({ label }) => label === 'Earlier starts');
  expect(layoutRows(index, { ...defaultRowOptions, toggled: [key] }).rows.length).toBeGreaterThan(rows.length);
});

it('folds nothing if no watcher has started the program twice', async () => {
  const trace = await recordStarts(versionWith('before', ''), ['sh', '-c', 'node app.mjs; node app.mjs']);
  expect([trace.threads.length, earlierStartsOf(trace).size]).toEqual([2, 0]);
});
