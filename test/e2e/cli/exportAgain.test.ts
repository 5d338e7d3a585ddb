// Each format is recognized when it is exported again, and only --overwrite replaces another file.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exportFormats } from '../../../src/interchange/exportFormats.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

const trace = join(import.meta.dirname, '../../fixtures/releases/98e7869a/full.ctrace');

it.each(exportFormats)(
  'an export as $name replaces an earlier one, and another file only with --overwrite',
  async ({ name, extension }) => {
    const out = `mine.${extension}`;
    const folder = makeFolder({ [out]: 'mine' });
    const write = (...flags: string[]) => runCliHere(folder, 'export', trace, '--format', name, '-o', out, ...flags);
    expect((await write()).stderr).toContain('found another file');
    expect(readFileSync(join(folder, out), 'utf8')).toBe('mine');
    expect([await write('--overwrite'), await write()]).toMatchObject([{ code: 0 }, { code: 0 }]);
  },
);
