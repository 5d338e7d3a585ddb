// `npm run soak -- NAME…` runs long tests that take minutes and gigabytes. The exit code is 1 if a check failed.
//
// A soak test is one file, or a folder with a file for each of its parts. `readers` selects that folder, and `fuzz` one part of it.

import { globSync } from 'node:fs';
import type { Soak, SoakResult } from './soak.ts';

const suffix = '.soak.ts';
const paths = globSync(`**/*${suffix}`, { cwd: import.meta.dirname })
  .map((file) => file.replaceAll('\\', '/').slice(0, -suffix.length))
  .sort();
const pathsOf = (name: string): readonly string[] => paths.filter((path) => path === name || path.split('/').includes(name));
const requested = process.argv.slice(2);
const unknown = requested.filter((name) => pathsOf(name).length === 0);

if (unknown.length > 0) {
  console.error(`Unknown soak test ${unknown.join(', ')}. Available: ${paths.join(', ')}.`);
  process.exit(2);
}

function report({ text, hasPassed }: SoakResult): void {
  console.log(`${hasPassed ? '  ' : '✗ '}${text}`);
  if (!hasPassed) process.exitCode = 1;
}

for (const path of requested.length > 0 ? new Set(requested.flatMap(pathsOf)) : paths) {
  console.log(`\n${path} (Node ${process.version}, ${process.platform} ${process.arch})`);
  const startedMs = performance.now();
  try {
    const { soak } = (await import(`./${path}${suffix}`)) as { soak: Soak };
    for await (const result of soak()) report(result);
  } catch (error) {
    report({ text: String(error instanceof Error ? error.stack : error), hasPassed: false });
  }
  console.log(`${path} took ${Math.round((performance.now() - startedMs) / 1000)} s`);
}
