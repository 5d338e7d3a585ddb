// The account of time on all stored traces.

import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { root } from '../../e2e/support/runs.ts';
import { causeProblems, readerProblems, stateProblems, stepProblems } from '../../support/timeLaws.ts';

const fixtures = join(root, 'test/fixtures');

it.each(['releases', 'recorded', 'rules'])(
  'in %s, the states of a thread add up to its life, and all readers give one cause @variant %#',
  (folder) => {
    const files = globSync(`${folder}/**/*.ctrace`, { cwd: fixtures });
    const problems = files.flatMap((file) => {
      const { trace } = loadTrace(join(fixtures, file));
      return [...stateProblems(trace), ...stepProblems(trace), ...causeProblems(trace), ...readerProblems(trace)].map(
        (problem) => `${file}: ${problem}`,
      );
    });
    expect([files.length > 10, problems]).toEqual([true, []]);
  },
);
