// The edit list that turns user code into instrumented code.
// The transformer creates it; the tracer caches it, applies it, and uses it to map positions back.

import type { Site } from '../facts/sites.ts';

/**
 * Replaces `remove` UTF-16 code units at offset `at` of the original source with `text`. Edits never add or remove line breaks.
 * `sites` contains indexes into {@link Instrumentation.sites}: each `\u0000` in `text` is a placeholder for the next site's id.
 */
export interface Edit {
  readonly at: number;
  readonly remove: number;
  readonly text: string;
  readonly sites?: readonly number[];
}

export interface Instrumentation {
  readonly sites: readonly Site[];
  /** Ordered by `at`. Edits at the same offset are in the order in which their texts are inserted. */
  readonly edits: readonly Edit[];
  /** The async functions that got no probes, and the subjects of the analyses that have failed. */
  readonly skipped?: readonly SkippedFunction[];
}

export interface SkippedFunction extends Pick<Site, 'name' | 'line' | 'column'> {
  /** Completes a sentence after "because". */
  readonly reason: string;
}

/** Returns the instrumented source. The site with index `i` gets the id `firstSite + i`. O(source). */
export function applyEdits(source: string, edits: readonly Edit[], firstSite: number): string {
  let code = '';
  let last = 0;
  for (let index = 0; index < edits.length; index++) {
    const edit = edits[index]!;
    code += source.slice(last, edit.at) + textOf(edit, firstSite);
    last = edit.at + edit.remove;
  }
  return code + source.slice(last);
}

/** Returns the text of an edit with site ids in place of its placeholders. */
export function textOf(edit: Edit, firstSite: number): string {
  if (edit.sites === undefined) return edit.text;
  const { text, sites } = edit;
  let filled = '';
  let done = 0;
  for (let index = 0; index < sites.length; index++) {
    const placeholder = text.indexOf('\u0000', done);
    if (placeholder < 0) break;
    filled += `${text.slice(done, placeholder)}${firstSite + sites[index]!}`;
    done = placeholder + 1;
  }
  return filled + text.slice(done);
}

export type SourceFormat = 'module' | 'commonjs' | 'unambiguous';

export interface TransformRequest {
  readonly source: string;
  /** Its extension selects the syntax: TypeScript, JSX. */
  readonly fileName: string;
  /** How Node.js runs the file; `unambiguous` if that depends on its syntax. */
  readonly format: SourceFormat;
  /** Node.js will strip the types of the result, so syntax that can't be stripped (such as enums) is rewritten. */
  readonly typescript: boolean;
  /** Whether a TypeScript import is removed if none of its names is used as a value. Otherwise only the names are. */
  readonly removesUnusedImports?: boolean | undefined;
  /** Whether to insert slower probes that don't change where a debugger stops. */
  readonly isDebugged?: boolean;
  /** See `ChosenFields.stateFields`. */
  readonly stateFields?: readonly string[] | undefined;
  /** Whether the states that the source spells get probes. */
  readonly findsStates?: boolean | undefined;
  /** See `ChosenFields.instances`. With any, every function gets probes. */
  readonly instances?: readonly string[] | undefined;
  /** Whether the file gets the probes of `--variables`. */
  readonly recordsVariables?: boolean | undefined;
  /** Whether each synchronous function gets a probe, because a file of `skipFiles` may call it. */
  readonly probesHandlers?: boolean | undefined;
  /** Whether the file is in an included package. */
  readonly isOfPackage?: boolean | undefined;
  /** The name of that package, only for showing progress. */
  readonly packageName?: string | undefined;
  /** Whether a simulation can hold the messages between the instances. */
  readonly holdsMessages?: boolean | undefined;
  /** With `recordsVariables`: each callee and each global gets a spot too, and each spot its consumer. */
  readonly tracksAccesses?: boolean | undefined;
  /** Whether the code at a position of a bundle comes from a library. Its functions and calls get no probes. Counts from 1. */
  readonly isLibraryAt?: ((line: number, column: number) => boolean) | undefined;
}
