// The memory in which a thread sees one part of a segment file at a time.
//
// All parts share one ArrayBuffer, which is never detached. At the first detached buffer of a thread, V8 discards all optimized code
// that uses typed arrays, also that of the program and of Node.js, and checks each access from then on.

import type { Mapping } from './mapping.ts';

/** The first window and two of these cover one file of 2 MiB. Every byte of a window is zeroed and mapped, even if the file ends before it. */
export const maxWindowBytes: number = 17 << 16;

export class FileWindow {
  readonly #mapping: Mapping;
  #memory: ArrayBuffer | undefined;

  constructor(mapping: Mapping) {
    this.#mapping = mapping;
  }

  /**
   * Replaces the previous part. Only a single large record needs more than {@link maxWindowBytes}.
   * @throws Error if the file can't be mapped. The previous part then stays
   */
  map(descriptor: number, start: number, length: number): Uint8Array {
    const previous = this.#memory;
    const capacity = Math.max(length, maxWindowBytes);
    const memory = previous?.byteLength === capacity ? previous : this.#mapping.reserve(capacity);
    this.#mapping.map(memory, descriptor, start, length);
    if (memory !== previous) this.unmap();
    this.#memory = memory;
    return new Uint8Array(memory, 0, length);
  }

  unmap(): void {
    if (this.#memory !== undefined) this.#mapping.unmap(this.#memory);
  }
}
