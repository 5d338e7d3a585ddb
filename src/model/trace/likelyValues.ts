// A flag or a number that the next run could show, and the options that record it.

export interface LikelyValue {
  readonly option: 'message-fields' | 'node-state';
  readonly name: string;
  /** Whether it is ticked at first, and is in the command that the report suggests. */
  readonly isLikely: boolean;
  /** Set for a state that is shown without an option. It must be named once any other state is. */
  readonly isBand?: true;
}

/** The arguments of `run`, as `--message-fields term --node-state role,term`. */
export function optionsFor(chosen: readonly LikelyValue[]): readonly string[] {
  return [...Map.groupBy(chosen, ({ option }) => option)]
    .filter(([, values]) => values.some(({ isBand }) => !isBand))
    .flatMap(([option, values]) => [`--${option}`, values.map(({ name }) => name).join()]);
}
