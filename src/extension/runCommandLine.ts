// Runs the bundled command line for the extension.

import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { editorVariable } from '../model/texts/audience.ts';

/** Resolves to null on success, `cancelled` if it was killed, or else the error message. `onLine` gets stderr. */
export function runCommandLine(
  dist: string,
  args: readonly string[],
  signal: AbortSignal,
  onLine?: (line: string) => void,
): Promise<string | null> {
  return new Promise((done) => {
    // In the desktop version of VS Code, `process.execPath` is Electron, which needs this variable to run as Node.js.
    const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1', [editorVariable]: '1' };
    const child = execFile(process.execPath, [join(dist, 'cli.cjs'), ...args], { env, maxBuffer: Infinity }, (error, _stdout, stderr) => {
      if (error === null) done(null);
      else if (error.signal != null) done('cancelled');
      else done(stderr.trim() || error.message);
    });
    if (onLine !== undefined) createInterface(child.stderr!).on('line', onLine);
    signal.addEventListener('abort', () => child.kill());
  });
}
