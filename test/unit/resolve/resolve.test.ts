// Resolution of import specifiers, as in TypeScript.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { projectOf, resolveAsTypeScript } from '../../../src/resolve/resolve.ts';

const files = {
  'tsconfig.json': '{ "extends": "./base.json", "compilerOptions": { "jsx": "react-jsx" } }',
  'base.json':
    '{ /* comments */ "compilerOptions": { "paths": { "@/*": ["./src/*"], "both": ["./gone.ts", "./src/a.ts"] }, "experimentalDecorators": true } }',
  'src/a.ts': '',
  'src/b.mts': '',
  'src/c.cts': '',
  'src/d.tsx': '',
  'src/e.json': '',
  'src/folder/index.ts': '',
  'src/both.ts': '',
  'src/both/index.ts': '',
  'src/real.js': '',
  'src/real.ts': '',
  'many/tsconfig.json': '{ "files": [], "references": [{ "path": "broken" }, { "path": "config" }] }',
  'many/broken/tsconfig.json': '{ "extends": "./gone.json",\n"include": ["src"] }',
  'many/config/tsconfig.json': '{\n"include": ["../app"] }',
};

let root: string;
beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'resolve-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
});
afterAll(() => rmSync(root, { recursive: true }));

it.each([
  ['./a', 'src/a.ts'],
  ['./a.js', 'src/a.ts'],
  ['./b.mjs', 'src/b.mts'],
  ['./c.cjs', 'src/c.cts'],
  ['./d.js', 'src/d.tsx'],
  ['./d.jsx', 'src/d.tsx'],
  ['./e', 'src/e.json'],
  ['./folder', 'src/folder/index.ts'],
  ['./both', 'src/both.ts'],
  ['./real.js', 'src/real.js'],
  ['.', null],
  ['./folder/..', null],
  ['./gone', null],
  ['./b', null],
  ['./c', null],
  ['@/a', 'src/a.ts'],
  ['@/b.mjs', 'src/b.mts'],
  ['both', 'src/a.ts'],
  ['react', null],
])('resolveAsTypeScript resolves %s', (specifier, expected) => {
  expect(resolveAsTypeScript(specifier, join(root, 'src'))).toBe(expected === null ? null : join(root, expected));
});

it('projectOf includes the options of an extended tsconfig', () => {
  expect(projectOf(join(root, 'src')).options).toMatchObject({ jsx: 'react-jsx', experimentalDecorators: true });
});

it('projectOf finds a referenced project in another folder, and parses none that includes only its own', () => {
  expect(projectOf(join(root, 'many/app')).tsconfig).toBe(join(root, 'many/config/tsconfig.json'));
});
