// Traces programs of published packages, and fails on every finding that a review has not confirmed.
// PRECISION selects them: `tuning` (the default), `heldOut` or package names, separated by commas.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { commandLine, root, run } from '../../e2e/support/runs.ts';
import { env } from '../../support/runners/checkRunner.ts';
import type { SoakResult } from '../soak.ts';
import { heldOut, type Programs, tuning } from './precision/programs.ts';
import { trueFindings } from './precision/trueFindings.ts';

/** Keeps the copy of each package for inspection, next to its `.ctrace` and `.log`. */
const output = join(root, 'build/precision');
const packages = join(output, 'node_modules');
const sets: Readonly<Record<string, Programs>> = { tuning, heldOut };
const timeoutMs = 300_000;

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const selected = new Map((process.env.PRECISION || 'tuning').split(',').flatMap(selectPrograms));
  const tools = execFileSync(process.execPath, [join(root, 'scripts/installing/ensureTools.mjs'), 'precision'], { encoding: 'utf8' });
  mkdirSync(output, { recursive: true });
  if (!existsSync(packages)) symlinkSync(join(tools, 'node_modules'), packages, 'junction');
  let passed = 0;
  for (const [name, args] of selected) {
    const results = await checkProgram(name, args).catch((error) => [{ text: `${name}: ${String(error)}`, hasPassed: false }]);
    if (results.every(({ hasPassed }) => hasPassed)) passed++;
    yield* results;
  }
  yield { text: `${passed} of ${selected.size} programs passed. Their traces are in ${output}.`, hasPassed: passed === selected.size };
}

function selectPrograms(name: string): [string, readonly string[]][] {
  const set = sets[name];
  if (set !== undefined) return Object.entries(set);
  const args = tuning[name] ?? heldOut[name];
  if (args === undefined) throw new Error(`Unknown name "${name}" in PRECISION. See test/soak/rules/precision/programs.ts.`);
  return [[name, args]];
}

async function checkProgram(name: string, args: readonly string[]): Promise<readonly SoakResult[]> {
  const cwd = join(output, name.replace('/', '-'));
  const trace = `${cwd}.ctrace`;
  for (const path of [cwd, trace]) rmSync(path, { recursive: true, force: true });
  // Copied, because files in node_modules are not instrumented.
  cpSync(join(packages, name), cwd, { recursive: true });
  const command = [commandLine, 'run', '--quiet', '--level', 'full', '--out', trace, '--', process.execPath, ...args];
  const { code, signal, stdout, stderr } = await run(process.execPath, command, { cwd, env, timeout: timeoutMs });
  writeFileSync(`${cwd}.log`, stdout + stderr);
  const findings = checkFindings(name, cwd, trace);
  return [{ text: `${name}: exit code ${code ?? signal}, findings: ${findings.length}`, hasPassed: code === 0 }, ...findings];
}

function checkFindings(name: string, cwd: string, trace: string): readonly SoakResult[] {
  return collectFindings(loadTrace(trace).trace).map(({ rule, severity, message, location }) => {
    const file = location === null ? null : relative(cwd, location.file).replaceAll(sep, '/');
    const place = location === null ? 'an unknown location' : `${file}:${location.line}:${location.column}`;
    const review = trueFindings.find((each) => each.package === name && each.rule === rule && each.file === file);
    const text = `  ${rule} (${severity}) at ${place}: ${translateText(message)}`;
    return review === undefined ? { text, hasPassed: false } : { text: `${text} Confirmed: ${review.reason}`, hasPassed: true };
  });
}
