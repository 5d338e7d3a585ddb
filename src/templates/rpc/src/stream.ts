// Streams with back-pressure: the sender needs a credit for each item, and the receiver grants new ones as it consumes the items.

/** The number of items that can be on their way or wait for the receiver. */
export const maxBufferedItems = 16;

/** The credits of one stream at its sender. */
export class Credits {
  readonly #signal: AbortSignal;
  #available: number;
  #wake: () => void = () => {};

  constructor(available: number, signal: AbortSignal) {
    this.#available = available;
    this.#signal = signal;
    signal.addEventListener('abort', () => this.#wake(), { once: true });
  }

  add(count: number): void {
    this.#available += count;
    this.#wake();
  }

  /** Waits for the next item. Throws the reason if the signal aborts first. */
  unlessAborted<Item>(item: Promise<Item>): Promise<Item> {
    return new Promise((resolve, reject) => {
      this.#wake = () => {
        if (this.#signal.aborted) reject(this.#signal.reason);
      };
      this.#wake();
      item.then(resolve, reject);
    });
  }

  /** Waits for a credit and uses it. Throws the reason if the signal aborts. */
  async take(): Promise<void> {
    while (this.#available === 0 && !this.#signal.aborted) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    this.#signal.throwIfAborted();
    this.#available -= 1;
  }
}

export async function sendItems(items: AsyncIterable<unknown>, credits: Credits, send: (item: unknown) => void): Promise<void> {
  const iterator = items[Symbol.asyncIterator]();
  try {
    for (;;) {
      const next = await credits.unlessAborted(iterator.next());
      if (next.done) return;
      await credits.take();
      send(next.value);
    }
  } finally {
    // Not awaited, because a source that is waiting can only end when it continues.
    void iterator.return?.().catch(() => {});
  }
}

/** The items of one stream at its receiver. */
export class ItemQueue {
  readonly #grant: (credits: number) => void;
  readonly #items: unknown[] = [];
  #end: { readonly error?: Error } | undefined;
  #wake: () => void = () => {};

  constructor(grant: (credits: number) => void) {
    this.#grant = grant;
  }

  add(item: unknown): void {
    this.#items.push(item);
    this.#wake();
  }

  end(error?: Error): void {
    this.#end ??= error === undefined ? {} : { error };
    this.#wake();
  }

  async *read(): AsyncGenerator<unknown, void> {
    for (let consumed = 0; ;) {
      if (this.#items.length > 0) {
        yield this.#items.shift();
        consumed += 1;
        if (consumed < maxBufferedItems / 2) continue;
        this.#grant(consumed);
        consumed = 0;
      } else if (this.#end !== undefined) {
        if (this.#end.error !== undefined) throw this.#end.error;
        return;
      } else {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      }
    }
  }
}
