// Writes the two files through which terminals are recorded: a copy of `enter.cjs`, and its settings.

import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { writePrivateFile } from '../files/atomicFile.ts';
import { createFolders } from '../files/createFolders.ts';
import { type TerminalSettings, terminalSettingsName } from './autoRecording.ts';

/**
 * @param folder - must outlast the extension: open terminals keep the path of the script, and Node.js does not start without it
 * @returns the path of the script
 * @throws the Node.js system error
 */
export function enableTerminals(folder: string, dist: string, settings: TerminalSettings): string {
  const script = join(folder, 'enter.cjs');
  createFolders(folder, 0o700);
  writePrivateFile(script, [readFileSync(join(dist, 'enter.cjs'))]);
  writePrivateFile(join(folder, terminalSettingsName), [Buffer.from(JSON.stringify(settings))]);
  return realpathSync(script);
}

/** Applies to the next program in every terminal, also in those that are open. */
export function disableTerminals(folder: string): void {
  removeOwn(join(folder, terminalSettingsName));
}
