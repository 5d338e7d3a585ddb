// Detection of program entry points, in source files and in package.json.

import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { findEntry } from '../../../src/extension/lenses/findEntry.ts';
import { isRoute, isServer } from '../../../src/extension/lenses/isServer.ts';
import { isPackageTarget } from '../../../src/extension/lenses/packageTargets.ts';

/** The text of the entry line, or null if the file has none. */
const entryOf = (text: string): string | null => {
  const line = findEntry(text);
  return line === null ? null : text.split('\n')[line];
};

describe('findEntry', () => {
  it.each([
    ['a call at the top level', "import { a } from 'a';\nfunction main() {\n  a();\n}\nmain();\n", 'main();'],
    ['a promise that is not awaited', 'async function main() {}\nvoid main();\n', 'void main();'],
    ['an await at the top level', 'const x = 1;\nawait go();\n', 'await go();'],
    ['an exported await', 'export const x = await go();\n', 'export const x = await go();'],
    ['an exit code', 'process.exitCode = await main();', 'process.exitCode = await main();'],
    ['a for await loop', 'for await (const line of lines) {}\n', 'for await (const line of lines) {}'],
    ['a function expression that is called immediately', '(async () => {\n  await x();\n})();\n', '(async () => {'],
    ['a method call on an import', "import express from 'express';\napp.listen(3000);\n", 'app.listen(3000);'],
    ['a shebang', '#!/usr/bin/env node\nexport const x = 1;\n', '#!/usr/bin/env node'],
  ])('finds %s', (_what, text, line) => {
    expect(entryOf(text)).toBe(line);
  });

  it.each(['if (require.main === module) {', 'if (import.meta.main) main();', '} else if (module === require.main) {'])(
    'prefers “%s” to an earlier call',
    (guard) => {
      expect(entryOf(`setup();\n${guard}\n`)).toBe(guard);
    },
  );

  it.each([
    ['a module with only definitions', 'import x from "x";\nexport function f() {\n  go();\n}\nexport class A {}\nconst y = () => go();\n'],
    ['a comment', '// main();\n/*\nmain();\n*/\nexport {};\n'],
    ['a template', 'export const text = `\nmain();\n`;\n'],
    ['a test file', "import { it } from 'vitest';\nsetup();\nit('works', () => {});\n"],
    ['control flow', 'if (x) {\n}\nfor (const a of b) {\n}\nfunction f() {}\n'],
    ['calls that do not start a program', "require('x');\nObject.defineProperty(exports, 'a', {});\nprocess.on('exit', () => {});\n"],
    ['an empty file', ''],
  ])('finds no entry in %s', (_what, text) => {
    expect(findEntry(text)).toBeNull();
  });

  it('ignores quotes in comments, and comment markers in strings', () => {
    expect(entryOf("// it's `one\nconst url = 'http://x/*';\nmain();\n")).toBe('main();');
  });

  it('property: returns null or a line number of the file', async () => {
    await fc.assert(
      fc.property(fc.array(fc.constantFrom('main();', '`', '/*', '*/', "'", '// x', '  ', '\\`', 'await x', 'export {}')), (lines) => {
        const line = findEntry(lines.join('\n'));
        expect(line === null || (line >= 0 && line < lines.length)).toBe(true);
      }),
    );
  });
});

describe('isPackageTarget', () => {
  const folder = mkdtempSync(join(tmpdir(), 'package-targets-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const file = join(folder, 'package.json');

  it('accepts main, bin and the files that scripts name', () => {
    writeFileSync(
      file,
      JSON.stringify({ main: 'lib/main.js', bin: { a: './a.mjs' }, scripts: { start: 'node --watch "src/the server.ts" x' } }),
    );
    const found = ['lib/main.js', 'a.mjs', 'src/the server.ts', 'other.ts'].filter((name) => isPackageTarget(join(folder, name), folder));
    expect(found).toEqual(['lib/main.js', 'a.mjs', 'src/the server.ts']);
  });

  it('reads a changed package.json again, and accepts no file when it is invalid', () => {
    writeFileSync(file, '{');
    utimesSync(file, 1, 1);
    expect(isPackageTarget(join(folder, 'a.mjs'), folder)).toBe(false);
  });

  it('does not search above the workspace folder', () => {
    writeFileSync(file, JSON.stringify({ main: 'inner/main.js' }));
    utimesSync(file, 2, 2);
    mkdirSync(join(folder, 'inner'));
    expect(isPackageTarget(join(folder, 'inner/main.js'), join(folder, 'inner'))).toBe(false);
    expect(isPackageTarget(join(folder, 'inner/main.js'), folder)).toBe(true);
  });
});

describe('where Find a Failure is not offered', () => {
  it.for([
    ["app.get('/balance/:user', async (req, res) => {", true],
    ['router.post(', true],
    ["cache.get('key');", false],
  ] as const)('%s is a route: %s', ([line, expected]) => {
    expect(isRoute(line)).toBe(expected);
  });

  it.for([
    ['app.listen(3000);', true],
    ["server.listen(3000);\nprocess.on('SIGTERM', () => server.close());", true],
    ['server.listen(0);\nawait fetch(url);\nserver.close();', false],
    ['const server = app.listen(0);\nawait fetch(url);\nserver.close();', false],
    ['app.get("/", async () => { await file.close(); });\napp.listen(3000);', true],
    ['await main();', false],
  ] as const)('%j is a server that never ends: %s', ([text, expected]) => {
    expect(isServer(text)).toBe(expected);
  });
});
