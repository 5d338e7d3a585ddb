// The laws of combining steps into the segments of a band.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createActions } from '../../../../src/report/actions.ts';
import { type ActionStep, binSteps } from '../../../../src/viewmodel/run/steps.ts';

const binNs = 20;
const anySteps = fc.array(fc.tuple(fc.nat(3), fc.integer({ min: 1, max: 30 }), fc.boolean()), { size: 'medium' }).map((parts) => {
  let toNs = 0;
  return parts.map(([gapNs, ns, runs], index): ActionStep => {
    toNs += gapNs + ns;
    return { fromNs: toNs - ns, toNs, action: createActions()(runs ? 'run' : 'wait', 'f', null), hue: 0, select: { kind: 'slice', index } };
  });
});

it('a band has every step once in a bounded number of segments, each with exactly the running time of its steps', async () => {
  await fc.assert(
    fc.property(anySteps, (steps) => {
      const segments = binSteps(steps, binNs);
      expect(segments.reduce((sum, each) => sum + each.steps, 0)).toBe(steps.length);
      expect(segments.length).toBeLessThanOrEqual((2 * (steps.at(-1)?.toNs ?? 0)) / binNs + 1);
      for (const { fromNs, toNs, runningNs, steps: count } of segments) {
        const running = steps.filter((step) => step.fromNs >= fromNs && step.toNs <= toNs && step.action.state === 'running');
        expect(runningNs).toBe(running.reduce((sum, step) => sum + step.toNs - step.fromNs, 0));
        expect(count === 1 || toNs - fromNs <= binNs).toBe(true);
      }
    }),
  );
});
