// Reads whether the back-off of a job in BullMQ or Bull refuses a retry.

export interface BackOff {
  readonly type: string;
  readonly delay?: number;
  readonly options?: unknown;
}

const noRetry = -1;

/** `callStrategy` calls the program's own strategy, as the library does before a retry. */
export async function refusesBackOff(backOff: BackOff | undefined, callStrategy: (backOff: BackOff) => unknown): Promise<boolean> {
  if (!backOff) return false;
  if (backOff.type === 'fixed' || backOff.type === 'exponential') return backOff.delay === noRetry;
  try {
    return (await callStrategy(backOff)) === noRetry;
  } catch {
    // The library gets the error of the handler, and then meets this one itself.
    return true;
  }
}
