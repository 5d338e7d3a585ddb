// Node.js has each private part that we rely on. If one is missing, a trace says so, and a search stops without blaming the program.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import { tracerParts } from '../../../src/tracer/base/privateParts.ts';
import { nodes } from '../../support/nodes.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { changeBundle, runWithChangedTracer } from '../support/changedTracer.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { programs, root, run } from '../support/runs.ts';

describe.each(nodes)('Node.js $version', ({ path }) => {
  it('has each part that the tracer lists, in the objects of a real program', async () => {
    // Each check then fails, and names all members that it has missed.
    const plant = (bundle) => `${bundle}\nfor (const row of Object.values(tracerParts)) row[1] += ' planted';`;
    const { code, trace } = await runWithChangedTracer(plant, readFileSync(join(programs, 'privateParts.cjs'), 'utf8'), path);
    const notes = readFileSync(trace, 'latin1');
    const missed = Object.entries(tracerParts).map(([owner, [part]]) => {
      const note = new RegExp(`Tracing of ${part} failed in this thread: TypeError: Node.js \\S+ has changed or removed (.*?) of ${owner}`);
      return [owner, note.exec(notes)?.[1]];
    });
    expect([code, missed]).toEqual([0, Object.keys(tracerParts).map((owner) => [owner, 'planted'])]);
  });

  it('has each binding and module that the scheduler lists, and no unknown job of files', async () => {
    const urlOf = (file) => JSON.stringify(pathToFileURL(join(root, 'src', file)).href);
    const source = `import { checkShape } from ${urlOf('tracer/base/checkShape.ts')};
      import { schedulerBindings, schedulerModules } from ${urlOf('tracer/base/privateParts.ts')};
      const load = process.getBuiltinModule('node:module').createRequire(import.meta.url);
      const { internalBinding } = load('internal/test/binding');
      for (const [name, members] of Object.entries(schedulerBindings)) checkShape(name, internalBinding(name), members);
      for (const [name, members] of Object.entries(schedulerModules)) checkShape(name, load(name), members);
      console.log(Object.keys(internalBinding('fs')).filter((name) => name.endsWith('Job') && !schedulerBindings.fs.includes(name)));`;
    const cwd = makeFolder({ 'check.mjs': source });
    expect(await run(path, ['--expose-internals', '--no-warnings', 'check.mjs'], { cwd })).toMatchObject({ stdout: '[]\n', stderr: '' });
  });
});

it('a trace says what was not recorded if Node.js lacks a part', async () => {
  const remove = "delete console[Object.getOwnPropertySymbols(console).find(({ description }) => description === 'kWriteToConsole')];";
  const { code, stderr } = await runWithChangedTracer((bundle) => `${bundle}\n${remove}`, 'setTimeout(() => {}, 1);');
  expect(code).toBe(0);
  expect(stderr).toMatch(/missing: Tracing of the console failed .* has changed or removed \[kWriteToConsole\]\(\) of console/);
});

describe('a search exits with 125 and one message', () => {
  /** `change` gets the code of the scheduler's bundle. */
  async function expectOwnFailure(change, source, options, reason) {
    const dist = changeBundle('scheduler.cjs', change);
    const cwd = makeFolder({ 'app.cjs': source });
    const { code, stdout, stderr } = await runCliHere({ cwd, dist }, 'explore', ...options, 'app.cjs');
    expect([code, stdout]).toEqual([125, '']);
    expect(stderr.trim().split('\n').at(-1)).toMatch(/^trace-concurrency: The scheduler failed, not your program \(TypeError: /);
    expect(stderr).toContain(reason);
  }

  it.each([[[]], [['--faults=pause']], [['--duplicate']]])('if Node.js lacks a part, with the options %j', (options) => {
    const remove = (bundle) => `delete process.binding('fs').writeBuffers;${bundle}`;
    return expectOwnFailure(remove, '', options, 'has changed or removed writeBuffers() of binding fs');
  });

  it('if the scheduler throws into a test, whose runner catches the error', () => {
    const plant = (bundle) => bundle.replace(/function textOf\(\w+\) ?\{/, '$&null.planted;');
    const source = "require('node:test')('saves', () => require('node:fs').writeFileSync('saved', ''));";
    return expectOwnFailure(plant, source, [], "reading 'planted'");
  });
});

it('a wrong call of a native function that the scheduler has replaced is a failure of the program', async () => {
  const source = `const print = (error) => void error.stack;
    WebAssembly.compile(1).catch(print);
    try { MessagePort.prototype.postMessage.call({}, 1); } catch (error) { print(error); }
    setImmediate(() => require('node:fs').closeSync('no descriptor'));`;
  const { code } = await runCliHere({ cwd: makeFolder({ 'app.cjs': source }) }, 'explore', '--runs=1', '--no-timeline', 'app.cjs');
  expect(code).toBe(1);
});
