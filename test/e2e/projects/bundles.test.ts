// Bundles that contain both user code and packages.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { record } from '../support/record.ts';
import { exportLines, makeFolder } from '../support/runs.ts';

const program = `import { retry } from 'retry';
retry(async function load() {
  await null; console.log(local, new Error().stack.split('\\n')[1]);
});`;

function bundle(folder: string): string {
  mkdirSync(join(folder, 'node_modules'));
  writeFileSync(join(folder, 'node_modules/retry.js'), 'export async function retry(work) { await work().catch(work); }');
  const stdin = { contents: program, resolveDir: folder, sourcefile: 'app.js' };
  return buildSync({ stdin, absWorkingDir: folder, bundle: true, minifyWhitespace: true, sourcemap: 'inline', write: false }).outputFiles[0]
    .text;
}

const banner = '/*\n * ATTENTION: An "eval-source-map" devtool has been used.\n */';
const evaluate = (code: string): string => `eval(${JSON.stringify(`${code}//# sourceURL=webpack-internal:///./app.js`)});`;

describe('bundles', () => {
  it('a module that webpack evaluates keeps its scope and its stacks, and only its user code is recorded', async () => {
    const cwd = makeFolder();
    const code = bundle(cwd);
    writeFileSync(join(cwd, 'bundle.cjs'), [banner, "const local = 'in scope';", evaluate(code)].join('\n'));
    const { stdout, trace } = await record(['bundle.cjs'], { node: process.execPath, cwd });
    expect(stdout).toBe(`in scope     at load (webpack-internal:///./app.js:1:${code.indexOf('new Error') + 1})\n`);
    const located = exportLines(trace).filter(({ type, source }) => type === 'task' && source !== null);
    expect(located).toMatchObject([{ name: 'load', source: { line: 2 } }]);
  });
});
