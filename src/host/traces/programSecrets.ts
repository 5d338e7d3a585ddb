// Lets the launcher know the secrets of a program whose command and output it writes down.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { learnSecrets } from '../../model/texts/secrets.ts';
import { valueOrNull } from '../valueOrNull.ts';

interface Program {
  readonly command: readonly string[];
  readonly cwd: string;
  readonly environment: NodeJS.ProcessEnv;
}

const maxFileBytes = 1024 * 1024;

/**
 * For captured output. A thread reports only the secrets of its real environment. The files cover what a test loads into the copy of
 * `process.env` that Jest gives it, and what a program other than Node.js loads.
 */
export function learnSecretsOfOutput({ command, cwd, environment }: Program): void {
  learnSecrets(environment);
  const usual = (valueOrNull(() => readdirSync(cwd)) ?? []).filter((name) => /^\.env(?:\.(?!example$|sample$|template$)|$)/.test(name));
  const named = [...command.join('\0').matchAll(/--env-file(?:-if-exists)?[=\0]([^\0]+)/g)].map((match) => match[1]!);
  for (const file of [...usual, ...named]) learnSecrets(valueOrNull(() => readVariables(resolve(cwd, file))) ?? {});
}

/** Reading a pipe, as password managers provide one, would take the variables from the program. */
function readVariables(path: string): NodeJS.ProcessEnv {
  const status = statSync(path);
  return status.isFile() && status.size <= maxFileBytes ? (parseEnv(readFileSync(path, 'utf8')) as NodeJS.ProcessEnv) : {};
}
