// The command line starts from its code cache.

import { globSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { secondRelease } from '../../support/releases.ts';
import { commandLine, makeFolder, run } from '../support/runs.ts';

it('saves an entry after a command that has worked, uses it from then on, and replaces a damaged one', async () => {
  const cache = makeFolder();
  const env = { ...process.env, XDG_CACHE_HOME: cache, LOCALAPPDATA: cache, HOME: cache };
  const info = (trace: string) => run(process.execPath, [commandLine, 'info', join(secondRelease, trace)], { cwd: cache, env });
  const entries = () => globSync('**/*.code', { cwd: cache }).map((name) => [join(cache, name), statSync(join(cache, name)).ino] as const);
  expect([(await info('missing.ctrace')).code, entries()]).toEqual([2, []]);
  const first = await info('full.ctrace');
  const saved = entries();
  expect([first.code, saved.length]).toEqual([0, 1]);
  expect([await info('full.ctrace'), entries()]).toEqual([first, saved]);
  writeFileSync(saved[0][0], 'damaged');
  expect(await info('full.ctrace')).toEqual(first);
  expect(statSync(saved[0][0]).size).toBeGreaterThan(1e6);
});
