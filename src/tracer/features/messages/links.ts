// Records the keys by which replay links a message to an untraced broker or proxy with the message that passes it on.

import type { createHmac } from 'node:crypto';
import type { LinkKind, LinkRole } from '../../../model/kinds/linkKinds.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { shared, type Tracer } from '../../sources/feature.ts';

// Captured at startup, because the program may replace it.
const { getBuiltinModule } = process;

/** As many bits as a field of an observation has. */
const keyDigits = 13;

export class Links {
  readonly #recorder: Pick<Recorder, 'observe'>;
  readonly #secret: string | undefined;
  #createHmac: typeof createHmac | undefined;

  constructor(recorder: Pick<Recorder, 'observe'>, secret: string | undefined) {
    this.#recorder = recorder;
    this.#secret = secret;
  }

  /** A keyed hash of what both ends know, such as a queue and the id of a job. 0 if the run has no secret. About 3 µs. */
  keyOf(...parts: readonly (string | Uint8Array)[]): number {
    return this.#hash(parts, true);
  }

  /** As {@link keyOf}, for bytes that are the same however they are cut. */
  keyOfChunks(chunks: readonly (string | Uint8Array)[]): number {
    return this.#hash(chunks, false);
  }

  #hash(parts: readonly (string | Uint8Array)[], separatesParts: boolean): number {
    if (this.#secret === undefined) return 0;
    // Loaded at its first use, which takes some milliseconds.
    this.#createHmac ??= getBuiltinModule('node:crypto').createHmac;
    const hash = this.#createHmac('sha256', this.#secret);
    for (let at = 0; at < parts.length; at++) {
      if (separatesParts) hash.update(`${Buffer.byteLength(parts[at]!)}:`);
      hash.update(parts[at]!);
    }
    return Number.parseInt(hash.digest('hex').slice(0, keyDigits), 16);
  }

  /**
   * Records that a message of a stream puts or takes what has this key. Does not read the clock.
   * @param offset - of a byte of the message; of its last one, if it can take several writes or reads. A put may point back to any earlier
   * write. If one read can have several takes, record them in its callback.
   * @param name - of the linked message, at either end. Default: that of the write
   * @param values - the fields of `--message-fields` as JSON, or empty
   */
  record(link: LinkKind, role: LinkRole, endpoint: number, offset: number, key: number, name = '', values = ''): void {
    if (key !== 0 && endpoint !== 0 && offset >= 0)
      this.#recorder.observe('link', 0, { link, role, endpoint, offset, key, name, values }, true);
  }
}

export const linksOf: (tracer: Tracer) => Links = shared(({ recorder, contract }) => new Links(recorder, contract.linkSecret));
