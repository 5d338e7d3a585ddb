// Says what the guard of `explore --duplicate` or `explore --retry` has refused, and which real servers the runs have used.

import type { RefusedConnection } from '../model/schedule/consent.ts';
import type { GuardedRuns } from '../model/schedule/guardedRuns.ts';
import { addressOf } from '../model/schedule/servers.ts';
import { t } from '../text/translate.ts';
import { describeServers, mayHaveWritten, withResetAdvice } from './outsideServers.ts';
import { doubtLines, type Line, type Paragraph } from './reportLines.ts';

export function refusalParagraphs({ refused, refusedPrograms }: GuardedRuns): readonly Paragraph[] {
  return [refusalLines(refused), refusedProgramLines(refusedPrograms)];
}

/** `notUndone`: says that the writes stay. */
export function realActionLines({ servers, hasReset, doubts }: GuardedRuns, notUndone: string): Paragraph {
  const advice = hasReset || !mayHaveWritten(servers) ? [] : [withResetAdvice(notUndone)];
  return [...describeServers(servers).map((text) => ({ text })), ...advice, ...doubtLines(doubts)];
}

function refusedProgramLines(names: readonly string[]): Paragraph {
  if (names.length === 0) return [];
  const text = t('These programs and addons were blocked, because the search can’t see which hosts they connect to.');
  const items = names.map((name): Line => ({ text: name, kind: 'item' }));
  return [{ text: `${text} To let one run each time, add --allow NAME:`, editorText: text, emphasis: 'bad' }, ...items];
}

function refusalLines(refused: readonly RefusedConnection[]): Paragraph {
  if (refused.length === 0) return [];
  const text = t('Connections to other machines were refused, so their requests may have ended early.');
  const nameOf = ({ host, port }: RefusedConnection): string => (port === null ? host : addressOf(host, port));
  return [
    { text: `${text} To let the program reach a host, add --allow HOST:`, editorText: text, emphasis: 'bad' },
    ...refused.map((each): Line => ({ text: nameOf(each), kind: 'item' })),
  ];
}
