// The time range that a view shows while it follows a live trace.

import { expect, it } from 'vitest';
import { createFollowing } from '../../../../webview/state/following.ts';
import { wholeRun, windowFrom } from '../../../../webview/state/timeWindow.ts';

it('skips a long startup when the run has ended, as the view of a trace file does', () => {
  const following = createFollowing(true);
  expect(following.windowFor(1e9)).toEqual(wholeRun(1e9));
  expect(following.windowFor(1e9, 0.8e9)).toEqual(windowFrom(0.8e9, wholeRun(1e9)));
});
