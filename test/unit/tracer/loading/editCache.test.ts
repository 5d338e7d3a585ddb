// The cache of edit lists for instrumented source.

import { chmodSync, chownSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { TransformRequest } from '../../../../src/model/source/edits.ts';
import { cacheTransform, type Transform } from '../../../../src/tracer/loading/transformCache.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'edit-cache-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

function countingTransform(): { readonly transform: Transform; readonly requests: TransformRequest[] } {
  const requests: TransformRequest[] = [];
  return {
    requests,
    transform: (request) => {
      requests.push(request);
      return request.source === '' ? null : { sites: [], edits: [] };
    },
  };
}
const request: TransformRequest = { source: 'f()', fileName: '/a.ts', format: 'module', typescript: true };

it('cacheTransform transforms the same content once, for any file name', () => {
  const { transform, requests } = countingTransform();
  const first = cacheTransform(transform, folder, '1')(request);
  expect(cacheTransform(transform, folder, '1')({ ...request, fileName: '/b.ts' })).toEqual(first);
  expect(requests).toHaveLength(1);
});

it('cacheTransform restores the edits, the spots and the skipped functions', () => {
  const site = { kind: 1, name: 'größe', line: 1, column: 1 };
  const result = {
    sites: [{ ...site, spots: '["ä😀"]' }, site, { ...site, spots: '[2]' }],
    edits: [
      { at: 0, remove: 0, text: 'r(\0,\0,', sites: [2, 0] },
      { at: 1, remove: 2, text: '' },
      { at: 3, remove: 0, text: ',\0)', sites: [1] },
    ],
    skipped: [{ name: 'f', line: 1, column: 1, reason: 'it uses eval' }],
  };
  cacheTransform(() => result, folder, '1')(request);
  expect(cacheTransform(() => null, folder, '1')(request)).toStrictEqual(result);
});

it('cacheTransform remembers that a file needs no edits', () => {
  const { transform, requests } = countingTransform();
  const once = cacheTransform(transform, folder, '1');
  expect([once({ ...request, source: '' }), once({ ...request, source: '' })]).toEqual([null, null]);
  expect(requests).toHaveLength(1);
});

it('cacheTransform transforms again when the source, extension, format, type stripping or transformer version changes', () => {
  const { transform, requests } = countingTransform();
  const once = cacheTransform(transform, folder, '1');
  once(request);
  for (const other of [
    { source: 'g()' },
    { fileName: '/a.tsx' },
    { format: 'commonjs' as const },
    { typescript: false },
    { removesUnusedImports: true },
  ])
    once({ ...request, ...other });
  cacheTransform(transform, folder, '2')(request);
  expect(requests).toHaveLength(7);
});

it.each<[string, (file: string) => void]>([
  ['is damaged', (file) => writeFileSync(file, '{"sites":[')],
  ['has one changed character', (file) => writeFileSync(file, readFileSync(file, 'latin1').replace('edits', 'edit5'), 'latin1')],
  ['is valid JSON, but changed', (file) => writeFileSync(file, readFileSync(file, 'latin1').replace('[]', '{}'), 'latin1')],
])('cacheTransform transforms again and replaces the cache file when it %s', (_, damage) => {
  const { transform, requests } = countingTransform();
  const once = cacheTransform(transform, folder, '1');
  const expected = once(request);
  for (const name of readdirSync(folder)) damage(join(folder, name));
  expect([once(request), once(request)]).toEqual([expected, expected]);
  expect(requests).toHaveLength(2);
});

const isRoot = process.getuid?.() === 0;

it
  .runIf(process.platform !== 'win32')
  .each<[string, (file: string) => void]>([
    ['can be written by others', (file) => chmodSync(file, 0o622)],
    ...(isRoot ? [['belongs to another user', (file: string) => chownSync(file, 65534, 65534)] as [string, (file: string) => void]] : []),
  ])('cacheTransform ignores and replaces a cache file that %s', (_, change) => {
  const { transform, requests } = countingTransform();
  const once = cacheTransform(transform, folder, '1');
  once(request);
  for (const name of readdirSync(folder)) change(join(folder, name));
  once(request);
  once(request);
  expect(requests).toHaveLength(2);
});

it('cacheTransform works without a writable cache folder', () => {
  const { transform } = countingTransform();
  const file = join(folder, 'file');
  writeFileSync(file, '');
  expect(cacheTransform(transform, join(file, 'cache'), '1')(request)).toEqual({ sites: [], edits: [] });
});
