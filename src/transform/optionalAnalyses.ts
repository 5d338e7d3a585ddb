// Lets an analysis that only some rules need fail without costing the file its other probes.

/** Returns the result of `analyze`, or undefined if it has failed before. `subject` says what it finds, such as `the locks`. */
export type RunOptional = <Result>(subject: string, analyze: () => Result) => Result | undefined;

/** By subject: the error, as text. */
type Failures = ReadonlyMap<string, string>;

/** The subject of a failure outside of the analyses. The walk inserts what they have planned, so any of them can be the cause. */
const allSubjects = 'everything but the async functions and their waits';

/**
 * Calls `attempt` again after each failure, and then leaves out the analysis that has failed. Each attempt must start from the source
 * text, so that nothing remains of a failed one.
 * @throws what `attempt` throws before it has run an analysis
 */
export function withOptionalAnalyses<Result>(attempt: (optional: RunOptional, failures: Failures) => Result): Result {
  const failures = new Map<string, string>();
  for (;;) {
    let suspect: string | undefined;
    const optional: RunOptional = (subject, analyze) => {
      if (failures.has(subject) || failures.has(allSubjects)) return undefined;
      suspect = subject;
      const result = analyze();
      suspect = allSubjects;
      return result;
    };
    try {
      return attempt(optional, failures);
    } catch (error) {
      if (suspect === undefined) throw error;
      failures.set(suspect, String(error));
    }
  }
}
