// The test of each call, while tests run at the same time.

import { it } from 'vitest';
import { checkOwners } from '../../support/runners/checkOwners.ts';
import { ensureRunners } from '../../support/runners/packages.ts';
import { onlyThorough } from '../../support/thorough.ts';

const both = (define: string): string => `for (const call of [first, second]) ${define}(call.name, bodyOf(call));`;

it.each([
  ['tap', ['a.cjs'], `const t = require('tap'); t.jobs = 2; ${both('t.test')}`],
  ...onlyThorough(
    ['AVA', ['node_modules/ava/entrypoints/cli.js', '--timeout=5m', 'a.cjs'], both("require('ava').default")],
    [
      'Mocha',
      ['node_modules/mocha/bin/mocha.js', '--timeout=0', 'a.cjs'],
      'for (const call of [first, second]) it(call.name, () => bodyOf(call)());',
    ],
    [
      'Jest',
      ['node_modules/jest/bin/jest.js', 'a.test.js'],
      'for (const call of [first, second]) it.concurrent(call.name, () => bodyOf(call)());',
    ],
    ['Vitest', ['node_modules/vitest/vitest.mjs', 'run', '--globals', 'a.test.js'], both('it.concurrent')],
  ),
] as const)('%s: each call is recorded with its own test', (_name, args, tests) => checkOwners(args, ensureRunners('current'), tests));
