// Counts what a page has yet to do, so that a test can wait until it is idle: requests to its worker, frames, and timers without a delay.

interface PendingWork {
  /** Workers are tracked already. A page with another transport passes its messages to these two. */
  sent(message: unknown): void;
  received(message: unknown): void;
  /** Resolves after the next frame, and does not count as work. */
  nextFrame(): Promise<void>;
  /** Resolves when a whole frame has passed without work. */
  whenIdle(): Promise<void>;
}

/** On the document, because a test checks that the global scope is unchanged. */
export type TrackedDocument = Document & { readonly pendingWork: PendingWork };

/** Runs in the page before its own scripts. */
export function trackPendingWork(): void {
  const { requestAnimationFrame, setTimeout }: Window = window;
  const pending = new Set<unknown>();
  let begun = 0;
  const begin = (key: unknown = {}): (() => void) => {
    begun++;
    pending.add(key);
    return () => void pending.delete(key);
  };
  const pendingWork: PendingWork = {
    sent: (message) => void begin((message as { id: number }).id),
    received: (message) => void pending.delete((message as { id?: number } | null)?.id),
    nextFrame: () => new Promise((done) => requestAnimationFrame(() => setTimeout(done))),
    async whenIdle() {
      for (;;) {
        // A timer takes less CPU time than a frame.
        while (pending.size > 0) await new Promise((later) => setTimeout(later, 10));
        const begunBefore = begun;
        // Scroll events and resize observers come with a frame.
        await pendingWork.nextFrame();
        if (begun === begunBefore) return;
      }
    },
  };
  Object.assign(document, { pendingWork });
  // Each end has a callback of its own, which also runs if the page cancels its callback.
  Object.assign(window, {
    requestAnimationFrame(paint: FrameRequestCallback): number {
      requestAnimationFrame(begin());
      return requestAnimationFrame(paint);
    },
    setTimeout(work: TimerHandler, delayMs = 0, ...rest: unknown[]): number {
      if (delayMs === 0) setTimeout(begin());
      return setTimeout(work, delayMs, ...rest);
    },
    Worker: class extends Worker {
      constructor(address: string) {
        super(address);
        this.addEventListener('message', ({ data }) => pendingWork.received(data));
      }
      override postMessage(message: unknown, transfer: unknown): void {
        pendingWork.sent(message);
        super.postMessage(message, transfer as Transferable[]);
      }
    },
  });
}
