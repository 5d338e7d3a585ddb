// The native addon: which file is loaded, its self-test, and what mapping guarantees.

import {
  constants,
  copyFileSync,
  existsSync,
  ftruncateSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { loadAddon, usesMusl } from '../../../src/tracer/recording/loadAddon.ts';
import type { Addon } from '../../../src/tracer/recording/mapping.ts';
import { passesSelfTest } from '../../../src/tracer/recording/selfTest.ts';

const dist = join(import.meta.dirname, '../../../dist');
const page = 65536;
const flags = constants.O_RDWR | constants.O_CREAT;

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'äddon .ctrace-tmp-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it('an installation without an addon reports no failure', () => {
  expect(loadAddon(join(folder, 'preload.cjs'), folder)).toEqual({});
});

it.each([
  ['/lib/ld-musl-x86_64.so.1', true],
  ['/lib64/ld-linux-x86-64.so.2', false],
])('an executable with the dynamic linker %s uses musl: %s', (linker, expected) => {
  writeFileSync(join(folder, 'node'), `\x7fELF${'\0'.repeat(700)}${linker}\0`);
  expect(usesMusl(join(folder, 'node'))).toBe(expected);
});

if (existsSync(join(dist, 'native')))
  describe('the native addon', () => {
    const load = (): Addon => loadAddon(join(dist, 'preload.cjs'), folder).addon!;

    it('passes its self-test, which leaves no file', () => {
      expect(Object.keys(loadAddon(join(dist, 'preload.cjs'), folder))).toEqual(['addon']);
      expect(readdirSync(folder)).toEqual([]);
    });

    it('is not used if its file is no library, and the reason is given', () => {
      mkdirSync(join(folder, 'native'));
      for (const name of readdirSync(join(dist, 'native'))) copyFileSync(import.meta.filename, join(folder, 'native', name));
      expect(loadAddon(join(folder, 'preload.cjs'), folder)).toEqual({
        failure: expect.stringMatching(/not used because it could not be loaded \(.+\)/),
      });
    });

    it.each<[string, Partial<Record<keyof Addon, unknown>>]>([
      ['lacks a function', { takeSamples: undefined }],
      ['does not map', { map: () => {} }],
      ['does not unmap', { unmap: () => {} }],
      ['returns no memory', { reserve: () => -1 }],
    ])('fails its self-test if it %s', (_name, fault) => {
      // Not in the folder of the test, which Windows could not delete while the file is still mapped.
      const path = join(tmpdir(), `selftest-${process.pid}-${Math.random()}`);
      expect(passesSelfTest({ ...load(), ...fault } as Addon, path)).toBe(false);
    });

    it('is not blamed for a folder that is missing', () => {
      expect(passesSelfTest(load(), join(folder, 'missing', 'file'))).toBe(true);
    });

    it('keeps the previous pages if a part of the file cannot be mapped', () => {
      const addon = load();
      const path = join(folder, 'ségment');
      const file = addon.open(path, flags);
      const memory = addon.reserve(4 * page);
      const bytes = new Uint8Array(memory);
      addon.map(memory, file, page, page);
      bytes[0] = 1;
      // No system maps at an offset that is not a multiple of its page size.
      expect(() => addon.map(memory, file, 1, 2 * page)).toThrow();
      bytes[1] = 2;
      addon.unmap(memory);
      addon.close(file);
      expect([...readFileSync(path).subarray(page, page + 3)]).toEqual([1, 2, 0]);
    });

    it('lets a file be truncated after windows of any size, and stores then go nowhere', () => {
      const addon = load();
      const path = join(folder, 'segment');
      const file = addon.open(path, flags);
      const memory = addon.reserve(4 * page);
      for (const [start, pages] of [1, 4, 2].entries()) {
        addon.map(memory, file, start * page, pages * page);
        new Uint8Array(memory)[0] = start + 1;
      }
      addon.unmap(memory);
      ftruncateSync(file, 2 * page + 1);
      new Uint8Array(memory).fill(9);
      addon.close(file);
      expect([...readFileSync(path).filter((byte) => byte !== 0)]).toEqual([1, 2, 3]);
    });
  });
