// Checks of the whole repository: its dependencies, the headers of its files, and the documentation with its paths and links.

import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

function filesIn(...folders: readonly string[]): readonly string[] {
  return folders.flatMap((folder) => readdirSync(join(root, folder), { recursive: true }).map((path) => `${folder}/${path}`));
}

interface Package {
  readonly license?: string;
  readonly licenses?: readonly { readonly type: string }[];
  readonly name: string;
}

const components = [...readdirSync(join(root, 'src')).map((name) => `src/${name}`), 'webview'];

/** Documents about the code name files relative to their folder. The manual also names the files of its examples. */
const codeDocuments = [
  'ARCHITECTURE.md',
  ...globSync('{src,webview}/**/{README,NOTES}.md', { cwd: root, exclude: ['src/templates/*/**'] }),
  'src/templates/README.md',
];
const documents = [
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'test/README.md',
  'test/bench/README.md',
  ...codeDocuments,
  ...filesIn('docs', 'media').filter((path) => path.endsWith('.md')),
];

/** Returns the first group of each match outside of code blocks. */
function findIn(document: string, pattern: RegExp): readonly string[] {
  const prose = read(document).replaceAll(/^ *```.*?^ *```/gms, '');
  return Array.from(prose.matchAll(pattern), ([, found = '']) => found);
}

function isBrokenLink(document: string, link: string): boolean {
  const [path, anchor] = link.split('#');
  const target = path ? join(dirname(document), path) : document;
  if (!existsSync(join(root, target))) return true;
  const toAnchor = (heading: string): string =>
    heading
      .toLowerCase()
      .replaceAll(/[^\w -]/g, '')
      .replaceAll(' ', '-');
  return (
    anchor !== undefined &&
    !findIn(target, /^#+ (.*)/gm)
      .map(toAnchor)
      .includes(anchor)
  );
}

describe('documentation', () => {
  it.each(components)('ARCHITECTURE.md mentions %s, which has a README', (component) => {
    expect(read('ARCHITECTURE.md')).toContain(`\`${component}\``);
    expect(existsSync(join(root, component, 'README.md'))).toBe(true);
  });

  it('the README has at most 90 lines', () => {
    expect(read('README.md').trimEnd().split('\n').length).toBeLessThanOrEqual(90);
  });

  it('every source path in backticks exists', () => {
    const fromRoot = /`((?:src|webview|test|scripts|docs)\/[\w./-]*)`/g;
    const fromFolder = /`((?!dist\/)\w[\w./-]*(?:\.ts|\.mjs|\.c|\/))`/g;
    const missing = documents.flatMap((document) =>
      [...findIn(document, fromRoot), ...(codeDocuments.includes(document) ? findIn(document, fromFolder) : [])]
        .filter((path) => !existsSync(join(root, path)) && !existsSync(join(root, dirname(document), path)))
        .map((path) => `${document}: ${path}`),
    );
    expect(missing).toEqual([]);
  });

  it('every relative link leads to a file, and to a heading if it names one', () => {
    const broken = documents.flatMap((document) =>
      findIn(document, /\]\((?![a-z]+:)([^)\s]+)\)/g)
        .filter((link) => isBrokenLink(document, link))
        .map((link) => `${document}: ${link}`),
    );
    expect(broken).toEqual([]);
  });

  it('every dependency is pinned and listed in CONTRIBUTING.md, and all but axe-core have a permissive license', () => {
    const { devDependencies } = JSON.parse(read('package.json')) as { devDependencies: Record<string, string> };
    const contributing = read('CONTRIBUTING.md');
    for (const [name, version] of Object.entries(devDependencies)) {
      const { license } = JSON.parse(read(`node_modules/${name}/package.json`)) as Package;
      expect(version, name).toMatch(/^(?:npm:[\w-]+@)?\d+\.\d+\.\d+$/);
      if (name !== 'axe-core') expect(license, name).toMatch(/\b(MIT|ISC|BlueOak-1\.0\.0|Apache-2\.0|BSD-[23]-Clause)\b/);
      expect(contributing, 'CONTRIBUTING.md').toContain(`\`${name}\``);
    }
  });

  it('the licenses of the bundled packages are shipped with them', () => {
    const shipped = read('dist/LICENSES.txt');
    expect(shipped.split('\n')).toEqual(expect.arrayContaining(['chart.js', '@vscode/debugadapter', 'typescript6']));
    expect(shipped).toContain(read('node_modules/chart.js/LICENSE.md').trim());
  });

  it('the notices of the code that those packages have bundled or copied are shipped too', () => {
    const shipped = read('dist/LICENSES.txt');
    expect(shipped.split('\n')).toEqual(expect.arrayContaining(['ajv', 'fast-uri', 'content-type', 'json-schema-traverse']));
    expect(shipped).toContain('TypeScript ThirdPartyNotices');
    expect(shipped).toContain('Zhipeng Jia');
  });

  it('axe-core has the license MPL-2.0, and is never shipped', () => {
    expect((JSON.parse(read('node_modules/axe-core/package.json')) as Package).license).toBe('MPL-2.0');
    expect(JSON.parse(read('package-lock.json')).packages['node_modules/axe-core'].dev).toBe(true);
    const bundlesWith = (name: string) => filesIn('build/meta').filter((path) => read(path).includes(`node_modules/${name}/`));
    expect(bundlesWith('chart.js')).not.toEqual([]);
    expect(bundlesWith('axe-core')).toEqual([]);
  });

  it('every source file starts with a comment that contains a whole sentence', () => {
    const files = globSync('{src,webview,scripts,test}/**/*.{ts,mjs}', {
      cwd: root,
      exclude: ['**/node_modules', 'test/{programs,fixtures,packages}'],
    });
    const withoutHeader = files.filter((path) => !/^(?:#!.*\n)?\/\/ [A-Z`].*(?:\n\/\/ .*)*[.:](?:\n|$)/.test(read(path)));
    expect(files.length).toBeGreaterThan(50);
    expect(withoutHeader).toEqual([]);
  });
});
