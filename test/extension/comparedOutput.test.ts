// The Comparison view starts with the lines of output that differ.

import { expect, it } from 'vitest';
import { recordSource } from '../e2e/support/record.ts';
import { openWindow } from '../support/standIn/openWindow.ts';

it('shows a line that differs, which leads to its moment in a timeline', async () => {
  const w = openWindow();
  const traces = [];
  for (const total of [6, 3])
    traces.push((await recordSource('sum.cjs', `console.log('total', ${total});`, [], { node: process.execPath })).trace);
  await w.execute('compareTraces', undefined, traces.map(w.uri));
  expect(w.comparison().text).toMatch(/^The runs printed different output\.\n.*\nA printed "total 6", and B printed "total 3"\./);

  await w.comparison().click('B: &#34;total 3');
  expect((await (await w.timeline(traces[1])).last('show')).target.kind).toBe('bookmark');
});
