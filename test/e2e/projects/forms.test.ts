// `run app.ts` on each form of project, compared with the project's own tool.

import { describe, expect, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { record } from '../support/record.ts';
import { run } from '../support/runs.ts';
import { without } from '../support/variants.ts';
import { forms, furtherForms, stdoutOf } from './forms.ts';
import { check, hang, markedLine, writeProject } from './project.ts';

describe.each(nodes)('under Node $version', ({ path: node }) => {
  it.each(without(Object.entries(forms), byEffort(furtherForms, [])))(
    'run executes %s like its own tool, and finds its hang',
    async (_name, form) => {
      const { trace, ...traced } = await record([form.entry ?? 'app.ts'], { node, cwd: writeProject(form.files) });
      expect(traced).toEqual({ stdout: stdoutOf(form), stderr: '', code: 0, signal: null });
      const missing = form.missing === undefined ? [] : [expect.stringMatching(form.missing)];
      expect(check(trace)).toMatchObject({ findings: [`never-settled ${markedLine(form.files)}`], missing });
    },
  );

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
