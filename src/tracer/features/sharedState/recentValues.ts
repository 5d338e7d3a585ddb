// A dictionary of bounded size, which uses no methods that the program can replace.

const maxEntries = 4096;

/** Forgets everything when it is full. */
export class RecentValues<Value> {
  #values = createDictionary<Value>();
  #size = 0;

  get(key: string): Value | undefined {
    return this.#values[key];
  }

  set(key: string, value: Value): Value {
    if (this.#values[key] === undefined && ++this.#size > maxEntries) {
      this.#values = createDictionary();
      this.#size = 1;
    }
    this.#values[key] = value;
    return value;
  }
}

function createDictionary<Value>(): Record<string, Value | undefined> {
  return { __proto__: null as never };
}
