// Exports a trace with the command line in this process.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCliHere } from './runCliHere.ts';
import { makeFolder } from './runs.ts';

export async function exportText(trace: string, format: string): Promise<string> {
  const cwd = makeFolder();
  await runCliHere(cwd, 'export', trace, '--format', format, '-o', 'export');
  return readFileSync(join(cwd, 'export'), 'utf8');
}
