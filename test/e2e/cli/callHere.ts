// Calls a tool for coding agents in this process.

import { runCliHere } from '../support/runCliHere.ts';

/** Returns the answer. @throws Error with the text of a refusal */
export async function callHere(folder: string, name: string, input: object, ...options: readonly string[]): Promise<string> {
  const { stdout, stderr, code } = await runCliHere(folder, 'tool', ...options, name, JSON.stringify(input));
  if (code !== 0) throw new Error(stderr);
  return stdout.trimEnd();
}
