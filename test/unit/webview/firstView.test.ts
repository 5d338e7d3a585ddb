// The rule for what a run opens on.

import { expect, it } from 'vitest';
import { areAboutTime, firstViewOf, openingFinding } from '../../../src/protocol/firstView.ts';

it('a run opens on its finding, else on its requests or tests, else on Messages, else on its steps if it is small', () => {
  const traits = ['hasFinding', 'hasActivities', 'opensInMessages', 'isSmall'];
  const views = [0, 1, 2, 3, 4].map((first) => firstViewOf(Object.fromEntries(traits.slice(first).map((trait) => [trait, true]))));
  expect(views).toEqual(['finding', 'activities', 'messages', 'steps', 'overview']);
});

it('a finding takes the place of the steps of a running program, but not of its requests', () => {
  const running = { hasFinding: true, isLive: true };
  expect([firstViewOf({ ...running, isSmall: true }), firstViewOf({ ...running, hasActivities: true })]).toEqual(['finding', 'activities']);
});

it('a run opens on an error or a race, and not on another warning or on what the program has intended', () => {
  const others = [
    { severity: 'warning' },
    { severity: 'information', involved: [1, 2] },
    { severity: 'warning', involved: [1, 2], isIntended: true },
  ] as const;
  expect(openingFinding(others)).toBeUndefined();
  for (const finding of [{ severity: 'error' }, { severity: 'warning', involved: [1, 2] }] as const)
    expect(openingFinding([...others, finding])).toBe(finding);
});

it('the failure of a cluster is shown in Messages, also if it has requests from outside', () => {
  expect(firstViewOf({ hasFinding: true, isFindingInMessages: true, hasActivities: true })).toBe('messages');
});

it('a small run opens on the time axis if all of its findings are about time', () => {
  const [slow, other] = [{ isAboutTime: true }, {}] as const;
  const views = [[slow, slow], [slow, other], []].map((found) => firstViewOf({ isSmall: true, isAboutTime: areAboutTime(found) }));
  expect(views).toEqual(['time', 'steps', 'steps']);
});
