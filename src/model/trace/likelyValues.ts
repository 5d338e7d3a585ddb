// What a run suggests for the next one: flags and numbers to show, with the options that record them, and invariants to check.

export interface LikelyValue {
  readonly option: 'message-fields' | 'node-state';
  readonly name: string;
  /** Whether it is ticked at first, and is in the command that the report suggests. */
  readonly isLikely: boolean;
  /** Set for a state that is shown without an option. It must be named once any other state is. */
  readonly isBand?: true;
}

export interface LikelyInvariant {
  /** As `--expect` takes it. Its names come from a trace, so it may not be valid. */
  readonly text: string;
  /** Whether the run suggests it. That is true for at most one. */
  readonly isLikely: boolean;
}

/** The arguments of `run`, as `--message-fields term --node-state role,term`. */
export function optionsFor(chosen: readonly LikelyValue[]): readonly string[] {
  return [...Map.groupBy(chosen, ({ option }) => option)]
    .filter(([, values]) => values.some(({ isBand }) => !isBand))
    .flatMap(([option, values]) => [`--${option}`, values.map(({ name }) => name).join()]);
}
