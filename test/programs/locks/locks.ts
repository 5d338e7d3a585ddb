// A semaphore and a limiter for the programs in ../rules.

export class Semaphore {
  readonly #waiting: (() => void)[] = [];
  #free: number;

  constructor(permits = 1) {
    this.#free = permits;
  }

  async acquire(): Promise<void> {
    if (this.#free-- <= 0) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  release(): void {
    this.#free++;
    this.#waiting.shift()?.();
  }
}

export class Mutex extends Semaphore {}

export function createLimit(concurrency: number): <T>(job: () => Promise<T>) => Promise<T> {
  const slots = new Semaphore(concurrency);
  return async (job) => {
    await slots.acquire();
    try {
      return await job();
    } finally {
      slots.release();
    }
  };
}
