// Counts the messages of each name, and chooses its color and whether it is shown.

import { type Aside, fateCode, type MessageName, type NodeGraph } from '../../analysis/nodes/nodeGraph.ts';
import { requestNameIn } from '../../model/wire/responses.ts';
import { t, translatable } from '../../text/translate.ts';
import { grayHue, huesOfNames } from '../hue.ts';
import type { DiagramName } from './diagram.ts';

/** The `200 for ` of `200 for GET /`, or the `NOT_FOUND for ` of `NOT_FOUND for getUser`. */
const statusPrefix = /^(?:\d{3}|[A-Z_]+) for /;
/** What precedes a last word: the `e` of `voteReply`, a separator as in `vote_reply` or `vote: reply`, or nothing. */
const wordBoundary = /[a-z\d](?=[A-Z])|[-_.:] ?| |^/;
const replyWord = /[rR]eply|[rR]esponse|[rR]esult|[aA]ck|REPLY|RESPONSE|RESULT|ACK/;
/** The part of a name that marks a reply, such as the end of `voteAck` but not of `rollback`. A wrong guess only affects the drawing. */
const replyParts = new RegExp(`${statusPrefix.source}|^error$|(?:${wordBoundary.source})(?:${replyWord.source})$`);
const httpRequest = /^[A-Z]+ \//;

const asideTexts: Readonly<Record<Aside, string>> = {
  handshake: translatable('handshake'),
  background: translatable('output and other bytes'),
  loader: translatable('messages of the loader'),
  launcher: translatable('messages of the launcher'),
};

/**
 * Returns how each name is drawn. Messages that are not part of the protocol start hidden, unless there are no others. Loader messages and
 * acknowledgements always start hidden. `toggled` has the keys of the names that the user switched from that default. O(messages).
 */
export function chooseNames(
  { messages, names, acknowledgements = [], hiddenNames }: NodeGraph,
  toggled: readonly string[],
): readonly DiagramName[] {
  const [counts, lost] = [names.map(() => 0), names.map(() => 0)];
  for (let message = 0; message < messages.count; message++) {
    counts[messages.name[message]]++;
    if (messages.fate[message] === fateCode.lost) lost[messages.name[message]]++;
  }
  const isProtocol = (at: number): boolean => names[at].aside === undefined && !names[at].isForBroker && !hiddenNames?.has(names[at].text);
  const isNamed = (at: number): boolean => at > 0 && isProtocol(at);
  const hasProtocol = counts.some((count, at) => count > 0 && isProtocol(at));
  const isHiddenAtFirst = (at: number): boolean =>
    names[at].aside === 'loader' || acknowledgements.includes(at) || (hasProtocol && !isProtocol(at));
  const texts = new Set(names.map(({ text }) => text));
  const totals = new Map<string, number>();
  for (const [at, name] of names.entries()) if (isNamed(at)) totals.set(familyOf(name), (totals.get(familyOf(name)) ?? 0) + counts[at]);
  const ranked = [...totals].sort(([, a], [, b]) => b - a).map(([family]) => family);
  const hues = huesOfFamilies(ranked);
  return names.map((name, at) => ({
    key: keyOf(name),
    text: name.aside === undefined ? name.text : t(asideTexts[name.aside]),
    label: labelOf(name, texts),
    count: counts[at],
    lost: lost[at],
    rank: isNamed(at) ? ranked.indexOf(familyOf(name)) : ranked.length,
    hue: isNamed(at) ? hues.get(familyOf(name))! : grayHue,
    isReply: name.isReply || (!httpRequest.test(name.text) && replyParts.test(name.text)),
    isHidden: isHiddenAtFirst(at) !== toggled.includes(keyOf(name)),
    ...(acknowledgements.includes(at) && { isAcknowledgement: true }),
  }));
}

/** If there are more than hues, the most frequent ones differ from each other, and so do the next ones. */
function huesOfFamilies(ranked: readonly string[]): ReadonlyMap<string, number> {
  const groups = Map.groupBy(ranked, (_, rank) => Math.floor(rank / grayHue));
  return new Map([...groups.values()].flatMap((families) => [...huesOfNames(families)]));
}

/** Returns a unique key. The line break sets an aside apart, because no name of a message has one. */
function keyOf({ text, aside }: MessageName): string {
  return aside === undefined ? text : `\n${aside}`;
}

/** The text on an arrow. A reply has the color of its request, so `200 for GET /` becomes `200`, and `voteReply` becomes `reply`. */
function labelOf(name: MessageName, texts: ReadonlySet<string>): string {
  const { text, aside } = name;
  if (aside !== undefined) return aside === 'handshake' ? t(asideTexts.handshake) : '';
  const family = familyOf(name);
  const namesKnownRequest = family !== text && texts.has(family) && text.includes(family);
  if (!namesKnownRequest) return text;
  if (text.endsWith(` for ${family}`)) return text.slice(0, -` for ${family}`.length);
  const suffix = text.slice(family.length);
  return suffix.replace(/^[-_.: ]+/, '').toLowerCase();
}

/** The name that a request and its replies share, and that decides their color: `vote` for both `vote` and `voteReply`. */
function familyOf({ text, isReply }: MessageName): string {
  if (isReply && /^\S+ for ./.test(text)) return requestNameIn(text);
  if (httpRequest.test(text)) return text;
  // In camel case, the match starts with the last letter of the request, which must stay.
  return text.replace(replyParts, (part) => (/^[a-z\d][A-Z]/.test(part) ? part[0] : '')) || 'request';
}
