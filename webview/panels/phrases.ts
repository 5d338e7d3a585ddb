// Converts phrases to DOM nodes: plain text, links to source locations and links to timeline items.

import type { SourceLocation } from '../../src/model/trace/sourceLocation.ts';
import type { Phrase, Selection } from '../../src/protocol/timelineSource.ts';
import { button, element } from '../dom/element.ts';

export interface LinkActions {
  select(selection: Selection): void;
  /** For a link within a sentence. Like `select`, but a request, a job or a test opens with all of its work, and thus its flow. */
  follow(selection: Selection): void;
  reveal(location: SourceLocation): void;
}

export function phraseNodes(phrases: readonly Phrase[], links: LinkActions): Node[] {
  return phrases.flatMap((phrase) => {
    const { source, select } = phrase;
    if (select !== undefined)
      return withOuterSpaces(phrase.text, (text) => button({ class: 'link', 'data-link': 'select' }, () => links.follow(select), text));
    if (source === undefined) return [element('span', {}, phrase.text)];
    return withOuterSpaces(phrase.text, (text) => sourceLink(source, links.reveal, text));
  });
}

export function sourceLink(location: SourceLocation, reveal: LinkActions['reveal'], text: string): HTMLElement {
  const title = `${location.file}:${location.line}:${location.column}`;
  return button({ class: 'link', 'data-link': 'source', title }, () => reveal(location), text);
}

/** Moves leading and trailing spaces out of the link, because a button would drop them. */
function withOuterSpaces(text: string, link: (text: string) => Node): Node[] {
  const inner = text.trim();
  const start = text.indexOf(inner);
  return [element('span', {}, text.slice(0, start)), link(inner), element('span', {}, text.slice(start + inner.length))];
}
