// What the reports of the command line say about the values of `--variables`.

import type { Trace } from '../model/trace/trace.ts';

export const holdsValuesText = 'This trace holds the values of variables.';

/** The editor offers to include the values when a notice of an export ends with this. */
export const valuesLeftOutText = 'were left out; to include them, add --variables';

/** Null without `--variables`. */
export function describeValues({ header, values }: Trace): string | null {
  if (!header.hasVariables) return null;
  return values === undefined
    ? 'No values were recorded: no code ran in the chosen files while recording. Check --variables-in, or add --include for a package.'
    : holdsValuesText;
}

/** For a report without findings: no rule knows which result is right. */
export function adviceForWrongResult(hasVariables: boolean): string {
  return hasVariables
    ? 'For a wrong result, ask: trace-concurrency why FILE:LINE'
    : 'For a wrong result, run with --variables and ask "trace-concurrency why".';
}
