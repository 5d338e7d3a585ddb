// Runs the sample project with a test runner, untraced and traced, and checks the results and the trace.

import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { testsOf } from '../../../src/analysis/activities/tests.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { threadName } from '../../../src/analysis/threadNames.ts';
import { valueLogOf } from '../../../src/analysis/values/valueLog.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { type SourceLocation, sourceLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { activityOutcomes } from '../../../src/model/vocabulary.ts';
import { type Ending, makeFolder, programs, run, runTraced } from '../../e2e/support/runs.ts';
import type { Setup } from './setups.ts';

const writtenFiles = ['features.test.ts', '__snapshots__/features.test.ts.snap', 'coverage/coverage-final.json'];
const shopTests = ['shop › fails: failed', 'shop › hangs: failed', 'shop › loads: succeeded'];
const featureTests = ['fakes a year', 'keeps the text of a function', 'overlaps a', 'overlaps b', 'writes snapshots'].map(
  (name) => `${name}: succeeded`,
);
/** Without the variables of the runner that runs this code. */
export const env = { PATH: process.env.PATH, HOME: process.env.HOME, XDG_CACHE_HOME: process.env.XDG_CACHE_HOME, NO_COLOR: '1' };
/** These depend on which other timers exist, including that of the tracer: see docs/trust/known-differences.md. */
const timerFrame = /\b(?:runNextTicks|listOnTimeout|processTimers) \(?node:internal/;
/** On a slow machine, Vitest prints advice below the duration. */
const speedHints = /^ +Duration .*(?:\n(?: .*)?$)*/m;
/** The call in the header does not start its line, so `node --test` reports another column: see docs/trust/known-differences.md. */
const columnInHeader = /(?<=^test at shop\.test\.ts:1):\d+$/;
const dayNs = 24 * 3600e9;

/** `packages`: the folder whose node_modules contains the runner. @throws AssertionError */
export async function checkRunner(setup: Setup, packages: string, node: string = process.execPath): Promise<void> {
  const trace = await compareRuns(setup, packages, node);
  // Playwright sends no skipped test to a worker.
  const skipped = setup.args[0].includes('playwright') ? [] : ['shop › is skipped: skipped'];
  assert.deepEqual(outcomesOf(trace), [...shopTests, ...skipped, ...(setup.hasFeatures ? featureTests : [])].sort());
  if (setup.options !== undefined) assertProbed(trace, 'shop.ts');
  const workers = testsOf(trace)
    .map((test) => trace.spans.thread[test])
    .filter((thread) => thread > 0);
  for (const thread of new Set(workers)) assert.match(threadName(trace, thread), /^(shop|features)\.test\b/);
  assert.ok(trace.header.durationNs < dayNs, 'fake timers have changed the clock');
  // The hanging call never settles if its thread ends normally. On a busy machine, user code can stall.
  const findings = collectFindings(trace).filter(
    ({ rule, name, location }) => name !== 'waitForStock' && rule !== 'slow-await' && (rule !== 'event-loop-blocked' || location === null),
  );
  assert.deepEqual(
    findings.map(({ rule, name }) => `${rule} ${name}`),
    ['test-failed shop › fails', 'test-failed shop › hangs'],
  );
  assert.equal(lineOf(findings[0].location), 'shop.ts:10');
  if (setup.args.some((option) => option.endsWith('rovider=v8'))) {
    assert.match(trace.header.gaps.join(), /Functions are not recorded while code coverage is collected/);
    return;
  }
  assert.deepEqual(
    findings[1].related.map(({ location }) => lineOf(location)),
    ['shop.test.ts:15', 'shop.ts:15'],
  );
  const functions = trace.lanes.map(({ name, source }) => `${name.replaceAll('"', "'")} ${lineOf(sourceLocation(trace, source))}`);
  for (const expected of ['loadItem shop.ts:8', 'waitForStock shop.ts:14', "('loads', async …) shop.test.ts:6"])
    assert.ok(
      functions.some((found) => found.endsWith(expected)),
      `${expected} is not among ${functions.filter((found) => found.includes('.ts:'))}`,
    );
}

async function compareRuns(setup: Setup, packages: string, node: string): Promise<Trace> {
  const cwd = makeFolder();
  createProject(cwd, setup, packages);
  const plain = resultsOf(await run(node, setup.args, { cwd, env }), cwd);
  createProject(cwd, setup, packages);
  const traced = await runTraced([...(setup.options ?? []), '--', node, ...setup.args], { node, cwd, env });
  const comparable = (results: typeof plain): typeof plain =>
    setup.options === undefined ? results : { ...results, lines: results.lines.map((line) => line.replace(columnInHeader, '')) };
  assert.deepEqual(comparable(resultsOf(traced, cwd)), comparable(plain));
  assert.match(plain.lines.join('\n'), /no such item/);
  const { trace } = loadTrace(traced.trace);
  for (const folder of [cwd, dirname(traced.trace)]) rmSync(folder, { recursive: true });
  return trace;
}

export function createProject(folder: string, { header, manifest, hasFeatures }: Setup, packages?: string): void {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder);
  if (packages !== undefined) symlinkSync(join(packages, 'node_modules'), join(folder, 'node_modules'), 'junction');
  writeFileSync(join(folder, 'package.json'), JSON.stringify(manifest));
  for (const name of ['shop.ts', 'shop.test.ts', ...(hasFeatures ? ['features.test.ts'] : [])]) {
    const text = readFileSync(join(programs, 'runners', name), 'utf8');
    writeFileSync(join(folder, name), name.endsWith('.test.ts') ? text.replace(/.*/, header) : text);
  }
}

/** Lines are sorted and have no times, because both vary between runs. */
function resultsOf({ stdout, stderr, code }: Ending, folder: string): { code: number | null; lines: string[]; files: string[] } {
  const output = stripVTControlCharacters(`${stdout.replace(speedHints, '')}\n${stderr}`).replace(
    /(?:Start at|Duration|Time:|duration_ms).*| ?\(?[\d.]+ ?m?s\b\)?|\(node:\d+\)/g,
    '',
  );
  const files = writtenFiles.map((name) => join(folder, name)).filter((file) => existsSync(file));
  return {
    code,
    lines: output
      .split('\n')
      .filter((line) => line !== '' && !timerFrame.test(line))
      .sort(),
    files: files.map((file) => readFileSync(file, 'utf8')),
  };
}

/** A run whose options have recorded nothing would not show that their probes are harmless. */
export function assertProbed(trace: Trace, name: string): void {
  const log = valueLogOf(trace);
  const hasValues = log?.recorded.spots.some(({ file }, spot) => file.endsWith(name) && log.rowsOfSpot(spot).length > 0);
  assert.ok(hasValues, `no value of ${name} was recorded`);
  assert.doesNotMatch(trace.header.gaps.join('\n'), /matched nothing/);
}

export function outcomesOf(trace: Trace): readonly string[] {
  const { spans, lanes } = trace;
  return testsOf(trace)
    .map((test) => `${lanes[spans.lane[test]].name}: ${activityOutcomes[spans.outcome[test]]}`)
    .sort();
}

function lineOf(location: SourceLocation | null): string {
  return location === null ? '' : `${basename(location.file)}:${location.line}`;
}
