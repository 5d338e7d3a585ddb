// The limits of the user's cache.

import { existsSync, mkdirSync, truncateSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { pruneCache } from '../../../src/host/files/pruneCache.ts';
import { contentKey } from '../../../src/model/contentKey.ts';
import { makeTemporaryFolder } from './recordedFolder.ts';

type CacheFile = readonly [name: string, unusedDays: number, megabytes?: number];

const [a, b, c] = ['a', 'b', 'c'].map(contentKey);

/** Returns the names of the files that remain. All were written long ago. */
function prune(files: readonly CacheFile[], folder = makeTemporaryFolder()): readonly string[] {
  for (const [name, unusedDays, megabytes = 0] of files) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, '');
    truncateSync(path, megabytes * 1e6);
    utimesSync(path, Date.now() / 1000 - unusedDays * 86_400, 0);
  }
  pruneCache(folder);
  return files.map(([name]) => name).filter((name) => existsSync(join(folder, name)));
}

it('deletes the entries that were not used for 30 days, and no other files', () => {
  const old = [`${a}.code`, `${a}.json`, `${a}.code.12-345`, `${a}.code.ctrace-tmp-12-abcd`, 'history.ndjson'];
  expect(prune([...old.map((name) => [name, 31] as const), [`${b}.json`, 29]])).toEqual(['history.ndjson', `${b}.json`]);
});

it('keeps the gigabyte that was used last', () => {
  expect(
    prune([
      [`${a}.code`, 1, 400],
      [`${b}.code`, 3, 400],
      [`${c}.code`, 2, 400],
    ]),
  ).toEqual([`${a}.code`, `${c}.code`]);
});

it('does nothing for the rest of the day', () => {
  const folder = makeTemporaryFolder();
  prune([], folder);
  expect(prune([[`${a}.code`, 31]], folder)).toHaveLength(1);
});
