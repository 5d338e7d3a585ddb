// Schedules the periodic checks of a run, and postpones them while its processes are idle, because nothing can have changed then.

/** Checks run at least this often, for what happens outside of the sampled processes. */
export const maxIdleMs = 5000;

interface CheckOptions {
  readonly canWait?: boolean;
  /** Whether the check keeps this process running. */
  readonly keepsAlive?: boolean;
}

/** Without any {@link report}, checks are never postponed. */
export class Pace {
  #isIdle = false;
  #activeReports = 0;
  readonly #postponed = new Set<() => void>();

  /** @param isActive - whether any thread of the run has used a CPU since the last report */
  report(isActive: boolean): void {
    this.#isIdle = !isActive;
    if (!isActive) return;
    this.#activeReports++;
    for (const resume of [...this.#postponed]) resume();
  }

  /**
   * Calls `check` after `delayMs`. If it can wait, then not before there was activity, or {@link maxIdleMs} have passed.
   * @returns a function that cancels the call
   */
  after(delayMs: number, check: () => void, { canWait = true, keepsAlive = false }: CheckOptions = {}): () => void {
    const activeReports = this.#activeReports;
    let timer: NodeJS.Timeout;
    const wait = (timeMs: number, next: () => void): void => {
      timer = setTimeout(next, timeMs);
      if (!keepsAlive) timer.unref();
    };
    const cancel = (): void => {
      clearTimeout(timer);
      this.#postponed.delete(resume);
    };
    const resume = (): void => {
      cancel();
      check();
    };
    wait(delayMs, () => {
      if (!canWait || !this.#isIdle || this.#activeReports !== activeReports) return check();
      this.#postponed.add(resume);
      wait(Math.max(0, maxIdleMs - delayMs), resume);
    });
    return cancel;
  }
}
