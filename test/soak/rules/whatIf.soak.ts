// Compares the saving that is predicted for halving the waits at a line with that of a run in which they are halved.

import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { lastPointOfRun } from '../../../src/analysis/path/criticalPath.ts';
import { savingIfHalved, waitsAtLine } from '../../../src/analysis/path/whatIf.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { commandLine, type Soak, type SoakResult, watchRun } from '../soak.ts';
import { prelude, programs, unpredictablePrograms } from './whatIfPrograms.ts';

const maxError = 0.1;
/** Two runs of one program can differ by this much, so a smaller saving has no meaningful relative error. */
const noiseMs = 100;

export const soak: Soak = async function* () {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'what-if-')));
  try {
    for (const [name, code] of Object.entries(programs)) yield await compare(folder, name, code);
    for (const [name, code] of Object.entries(unpredictablePrograms))
      yield { ...(await compare(folder, `${name} (known limit)`, code)), hasPassed: true };
  } finally {
    rmSync(folder, { recursive: true });
  }
};

async function compare(folder: string, name: string, code: string): Promise<SoakResult> {
  const file = join(folder, `${name.replaceAll(/\W/g, '')}.mjs`);
  writeFileSync(file, prelude + code);
  const line = (prelude + code).split('\n').findIndex((text) => text.includes('* K')) + 1;
  const [recorded, shortened] = await Promise.all([record(file, 1), record(file, 0.5)]);
  const predictedMs = savingIfHalved(recorded, waitsAtLine(recorded, { file, line }))! / 1e6;
  const savedMs = durationMsOf(recorded) - durationMsOf(shortened);
  const text = `${name}: predicted ${predictedMs.toFixed(0)} ms, saved ${savedMs.toFixed(0)} ms`;
  if (savedMs < noiseMs) return { text, hasPassed: predictedMs < noiseMs };
  const error = predictedMs / savedMs - 1;
  return { text: `${text}, error ${(error * 100).toFixed(1)} %`, hasPassed: Math.abs(error) <= maxError };
}

async function record(file: string, factor: number): Promise<Trace> {
  const out = `${file}.${factor}.ctrace`;
  const { code } = await watchRun(process.execPath, [commandLine, 'run', '--quiet', '--level', 'full', '--out', out, file], undefined, {
    FACTOR: `${factor}`,
  });
  if (code !== 0) throw new Error(`${file} exited with code ${code}`);
  return loadTrace(out).trace;
}

function durationMsOf(trace: Trace): number {
  const begin = [...trace.events.name].indexOf(trace.strings.indexOf('begin'));
  return (lastPointOfRun(trace)!.atNs - trace.events.timeNs.at(begin)) / 1e6;
}
