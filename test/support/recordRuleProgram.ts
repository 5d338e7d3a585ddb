// Records a program of test/programs/rules.

import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Finding } from '../../src/analysis/findings/finding.ts';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { longWaitNs } from '../../src/analysis/waitGraph/overdue.ts';
import { lifelineOf } from '../../src/host/launch/lifeline.ts';
import { type RunRequest, runTraced } from '../../src/host/launch/runTraced.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { makeFolder, root } from '../e2e/support/runs.ts';
import { isTimed } from './anySpeed.ts';
import { announcedIn, corpusFolder, judge, loadTraceOf, type Verdict } from './ruleCorpus.ts';

/** The first line of a program that needs options. */
const nodeOptions = /^\/\/ NODE_OPTIONS=(?<NODE_OPTIONS>.*)/;
/** The first line of a program that is recorded at that level. */
const watchOption = '// --level watch\n';
const variablesOption = '// --variables\n';
/** What a program prints when it hangs. */
const stopRequest = 'stop me';
/** After that request. Rules ignore shorter waits when a program is stopped, and a later stop changes nothing. */
const stopDelayMs = (1.3 * longWaitNs) / 1e6;

/** The environment variables that a program needs. */
export function variablesOf(file: string): Readonly<Record<string, string>> {
  return { ...nodeOptions.exec(readFileSync(file, 'utf8'))?.groups };
}

/** `folder`: a copy of the corpus. */
type Options = Partial<RunRequest> & { readonly folder?: string };

/** Writes the trace to `run.ctrace` in `cwd`, and returns its path. A program that asks for it is stopped, as by Stop Program. */
export async function recordRuleProgram(program: string, cwd: string, { folder = corpusFolder, ...request }: Options): Promise<string> {
  const [file, out, stop] = [join(folder, program), join(cwd, 'run.ctrace'), new AbortController()];
  const { failure } = await runTraced({
    kind: 'program',
    command: [file],
    cwd,
    level: readFileSync(file, 'utf8').startsWith(watchOption) ? 'watch' : 'full',
    ...(readFileSync(file, 'utf8').startsWith(variablesOption) && { variablesIn: [] }),
    out,
    preload: join(root, 'dist/preload.cjs'),
    lifeline: lifelineOf(stop.signal),
    onOutput(text) {
      if (text.includes(stopRequest)) setTimeout(() => stop.abort(), stopDelayMs);
    },
    ...request,
    // The launcher would start any other Node.js once more, to ask for its version.
    node: request.node === process.execPath ? undefined : request.node,
    environment: { ...(request.environment ?? process.env), ...variablesOf(file) },
  });
  if (failure !== null) throw new Error(failure);
  return out;
}

/** Records the program and loads its trace. */
export async function freshTrace(program: string, options: Options = {}): Promise<Trace> {
  const cwd = makeFolder();
  try {
    return loadTraceOf(program, await recordRuleProgram(program, cwd, options));
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

/** Judges a fresh recording. A rule about durations counts only in the programs that are written for it, or that announce it. */
export async function checkAtAnySpeed(program: string, node: string): Promise<Verdict> {
  const findings = collectFindings(await freshTrace(program, { node }));
  const isAnnounced = ({ rule, location }: Finding): boolean =>
    announcedIn(program).some((text) => text.startsWith(`${location?.line}: ${rule}:`));
  return judge(
    program,
    findings.filter((each) => !isTimed(each.rule) || program.startsWith(`${each.rule}/`) || isAnnounced(each)),
  );
}
