// The section Meanwhile, as a part of the result of `check` and as text for a terminal.

import { meanwhileOf } from '../../analysis/meanwhile/meanwhile.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { translateText } from '../../text/translate.ts';
import { formatLocation, indent, indented, type TextStyle } from '../terminal/style.ts';

export interface ReportedMeanwhile {
  /** One sentence. */
  readonly failure: string;
  /** One to three, the nearest to the failure first. */
  readonly facts: readonly { readonly message: string; readonly place: SourceLocation | null }[];
}

export function reportMeanwhile(trace: Trace): readonly ReportedMeanwhile[] {
  return meanwhileOf(trace).map(({ failure, facts }) => ({
    failure: translateText(failure),
    facts: facts.map(({ message, location }) => ({ message: translateText(message), place: location })),
  }));
}

/** Without a title. Each failure is followed by its facts, and each fact by its line. */
export function meanwhileLines(sections: readonly ReportedMeanwhile[], style: TextStyle): readonly string[] {
  return sections.flatMap(({ failure, facts }) => [
    ...indented(failure, style),
    ...facts.flatMap(({ message, place }) => [
      ...indented(message, style, 2),
      ...(place === null ? [] : [style.colors.dim(`${indent.repeat(3)}at ${formatLocation(place, style)}`)]),
    ]),
  ]);
}

/** One cause often fails many tests or requests. Keeps the failures that have a fact at a line which no earlier one has. */
export function withNewLines(sections: readonly ReportedMeanwhile[]): readonly ReportedMeanwhile[] {
  const seen = new Set<string>();
  return sections.filter(({ facts }) => {
    const known = seen.size;
    for (const { place } of facts) seen.add(`${place?.file}:${place?.line}`);
    return seen.size > known;
  });
}
