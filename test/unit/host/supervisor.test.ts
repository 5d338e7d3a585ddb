// Whether a process still supervises a run.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { superviseRun } from '../../../src/host/launch/superviseRun.ts';
import { isSupervised } from '../../../src/host/runFolder/supervisor.ts';
import { noLimits } from '../../../src/model/contract/launch.ts';
import { manifest, writeRunFolder } from './recordedFolder.ts';

it('a run is supervised from the moment at which a process takes it on', async () => {
  const folder = writeRunFolder([]);
  expect(isSupervised(folder)).toBe(false);
  const { finish } = superviseRun({ folder, file: `${folder}.ctrace` }, manifest, noLimits, null);
  expect(isSupervised(folder)).toBe(true);
  await finish({ code: 0, signal: null });
});

it('a process that only has the pid of the supervisor does not count', () => {
  const folder = writeRunFolder([]);
  writeFileSync(join(folder, `${process.pid}.supervisor`), 'another start time');
  expect(isSupervised(folder)).toBe(false);
});
