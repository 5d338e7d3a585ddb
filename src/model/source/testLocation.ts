// A test or a suite in a source file, as the transformer's bundle finds it for the editor.

export interface TestLocation {
  /** Of the call that defines it. Starts at 1. */
  readonly line: number;
  readonly isSuite: boolean;
  /** Of the enclosing suites and of itself. Each title is a list of fixed texts, with a value between them that is known only at runtime. */
  readonly titles: readonly (readonly string[])[];
}

/**
 * Finds the innermost test or suite that includes a line; null if there is none.
 * @throws SyntaxError if the source does not parse
 */
export type FindTest = (source: string, fileName: string, line: number) => TestLocation | null;
