// Where the answers of a database end in the bytes of one connection. Unlike chunks and lengths, answers are the same in each run.

import type { AnswerPosition } from '../../model/schedule/schedule.ts';

/** A decoder tells only that an answer has ended, so it gets single bytes. A longer chunk is too slow for that, and counts as a whole. */
const maxSplitBytes = 1 << 14;

export class AnswerEnds {
  /** False once the decoder has lost track. */
  isKnown = true;
  /** By the number of an answer: the number of bytes up to its end. */
  readonly #ends = [0];
  readonly #byte = Buffer.alloc(1);
  #arrivedBytes = 0;

  /** @param decode - calls {@link noteAnswers} */
  read(bytes: Uint8Array, decode: (bytes: Buffer) => void): void {
    if (!this.isKnown || bytes.length > maxSplitBytes) {
      this.#arrivedBytes += bytes.length;
      decode(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
      return;
    }
    for (const byte of bytes) {
      this.#arrivedBytes++;
      this.#byte[0] = byte;
      decode(this.#byte);
    }
  }

  /** `count`: of all answers so far; infinite if they can't be followed. */
  noteAnswers(count: number): void {
    if (Number.isFinite(count)) this.#ends[count] = this.#arrivedBytes;
    else this.isKnown = false;
  }

  /** How far the program has read, if it has yet to get `heldBytes`. */
  positionBefore(heldBytes: number): AnswerPosition | undefined {
    const offset = this.#arrivedBytes - heldBytes;
    const count = this.#ends.findLastIndex((end) => end <= offset);
    return this.isKnown && count >= 0 ? [count, offset - this.#ends[count]!] : undefined;
  }

  /** How many of the held bytes belong to the first `count` answers. Undefined until the last of them is complete. */
  lengthUpTo(count: number, heldBytes: number): number | undefined {
    const end = this.#ends[count];
    return end === undefined ? undefined : Math.max(0, end - (this.#arrivedBytes - heldBytes));
  }
}
