// A few programs of the soak test `halving`, with the gains that it has measured for their lines.

import { expect, it } from 'vitest';
import { predictLine } from '../../../src/analysis/path/predictions.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { type Gains, isBestPart, isRightPrediction } from '../../support/halving/judge.ts';
import { generateHalvingProgram } from '../../support/halving/programs.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

it.each<[number, Gains]>([
  [2, { 11: -2, 12: 5, 13: 7, 17: 336 }],
  [4, { 11: 0, 12: 329 }],
  [7, { 11: 183, 12: 21, 16: 64 }],
  [9, { 11: 2, 12: 106, 15: 276 }],
  [700062, { 11: 101, 12: 40, 14: 80 }],
])('the program from the seed %i has its best part named, and that gain predicted', async (seed, gains) => {
  const trace = await traceOfRun({ files: { 'app.mjs': generateHalvingProgram(seed).source }, args: ['--level=full', 'app.mjs'] });
  const place = createCheckReport(trace, null).time!.main!.place!;
  expect(isBestPart(gains, place.line)).toBe(true);
  expect(isRightPrediction(gains[place.line], predictLine(trace, place)!.savedNs / 1e6)).toBe(true);
});
