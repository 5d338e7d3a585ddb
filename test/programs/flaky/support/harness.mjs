// Lets the flaky tests run under both test runners, and lets the environment decide their luck.
export const { test } = await import(process.env.VITEST ? 'vitest' : 'node:test');
export const latencyMs = process.env.UNLUCKY ? 600 : 1;
export const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
