// Async functions that a compiler has turned into generators or state machines.

import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { record } from '../support/record.ts';
import { without } from '../support/variants.ts';
import { expectGeneratorLeftOut, expectTasks, names, withEsbuild, withTypeScript } from './compiledAsync.ts';
import { writeProject } from './project.ts';

const node = process.execPath;
const withOwnTypeScript = (target: string) => withTypeScript(() => createRequire(import.meta.url)('typescript6'), { target });

const compilers = {
  'TypeScript for ES2022': [withOwnTypeScript('es2022'), names, true],
  'TypeScript for ES2016': [withOwnTypeScript('es2016'), names, true],
  'TypeScript for ES5': [withOwnTypeScript('es5'), names, false],
  esbuild: [withEsbuild({}), names, true],
  'esbuild, minified': [withEsbuild({ minify: true }), [], false],
};

/** Further settings of compilers that have another case. */
const soakOnly = byEffort(['TypeScript for ES2022', 'esbuild, minified'], []);

it.each(without(Object.entries(compilers), soakOnly))(
  'the async functions from %s are tasks with their names and lines',
  (name, compiler) => expectTasks(name, compiler),
);

it.each([withOwnTypeScript('es2016'), ...onlyThorough(withEsbuild({}))])(
  'a compiled async generator is named as not instrumented (%#)',
  expectGeneratorLeftOut,
);

it.each(['es2016', ...onlyThorough('es2022', 'es5')])(
  'the callers of an error are only lines of the source, for the target %s',
  async (target) => {
    const text = `async function send() {\n  throw new Error('no'); // 2\n}\nasync function main() {\n  await send(); // 5\n}\nmain(); // 7\n`;
    const cwd = writeProject({ 'app.js': withOwnTypeScript(target)(text) });
    const [{ location, related }] = collectFindings(loadTrace((await record(['app.js'], { node, cwd })).trace).trace);
    const places = [location!, ...related.map((each) => each.location)].map(({ file, line }) => `${basename(file)}:${line}`);
    expect(places[0]).toBe('app.ts:2');
    expect(places.filter((place) => !/^app\.ts:[12457]$/.test(place))).toEqual([]);
  },
);
