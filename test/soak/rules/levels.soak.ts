// The corpora of transparency and of rules at level `watch`. `npm test` runs them at the default level, which is `full` for small programs.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Ending, programs, run, runTraced } from '../../e2e/support/runs.ts';
import { untimedFindings } from '../../support/anySpeed.ts';
import { freshTrace } from '../../support/recordRuleProgram.ts';
import { corpus, corpusFolder, matches } from '../../support/ruleCorpus.ts';
import type { SoakResult } from '../soak.ts';

const node = process.execPath;

/** Without process ids, and without V8's reports of stack overflows, which depend on the size of the stack frames. */
function comparable(name: string, { stdout, stderr, code, signal }: Ending): string {
  return JSON.stringify([stdout, name === 'recursion.mjs' ? '' : stderr.replaceAll(/\(node:\d+/g, '(node:PID'), code, signal]);
}

/** In buffered mode, the tracer does without the addon. */
async function checkTransparency(folder: string): Promise<SoakResult> {
  const cwd = join(programs, folder);
  const names = readdirSync(cwd).filter((name) => /\.[cm]?[jt]s$/.test(name));
  const different: string[] = [];
  for (const name of names) {
    const args = [...(/^\/\/ options: (.*)/.exec(readFileSync(join(cwd, name), 'utf8'))?.[1]?.split(' ') ?? []), name];
    const expected = comparable(name, await run(node, args, { cwd }));
    for (const mode of ['mapped', 'buffered']) {
      const traced = await runTraced(['--level', 'watch', '--write-mode', mode, '--', node, ...args], { node, cwd });
      if (comparable(name, traced) !== expected) different.push(`${name} (${mode})`);
    }
  }
  return {
    text: `${folder}: ${names.length} programs, different at watch: ${different.join(', ') || 'none'}`,
    hasPassed: different.length === 0,
  };
}

/** With less evidence, a hang is reported by its symptoms. A busy machine can stall or slow down any program. */
async function checkRules(): Promise<SoakResult> {
  const wrong: string[] = [];
  for (const program of corpus) {
    const announced = [...readFileSync(join(corpusFolder, program), 'utf8').matchAll(/\/\/ finds: ([\w…-]+)/g)].map((match) => match[1]);
    const symptoms = announced.some((rule) => ['deadlock', 'resource-exhausted', 'exited-early', 'never-settled'].includes(rule))
      ? ['exited-early', 'never-settled']
      : [];
    const allowed = [...announced, ...symptoms];
    for (const { rule } of untimedFindings(await freshTrace(program, { level: 'watch' })))
      if (!allowed.some((pattern) => matches(rule, pattern))) wrong.push(`${rule} in ${program}`);
  }
  return {
    text: `rules: ${corpus.length} programs, false findings at watch: ${wrong.join(', ') || 'none'}`,
    hasPassed: wrong.length === 0,
  };
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  for (const folder of ['hardened', 'nodeBehavior', 'conformance']) yield await checkTransparency(folder);
  yield await checkRules();
}
