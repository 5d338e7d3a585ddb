// A set of the bytes of a buffer, with one bit for each, that can be listed as ranges with a stride.

/** `count` times `bytes` bytes, each `stride` after the start of the one before. */
export interface ByteRange {
  readonly offset: number;
  readonly bytes: number;
  stride: number;
  count: number;
}

const pageBytes = 4096;
// Captured at startup, because the program may replace them.
const [Words, { floor, min }, { keys }] = [Int32Array, Math, Object];

export class ByteSet {
  readonly #pages: Int32Array[] = [];
  readonly #usage: { pages: number };

  /** `usage` counts the pages of several sets. Each takes 512 bytes. */
  constructor(usage: { pages: number }) {
    this.#usage = usage;
  }

  /** The fast way for at most 8 bytes. @returns false if {@link add} is needed */
  tryAdd(offset: number, bytes: number): boolean {
    const page = this.#pages[offset >> 12];
    if (page === undefined || offset > 0x7fffffff || (offset & 31) + bytes > 32) return false;
    page[(offset >> 5) & 127]! |= ((1 << bytes) - 1) << (offset & 31);
    return true;
  }

  add(offset: number, bytes: number): void {
    for (let at = offset, bits = 0; at < offset + bytes; at += bits) {
      const page = floor(at / pageBytes);
      if (this.#pages[page] === undefined) this.#usage.pages++;
      this.#pages[page] ??= new Words(pageBytes / 32);
      bits = min(32 - (at & 31), offset + bytes - at);
      this.#pages[page][(at >> 5) & 127]! |= (-1 >>> (32 - bits)) << (at & 31);
    }
  }

  /** In ascending order. */
  visitRanges(visit: (range: ByteRange, isLast: boolean) => void): void {
    let range: ByteRange | undefined;
    this.#visitRuns((offset, bytes) => {
      if (range?.count === 1) range.stride = offset - range.offset;
      if (range?.bytes === bytes && offset === range.offset + range.count * range.stride) return void range.count++;
      if (range !== undefined) visit(range, false);
      range = { offset, bytes, stride: 0, count: 1 };
    });
    if (range !== undefined) visit(range, true);
  }

  #visitRuns(visit: (offset: number, bytes: number) => void): void {
    let start = 0;
    let end = 0;
    const extend = (offset: number, bytes: number): void => {
      if (offset !== end && end > start) visit(start, end - start);
      if (offset !== end) start = offset;
      end = offset + bytes;
    };
    const numbers = keys(this.#pages);
    for (let at = 0; at < numbers.length; at++) {
      const page = +numbers[at]!;
      for (let index = 0; index < pageBytes / 32; index++) {
        let word = this.#pages[page]![index]!;
        let offset = page * pageBytes + index * 32;
        if (word === -1) extend(offset, 32);
        else for (; word !== 0; word >>>= 1, offset++) if (word & 1) extend(offset, 1);
      }
    }
    extend(-1, 0);
  }
}
