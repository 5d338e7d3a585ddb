// When the list of requests scrolls to its end by itself.

import { expect, it } from 'vitest';
import { watchEndOfRequests } from '../../../webview/view/lanes/latestRequests.ts';

const stateOf = (toggled, scrollTop) => ({
  swimLanes: { activities: { kind: 'served' } },
  selection: null,
  scrollTop,
  rowOptions: { toggled },
});

it('stays where it is when the rows of an unfolded request arrive, until the user scrolls to the end', () => {
  const follows = watchEndOfRequests();
  const unfolded = [7];
  const frames = [
    follows(stateOf([], 0), 0),
    follows(stateOf(unfolded, 0), 0),
    follows(stateOf(unfolded, 0), 900),
    follows(stateOf(unfolded, 900), 900),
  ];
  expect(frames).toEqual([true, false, false, true]);
});
