// The kinds of work that take a thread's time. The position of a name is its code in files, so only append.

export const tracerWorks = [
  'start', // it patches Node.js, before the first line of the program
  'instrument', // it resolves, compiles and instruments a file
  'profile', // it takes the CPU samples from V8, and records them
] as const;

/** Whose code a sampled function is. `node` includes native functions, and `engine` is V8 itself, for example its garbage collector. */
export const codeOwners = ['user', 'package', 'node', 'engine', 'tracer'] as const;

/** The calls of one synchronous callback or stage of a stream that are measured. Further ones only count down its budget. */
export const maxMeasuredPerSecond = 1000;

export type TracerWork = (typeof tracerWorks)[number];
export type CodeOwner = (typeof codeOwners)[number];
