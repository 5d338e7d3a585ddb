// The finding whose evidence is selected.

import { expect, it } from 'vitest';
import { hasFindingArrived } from '../../../../webview/state/currentFinding.ts';

const selection = { kind: 'event', index: 7 };
const stateWith = (...indexes: number[]) => {
  const findings = indexes.map((index) => ({ id: `at ${index}`, evidence: [{ kind: 'event', index }] }));
  return { story: { findings }, selection, visitedFinding: null } as never;
};

it('notices once that the findings of a run have arrived after their evidence was selected', () => {
  expect(hasFindingArrived(stateWith(3, 7), stateWith(3))).toBe(true);
  expect(hasFindingArrived(stateWith(3, 7), stateWith(7))).toBe(false);
  expect(hasFindingArrived(stateWith(3), stateWith())).toBe(false);
});
