// Checks the test of each call, while tests run at the same time.

import { expect } from 'vitest';
import { ownerOf } from '../../../src/analysis/attribution/owners.ts';
import { recordProject } from './checkJudgement.ts';

/** Each test calls the function with its own name twice. */
const helpers = `const pause = () => new Promise((resume) => setTimeout(resume, 5));
async function first() { await pause(); }
async function second() { await pause(); }
const bodyOf = (call) => async (t) => { await call(); await call(); t?.pass?.(); };\n`;

/** `args`: of `node`, with the test file last. `packages`: the folder whose node_modules contains the runner. */
export async function checkOwners(args: readonly string[], packages: string, tests: string): Promise<void> {
  const trace = await recordProject([...args], packages, { [args.at(-1)!]: helpers + tests });
  const { tasks, spans, strings } = trace;
  const links = Array.from({ length: tasks.count }, (_, task) => task)
    .filter((task) => ['first', 'second'].includes(strings[tasks.name[task]]))
    .map((task) => {
      const owner = ownerOf(trace, task);
      return `${strings[tasks.name[task]]} in ${owner && strings[spans.name[owner.span]].split(' ').at(-1)}, ${owner?.basis}`;
    });
  expect(links.sort()).toEqual(['first', 'first', 'second', 'second'].map((name) => `${name} in ${name}, recorded`));
}
