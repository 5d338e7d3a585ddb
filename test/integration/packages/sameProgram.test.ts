// Under each option that adds probes, a generated program is the same as without the tracer, also with the output of Babel.

import { createRequire } from 'node:module';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { root } from '../../e2e/support/runs.ts';
import { compilers, generateProgram, probeOptions, runPlain, runWith } from '../../support/forms/generatedModules.ts';
import { seed } from '../../support/seed.ts';
import { byEffort } from '../../support/thorough.ts';

const loaders = join(root, 'test/packages/loaders');
const babel = createRequire(join(loaders, 'package.json'))('@babel/core');
const presets = [['@babel/preset-env', { targets: { node: '12' }, modules: 'commonjs' }], '@babel/preset-typescript'];
const byBabel = {
  extension: 'cjs',
  // Babel has no decorators by default, and does not merge namespaces.
  onlyStrips: true,
  compile: (source: string) => babel.transformSync(source, { cwd: loaders, filename: 'module.ts', presets }).code,
};

let program: ReturnType<typeof generateProgram>;
let alone: unknown;
beforeAll(async () => {
  program = generateProgram(seed + 1, byEffort(1, 12), [...compilers, byBabel]);
  alone = await runPlain(program, process.execPath);
  expect(alone).toMatchObject({ code: 0, stderr: '' });
});

it.each(Object.entries(probeOptions))('a generated program is the same with %s', async (_name, options) => {
  expect(await runWith(options, program, process.execPath)).toEqual(alone);
});
