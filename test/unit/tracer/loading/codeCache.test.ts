// The cache of the tracer's compiled code.

import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { loadCachedBundle } from '../../../../src/tracer/loading/codeCache.ts';
import { LazyBundle, saveLazyBundles } from '../../../../src/tracer/loading/lazyBundle.ts';

let folder: string;
let bundle: string;
let entry: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'code-cache-'));
  bundle = join(folder, 'bundle.cjs');
  writeFileSync(bundle, 'module.exports = "cached text";');
  mkdirSync(join(folder, 'cache'));
  loadCachedBundle(bundle, bundle, join(folder, 'cache')).save();
  entry = join(folder, 'cache', readdirSync(join(folder, 'cache'))[0]!);
});
afterEach(() => rmSync(folder, { recursive: true }));

/** An entry that was not used is replaced by a new file. */
function load(): { readonly exports: unknown; readonly isCached: boolean } {
  const before = statSync(entry).ino;
  const { exports, save } = loadCachedBundle(bundle, bundle, join(folder, 'cache'));
  save();
  return { exports, isCached: statSync(entry).ino === before };
}

it('the second start uses the cached code', () => {
  expect(load()).toEqual({ exports: 'cached text', isCached: true });
});

it('cached code is not used for another source of the same length', () => {
  writeFileSync(bundle, 'module.exports = "edited text";');
  expect(load()).toEqual({ exports: 'edited text', isCached: false });
});

/** The offset of the exported text in the code, which follows the source. */
const findCachedText = (bytes: Buffer): number => bytes.indexOf('cached text', statSync(bundle).size);

it.each([
  ['a changed byte', (bytes: Buffer) => Buffer.from(bytes).fill('C', findCachedText(bytes), findCachedText(bytes) + 1)],
  ['a missing end', (bytes: Buffer) => bytes.subarray(0, -8)],
  ['no content', () => ''],
])('an entry with %s is replaced, not executed', (_damage, damage) => {
  writeFileSync(entry, damage(readFileSync(entry)));
  expect([load(), load()]).toEqual([false, true].map((isCached) => ({ exports: 'cached text', isCached })));
});

it('an entry that other users can write is not executed', () => {
  chmodSync(entry, 0o666);
  expect(load().isCached).toBe(false);
});

it('the bundle loads if the cache folder cannot be written', () => {
  const { exports, save } = loadCachedBundle(bundle, bundle, join(bundle, 'cache'));
  save();
  expect(exports).toBe('cached text');
});

it('an entry that cannot be completed leaves no temporary file', () => {
  rmSync(entry);
  mkdirSync(entry);
  load();
  expect(readdirSync(join(folder, 'cache'))).toHaveLength(1);
});

it('the entry of a lazy bundle has the functions of its main work at once, and the others from the end of the thread on', () => {
  const names = ['side', 'main', 'late'];
  writeFileSync(bundle, names.map((name) => `exports.${name} = () => "text of ${name}";`).join(''));
  const cached = () => names.filter((name) => readFileSync(entry).includes(`text of ${name}`, statSync(bundle).size + 50));
  const lazy = new LazyBundle(bundle, join(folder, 'cache'));
  lazy.exports.side();
  lazy.call(({ main }) => main());
  lazy.call(({ late }) => late());
  expect(cached()).toEqual(['side', 'main']);
  saveLazyBundles();
  expect(cached()).toEqual(names);
});
