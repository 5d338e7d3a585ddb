// Runs programs under the scheduler without the command line.

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Consent } from '../../src/host/explore/consent.ts';
import { ScheduledCommand } from '../../src/host/explore/scheduledCommand.ts';

const root = join(import.meta.dirname, '../..');
const conformanceFolder = join(root, 'test/programs/conformance');

export const conformancePrograms: readonly string[] = readdirSync(conformanceFolder).filter((name) => name.endsWith('.mjs'));

/** Passes the program to `use`, and cleans up afterwards. `a.mjs + b.mjs` runs both in one process. */
export function withConformanceProgram<Result>(
  name: string,
  node: string,
  use: (command: ScheduledCommand) => Promise<Result>,
): Promise<Result> {
  const args = name.includes(' + ') ? ['../together.cjs', ...name.split(' + ')] : [name];
  return withScheduledCommand({ command: [node, ...args], cwd: conformanceFolder }, use);
}

export async function withScheduledCommand<Result>(
  request: { readonly command: readonly string[]; readonly cwd: string; readonly scheduler?: string; readonly isInPlace?: boolean },
  use: (command: ScheduledCommand) => Promise<Result>,
): Promise<Result> {
  const command = new ScheduledCommand({
    kind: 'command',
    environment: process.env,
    preload: join(root, 'dist/preload.cjs'),
    scheduler: join(root, 'dist/scheduler.cjs'),
    isInPlace: true,
    consent: new Consent({ ask: async () => true }),
    signal: new AbortController().signal,
    ...request,
  });
  command.limitMs = 120_000;
  try {
    return await use(command);
  } finally {
    await command.dispose();
  }
}
