// Reads the stack samples of processes that can't record a stall, because their event loop is still blocked, or was when they were killed.

import { lstatSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { busiestStack, type EndlessStall, parseSamples, samplesFileSuffix } from '../../model/contract/stackSamples.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { isRunning } from './writers.ts';

const maxFileBytes = 1 << 20;
const maxStalls = 20;

/** @throws the Node.js system error if the folder can't be listed */
export function readEndlessStalls(folder: string, stillRunning: readonly number[]): readonly EndlessStall[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith(samplesFileSuffix))
    .flatMap((name) => valueOrNull(() => readStall(join(folder, name), Number.parseInt(name, 10))) ?? [])
    .filter(({ pid }) => Number.isSafeInteger(pid) && !stillRunning.includes(pid))
    .slice(-maxStalls);
}

/** The stalls of processes that are blocked right now. @throws like {@link readEndlessStalls} */
export function readCurrentStalls(folder: string): readonly EndlessStall[] {
  return readEndlessStalls(folder, []).filter(({ pid }) => isRunning(pid));
}

function readStall(path: string, pid: number): EndlessStall | null {
  const status = lstatSync(path);
  const samples = status.isFile() && status.size <= maxFileBytes ? parseSamples(readFileSync(path, 'utf8')) : [];
  const endNs = samples.at(-1)?.toNs ?? 0;
  // Modules may have been loaded before.
  const startNs = samples.find(({ frames }) => frames.length > 0)?.fromNs ?? endNs;
  const [top] = busiestStack(samples, startNs, endNs);
  if (top === undefined) return null;
  const file = top.script.startsWith('file:') ? fileURLToPath(top.script) : top.script;
  // Instrumentation keeps lines, but source maps were only known to the process.
  return { pid, startNs, name: top.name, file, line: top.isCompiled ? 0 : top.line };
}
