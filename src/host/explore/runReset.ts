// Runs the command of `--reset`, with which the user restores the data of outside servers before a run.

import { slotVariable } from '../../model/schedule/contract.ts';
import { maskSecrets } from '../../model/texts/secrets.ts';
import { HostError } from '../errors.ts';
import { runLimited } from './runLimited.ts';
import type { CommandRequest } from './slots.ts';

const limitMinutes = 5;
const keptCharacters = 10_000;
const shownCharacters = 500;

/**
 * It runs in the folder of the run, so a command that deletes a file of the project deletes only the copy.
 * @throws HostError RESET_FAILED; the reason of the signal
 */
export async function runReset(shellLine: string, { cwd, environment, signal }: CommandRequest): Promise<void> {
  // A server that it restarts must not be ended with the processes of the run.
  const { [slotVariable]: _slot, ...variables } = environment;
  let output = '';
  const onOutput = (text: string): void => {
    output = (output + text).slice(-keptCharacters);
  };
  const ended = await runLimited({ line: [shellLine, [], variables], shell: true, cwd, limitMs: limitMinutes * 60_000, signal, onOutput });
  if (ended === 0) return;
  const problem = ended === 'timeLimit' ? `it did not end within ${limitMinutes} minutes` : `it ended with ${ended}`;
  const said = maskSecrets(output).trim().slice(-shownCharacters);
  throw new HostError('RESET_FAILED', `expected the reset command to exit with 0, but ${problem}${said === '' ? '' : `: ${said}`}`);
}
