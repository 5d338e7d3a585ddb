// The findings in published packages that a review has confirmed.

interface TrueFinding {
  readonly package: string;
  readonly rule: string;
  /** Relative to the package, with forward slashes. Null for a finding without a location. */
  readonly file: string | null;
  /** Why the finding is true. */
  readonly reason: string;
}

export const trueFindings: readonly TrueFinding[] = [
  { package: '@fastify/circuit-breaker', rule: 'keeps-process-open', file: 'index.js', reason: 'Its timer of 10 s stays referenced.' },
  { package: 'fastify', rule: 'slow-await', file: 'test/async-await.test.js', reason: 'The test calls sleep(200) twice, on purpose.' },
];
