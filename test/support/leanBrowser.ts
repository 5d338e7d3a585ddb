// Reduces the CPU time that Chromium takes in tests.

/** Few functions of a page run often enough in a test to repay the optimizing compilers, and memory is cheaper than collecting it. */
const engineFlags = [
  '--no-maglev',
  '--no-turbofan',
  '--no-flush-bytecode',
  '--single-threaded-gc',
  '--min-semi-space-size=32',
  '--initial-old-space-size=400',
];

export const leanArguments: readonly string[] = [
  // Each frame and each response would otherwise cross to another process.
  '--in-process-gpu',
  '--enable-features=NetworkServiceInProcess2',
  '--num-raster-threads=1',
  `--js-flags=${engineFlags.join(' ')}`,
];

/** For a page with only the timeline. Its loops over pixels and records do repay the faster of the optimizing compilers. */
export const timelineArguments: readonly string[] = leanArguments.map((argument) =>
  argument.replace('--no-maglev', '--invocation-count-for-maglev=4000'),
);
