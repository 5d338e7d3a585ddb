// Describes where a file of a library gets probes. The tracer asks for these places, and the transformer finds them.

/** The patterns are sources of regular expressions, which must match a whole text. */
export interface LibraryPlace {
  /** The first argument of its probe. */
  readonly id: number;
  /** The name of a function. Without `call` and `yields`, the place is its start. Otherwise it is somewhere within, at any depth. */
  readonly inside?: string | undefined;
  /** The callee of a call or of `new`, without white space. */
  readonly call?: string | undefined;
  /** Whether only those calls count that are the operand of an `await`. */
  readonly isAwaited?: boolean | undefined;
  /** Whether the probe gets the callee, which must be a variable or a method of `this`, and makes the call itself. */
  readonly isRepeatable?: boolean | undefined;
  /** The operand of a `yield`, without white space. It counts as the one argument of a call, which ends when the generator resumes. */
  readonly yields?: string | undefined;
  /** Expressions in the scope of the place, with commas between them. */
  readonly values: string;
}

export interface LibraryEdits {
  readonly edits: readonly { readonly at: number; readonly remove: number; readonly text: string }[];
  /** The ids of the places that the file has. */
  readonly found: readonly number[];
}
