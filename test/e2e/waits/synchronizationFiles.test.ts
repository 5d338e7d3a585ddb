// Files: the trace has a mark for each file that a program reads or writes, and for each change of a file that it watches.

import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { record } from '../support/record.ts';
import { exportLines, type Line, makeFolder, programs, run } from '../support/runs.ts';

const folder = `${programs}/synchronization`;

interface FileMark {
  readonly thread: string;
  readonly mark: string;
  readonly path: string;
}

/** Groups marks by thread, in order. */
function byThread(marks: readonly FileMark[]): Readonly<Record<string, readonly string[]>> {
  const groups = Object.groupBy(marks, ({ thread }) => thread);
  return Object.fromEntries(Object.entries(groups).map(([thread, some = []]) => [thread, some.map(({ mark, path }) => `${mark} ${path}`)]));
}

function readPrintedMarks(stdout: string): readonly FileMark[] {
  const lines = stdout.trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line) as FileMark);
}

function marksIn(lines: readonly Line[]): readonly FileMark[] {
  const threads = new Map(lines.filter(({ type }) => type === 'lane').map((lane) => [lane.id, `${lane.pid}.${lane.threadId}`]));
  return lines
    .filter(({ mark }) => mark === 'fs.write' || mark === 'fs.read')
    .toSorted((a, b) => Number(a.seq) - Number(b.seq))
    .map(({ thread, mark, name }) => ({ thread: threads.get(thread)!, mark: String(mark), path: String(name) }));
}

describe.each(nodes)('file marks under Node $version', ({ path, version }) => {
  it('each change of a watched file has a mark', async () => {
    const traced = await record(['watches.mjs'], { node: path, cwd: folder });
    expect({ stderr: traced.stderr, code: traced.code }).toEqual({ stderr: '', code: 0 });
    const counts = JSON.parse(traced.stdout) as { readonly file: string; readonly event: number; readonly stat: number };
    const marks = exportLines(traced.trace).filter((line) => line.mark === 'fs.watch');
    expect(marks.map(({ name }) => name)).toEqual(Array.from({ length: counts.event + counts.stat }, () => counts.file));
  });

  it('a watcher does not report changes of recordings, which would cause further records', async () => {
    const traced = await record([`${folder}/watchesTraces.mjs`], { node: path, cwd: makeFolder() });
    expect(traced).toMatchObject({ stdout: 'src\n', stderr: '', code: 0 });
  });

  it.each(['full', 'watch'])(
    'the %s level records a mark for each file that a thread reads or writes, and for nothing else',
    async (level) => {
      const traced = await record(['--level', level, 'handOvers.mjs'], { node: path, cwd: folder });
      expect({ stderr: traced.stderr, code: traced.code }).toEqual({ stderr: '', code: 0 });
      const expectedMarks = readPrintedMarks(traced.stdout);
      expect(Object.keys(byThread(expectedMarks))).toHaveLength(3);
      // Level `watch` does not see the callbacks of asynchronous renames, nor those of the jobs for whole files in Node 26.
      const unseen =
        version === '26' ? /renamed (?:later|by promise)|(?:called|promised|appended)\.txt|link/ : /renamed (?:later|by promise)/;
      const isRecorded = (mark: unknown): boolean => level === 'full' || !unseen.test(JSON.stringify(mark));
      expect(byThread(marksIn(exportLines(traced.trace)).filter(isRecorded))).toEqual(byThread(expectedMarks.filter(isRecorded)));
    },
  );

  it('a file of an installed package has no mark, but one in a folder with a similar name has', async () => {
    const write = "for (const to of ['clean-node_modules', 'node_modules']) fs.mkdirSync(to), fs.writeFileSync(to + '/a.txt', '')";
    const traced = await record(['--', path, '-e', write], { node: path, cwd: makeFolder() });
    expect(marksIn(exportLines(traced.trace)).map((mark) => mark.path)).toEqual([expect.stringMatching(/clean-node_modules.a\.txt$/)]);
  });

  it('the callback of `open` has its usual stack, and a descriptor that was closed unseen gives its next file no mark', async () => {
    const script = `const fs = require('fs');
const reader = new (require('worker_threads').Worker)("require('fs').closeSync(require('worker_threads').workerData)", { eval: true, trackUnmanagedFds: false, workerData: fs.openSync('unseen.txt', 'w') });
reader.on('exit', () => fs.open('package.json', 'r', (_, other) => {
  fs.closeSync(other);
  fs.open('seen.txt', 'w', (_, own) => { console.log(new Error().stack.split('\\n').slice(2).join()); fs.closeSync(own); });
}));`;
    const cwd = makeFolder();
    writeFileSync(join(cwd, 'package.json'), '{}');
    const [traced, alone] = [await record(['--', path, '-e', script], { node: path, cwd }), await run(path, ['-e', script], { cwd })];
    expect([traced.stdout, alone.stdout]).toEqual([alone.stdout, expect.stringContaining('oncomplete')]);
    expect(marksIn(exportLines(traced.trace)).map((mark) => basename(mark.path))).toEqual(['seen.txt']);
  });
});
