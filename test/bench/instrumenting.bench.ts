// The CPU time of instrumenting published files with async code, divided by that of only parsing them. Instrumenting includes parsing.

import { hash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TransformRequest } from '../../src/model/source/edits.ts';
import { parse } from '../../src/transform/parse.ts';
import { transform } from '../../src/transform/transform.ts';
import { type BenchmarkResult, createResult } from './benchmarkResult.ts';
import { ratios, rounds } from './pairs.ts';
import { root } from './reference.ts';

/** The lock file fixes their versions. */
const packages = ['@azure/identity', '@smithy/core', '@vscode/vsce', 'fastify', 'hyparquet', 'knip', 'piscina', 'vitest'];
const corpusLength = 1.5e6;
/** A single bundle must not decide the result. */
const maxFileLength = 100_000;
const warmUpRounds = 3;

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const corpus = readCorpus();
  const parsing: number[] = [];
  const instrumenting: number[] = [];
  for (let round = 0; round < warmUpRounds + rounds; round++) {
    parsing.push(cpuSecondsOf(corpus, ({ source, fileName, format }) => parse(source, fileName, format)));
    instrumenting.push(cpuSecondsOf(corpus, transform));
  }
  const megabytes = corpus.reduce((sum, { source }) => sum + source.length, 0) / 1e6;
  const note = `${corpus.length} files, ${megabytes.toFixed(1)} MB`;
  const speeds = instrumenting.slice(warmUpRounds).map((seconds) => megabytes / seconds);
  return [
    createResult('instrumenting: CPU ÷ parsing', '×', ratios(instrumenting, parsing).slice(warmUpRounds), { target: 3, note }),
    createResult('instrumenting: source per second of CPU', 'MB', speeds, { lessIsBetter: false }),
  ];
}

/** The order of the hashes mixes the packages, and is the same in each run. */
function readCorpus(): readonly TransformRequest[] {
  const cwd = join(root, 'node_modules');
  const files = globSync(`{${packages.join()}}/{dist,dist-cjs,lib,out,src}/**/*.{js,mjs,cjs}`, { cwd });
  const corpus: TransformRequest[] = [];
  let length = 0;
  for (const fileName of files.sort((a, b) => (hash('sha1', a) < hash('sha1', b) ? -1 : 1))) {
    const source = readFileSync(join(cwd, fileName), 'utf8');
    if (source.length > maxFileLength || !/\bawait /.test(source)) continue;
    corpus.push({ source, fileName, format: 'unambiguous', typescript: false });
    length += source.length;
    if (length >= corpusLength) break;
  }
  return corpus;
}

function cpuSecondsOf(corpus: readonly TransformRequest[], run: (request: TransformRequest) => unknown): number {
  const before = process.cpuUsage();
  for (const request of corpus) run(request);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}
