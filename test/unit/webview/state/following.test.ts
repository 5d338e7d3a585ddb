// The time range that a view shows while it follows a live trace.

import { expect, it } from 'vitest';
import { spanOf, wholeRun, windowFrom } from '../../../../src/layout/timeWindow.ts';
import { Following } from '../../../../webview/state/following.ts';

const windowFor = (durationNs: number, workStartNs: number, ended: string | null) =>
  new Following(true).windowFor({ overview: { durationNs, ended }, minimap: { workStartNs } });

it('skips a long startup, as the view of a trace file does', () => {
  expect(windowFor(1e9, 0, null)).toEqual(wholeRun(1e9));
  expect(windowFor(1e9, 0.8e9, null)).toEqual(windowFrom(0.8e9, wholeRun(1e9)));
});

it('shows the last ten seconds of a long run, and all of it when it has ended', () => {
  expect(spanOf(windowFor(60e9, 0, null))).toBe(10e9);
  expect(windowFor(60e9, 0, 'ended normally')).toEqual(wholeRun(60e9));
});
