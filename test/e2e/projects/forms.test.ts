// `run app.ts` on each form of project, compared with the project's own tool.

import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { withCompileCache } from '../../support/compileCache.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { record } from '../support/record.ts';
import { type Ending, run } from '../support/runs.ts';
import { without } from '../support/variants.ts';
import { type Form, forms } from './forms.ts';
import { check, hang, markedLine, tsc, tsNode, tsx, writeProject } from './project.ts';

async function runOwnTool({ tool, entry = 'app.ts', files }: Form, node: string): Promise<Ending> {
  const cwd = writeProject(files);
  if (tool === 'tsx') return run(node, [tsx, entry], { cwd });
  if (tool === 'node') return run(node, ['--no-warnings', entry], { cwd });
  if (tool === 'ts-node')
    return run(node, [tsNode, '--compilerOptions', '{"types":[],"skipLibCheck":true,"skipDefaultLibCheck":true}', entry], {
      cwd,
      env: withCompileCache,
    });
  const project = 'tsconfig.app.json' in files ? 'tsconfig.app.json' : 'tsconfig.json';
  await run(
    process.execPath,
    [tsc, '-p', project, '--outDir', 'dist', '--sourceMap', '--noCheck', '--lib', 'es5', '--types', 'reflect-metadata'],
    { cwd, env: withCompileCache },
  );
  return run(node, ['--enable-source-maps', join('dist', basename(entry).replace(/ts$/, 'js'))], { cwd });
}

/** `npm test` keeps a form for each way to choose the kind of module, and for each kind of decorators. */
const soakOnly = byEffort(
  [
    'a child process',
    'CommonJS by tsconfig.json',
    'decorators with metadata in ES modules',
    'CommonJS with subpath imports',
    'the target ES5 of a project that tsc only checks',
    'class fields of an old target, in a referenced project',
    'no "type", written for Node.js',
    'ES modules that export the types of other files, with imports of the output folder',
    'no "type", with enums and parameter properties',
    'no "type", with a top-level await in an imported file',
    'no "type", with a package whose names Node.js does not see, a cycle and import()',
    'outdated output beside its source, JavaScript with exports, hoisted imports and the aliases of the entry point',
    'constant enums of declaration files, in a strict script',
    'classes for the target ES5, in a sloppy script',
  ],
  [],
);

describe.each(nodes)('under Node $version', ({ path: node }) => {
  it.each(without(Object.entries(forms), soakOnly))('run executes %s like its own tool, and finds its hang', async (_name, form) => {
    const own = await runOwnTool(form, node);
    expect(own).toMatchObject({ stdout: expect.stringContaining(`${form.output}\n`), code: 0 });
    // The tracer needs no compiler of the project.
    const { trace, ...traced } = await record([form.entry ?? 'app.ts'], { node, cwd: writeProject(form.files, false) });
    expect(traced).toEqual({ ...own, stderr: '' });
    const missing = form.missing === undefined ? [] : [expect.stringMatching(form.missing)];
    expect(check(trace)).toMatchObject({ findings: [`never-settled ${markedLine(form.files)}`], missing });
  });

  it('compiles a decorated file again when a type that it imports has changed', async () => {
    const cwd = writeProject(forms['decorators with metadata in CommonJS'].files);
    const firstLine = async () => (await record(['app.ts'], { node, cwd })).stdout.split('\n')[0];
    expect([await firstLine(), await firstLine()]).toEqual(['design:type String', 'design:type String']);
    writeFileSync(join(cwd, 'types.ts'), 'export class Db {}\nexport enum Color { Red }');
    expect(await firstLine()).toBe('design:type Number');
  });

  it('keeps the format and the imports of Node.js if the command is node', async () => {
    const cwd = writeProject({
      'package.json': {},
      'tsconfig.json': { compilerOptions: { module: 'commonjs', target: 'es2020' } },
      'b.ts': 'console.log("b"); export const b = 1;',
      'app.ts': `import { b } from './b.ts';\nclass A { a?: 1 }\nconsole.log(typeof require, new A());${hang}`,
    });
    const { stdout } = await record(['--', node, 'app.ts'], { node, cwd });
    expect(stdout).toBe('b\nundefined A { a: undefined }\napp.ts:6\n');
    expect(stdout).toBe((await run(node, ['app.ts'], { cwd })).stdout);
  });

  it('shows no probes in the error for a top-level await in CommonJS', async () => {
    const { stderr } = await record(['app.cts'], { node, cwd: writeProject({ 'app.cts': 'await 1;' }) });
    expect(stderr).toMatch(/^await 1;$.*SyntaxError/ms);
  });

  it('runs enums in a file without a format if the command is node', async () => {
    const { files } = forms['no "type", with enums and parameter properties'];
    expect((await record(['--', node, 'app.ts'], { node, cwd: writeProject(files) })).stdout).toContain('S { n: 1 } 0 2');
  });

  it.each(['module', 'commonjs'])('instruments a file without an extension, of type %s', async (type) => {
    const files = {
      'package.json': { type },
      fix: '#!/usr/bin/env node\nasync function stuck() {\n  await new Promise(() => {}); // HERE\n}\nstuck();',
    };
    const { trace } = await record(['fix'], { node, cwd: writeProject(files) });
    expect(check(trace).findings).toEqual(['never-settled fix:3']);
  });
});
