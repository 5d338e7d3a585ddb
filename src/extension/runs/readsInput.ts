// Guesses from its source whether a program reads its standard input, because it may do so without a prompt.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { Program } from '../program.ts';

/** The `stdin` of any other object than `process` is that of a child. */
const input = /(?:\bprocess\.|(?<!\.))\bstdin\b|\bread(?:File)?(?:Sync)?\(\s*0\b|\bfd:\s*0\b/;

/** Searches only the file that is run. */
export function readsInput({ kind, args: [file = ''], cwd }: Pick<Program, 'kind' | 'args' | 'cwd'>): boolean {
  return kind === 'program' && input.test(valueOrNull(() => readFileSync(resolve(cwd, file), 'utf8')) ?? '');
}
