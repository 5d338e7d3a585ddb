// Reads the option `--invariants`.

import { UsageError } from '../../host/options/usageError.ts';
import { loadInvariants } from '../../host/traces/loadInvariants.ts';
import type { Invariant } from '../../model/trace/nodes.ts';
import { printable } from '../terminal/printable.ts';

/** @throws UsageError if the file can't be loaded */
export function invariantsOption(file: string | undefined): readonly Invariant[] {
  if (file === undefined) return [];
  try {
    return loadInvariants(file);
  } catch (error) {
    throw new UsageError(printable((error as Error).message));
  }
}

/** The file, or a module of the program that it imports, may leave a timer or a server. Exits after the synchronous work that follows. */
export function exitAfterOutput(): void {
  setImmediate(() => process.stdout.write('', () => process.stderr.write('', () => process.exit())));
}
