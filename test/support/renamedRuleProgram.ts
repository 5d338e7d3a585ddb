// Copies a program of test/programs/rules, and gives its own identifiers meaningless names.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { programs } from '../e2e/support/runs.ts';
import { renameIdentifiers } from './renameIdentifiers.ts';

/** Returns the folder of the copied corpus. The locks outside of it stand for libraries, and keep their names. */
export function copyRenamed(program: string, folder: string): string {
  const copy = join(folder, 'rules');
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  for (const part of ['locks', join('rules', dirname(program))]) cpSync(join(programs, part), join(folder, part), { recursive: true });
  const read = (file: string): string => readFileSync(join(copy, file), 'utf8');
  const imported = (pattern: RegExp): string[] => (read(program).match(pattern) ?? []).map((path) => join(dirname(program), path));
  const own = [program, ...imported(/(?<=from ')\.\/[^']+/g)];
  const renamed = renameIdentifiers(own.map(read), imported(/(?<=from ')\.\.\/[^']+/g).map(read));
  for (const [at, file] of own.entries()) writeFileSync(join(copy, file), renamed[at]!);
  return copy;
}
