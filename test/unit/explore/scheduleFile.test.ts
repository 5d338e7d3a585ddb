// The file of a failure is untrusted input.

import { expect, it } from 'vitest';
import { parseScheduleFile } from '../../../src/model/schedule/scheduleFile.ts';

const step = { id: 'a.1#0', lineage: 'b#0', kind: 'timer', atMs: 1 };
const thread = { name: 'abc-1', epochMs: 0, sites: {}, steps: [step], delays: {} };
const command = { runId: '', cwd: '', command: [], isProgram: true, limitMs: 1, usualErrors: [] };
const valid = { version: 1, ...command, failure: { error: '\u001b]0;title', signature: '' }, thread: '', seed: 0, threads: [thread] };
const withThread = (changes: object): string => JSON.stringify({ ...valid, threads: [{ ...thread, ...changes }] });

it('reads a valid file, without its control characters', () => {
  expect(parseScheduleFile(JSON.stringify(valid), 'f').failure?.error).toBe('\ufffd]0;title');
});

it('takes the commands of a schedule before version 11 for the use of a real server', () => {
  const files = [withThread({ turns: { 'a.1#0': { number: 1, unanswered: [] } } }), withThread({})];
  expect(files.map((json) => parseScheduleFile(json, 'f').usesRealServer)).toEqual([true, undefined]);
});

it.each([
  ['{"version":', 'f: expected a .schedule.json file from "explore", found no valid JSON'],
  ['null', 'f: the file: expected an object, found null'],
  ['{"version":12}', 'f: expected version 11, found 12'],
  [JSON.stringify({ ...valid, version: 2, faults: [{ kind: 'flood' }] }), 'faults.0.kind: expected delay, lose, '],
  [withThread({ name: '../../.bashrc' }), 'threads.0.name: expected the name of a thread, found "../../.bashrc"'],
  [withThread({ steps: [{ ...step, kind: 'toString' }] }), 'threads.0.steps.0.kind: expected a kind of step'],
  [withThread({ steps: [{ ...step, data: [-1, 0] }] }), 'threads.0.steps.0.data.0: expected a number that is not negative, found -1'],
])('says what is wrong with invalid file %#', (json, message) => {
  expect(() => parseScheduleFile(json, 'f')).toThrow(message);
});
