// Each form of project prints with its own tool what e2e/projects/forms.test.ts expects of `run`.

import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Form, forms, furtherForms, stdoutOf } from '../../e2e/projects/forms.ts';
import { tsx, writeProject } from '../../e2e/projects/project.ts';
import { type Ending, run } from '../../e2e/support/runs.ts';
import { without } from '../../e2e/support/variants.ts';
import { withCompileCache } from '../../support/compileCache.ts';
import { tools, tsc, tsNode } from '../../support/loaders.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';

async function runOwnTool({ tool, entry = 'app.ts', files }: Form, node: string): Promise<Ending> {
  const cwd = writeProject(files, tools);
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

describe.each(nodes)('under Node $version', ({ path: node }) => {
  it.each(without(Object.entries(forms), byEffort(furtherForms, [])))(
    'the own tool of %s prints what is expected of run',
    async (_name, form) => {
      expect(await runOwnTool(form, node)).toMatchObject({ stdout: stdoutOf(form), code: 0 });
    },
  );
});
