// What the file of a schedule reveals of its command.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { saveFailure } from '../../../src/host/explore/savedFailure.ts';
import type { ScheduleFile } from '../../../src/model/schedule/scheduleFile.ts';
import { makeTemporaryFolder } from './recordedFolder.ts';

it.each([
  [false, ['bin/check', '-px', '--token', 'y'], ['bin/check', '-p***', '--token', '***']],
  [true, ['bin/check', '-p80', '--token', 'y'], ['bin/check', '-p80', '--token', '***']],
])('a schedule has the values of a command only if it is a Node.js program: %s', (isProgram, command, saved) => {
  const path = join(makeTemporaryFolder(), 'a.schedule');
  saveFailure(path, { cwd: '/', command, isProgram, threads: [] } as unknown as ScheduleFile);
  expect(JSON.parse(readFileSync(path, 'utf8')).command).toEqual(saved);
});
