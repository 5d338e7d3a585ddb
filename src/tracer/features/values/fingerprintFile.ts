// Tells the launcher the fingerprints of this thread's secrets. Each is written at once, because the program can be killed.

import { constants } from 'node:fs';
import { join } from 'node:path';
import { encodeFingerprint, fingerprintFileName, minSecretLength } from '../../../model/texts/fingerprints.ts';
import { guarded } from '../../base/guard.ts';
import { workerThreads } from '../../base/nodeModules.ts';
import { closeSync, openSync, writeSync } from '../../base/originalFs.ts';
import type { SecretListener } from './secretValues.ts';

/** They take about 4 MB. */
const maxSecrets = 10_000;
const flags = constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NOFOLLOW;

export function createFingerprintWriter(folder: string): SecretListener {
  const path = join(folder, fingerprintFileName(process.pid, workerThreads.threadId));
  // Texts without a fingerprint, of which a parser has many, take no room from the others.
  const counts = { withSpellings: 0, numberOnly: 0 };
  return (number, spellings) => {
    if (++counts[spellings.length > 0 ? 'withSpellings' : 'numberOnly'] > maxSecrets) return;
    let line = `${number}`;
    for (let at = 0; at < spellings.length; at++)
      if (spellings[at]!.length >= minSecretLength) line += ` ${encodeFingerprint(spellings[at]!)}`;
    guarded('variables', append, path, `${line}\n`);
  };
}

function append(path: string, line: string): void {
  const descriptor = openSync(path, flags, 0o600);
  try {
    writeSync(descriptor, line);
  } finally {
    closeSync(descriptor);
  }
}
