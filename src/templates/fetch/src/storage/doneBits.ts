// Which lines of the input have a result: 16 bits for each line, which are 0 or a checksum of its request.
// One bit would be enough to resume, but a run with a changed input would then skip the wrong URLs.

import { crc32 } from 'node:zlib';
import type { Identity } from '../urls.ts';

const linesPerPage = 2000;

export type Pages = Map<number, Uint16Array>;

const checksumOf = ({ url, method, bodyHash }: Identity) =>
  (crc32((method ?? bodyHash) === undefined ? url : `${method} ${url} ${bodyHash}`) % 0xffff) + 1;

export class DoneBits {
  /** The pages that have been used. */
  readonly pages: Pages = new Map();
  readonly #load: (page: number) => Uint16Array | undefined;

  constructor(load: (page: number) => Uint16Array | undefined) {
    this.#load = load;
  }

  /** Throws if the line has a result for another URL. */
  has(entry: Identity): boolean {
    const { line } = entry;
    const checksum = this.#pageOf(line)[line % linesPerPage];
    if (checksum === 0) return false;
    if (checksum === checksumOf(entry)) return true;
    throw new Error(
      `Line ${line} of the input was another URL or request in an earlier run. Add new URLs at the end, or use another --out.`,
    );
  }

  /** Returns false if the line was already done. */
  add(entry: Identity): boolean {
    if (this.has(entry)) return false;
    this.#pageOf(entry.line)[entry.line % linesPerPage] = checksumOf(entry);
    return true;
  }

  delete({ line }: Identity): void {
    this.#pageOf(line)[line % linesPerPage] = 0;
  }

  #pageOf(line: number): Uint16Array {
    const page = Math.floor(line / linesPerPage);
    return this.pages.get(page) ?? this.pages.set(page, this.#load(page) ?? new Uint16Array(linesPerPage)).get(page)!;
  }
}
