// Time in an installed package belongs to the package, and time in a synchronous callback that it calls to the user's function.

import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { type CheckReport, createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { spanCode } from '../../../src/model/codes.ts';
import { waitsOf } from '../../../src/model/trace/taskHistory.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { realThresholds } from '../../support/anySpeed.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { factsIn } from '../support/factsIn.ts';
import { record } from '../support/record.ts';
import { makeFolder, root } from '../support/runs.ts';

const library = `
exports.parse = (ms) => { for (const start = process.cpuUsage(); Object.values(process.cpuUsage(start)).reduce((a, b) => a + b) < ms * 1000; ); };
exports.later = (observer) => new Promise((resolve) => setImmediate(() => resolve(observer.next())));
exports.inTurns = async (rounds) => { while (rounds-- > 0) await new Promise((resolve) => setImmediate(() => resolve(exports.parse(2)))); };
exports.map = (items, convert) => items.map(convert);
`;

const program = `const slow = require('slow');
const pause = () => new Promise((resolve) => setTimeout(resolve, 30));
async function main() {
  await pause();
  slow.parse(300);
  await pause();
  await slow.later({ next() { 'use strict'; for (const end = Date.now() + 40; Date.now() < end; ); } });
  console.log(slow.map([1, 2], (n) => ({ n: Number(n) })), slow.map([1], function f() { return String(f); }));
  await slow.inTurns(150);
}
setTimeout(function handle() { parse(); render(); main(); });
function parse() { for (const end = usedMs() + 200; usedMs() < end; ); }
function render() { for (const end = usedMs() + 200; usedMs() < end; ); }
function usedMs() { return (process.cpuUsage().user + process.cpuUsage().system) / 1000; }
`;

let trace: Trace;
let report: CheckReport;
let stdout: string;
let facts: ReadonlySet<string>;

beforeAll(async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/slow'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/slow/index.js'), library);
  writeFileSync(join(cwd, 'main.cjs'), program);
  const traced = await record(['--level', 'auto', 'main.cjs'], { node: process.execPath, cwd, thresholds: realThresholds });
  ({ trace } = loadTrace(traced.trace));
  [report, stdout, facts] = [createCheckReport(trace, null), traced.stdout, factsIn(traced.trace)];
});

it('a long synchronous callback has a lane, and its name and line in the critical path', () => {
  const { spans, lanes } = trace;
  expect(stdout).toBe("[ { n: 1 }, { n: 2 } ] [ 'function f() { return String(f); }' ]\n");
  expect(checkTrace(trace)).toEqual([]);
  const callbacks = Array.from(spans.lane).filter((_, span) => spans.kind[span] === spanCode.callback);
  expect(callbacks.map((lane) => lanes[lane]!.name)).toContain('slow.later({ next })');
  expect(report.criticalPath).toContainEqual(
    expect.objectContaining({ what: 'ran', name: 'slow.later({ next })', place: expect.objectContaining({ line: 7 }) }),
  );
});

it.runIf(existsSync(join(root, 'dist/native')))(
  'a stall in a package names the package, and one that two functions share is marked',
  () => {
    expect(facts).toContain('stallShared');
    expect(report.findings.map(({ message }) => message)).toContainEqual(
      expect.stringMatching(/^The package slow, called by main, blocked/),
    );
    expect(report.criticalPath).toContainEqual(expect.objectContaining({ name: 'main', kind: 'package', detail: 'slow' }));
  },
);

it.runIf(existsSync(join(root, 'dist/native')))('a package is sampled also in short callbacks', () => {
  const [lastWait] = waitsOf(trace, trace.tasks.name.indexOf(trace.strings.indexOf('main'))).slice(-1);
  const samples = observationsOf(trace, 'packageSample').filter(({ atNs }) => atNs > trace.waits.startNs.at(lastWait));
  expect(samples.map(({ name }) => name)).toContain('slow');
});
