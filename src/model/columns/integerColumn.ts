// A growable list of 32-bit integers. It needs half the memory of an array, and the garbage collector does not visit its items.

/** The largest typed array that V8 allocates without a buffer. */
const firstCapacity = 16;
const pageBits = 16;
const pageLength = 1 << pageBits;
const empty = new Int32Array(0);

/** A long list adds pages of one size. Copies of growing size would leave holes that the allocator can't use again. */
export class IntegerColumn {
  /** Doubles until it is a whole page. */
  #first: Int32Array<ArrayBuffer>;
  #further: Int32Array<ArrayBuffer>[] | null = null;
  #length: number;

  /** Starts with `length` zeros. */
  constructor(length = 0) {
    this.#first = length === 0 ? empty : new Int32Array(Math.min(length, pageLength));
    for (let at = pageLength; at < length; at += pageLength) this.#addPage();
    this.#length = length;
  }

  get length(): number {
    return this.#length;
  }

  push(value: number): void {
    const index = this.#length++;
    if (index >= pageLength) {
      if (index % pageLength === 0) this.#addPage();
    } else if (index === this.#first.length) {
      const larger = new Int32Array(Math.min(pageLength, Math.max(firstCapacity, index * 2)));
      larger.set(this.#first);
      this.#first = larger;
    }
    this.set(index, value);
  }

  #addPage(): void {
    this.#further ??= [];
    this.#further.push(new Int32Array(pageLength));
  }

  at(index: number): number {
    return (index < pageLength ? this.#first[index] : this.#further?.[(index >> pageBits) - 1]?.[index & (pageLength - 1)])!;
  }

  set(index: number, value: number): void {
    if (index < pageLength) this.#first[index] = value;
    else this.#further![(index >> pageBits) - 1]![index & (pageLength - 1)] = value;
  }

  /** A copy of the values as unsigned numbers, optionally reordered by a list of indexes. */
  take(order?: Uint32Array): Uint32Array<ArrayBuffer> {
    const result = new Uint32Array(order?.length ?? this.#length);
    for (let i = 0; i < result.length; i++) result[i] = this.at(order === undefined ? i : order[i]!);
    return result;
  }

  /** Like {@link take}, but the list is empty afterwards. */
  drain(): Uint32Array<ArrayBuffer> {
    const values = this.take();
    this.clear();
    return values;
  }

  /** Empties the list, and frees the memory of a long one at once. */
  clear(): void {
    if (this.#further !== null) for (const page of this.#further) page.buffer.transfer(0);
    this.#first = empty;
    this.#further = null;
    this.#length = 0;
  }

  takeBytes(order?: Uint32Array): Uint8Array<ArrayBuffer> {
    return new Uint8Array(this.take(order));
  }
}
