// What a view remembers from one stop of the debugger to the next.

import { expect, it } from 'vitest';
import { placeStop } from '../../../webview/debug/stopSequence.ts';

/** Each stop is its key and its request, such as `F10 1`. `frame` repeats the stop before it. */
function follow(...stops: readonly string[]) {
  let placed = null;
  return stops.map((text, at) => {
    const [key, span] = text.split(' ');
    const activity = span === undefined ? null : { span: Number(span), name: 'GET /' };
    placed = placeStop(placed, { timeNs: key === 'frame' ? at - 1 : at, followsStep: key !== 'F5', title: `handle #${span}`, activity });
    return placed;
  });
}

it('only a step from one request into another is a switch, and it stays one in any frame', () => {
  const leftCalls = follow('F5 1', 'F10 1', 'F10 2', 'frame 2', 'F10 2', 'F5 3', 'F10').map(({ leftCall }) => leftCall);
  expect(leftCalls).toEqual([null, null, 'handle #1', 'handle #1', null, null, null]);
});
