// The page, the changelog and the manual in the packaged extension.

import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';

const root = join(import.meta.dirname, '../../..');
const { prepareDocuments } = (await import(pathToFileURL(join(root, 'scripts/releasing/extensionDocuments.mjs')).href)) as {
  readonly prepareDocuments: (folder: string, baseUrl?: string) => void;
};

let copy: string;
beforeEach(() => {
  copy = mkdtempSync(join(tmpdir(), 'documents-'));
  for (const name of ['docs', 'dist/rules', 'media', 'README.md', 'CHANGELOG.md'])
    cpSync(join(root, name), join(copy, name), { recursive: true });
});
afterEach(() => rmSync(copy, { recursive: true }));

const linksOf = (file: string): readonly string[] =>
  Array.from(
    readFileSync(join(copy, file), 'utf8')
      .replaceAll(/```.*?```|`[^`\n]*`/gs, '')
      .matchAll(/\]\(([^)#]+)/g),
    ([, target]) => target,
  );

it('without an address, the page and the changelog have no links, and those of the manual lead to it or to the pages of the rules', () => {
  prepareDocuments(copy);
  expect(readFileSync(join(copy, 'README.md'), 'utf8')).toContain('Run the Sample');
  expect(['README.md', 'CHANGELOG.md'].flatMap(linksOf)).toEqual([]);
  const pages = readdirSync(join(copy, 'docs'), { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'));
  const targets = pages.flatMap((name) =>
    linksOf(join('docs', name)).flatMap((target) => (target.startsWith('https:') ? [] : join('docs', dirname(name), target))),
  );
  expect(targets.length).toBeGreaterThan(100);
  expect(targets).toContain(join('dist', 'rules', 'deadlock.md'));
  expect(targets.filter((target) => !/^(docs|dist)/.test(target) || !existsSync(join(copy, target)))).toEqual([]);
});

it('with an address, the page has a picture and links, to files of the repository', () => {
  prepareDocuments(copy, 'https://example.test/files/');
  const paths = linksOf('README.md').map((link) => link.replace('https://example.test/files/', ''));
  expect(paths).toEqual(expect.arrayContaining(['docs/guides/swim-lanes.webp', 'docs/README.md']));
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

it('refuses an address from which VS Code would load no picture', () => {
  expect(() => prepareDocuments(copy, 'example.test')).toThrow('expected an https URL');
});
