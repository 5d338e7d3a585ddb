// `npm run bench -- NAME…` runs benchmarks and compares their results with their targets.

import { readdirSync } from 'node:fs';
import { availableParallelism, cpus } from 'node:os';
import { type Benchmark, formatResult } from './benchmarkResult.ts';

const names = readdirSync(import.meta.dirname).flatMap((file) => /^(.+)\.bench\.ts$/.exec(file)?.[1] ?? []);
const requested = process.argv.slice(2);
const unknown = requested.filter((word) => !names.includes(word));

if (unknown.length > 0) {
  console.error(`Unknown benchmark ${unknown.join(', ')}. Available: ${names.join(', ')}.`);
  process.exit(2);
}

console.log(`Node ${process.version}, ${process.platform} ${process.arch}, ${availableParallelism()} × ${cpus()[0]?.model}`);
for (const name of requested.length > 0 ? requested : names) {
  console.log(`\n${name}`);
  const { benchmark } = (await import(`./${name}.bench.ts`)) as { benchmark: Benchmark };
  for (const result of await benchmark()) console.log(formatResult(result));
}
