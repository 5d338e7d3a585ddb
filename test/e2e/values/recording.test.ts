// `--variables` leaves the program as it is, names no wrong writer, and records no secret.

import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, it } from 'vitest';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nodes } from '../../support/nodes.ts';
import { checkWriters } from '../../support/valuePrograms.ts';
import { record } from '../support/record.ts';
import { makeFolder, programs } from '../support/runs.ts';
import { expectUnchangedValues } from '../support/unchangedValues.ts';

const options = { cwd: join(programs, 'values'), node: process.execPath };

// integration/programs/hotValues.test.ts makes every case hot.
it.each(nodes)('changes no error, name, export or lifetime, and runs no getter or trap, also in hot code, on $version', ({ path }) =>
  expectUnchangedValues(path, 40),
);

it('names no wrong writer in generated programs', async () => {
  const { counts, wrong } = await checkWriters(1, 8);
  expect(wrong).toEqual([]);
  expect(counts.recorded).toBeGreaterThan(counts.reads / 3);
  expect(Math.min(counts.unknown, counts.outside, counts.moved)).toBeGreaterThan(0);
});

it('masks secrets, and shows the values beside them', async () => {
  const { trace } = await record(['--variables', 'secrets.mjs'], { ...options, env: { ...process.env, SERVICE_API_KEY: 'hidden-env' } });
  const stored = readFileSync(trace, 'latin1');
  expect(stored.match(/hidden[\w-]*/g)).toBeNull();
  for (const part of ['hidden', 'idden/']) expect(stored).not.toContain(btoa(part));
  for (const text of ['visible-user with ***', 'visible-host', 'visible-key', 'page=***', 'visible export']) expect(stored).toContain(text);
});

it('shows each kind of object in its own way', async () => {
  const previews = {
    'new Proxy({ a: 1 }, {})': 'Proxy',
    'new Map([[1, 2]])': 'Map(1) { 1 => 2 }',
    'new Set([3])': 'Set(1) { 3 }',
    'Object.assign(new WeakSet(), { a: 1 })': 'WeakSet',
    'Object.assign(Promise.resolve(), { a: 1 })': 'Promise',
    "new RangeError('far')": "RangeError('far')",
    'new Date(0)': '1970-01-01T00:00:00.000Z',
    'new Uint16Array(3)': 'Uint16Array(3)',
    "new String('ab')": 'String',
    "await import('node:os')": '{…}',
    'process.env': '{…}',
    "Object.assign(new (await import('node:stream')).Writable(), { url: '/a', b: 1 })": "Writable { url: '/a' }",
    'Object.assign(Object.create(Object.create(class Job {}.prototype)), { a: 1 })': 'Job { a: 1 }',
    '{ list: [1], inner: { a: 1 }, run() {} }': '{ list: [1], inner: { a: 1 }, run: ƒ run }',
  };
  const cwd = makeFolder();
  const lines = Object.keys(previews).map((source) => `{ const shown = ${source}; }`);
  writeFileSync(join(cwd, 'kinds.mjs'), lines.join('\n'));
  const { trace } = await record(['--variables', 'kinds.mjs'], { ...options, cwd });
  const log = valueLogOf(loadTrace(trace).trace);
  const rows = Array.from(log.rows.preview, (_, row) => row).filter((row) => log.spotOf(row).name === 'shown');
  expect(rows.map((row) => log.previewOf(row))).toEqual(Object.values(previews));
});

it('records only the chosen files, with the lines of their TypeScript source', async () => {
  const cwd = makeFolder();
  const decorated =
    'const tag = (value: any) => value;\ninterface Unused {\n  a: 1;\n}\n@tag\nexport class Box {\n  size: number = 41 + tag(1);\n}';
  writeFileSync(join(cwd, 'box.mts'), decorated);
  writeFileSync(join(cwd, 'main.mts'), "import { Box } from './box.mts';\nconsole.log(new Box().size);");
  const { trace, stdout } = await record(['--variables-in', 'box.*', 'main.mts'], { ...options, cwd });
  const log = valueLogOf(loadTrace(trace).trace);
  const row = Array.from(log.rows.preview).indexOf(log.recorded.previews.indexOf('42'));
  expect([stdout, log.files.map((file) => basename(file))]).toEqual(['42\n', ['box.mts']]);
  expect(log.spotOf(row)).toMatchObject({ name: 'this.size', line: 7 });
});
