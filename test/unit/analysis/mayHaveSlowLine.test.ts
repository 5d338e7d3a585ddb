// The rule `slow-await` searches a critical path only if the times of the threads allow a slow line.

import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { mayHaveSlowLine } from '../../../src/analysis/rules/slow-await/mayHaveSlowLine.ts';
import { slowestLine } from '../../../src/analysis/rules/slow-await/slowestLine.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { root } from '../../e2e/support/runs.ts';
import { traceFromText } from '../../support/traceFromText.ts';

it('rules out a thread that was always busy, but not one that was idle for a while', () => {
  const mayBeSlow = (drawing: string): boolean => mayHaveSlowLine(traceFromText(drawing), { fromNs: 20e3, toNs: 80e3 }, () => 40e3);
  expect(mayBeSlow('A: init(t,Timeout) before(t)                                                        after(t) exit')).toBe(false);
  expect(mayBeSlow('A: init(t,Timeout) before(t)       after(t)             before(t)                   after(t) exit')).toBe(true);
});

it('rules out no slow line of a stored request, call or test, even at the length of that line @variant', () => {
  const results = globSync(join(root, 'test/fixtures/{rules/slow-await,recorded}/**/*.ctrace')).flatMap((file) => {
    const { trace } = loadTrace(file);
    const { count, startNs, endNs } = trace.spans;
    return Array.from({ length: Math.min(count, 20) }, (_, index) => {
      const line = slowestLine(trace, criticalPath(trace, { kind: 'span', index }, 100), 1e6);
      const range = { fromNs: startNs.at(index), toNs: endNs.at(index) };
      return line === null ? [] : [{ file, index, isKept: mayHaveSlowLine(trace, range, () => line.ns) }];
    }).flat();
  });
  expect([results.length > 20, results.filter(({ isKept }) => !isKept)]).toEqual([true, []]);
});
