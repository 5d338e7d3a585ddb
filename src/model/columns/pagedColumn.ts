// A growable list of numbers that is never copied, for millions of rows: it needs no room to grow, and leaves no garbage.

const pageBits = 10;
const pageLength = 1 << pageBits;

type Page = Float64Array | Int32Array | Uint16Array | Int8Array;

export class PagedColumn {
  length = 0;
  readonly #pages: Page[] = [];
  readonly #Page: new (
    length: number,
  ) => Page;

  /** @param type - the typed array that holds the values */
  constructor(type: new (length: number) => Page) {
    this.#Page = type;
  }

  push(value: number): void {
    const at = this.length++ % pageLength;
    if (at === 0) this.#pages.push(new this.#Page(pageLength));
    this.#pages[this.#pages.length - 1]![at] = value;
  }

  set(index: number, value: number): void {
    this.#pages[index >> pageBits]![index % pageLength] = value;
  }

  at(index: number): number {
    return this.#pages[index >> pageBits]![index % pageLength]!;
  }
}
