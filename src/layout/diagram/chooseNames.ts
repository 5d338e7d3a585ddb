// Counts the messages of each name, and chooses its color and whether it is shown.

import { type Aside, fateCode, type MessageName, type NodeGraph } from '../../analysis/nodes/nodeGraph.ts';
import { requestNameIn } from '../../model/wire/responses.ts';
import { t, translatable } from '../../text/translate.ts';
import { grayHue, huesOfNames } from '../hue.ts';
import type { DiagramName } from './diagram.ts';

/** Only for drawing: a wrong guess makes a line dashed. */
const replyParts =
  /^(?:\d{3}|[A-Z_]+) for |^error$|(?:[a-z\d](?=[A-Z])|[-_.:] ?| |^)(?:[rR]eply|[rR]esponse|[rR]esult|[aA]ck|REPLY|RESPONSE|RESULT|ACK)$/;
const httpRequest = /^[A-Z]+ \//;

const asideTexts: Readonly<Record<Aside, string>> = {
  handshake: translatable('handshake'),
  background: translatable('output and other bytes'),
  loader: translatable('messages of the loader'),
};

/** What is no step of an algorithm is hidden at first, unless there is nothing else. The messages of a loader and acknowledgements always are. O(messages). */
export function chooseNames({ messages, names, acknowledgements = [] }: NodeGraph, toggled: readonly string[]): readonly DiagramName[] {
  const [counts, lost] = [names.map(() => 0), names.map(() => 0)];
  for (let message = 0; message < messages.count; message++) {
    counts[messages.name[message]]++;
    if (messages.fate[message] === fateCode.lost) lost[messages.name[message]]++;
  }
  const isStep = (at: number): boolean => names[at].aside === undefined && !names[at].isForBroker;
  const isNamed = (at: number): boolean => at > 0 && isStep(at);
  const hasSteps = counts.some((count, at) => count > 0 && isStep(at));
  const isHiddenAtFirst = (at: number): boolean =>
    names[at].aside === 'loader' || acknowledgements.includes(at) || (hasSteps && !isStep(at));
  const texts = new Set(names.map(({ text }) => text));
  const totals = new Map<string, number>();
  for (const [at, name] of names.entries()) if (isNamed(at)) totals.set(familyOf(name), (totals.get(familyOf(name)) ?? 0) + counts[at]);
  const ranked = [...totals].sort(([, a], [, b]) => b - a).map(([family]) => family);
  const hues = huesOfNames(ranked);
  return names.map((name, at) => ({
    key: keyOf(name),
    text: name.aside === undefined ? name.text : t(asideTexts[name.aside]),
    label: name.aside === undefined ? labelOf(name, texts) : name.aside === 'handshake' ? t(asideTexts.handshake) : '',
    count: counts[at],
    lost: lost[at],
    rank: isNamed(at) ? ranked.indexOf(familyOf(name)) : ranked.length,
    hue: isNamed(at) ? hues.get(familyOf(name))! : grayHue,
    isReply: name.isReply || (!httpRequest.test(name.text) && replyParts.test(name.text)),
    isHidden: isHiddenAtFirst(at) !== toggled.includes(keyOf(name)),
    ...(acknowledgements.includes(at) && { isAcknowledgement: true }),
  }));
}

/** No name of a message has a line break. */
function keyOf({ text, aside }: MessageName): string {
  return aside === undefined ? text : `\n${aside}`;
}

/** `200` for `200 for GET /`, and `reply` for `requestVoteReply` beside `requestVote`. The arrow has the color of its request. */
function labelOf(name: MessageName, texts: ReadonlySet<string>): string {
  const { text } = name;
  const family = familyOf(name);
  if (family === text || !texts.has(family) || !text.includes(family)) return text;
  return text.endsWith(` for ${family}`)
    ? text.slice(0, -family.length - ' for '.length)
    : text
        .slice(family.length)
        .replace(/^[-_.: ]+/, '')
        .toLowerCase();
}

function familyOf({ text, isReply }: MessageName): string {
  if (isReply && /^\S+ for ./.test(text)) return requestNameIn(text);
  if (httpRequest.test(text)) return text;
  return text.replace(replyParts, (part) => (/^[a-z\d][A-Z]/.test(part) ? part[0] : '')) || 'request';
}
