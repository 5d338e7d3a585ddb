// Tells the launcher the fingerprints of this thread's secrets. Each is written at once, because the program can be killed.

import { encodeFingerprint, fingerprintFileName, minSecretLength } from '../../../model/texts/fingerprints.ts';
import { guarded } from '../../base/guard.ts';
import { join } from '../../base/joinPath.ts';
import { workerThreads } from '../../base/nodeModules.ts';
import { appendLine } from '../../recording/appendLine.ts';
import type { SecretListener } from './secretValues.ts';

/** They take about 4 MB. */
const maxSecrets = 10_000;

export function createFingerprintWriter(folder: string): SecretListener {
  const path = join(folder, fingerprintFileName(process.pid, workerThreads.threadId));
  // Texts without a fingerprint, of which a parser has many, take no room from the others.
  const counts = { withSpellings: 0, numberOnly: 0 };
  return (number, spellings) => {
    if (++counts[spellings.length > 0 ? 'withSpellings' : 'numberOnly'] > maxSecrets) return;
    let line = `${number}`;
    for (let at = 0; at < spellings.length; at++)
      if (spellings[at]!.length >= minSecretLength) line += ` ${encodeFingerprint(spellings[at]!)}`;
    guarded('variables', appendLine, path, line);
  };
}
