// What is shown of a story that is older than the lanes.

import { expect, it } from 'vitest';
import { currentStory } from '../../../../webview/state/currentStory.ts';

const tallyOf = (requests: number) => ({ tests: 0, served: [{ kind: 'request', count: requests, failed: 0 }], isExact: true });
const story = {
  headline: '414 requests so far',
  noFindings: 'No problems found so far',
  findings: [],
  isFinal: false,
  tally: tallyOf(414),
};

it.each([
  [414, false, '414 requests so far', 'No problems found so far'],
  [3000, false, '3,000 requests so far', 'The search for problems covered only 414 requests'],
  [3000, true, 'Analyzing the trace', ''],
])('with %i requests in the lanes (stopped: %s), it says "%s"', (requests, isStoryOutdated, headline, noFindings) => {
  const tally = tallyOf(requests);
  expect(currentStory({ story, isStoryOutdated, tally })).toMatchObject({ headline, noFindings, tally });
});

it('gives no all-clear while the lanes themselves are behind the program', () => {
  expect(currentStory({ story, isStoryOutdated: false, tally: { ...tallyOf(414), isBehind: true } })).toMatchObject({
    headline: 'At least 414 requests so far',
    noFindings: 'The search for problems covered only 414 requests',
  });
});
