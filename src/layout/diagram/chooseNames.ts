// Counts the messages of each name, and chooses its color and whether it is shown.

import { fateCode, type MessageName, type NodeGraph } from '../../analysis/nodes/nodeGraph.ts';
import { grayHue } from '../hue.ts';
import type { DiagramName } from './diagram.ts';

/** Neighbors differ most. */
const hues = [0, 1, 3, 2, 4, 5];
/** Only for drawing: a wrong guess makes a line dashed. */
const replyParts =
  /^\d{3} for |^error$|(?:[a-z\d](?=[A-Z])|[-_.:] ?| |^)(?:[rR]eply|[rR]esponse|[rR]esult|[aA]ck|REPLY|RESPONSE|RESULT|ACK)$/;

/** Beside named messages, those without a name are parts of bodies, output or signs of life. O(messages). */
export function chooseNames({ messages, names }: NodeGraph, toggled: readonly string[]): readonly DiagramName[] {
  const [counts, lost] = [names.map(() => 0), names.map(() => 0)];
  for (let message = 0; message < messages.count; message++) {
    counts[messages.name[message]]++;
    if (messages.fate[message] === fateCode.lost) lost[messages.name[message]]++;
  }
  const totals = new Map<string, number>();
  for (const [at, name] of names.entries()) if (at > 0) totals.set(familyOf(name), (totals.get(familyOf(name)) ?? 0) + counts[at]);
  const ranked = [...totals].sort(([, a], [, b]) => b - a).map(([family]) => family);
  return names.map((name, at) => ({
    text: name.text,
    count: counts[at],
    lost: lost[at],
    rank: at > 0 ? ranked.indexOf(familyOf(name)) : ranked.length,
    hue: at > 0 ? hueOfRank(ranked.indexOf(familyOf(name))) : grayHue,
    isReply: name.isReply || replyParts.test(name.text),
    isHidden: (at === 0 && names.length > 1) !== toggled.includes(name.text),
  }));
}

/** The most frequent name has its hue for itself. */
function hueOfRank(rank: number): number {
  return hues[rank] ?? hues[1 + ((rank - 1) % (hues.length - 1))];
}

function familyOf({ text }: MessageName): string {
  return text.replace(replyParts, (part) => (/^[a-z\d][A-Z]/.test(part) ? part[0] : '')) || 'request';
}
