// The test of each call, while tests run at the same time.

import { expect, it } from 'vitest';
import { ownerOf } from '../../../src/analysis/attribution/owners.ts';
import { recordProject } from '../../support/runners/checkJudgement.ts';
import { ensureRunners } from '../../support/runners/packages.ts';
import { onlyThorough } from '../../support/thorough.ts';

/** Each test calls the function with its own name twice. */
const helpers = `const pause = () => new Promise((resume) => setTimeout(resume, 5));
async function first() { await pause(); }
async function second() { await pause(); }
const bodyOf = (call) => async (t) => { await call(); await call(); t?.pass?.(); };\n`;
const both = (define: string): string => `for (const call of [first, second]) ${define}(call.name, bodyOf(call));`;

it.each([
  [
    'node:test',
    ['a.cjs'],
    `require('node:test')('all', { concurrency: 2 }, (t) => Promise.all([first, second].map((call) => t.test(call.name, bodyOf(call)))));`,
  ],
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
] as const)('%s: each call is recorded with its own test', async (_name, args, tests) => {
  const trace = await recordProject([...args], ensureRunners('current'), { [args.at(-1)!]: helpers + tests });
  const { tasks, spans, strings } = trace;
  const links = Array.from({ length: tasks.count }, (_, task) => task)
    .filter((task) => ['first', 'second'].includes(strings[tasks.name[task]]))
    .map((task) => {
      const owner = ownerOf(trace, task);
      return `${strings[tasks.name[task]]} in ${owner && strings[spans.name[owner.span]].split(' ').at(-1)}, ${owner?.basis}`;
    });
  expect(links.sort()).toEqual(['first', 'first', 'second', 'second'].map((name) => `${name} in ${name}, recorded`));
});
