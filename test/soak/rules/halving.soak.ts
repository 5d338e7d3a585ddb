// Runs generated programs with each of their parts halved in turn. `check` must name the part that gains most, and predict that gain.
//
// HALVING_RUNS is the number of programs, SOAK_SEED the seed of the first, and HALVING_JOBS how many run at once. With HALVING_FOLDER, the
// programs, traces and gains stay there, and a later run measures only what is missing. It needs `sleep`.

import { execFile } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { CheckReport } from '../../../src/cli/check/checkReport.ts';
import { type Gains, isBestPart, isRightPrediction } from '../../support/halving/judge.ts';
import { generateHalvingProgram, type Part } from '../../support/halving/programs.ts';
import { commandLine, type Soak } from '../soak.ts';

const runs = Number(process.env.HALVING_RUNS ?? 100);
const firstSeed = Number(process.env.SOAK_SEED ?? randomInt(1e9));
const jobs = Number(process.env.HALVING_JOBS ?? 2);
const minShare = 0.95;
/** A busy machine only makes a run longer. So a program is repeated until its two shortest runs agree, and the shortest counts. */
const maxRepeats = 5;
const maxSpreadMs = 6;

/** The measurements whose shortest runs have not agreed. */
let unsettledRuns = 0;

interface Verdict {
  readonly text: string;
  readonly isNamed: boolean;
  readonly isPredicted: boolean;
}

export const soak: Soak = async function* () {
  const kept = process.env.HALVING_FOLDER;
  if (kept !== undefined) mkdirSync(kept, { recursive: true });
  const folder = realpathSync(kept ?? mkdtempSync(join(tmpdir(), 'halving-')));
  const seeds = Array.from({ length: runs }, (_, at) => firstSeed + at);
  const verdicts: Verdict[] = [];
  const work = async (): Promise<void> => {
    for (let seed = seeds.shift(); seed !== undefined; seed = seeds.shift()) verdicts.push(await judge(folder, seed));
  };
  try {
    await Promise.all(Array.from({ length: jobs }, work));
  } finally {
    if (kept === undefined) rmSync(folder, { recursive: true });
  }

  const misses = verdicts.filter(({ isNamed, isPredicted }) => !isNamed || !isPredicted);
  for (const { text } of misses) yield { text, hasPassed: true };
  if (unsettledRuns > 0) yield { text: `${unsettledRuns} measurements have varied: the machine was busy`, hasPassed: true };
  const named = verdicts.filter(({ isNamed }) => isNamed).length;
  const predicted = verdicts.filter(({ isPredicted }) => isPredicted).length;
  const right = runs - misses.length;
  yield {
    text: `${right} of ${runs} programs from the seed ${firstSeed} are right: ${named} parts and ${predicted} predictions`,
    hasPassed: right >= minShare * runs,
  };
};

async function judge(folder: string, seed: number): Promise<Verdict> {
  const { source, parts } = generateHalvingProgram(seed);
  const [file, measured] = [join(folder, `${seed}.mjs`), join(folder, `${seed}.json`)];
  writeFileSync(file, source);
  if (!existsSync(measured)) writeFileSync(measured, JSON.stringify(await measureGains(file, parts)));
  const gains = JSON.parse(readFileSync(measured, 'utf8')) as Gains;

  const trace = join(folder, `${seed}.ctrace`);
  if (!existsSync(trace)) await record(file, trace);
  const line = (await check(trace))?.time?.main?.place?.line;
  const savedNs = line === undefined ? undefined : (await check(trace, '--what-if', `${file}:${line}`))?.whatIf[0]?.savedNs;
  const predictedMs = savedNs === undefined ? undefined : Math.round(savedNs / 1e6);
  const listed = parts.map((part) => `${part.kind}:${part.line} ${gains[part.line]} ms`).join(', ');
  return {
    text: `seed ${seed}: named line ${line ?? 'unknown'}, predicted ${predictedMs ?? 'unknown'} ms; gained ${listed}`,
    isNamed: isBestPart(gains, line),
    isPredicted: isRightPrediction(line === undefined ? undefined : gains[line], predictedMs),
  };
}

async function measureGains(file: string, parts: readonly Part[]): Promise<Gains> {
  const durationMs = async (line: number): Promise<number> => (await shortestRun(() => node([file], { HALVED: `${line}` }))).ms;
  const wholeMs = await durationMs(0);
  const gains: Record<number, number> = {};
  for (const { line } of parts) gains[line] = Math.round(wholeMs - (await durationMs(line)));
  return gains;
}

async function record(file: string, trace: string): Promise<void> {
  const { repeat } = await shortestRun((each) => node([commandLine, 'run', '--quiet', '--out', `${file}.${each}.ctrace`, file]));
  renameSync(`${file}.${repeat}.ctrace`, trace);
}

/** `run` returns what the program has printed. */
async function shortestRun(run: (repeat: number) => Promise<string>): Promise<{ repeat: number; ms: number }> {
  const sorted: { repeat: number; ms: number }[] = [];
  const isSettled = (): boolean => sorted.length > 1 && sorted[1]!.ms - sorted[0]!.ms <= maxSpreadMs;
  for (let repeat = 0; repeat < maxRepeats && !isSettled(); repeat++) {
    sorted.push({ repeat, ms: Number(await run(repeat)) });
    sorted.sort((a, b) => a.ms - b.ms);
  }
  if (!isSettled()) unsettledRuns++;
  return sorted[0]!;
}

/** Undefined if `check` refuses to predict. */
async function check(trace: string, ...options: readonly string[]): Promise<CheckReport | undefined> {
  const output = await node([commandLine, 'check', '--json', trace, ...options]).catch(({ stdout }: { stdout: string }) => stdout);
  return output === '' ? undefined : (JSON.parse(output) as CheckReport);
}

async function node(args: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<string> {
  return (await promisify(execFile)(process.execPath, args, { env: { ...process.env, ...env }, timeout: 60_000 })).stdout;
}
