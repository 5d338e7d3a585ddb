// Tells the launcher the fingerprints of this thread's secrets. Each is written at once, because the program can be killed.

import { encodeFingerprints, fingerprintFileName, lateMark } from '../../../model/texts/fingerprints.ts';
import { guarded } from '../../base/guard.ts';
import { join } from '../../base/joinPath.ts';
import { workerThreads } from '../../base/nodeModules.ts';
import { appendLine } from '../../recording/appendLine.ts';
import { shared, type Tracer } from '../../sources/feature.ts';

/** They take about 4 MB. */
const maxSecrets = 10_000;

export const fingerprintsOf: (tracer: Tracer) => FingerprintFile = shared(({ contract }) => new FingerprintFile(contract.folder));

class FingerprintFile {
  readonly #path: string;
  /** Texts without a fingerprint, of which a parser has many, take no room from the others. */
  readonly #counts = { withSpellings: 0, numberOnly: 0 };

  constructor(folder: string) {
    this.#path = join(folder, fingerprintFileName(process.pid, workerThreads.threadId));
  }

  /** For a value of `--variables`. */
  addValue(number: number, spellings: readonly string[]): void {
    this.#add(`${number}`, spellings);
  }

  /** For a secret of the environment. The thread masks it itself after this number of records. */
  addLate(records: number, spellings: readonly string[]): void {
    this.#add(`${lateMark}${records}`, spellings);
  }

  #add(head: string, spellings: readonly string[]): void {
    if (++this.#counts[spellings.length > 0 ? 'withSpellings' : 'numberOnly'] > maxSecrets) return;
    const fingerprints = encodeFingerprints(spellings);
    guarded('secrets', appendLine, this.#path, fingerprints === '' ? head : `${head} ${fingerprints}`);
  }
}
