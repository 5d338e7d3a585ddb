// Each format is recognized when it is exported again, and only --overwrite replaces another file.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exportFormats } from '../../../src/interchange/exportFormats.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';

const stored = join(import.meta.dirname, '../../fixtures/releases/98e7869a/full.ctrace');

async function traceWithSamples() {
  const cwd = makeFolder({
    'busy.cjs': 'for (const start = process.cpuUsage(); process.cpuUsage(start).user < 100_000; ) JSON.parse("[1]");',
  });
  return (await record(['--profile', 'busy.cjs'], { node: process.execPath, cwd })).trace;
}

it.each(exportFormats)(
  'an export as $name replaces an earlier one, and another file only with --overwrite',
  async ({ name, extension }) => {
    const trace = name === 'cpuprofile' ? await traceWithSamples() : stored;
    const out = `mine.${extension}`;
    const folder = makeFolder({ [out]: 'mine' });
    const write = (...flags: string[]) => runCliHere(folder, 'export', trace, '--format', name, '-o', out, ...flags);
    expect((await write()).stderr).toContain('found another file');
    expect(readFileSync(join(folder, out), 'utf8')).toBe('mine');
    expect([await write('--overwrite'), await write()]).toMatchObject([{ code: 0 }, { code: 0 }]);
  },
);

const sorted = (_: string, value: unknown) =>
  value?.constructor === Object ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))) : value;

it.each([
  ['chrome', undefined],
  ['chrome', sorted],
  ['otlp', undefined],
])('an export as %s replaces an earlier one that was reformatted', async (format, replacer) => {
  const folder = makeFolder({});
  const write = () => runCliHere(folder, 'export', stored, '--format', format, '-o', 'a.json');
  const file = join(folder, 'a.json');
  await write();
  const exported = readFileSync(file, 'utf8');
  writeFileSync(file, JSON.stringify(JSON.parse(exported), replacer, 4).replaceAll('\n', '\r\n'));
  expect([(await write()).code, readFileSync(file, 'utf8') === exported]).toEqual([0, true]);
});

it.each(['{ "traceEvents": [{ "pid": 1, "ph": "M", "cat": "__metadata" }] }', '{ "traceEvents": [], "displayTimeUnit": "ms" }'])(
  'the trace %s of another tool is not replaced',
  async (text) => {
    const folder = makeFolder({ 'a.json': text });
    const { code } = await runCliHere(folder, 'export', stored, '--format', 'chrome', '-o', 'a.json');
    expect([code, readFileSync(join(folder, 'a.json'), 'utf8')]).toEqual([2, text]);
  },
);

it.each([
  ['run.json', 'traceEvents'],
  ['run.otlp.json', 'resourceSpans'],
])('an export to %s takes its format from that name', async (out, field) => {
  const folder = makeFolder();
  await runCliHere(folder, 'export', stored, '-o', out);
  expect(readFileSync(join(folder, out), 'utf8')).toContain(`"${field}"`);
});
