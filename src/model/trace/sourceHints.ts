// What the launcher has read from the source of a program after its run: the names to offer for `--instances` and `--node-state`.

export interface SourceHints {
  /** The classes and functions that are likely to be nodes. */
  readonly instances: readonly string[];
  /** The folder of the package that has them; empty if they are the user's. */
  readonly include: string;
  /** If none is likely, the class that comes closest; otherwise empty. */
  readonly guess: string;
  /** The field that has their role; empty if none was found. */
  readonly role: string;
  /** The fields and variables that the code changes after their first value, the most telling first. */
  readonly changed: readonly string[];
}

/** The options of a run that would show the nodes within a thread. */
export interface SuggestedNodes {
  readonly instances: readonly string[];
  /** Empty if no role was found, or if the run has had states. */
  readonly state: readonly string[];
  /** The folders of the packages that need probes. */
  readonly include: readonly string[];
}

export interface SourceText {
  readonly path: string;
  readonly source: string;
}

/** A program that loads more files of its own gets no hints. */
export const maxHintFiles = 100;

/** A trace can come from anywhere, so it may suggest no other path for `--include`. */
export function isPackageFolder(path: string): boolean {
  return /^node_modules\/(?:@[\w.-]+\/)?\w[\w.-]*$/.test(path);
}

export function optionsOf({ instances, state, include }: SuggestedNodes): readonly string[] {
  return [
    '--instances',
    instances.join(),
    ...(state.length === 0 ? [] : ['--node-state', state.join()]),
    ...include.flatMap((path) => ['--include', path]),
  ];
}

/** Replaces `state.FIELD` at the end of the tracer's advice by a name from the source, if there is one. */
export function completeAdvice(note: string, hints: SourceHints | undefined): string {
  const name = hints?.changed.find((each) => each.includes('.') && note.endsWith(` ${each.split('.')[0]}.FIELD.`));
  return name === undefined ? note : `${note.slice(0, note.lastIndexOf(' '))} ${name}.`;
}
