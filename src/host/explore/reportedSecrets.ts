// Lets the launcher mask the secrets that the threads of scheduled runs have found in their environments.

import { join } from 'node:path';
import { secretsFileName } from '../../model/schedule/contract.ts';
import { beforeMasking, maskAlso } from '../../model/texts/secrets.ts';
import { RunSecrets } from '../traces/runSecrets.ts';
import { readSharedLog } from './runLogs.ts';

const secrets = new RunSecrets();
/** Each run reports the same lines again. */
const knownLines = new Set<string>();
/** The logs of the runs that go on. */
const openFolders = new Set<string>();

/** From now on, this thread masks the secrets of the run with these logs. Call the returned function when that run has ended. */
export function followSecrets(folder: string): () => void {
  openFolders.add(folder);
  beforeMasking(() => {
    for (const open of openFolders) readSecrets(open);
  });
  return () => {
    openFolders.delete(folder);
    readSecrets(folder);
  };
}

function readSecrets(folder: string): void {
  for (const line of readSharedLog<string>(join(folder, secretsFileName))) {
    if (knownLines.has(line)) continue;
    knownLines.add(line);
    secrets.addSecret(line.split(' '));
    maskAlso((text, kind) => (kind === 'code' ? secrets.maskUnlessWord(text) : secrets.mask(text)));
  }
}
