// A schedule survives a deleted folder and an editor, or the error says what has happened to it.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { prepareOutputPath, readSchedule, saveFailure } from '../../../src/host/explore/savedFailure.ts';
import { makeFolder } from '../cli/commandLine.ts';

it.each([
  ['a byte order mark', '\ufeff{"version":99}', 'found 99'],
  ['UTF-16', Buffer.from('\ufeff{"version":1}', 'utf16le'), 'UTF-16'],
  ['a cut in a text', '{"version":1,"run', 'cut off'],
  ['a cut after a value', '{"version":1,"failure":{}', 'cut off'],
  ['a wrong sign', '{"version":1;}', 'no valid JSON'],
])('reads a schedule with %s', (_, content, error) => {
  expect(() => readSchedule(join(makeFolder({ 'a.json': content }), 'a.json'))).toThrow(error);
});

it('saves a schedule whose folder is gone', () => {
  const cwd = makeFolder();
  saveFailure(join(cwd, 'gone/a.json'), { cwd, command: ['app.js'], isProgram: true, threads: [] } as never);
  expect(existsSync(join(cwd, 'gone/a.json'))).toBe(true);
});

it('two searches that start in the same second get different files', () => {
  vi.setSystemTime(0);
  onTestFinished(() => void vi.useRealTimers());
  const cwd = makeFolder();
  expect(prepareOutputPath('schedule', cwd, undefined, 'app.js')).not.toBe(prepareOutputPath('schedule', cwd, undefined, 'app.js'));
});
