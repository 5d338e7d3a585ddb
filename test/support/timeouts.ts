// The time limits of tests. They only end a test that hangs, so they are long enough for a slow machine that is busy with other work.

export const testTimeoutMs = 300_000;

/** For one condition within a test. */
export const waitTimeoutMs = 120_000;
