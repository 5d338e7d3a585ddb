// The logs of a scheduled run on a bad day.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readLogs } from '../../../src/host/explore/runLogs.ts';
import { logExtension } from '../../../src/model/schedule/contract.ts';
import { makeFolder } from '../cli/commandLine.ts';

const cutLog = { [`main${logExtension}`]: '["start",7]\n["delay","a' };

it('reads the log of a thread that was killed within a line', () => {
  expect(readLogs(makeFolder(cutLog)).threads).toMatchObject([{ name: 'main', epochMs: 7 }]);
});

it('does not trust a log in a folder that takes no further write, as on a full disk', () => {
  const folder = makeFolder(cutLog);
  mkdirSync(join(folder, 'space'));
  expect(() => readLogs(folder)).toThrow(`${folder}: cannot be written`);
});
