// The selection as text, for screen readers and the clipboard.

import { shortLocation } from '../../../src/model/trace/sourceLocation.ts';
import type { CauseStep, Causes, PairOrder } from '../../../src/protocol/causes.ts';
import type { Detail } from '../../../src/protocol/timelineSource.ts';
import { t } from '../../../src/text/translate.ts';

/** For a message, the sender. */
export function ownThread({ order }: Causes): string {
  return order.find(({ isOwn }) => isOwn)?.thread ?? '';
}

/** Short, because it is read after each key. */
export function screenReaderText({ title, kind, facts, source }: Detail, causes: Causes | null, pair: PairOrder | null): string {
  if (pair !== null) return `B: ${title}. ${pair.verdict}. ${pair.explanation}`;
  const mainFacts = facts.slice(0, causes === null ? 3 : 1).map(({ name, value }) => `${name} ${value.map(({ text }) => text).join('')}`);
  const parts = [title, kind, ...mainFacts];
  if (causes === null) return joinSentences(parts);
  const { steps, end } = causes.cause;
  const place = [ownThread(causes), source === null ? '' : shortLocation(source)].filter((name) => !parts.join().includes(name));
  return joinSentences([...parts, ...place, steps.length === 0 ? end : `${t('cause')}: ${steps[0].text}`]);
}

function joinSentences(parts: readonly string[]): string {
  return parts.map((part, at) => (at + 1 < parts.length ? part.replace(/\.$/, '') : part)).join('. ');
}

export function clipboardText({ plain }: Detail, causes: Causes | null, pair: PairOrder | null): string {
  if (pair !== null) {
    const [first, second] = pair.items.map(({ name, step }) => `${name}: ${stepText(step)}`);
    return [pair.verdict, pair.explanation, first, ...(pair.steps ?? []).map(stepText), second].join('\n');
  }
  return causes === null
    ? plain
    : [plain, '', causes.title, ...[causes.own, ...causes.cause.steps].map(stepText), causes.cause.end].join('\n');
}

function stepText({ text, time, source }: CauseStep): string {
  return [text, time, ...(source === null ? [] : [shortLocation(source)])].join(' · ');
}
