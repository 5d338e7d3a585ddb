// Which existing files an output may replace.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writePrivateFile } from '../../../src/host/files/atomicFile.ts';
import { valueOrNull } from '../../../src/host/valueOrNull.ts';
import { makeFolder } from '../cli/commandLine.ts';

const outputs = {
  trace: 'CTRACE\r\nnew',
  page: '<!doctype html>\n<title>Trace Concurrency</title>',
  diagram: 'sequenceDiagram\n  participant n0 as a',
  'blank export': '',
};

it.each([
  ['trace', 'notes.txt', 'mine', false],
  ['trace', 'run.bin', 'CTRACE\r\nold', true],
  ['trace', 'reserved', '', true],
  ['page', 'page.ejs', '<!doctype html><%= mine %>', false],
  ['page', 'index.html', '<!doctype html><title>Mine</title>', false],
  ['page', 'notes.html', '<!doctype html><title>Trace Concurrency notes</title>', false],
  ['page', 'run.html', `${outputs.page}old`, true],
  ['page', 'run.ctrace', outputs.trace, false],
  ['diagram', 'app.ts', 'mine', false],
  ['diagram', 'package.json', '{}', false],
  ['diagram', 'run.ctrace', outputs.trace, false],
  ['diagram', 'design.mmd', 'sequenceDiagram\n  Alice->>Bob: hello', false],
  ['diagram', 'logo.svg', '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>', false],
  ['diagram', 'other.json', '{ "traceEvents": [{ "ph": "M", "cat": "__metadata", "name": "thread_name", "pid": 1 }] }', false],
  ['diagram', 'run.txt', `${outputs.diagram}old`, true],
  ['blank export', '.env', 'KEY=mine', false],
])('a %s replaces %s with %j: %s', (kind, name, before, isReplaced) => {
  const folder = makeFolder();
  writeFileSync(join(folder, name), before);
  valueOrNull(() => writePrivateFile(join(folder, name), [Buffer.from(outputs[kind])]));
  expect([readFileSync(join(folder, name), 'utf8'), readdirSync(folder)]).toEqual([isReplaced ? outputs[kind] : before, [name]]);
});
