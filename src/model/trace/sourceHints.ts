// What releases up to 0.12.0 have read from the source of a program after its run. Their traces still offer these fields.

export interface SourceHints {
  /** The fields and variables that the code changes after their first value, the most telling first. */
  readonly changed: readonly string[];
}

/** A trace can come from anywhere, so it may suggest no other path for `--include`. */
export function isPackageFolder(path: string): boolean {
  return /^node_modules\/(?:@[\w.-]+\/)?\w[\w.-]*$/.test(path);
}

/** Replaces `state.FIELD` at the end of the tracer's advice by a name from the source, if there is one. */
export function completeAdvice(note: string, hints: SourceHints | undefined): string {
  const name = hints?.changed.find((each) => each.includes('.') && note.endsWith(` ${each.split('.')[0]}.FIELD.`));
  return name === undefined ? note : `${note.slice(0, note.lastIndexOf(' '))} ${name}.`;
}
