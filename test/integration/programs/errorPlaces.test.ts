// The source location of an error in further kinds of programs.

import { describe, it } from 'vitest';
import { type Case, expectPlace, helper, main } from '../../e2e/support/errorPlace.ts';
import { nodes } from '../../support/nodes.ts';

const tsx = import.meta.resolve('tsx');

const cases: readonly Case[] = [
  {
    name: 'in a child process',
    files: {
      'main.cjs': `require('node:child_process').fork('./child.cjs');`,
      'child.cjs': `setTimeout(() => {\n  throw new Error('x');\n}, 1);`,
    },
    program: 'main.cjs',
    place: 'child.cjs:2:9',
  },
  {
    name: 'in a file that tsx compiles',
    files: { 'main.ts': main, 'helper.ts': helper },
    program: 'main.ts',
    options: `--import=${tsx}`,
    place: 'helper.ts:5:36',
  },
  {
    name: 'in a compiled file with an inline source map',
    files: { 'main.ts': main, 'helper.ts': helper },
    sourcemap: 'inline',
    program: 'dist/main.js',
    place: 'helper.ts:5:36',
  },
];

describe.each(nodes)('the place of an error, under Node $version', ({ path }) => {
  it.each(cases)('is known for an error $name', (project) => expectPlace(project, path));
});
