// Packages the extension from dist/, without network access.
//
//   node scripts/package.mjs                     build/trace-concurrency.vsix, for every platform
//   node scripts/package.mjs --target linux-x64  build/trace-concurrency-linux-x64.vsix, for this platform
//   node scripts/package.mjs --base-url URL      the extension's page also has pictures and links, to the repository's files under URL
//
// Each contains the addons in dist/native: after `npm run build`, only that of this platform. See release.mjs for a package with all of them.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { brotliCompressSync, brotliDecompressSync } from 'node:zlib';
import { prepareDocuments } from './releasing/extensionDocuments.mjs';

/** Guards against files that are packaged by accident. */
const maxBytes = 12_000_000;
const largeFolders = ['.git', 'build', 'node_modules', 'src', 'test'];

const { target, 'base-url': baseUrl } = parseArgs({ options: { target: { type: 'string' }, 'base-url': { type: 'string' } } }).values;
const here = `${process.platform}-${process.arch}`;
if (target !== undefined && target !== here) throw new Error(`--target ${target} must be packaged on that platform; this is ${here}.`);
if (target !== undefined && !existsSync('dist/native')) throw new Error(`The addon for ${target} was not built: see npm run build.`);
const packed = `build/trace-concurrency${target === undefined ? '' : `-${target}`}.vsix`;
mkdirSync('build', { recursive: true });
// vsce matches every file of its folder against .vscodeignore, so it gets a copy without the folders that have most files.
const copy = mkdtempSync(join(tmpdir(), 'trace-concurrency-package-'));
try {
  for (const name of readdirSync('.')) if (!largeFolders.includes(name)) cpSync(name, join(copy, name), { recursive: true });
  prepareDocuments(copy, baseUrl);
  // The highest quality saves a tenth, but is too slow for each build.
  for (const name of globSync('dist/*.br', { cwd: copy })) {
    const file = join(copy, name);
    writeFileSync(file, brotliCompressSync(brotliDecompressSync(readFileSync(file))));
  }
  execFileSync(
    process.execPath,
    [
      resolve('node_modules/@vscode/vsce/vsce'),
      'package',
      '--no-dependencies',
      '--allow-missing-repository',
      '--skip-license',
      '--no-rewrite-relative-links',
      ...(target === undefined ? [] : ['--target', target]),
      '-o',
      resolve(packed),
    ],
    { cwd: copy, stdio: ['ignore', 'ignore', 'inherit'] },
  );
} finally {
  rmSync(copy, { recursive: true });
}
const { size } = statSync(packed);
console.log(`${packed}: ${(size / 1024).toFixed(0)} KiB`);
if (size > maxBytes) throw new Error(`The package has ${size} bytes; the maximum is ${maxBytes}.`);
