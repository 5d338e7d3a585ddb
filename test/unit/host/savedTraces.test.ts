// The limits of the traces that triggers save.

import { readdirSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { limitSavedTraces } from '../../../src/host/flight/savedTraces.ts';
import { noLimits } from '../../../src/model/contract/launch.ts';
import { makeFolder } from '../cli/commandLine.ts';

const prefix = '2026-11-21T09-15-30-';

/** `names`: oldest first, of files with 100 bytes. Returns those that were deleted. */
function findDeleted(names: readonly string[], bytes: number | null): readonly string[] {
  const folder = makeFolder();
  const paths = names.map((name) => join(folder, `${prefix}${name}.ctrace`));
  for (const [age, path] of paths.entries()) {
    writeFileSync(path, 'x'.repeat(100));
    utimesSync(path, age, age);
  }
  limitSavedTraces(paths.at(-1)!, { ...noLimits, bytes });
  return names.filter((name) => !readdirSync(folder).includes(`${prefix}${name}.ctrace`));
}

describe('saved traces', () => {
  it('are at most 20, and frequent triggers do not displace a rare one', () => {
    const stalls = Array.from({ length: 21 }, (_, index) => `app${index}.on-stall`);
    expect(findDeleted(['app.on-exit', ...stalls], null)).toEqual(['app0.on-stall', 'app1.on-stall']);
  });

  it('have at most four times the size limit', () => {
    expect(findDeleted(['a.on-error', 'b.on-error', 'c.on-error-2'], 50)).toEqual(['a.on-error']);
  });

  it('never displace the newest one, or traces that the user has recorded or saved', () => {
    expect(findDeleted(['app', 'app.on-command', 'app.on-exit', 'app.on-stall'], 1)).toEqual(['app.on-exit']);
  });
});
