// Observations as the texts of marks, so that a trace can be checked afterwards.

import type { Observation } from '../../src/observation.ts';

/** Returns the text of a mark on the timeline, such as "leader of term 4" or "applied 17 of term 4: 5d41402a". */
export function describeObservation(observation: Observation): string {
  const entry = 'index' in observation ? ` ${observation.index}` : '';
  const checksum = 'checksum' in observation ? `: ${observation.checksum}` : '';
  return `${observation.kind}${entry} of term ${observation.term}${checksum}`;
}

/** Returns null if the text is not from `describeObservation`. */
export function parseObservation(text: string): Observation | null {
  const match = /^(leader|follower|appended|applied|restored)(?: (\d+))? of term (\d+)(?:: (\S+))?$/.exec(text);
  if (match === null) return null;
  const [, kind, index, term, checksum] = match;
  return { kind, term: Number(term), ...(index && { index: Number(index) }), ...(checksum && { checksum }) } as Observation;
}
