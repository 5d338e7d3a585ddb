// The distinct names in a tile.

export class TileNames {
  readonly list: string[] = [];
  readonly #indexes = new Map<string, number>();

  /** Returns the name's position in {@link list}. Adds the name if it is new. */
  indexOf(name: string): number {
    let index = this.#indexes.get(name);
    if (index === undefined) {
      index = this.list.push(name) - 1;
      this.#indexes.set(name, index);
    }
    return index;
  }
}
