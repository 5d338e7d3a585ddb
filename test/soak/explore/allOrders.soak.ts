// For generated programs, `explore --all` has exactly the outcomes that one plain process for each order has. It says "All" unless
// the program can decide by a clock, and never if a faster clock gives other outcomes.
//
// PROGRAMS: their number, 1,000 by default, which take about an hour. FIRST_SEED: the seed of the first one, 1 by default.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describesLimit } from '../../../src/model/schedule/limits.ts';
import type { AllOrdersReport } from '../../../src/model/schedule/report.ts';
import { translateText } from '../../../src/text/translate.ts';
import { findPlainOutcomes, generateProgram, outcomesIn, writeProgram } from '../../support/orderPrograms.ts';
import { commandLine, type SoakResult } from '../soak.ts';

const programs = Number(process.env.PROGRAMS ?? 1000);
const maxOrders = 100;
const fastTickMs = 1001;

export async function* soak(): AsyncGenerator<SoakResult, void> {
  for (let seed = Number(process.env.FIRST_SEED ?? 1), count = 0; count < programs; seed++) {
    const folder = mkdtempSync(join(tmpdir(), 'orders-'));
    const result = compare(seed, folder);
    rmSync(folder, { recursive: true });
    if (result === null) continue;
    count++;
    yield result;
  }
}

/** Null if the program has too many orders. */
function compare(seed: number, cwd: string): SoakResult | null {
  const program = generateProgram(seed, true);
  writeProgram(cwd, program);
  const expected = findPlainOutcomes(cwd, program, maxOrders);
  if (expected === null) return null;

  const args = [commandLine, 'explore', '--all', '--json', '--no-timeline', '--for=10m', program.name];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  if (stdout === '') return { text: `seed ${seed}: ${stderr}`, hasPassed: false };
  const report = JSON.parse(stdout) as AllOrdersReport;
  const found = outcomesIn(report);
  const notes = [...report.doubts, report.freshProcesses ?? []].flat().map((text) => translateText(text));
  const text = `seed ${seed}: ${found.length} of ${expected.length} outcomes in ${report.runs} runs. ${notes.join(' ')}`;
  const withFastClock = program.readsClock ? findPlainOutcomes(cwd, program, maxOrders, fastTickMs) : expected;
  const isRight = [expected, withFastClock].every((each) => JSON.stringify(each) === JSON.stringify(found));
  const doubtsOnlyClock = report.doubts.every((doubt) => describesLimit(doubt, 'clock'));
  const hasPassed = report.isComplete === true ? isRight : program.mayDependOnClock && doubtsOnlyClock;
  return { text: hasPassed ? text : [text, program.source, 'expected:', ...expected, 'found:', ...found].join('\n'), hasPassed };
}
