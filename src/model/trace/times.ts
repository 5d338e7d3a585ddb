// A column of exact times that needs a quarter to half of the memory of a Float64Array.
//
//   block of 32 rows:   base (Float64)   offset offset offset …  (16 or 32 bits each, nanoseconds from the base)

import { freeColumn } from '../columns/freeColumn.ts';
import type { Nanoseconds } from '../units.ts';

const blockBits = 5;
const blockRows = 1 << blockBits;

/** `unknown`: the offset that encodes NaN. Valid offsets are smaller. */
const narrow = { Offsets: Uint16Array, unknown: 0xffff } as const;
const wide = { Offsets: Uint32Array, unknown: 0xffff_ffff } as const;
type Width = typeof narrow | typeof wide;

/** Read-only column of times. NaN means that a time is unknown. */
export class Times<Row extends number = number> {
  readonly length: number;
  /**
   * By block. NaN if the block can't be packed, because its times are too far apart or are not integers. Its times are then in `#plain`,
   * and `#offset` contains the number of the block there.
   */
  readonly #base: Float64Array;
  readonly #offset: Uint16Array | Uint32Array;
  readonly #unknown: number;
  readonly #plain: Float64Array;

  private constructor(base: Float64Array, offset: Uint16Array | Uint32Array, plain: Float64Array) {
    this.length = offset.length === 0 ? plain.length : offset.length;
    this.#base = base;
    this.#offset = offset;
    this.#unknown = offset instanceof Uint16Array ? narrow.unknown : wide.unknown;
    this.#plain = plain;
  }

  /** Uses `values` without copying them. O(1). */
  static view(values: Float64Array): Times {
    return new Times(new Float64Array(0), new Uint32Array(0), values);
  }

  /** Packs the times block by block. Copies them unchanged if more than a third of the rows can't be packed. O(values). */
  static of(values: Float64Array): Times {
    const { base, range } = measureBlocks(values);
    const width = chooseWidth(range);
    const plainBlocks = countPlain(range, width);
    if (plainBlocks > base.length / 3) return Times.view(values.slice());
    const offset = new width.Offsets(values.length);
    const plain = new Float64Array(plainBlocks * blockRows);
    for (let block = 0, nextPlain = 0; block < base.length; block++) {
      const first = block * blockRows;
      const end = Math.min(first + blockRows, values.length);
      if (range[block]! >= width.unknown) {
        base[block] = Number.NaN;
        plain.set(values.subarray(first, end), nextPlain * blockRows);
        offset.fill(nextPlain++, first, end);
      } else {
        for (let row = first; row < end; row++) {
          const value = values[row]! - base[block]!;
          offset[row] = Number.isNaN(value) ? width.unknown : value;
        }
      }
    }
    return new Times(base, offset, plain);
  }

  /** See {@link of}. */
  packed(): Times {
    return this.#offset.length === 0 ? Times.of(this.#plain) : this;
  }

  /** Frees the memory of a {@link view}, which must not be used afterwards. */
  free(): void {
    freeColumn(this.#plain);
  }

  /** Short enough for V8 to inline it. A call would allocate its result. */
  at(row: Row): Nanoseconds {
    return this.#offset.length === 0 ? this.#plain[row]! : this.#unpack(row);
  }

  #unpack(row: Row): Nanoseconds {
    const base = this.#base[row >> blockBits]!;
    const offset = this.#offset[row]!;
    if (Number.isNaN(base)) return this.#plain[offset * blockRows + (row % blockRows)]!;
    return offset === this.#unknown ? Number.NaN : base + offset;
  }

  toArray(): Float64Array {
    const values = new Float64Array(this.length);
    for (let row = 0; row < this.length; row++) values[row] = this.at(row as Row);
    return values;
  }
}

/** The one that needs less memory. */
function chooseWidth(range: Float64Array): Width {
  const bytesOf = (width: Width): number =>
    range.length * width.Offsets.BYTES_PER_ELEMENT + countPlain(range, width) * Float64Array.BYTES_PER_ELEMENT;
  return countPlain(range, narrow) <= Math.min(narrow.unknown, range.length / 3) && bytesOf(narrow) < bytesOf(wide) ? narrow : wide;
}

function countPlain(range: Float64Array, { unknown }: Width): number {
  let count = 0;
  for (let block = 0; block < range.length; block++) if (range[block]! >= unknown) count++;
  return count;
}

/** By block: its earliest time, and the distance to its latest one, which is infinite if offsets would not be exact. */
function measureBlocks(values: Float64Array): Readonly<Record<'base' | 'range', Float64Array>> {
  const base = new Float64Array(Math.ceil(values.length / blockRows));
  const range = new Float64Array(base.length);
  for (let block = 0; block < base.length; block++) {
    let least = Infinity;
    let most = -Infinity;
    let areWhole = true;
    const end = Math.min((block + 1) * blockRows, values.length);
    for (let row = block * blockRows; row < end; row++) {
      const value = values[row]!;
      // All three conditions are false for NaN.
      if (value < least) least = value;
      if (value > most) most = value;
      if (Math.floor(value) < value) areWhole = false;
    }
    if (least > most) continue;
    base[block] = least;
    range[block] = areWhole && least >= Number.MIN_SAFE_INTEGER && most <= Number.MAX_SAFE_INTEGER ? most - least : Infinity;
  }
  return { base, range };
}
