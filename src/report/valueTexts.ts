// What the reports of the command line say about the values of `--variables`.

import type { PrivateData } from '../model/stored/withoutValues.ts';
import type { Trace } from '../model/trace/trace.ts';

export const holdsValuesText = 'This trace holds the values of variables.';

/** The editor offers to include the values when a notice of an export ends with one of these. */
export const leftOutTexts: Readonly<Record<PrivateData, string>> = {
  values: 'the values of variables were left out; to include them, add --variables',
  arguments: 'the arguments of calls were left out; to include them, add --variables',
};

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
