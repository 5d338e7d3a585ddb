// Follows a tutorial in docs/tutorials as its reader does, for its test and its pictures.
//
// - A code block after "Save this as `NAME`:" is a file.
// - A `diff` block after "… in `NAME`:" changes that file.
// - A `console` block has commands after "$ ", each with its output. They are `trace-concurrency …`, `node …` or `echo $?`.
// - `npm install …` links the packages of the tests, and `redis-server … &` runs until the end of the tutorial.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { commandLine, root } from '../e2e/support/runs.ts';
import { findProgram } from './serviceServers.ts';

export const tutorialsFolder: string = join(root, 'docs/tutorials');

export type Step =
  | { readonly kind: 'save'; readonly file: string; readonly text: string }
  | { readonly kind: 'change'; readonly file: string; readonly before: string; readonly after: string }
  | { readonly kind: 'command'; readonly command: string; readonly shown: string };

/** @throws for a code block of another kind, so that no part of a tutorial stays untested */
export function stepsOf(markdown: string): readonly Step[] {
  return Array.from(markdown.matchAll(/(?<=^([^\n]+)\n+)```(\w+)\n(.*?)^```$/gms)).flatMap(([, lead = '', language, text = '']): Step[] => {
    if (language === 'console') return text.split(/^\$ /m).slice(1).map(commandIn);
    const file = /(?:Save this as|in) `([^`]+)`:$/.exec(lead)?.[1];
    if (file === undefined) throw new Error(`Expected the name of a file at the end of "${lead}"`);
    if (language !== 'diff') return [{ kind: 'save', file, text }];
    const without = (lines: RegExp): string => text.replaceAll(lines, '').replaceAll(/^[ +-]/gm, '');
    return [{ kind: 'change', file, before: without(/^\+.*\n/gm), after: without(/^-.*\n/gm) }];
  });
}

function commandIn(text: string): Step {
  const [command = '', ...output] = text.split('\n');
  return { kind: 'command', command, shown: output.join('\n') };
}

/** Takes the steps in `folder`, and yields what each command has printed beside what the tutorial shows. */
export async function* follow(
  steps: readonly Step[],
  folder: string,
): AsyncGenerator<{ readonly command: string; readonly shown: string; readonly printed: string }> {
  let code: number | null = null;
  let redis: ChildProcess | undefined;
  try {
    for (const step of steps) {
      if (step.kind === 'save') writeFileSync(join(folder, step.file), step.text);
      else if (step.kind === 'change') change(join(folder, step.file), step.before, step.after);
      else if (step.command === 'echo $?') yield { ...step, printed: `${code}\n` };
      else if (step.command.startsWith('npm install ')) linkPackages(wordsOf(step.command).slice(2), folder);
      else if (step.command.startsWith('redis-server ')) {
        redis = spawn(findProgram('redis-server')!, wordsOf(step.command).slice(1, -1), {
          cwd: folder,
          stdio: ['ignore', 'pipe', 'ignore'],
        });
        await waitUntilReady(redis);
      } else {
        const ending = await runCommand(step.command, folder);
        code = ending.code;
        yield { ...step, printed: ending.printed };
      }
    }
  } finally {
    redis?.kill('SIGKILL');
  }
}

function linkPackages(names: readonly string[], folder: string): void {
  const packages = join(root, 'test/packages/libraries/node_modules');
  const missing = names.find((name) => !existsSync(join(packages, name)));
  if (missing !== undefined) throw new Error(`${packages}: expected the package ${missing}`);
  symlinkSync(packages, join(folder, 'node_modules'), 'junction');
}

async function waitUntilReady(redis: ChildProcess): Promise<void> {
  for await (const line of createInterface(redis.stdout!)) if (/ready to accept/i.test(line)) return;
  throw new Error('redis-server ended before it was ready');
}

function wordsOf(command: string): readonly string[] {
  return Array.from(command.matchAll(/"([^"]*)"|\S+/g), ([word, quoted]) => quoted ?? word);
}

function change(path: string, before: string, after: string): void {
  const parts = readFileSync(path, 'utf8').split(before);
  if (parts.length !== 2) throw new Error(`${path}: expected these lines once:\n${before}`);
  writeFileSync(path, parts.join(after));
}

/** Without a shell, so that it is the same on Windows. One file gets stdout and stderr, in their order. */
async function runCommand(command: string, cwd: string): Promise<{ readonly printed: string; readonly code: number | null }> {
  const [program, ...args] = wordsOf(command);
  if (program !== 'trace-concurrency' && program !== 'node') throw new Error(`${command}: expected trace-concurrency or node`);
  const path = `${cwd}.output`;
  const output = openSync(path, 'a');
  try {
    const child = spawn(process.execPath, program === 'node' ? args : [commandLine, ...args], { cwd, stdio: ['ignore', output, output] });
    const [code] = (await once(child, 'exit')) as [number | null];
    return { printed: readFileSync(path, 'utf8').replaceAll('\r\n', '\n'), code };
  } finally {
    closeSync(output);
    rmSync(path);
  }
}
