// Translates a sentence that contains links. The sentence is translated as a whole, so that each language can order its parts.

import type { Phrase } from '../protocol/timelineSource.ts';
import { t } from '../text/translate.ts';

/** Replaces a placeholder. */
type Part = string | Phrase | readonly Phrase[];

/** Example: `translatePhrases('{0} sent {1}', task, message)`. */
export function translatePhrases(english: string, ...parts: readonly Part[]): Phrase[] {
  return t(english)
    .split(/(\{\d\})/)
    .flatMap((piece): readonly Phrase[] => {
      const placeholder = /^\{(\d)\}$/.exec(piece);
      if (placeholder === null) return piece === '' ? [] : [{ text: piece }];
      return phrasesOf(parts[Number(placeholder[1])] ?? piece);
    });
}

function phrasesOf(part: Part): readonly Phrase[] {
  if (typeof part === 'string') return [{ text: part }];
  return 'text' in part ? [part] : part;
}
