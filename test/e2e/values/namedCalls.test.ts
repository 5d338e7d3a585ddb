// Two calls that share a large argument and a variable: their names, and the first step back from their lost update.

import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { callLabel } from '../../../src/analysis/values/callLabels.ts';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { DebugClient, openSource } from '../support/debugClient.ts';
import { recordSource } from '../support/record.ts';

const source = `let revenue = 0, unused = 1, before = 'outer';
class Cook { performance = { utilizationOfTheWholeKitchen: 'rather high' }; }
async function serve(cook, dish, price) {
  const before = revenue;
  await null;
  revenue = before + price;
}
function hire(cook, days) { return days; }
hire(new Cook(), 3);
await Promise.all([serve(new Cook(), 'soup', 40), serve(new Cook(), 'steak', 80)]);`;

it('a call is named by the argument that differs, and Step Back leaves its line with the shared variable in view', async () => {
  const { trace } = await recordSource('app.mjs', source, ['--variables']);
  const log = valueLogOf(loadTrace(trace).trace);
  const labels = Array.from({ length: log.frames.count }, (_, frame) => callLabel(log, frame));
  expect.soft(labels.filter((label) => /^(serve|hire)/.test(label))).toEqual(['hire(Cook { … }, 3)', "serve('soup')", "serve('steak')"]);
  const row = Array.from({ length: log.rows.count }, (_, at) => log.spotOf(at).role).lastIndexOf('setVariable');
  const client = await new DebugClient(dirname(log.spotOf(row).file)).start(await openSource(trace), { row });
  expect.soft([(await client.stack())[0], ...(await client.move('stepBack'))]).toEqual(['serve:6', 'serve:5']);
  const shown = async () => (await client.request('variables', (await client.scopes())[0])).variables.map(({ name }) => name);
  expect(await shown()).toEqual(['cook', 'dish', 'price', 'before', 'revenue']);
  await client.move('stepBack');
  expect(await shown()).toEqual(['cook', 'dish', 'price', 'revenue']);
});
