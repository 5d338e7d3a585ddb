// Which existing files an output may replace.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writePrivateFile } from '../../../src/host/files/atomicFile.ts';
import { valueOrNull } from '../../../src/host/valueOrNull.ts';
import { makeFolder } from '../cli/commandLine.ts';

const outputs = { trace: 'CTRACE\r\nnew', page: '<!doctype html>\n<title>Trace Concurrency</title>', diagram: 'sequenceDiagram' };

it.each([
  ['trace', 'notes.txt', 'mine', false],
  ['trace', 'run.bin', 'CTRACE\r\nold', true],
  ['trace', 'reserved', '', true],
  ['page', 'page.ejs', '<!doctype html><%= mine %>', false],
  ['page', 'run.html', 'old', true],
  ['diagram', 'app.ts', 'mine', false],
  ['diagram', 'run.txt', 'old', true],
])('a %s replaces %s with %j: %s', (kind, name, before, isReplaced) => {
  const folder = makeFolder();
  writeFileSync(join(folder, name), before);
  valueOrNull(() => writePrivateFile(join(folder, name), [Buffer.from(outputs[kind])]));
  expect([readFileSync(join(folder, name), 'utf8'), readdirSync(folder)]).toEqual([isReplaced ? outputs[kind] : before, [name]]);
});
