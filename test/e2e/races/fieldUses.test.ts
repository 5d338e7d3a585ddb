// Which uses of variables, fields and entries a plain run records.

import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nameOfSource, sourceLocation } from '../../../src/model/trace/sourceLocation.ts';
import { writeProject } from '../projects/project.ts';
import { record } from '../support/record.ts';

const program = `const pending = new Map();
const response = { set() {} };
let current;
let count = 0, isBusy, unread;
let position = 0;
function parse(text) { position = text.length; return position; }
async function serve(id, isUrgent) {
  current = id;
  pending.set(id, 1);
  response.set(id, 1);
  count++; isBusy = true; unread = id;
  for (let at = 0; at < 3; at++) current = at;
  await null;
  if (isUrgent && current) parse('');
  return pending.has(id);
}
await Promise.all([serve('a', false), serve('b', false)]);
parse(String(isBusy));`;

it('records blind writes and certain reads, but no counter, repeated or unread value, busy loop, synchronous code or method of another class', async () => {
  const { trace: path } = await record(['app.mjs'], { node: process.execPath, cwd: writeProject({ 'app.mjs': program }) });
  const { trace } = loadTrace(path);
  const uses = observationsOf(trace, 'fieldUsed').map(
    ({ source, isWrite, place }) =>
      `${sourceLocation(trace, source)?.line} ${isWrite ? 'write' : 'read'} ${nameOfSource(trace, source)} ${place}`,
  );
  expect(uses).toEqual([
    '8 write current 1',
    '9 write pending[…] 2',
    '11 write isBusy 3',
    '8 write current 1',
    '9 write pending[…] 4',
    '15 read pending[…] 2',
    '15 read pending[…] 4',
  ]);
});
