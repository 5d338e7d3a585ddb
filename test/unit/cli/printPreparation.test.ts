// The progress of a first run with `--deep` in a terminal.

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { printPreparation } from '../../../src/cli/terminal/printPreparation.ts';
import { preparingFileName } from '../../../src/model/contract/preparing.ts';
import { makeTemporaryFolder } from '../host/recordedFolder.ts';

it('prints lines only while packages take a while to prepare', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const folder = makeTemporaryFolder();
  const lines: string[] = [];
  printPreparation(folder, (line) => lines.push(line));
  const linesAfter = (text: string) => {
    appendFileSync(join(folder, preparingFileName), text);
    vi.advanceTimersByTime(3000);
    return lines.splice(0);
  };
  expect(linesAfter('zod\n\n')).toEqual([]);
  expect(linesAfter('lodash\n')).toEqual([expect.stringContaining('preparing packages'), '2 files so far, now in lodash']);
  expect(linesAfter('\npg\n')).toEqual(['3 files so far, now in pg']);
  expect(linesAfter('\n')).toEqual([]);
});
