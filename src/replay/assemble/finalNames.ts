// Decides the names that depend on all messages of a run: those after the sender, and those of HTTP bodies.

import { entryOf } from '../../model/entryOf.ts';
import { nameOrigins } from '../../model/kinds/nameOrigins.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { requestNameIn } from '../../model/wire/responses.ts';
import type { SendName } from '../matching/sendNames.ts';
import { nameSenders, type Path, type SenderName } from './senderNames.ts';
import type { TraceTexts } from './traceTexts.ts';

type Columns = Readonly<Record<'name' | 'route' | 'nameSource', Uint32Array>> & { readonly origin: Uint8Array };

/** `open`: by row, what the sender has recorded, for the messages with a path, a number or a route. O(open), plus the cost of `nameSenders`. */
export function decideNames(rows: Columns, open: ReadonlyMap<number, SendName>, texts: TraceTexts): void {
  if (open.size === 0) return;
  const { file, line } = texts.sourceTable();
  const paths = new Set(Array.from(open.values(), ({ path }) => path));
  const senders = nameSenders([...paths], (source) => ({ file: texts.strings[file[source]], line: line[source] }));
  const shared = findSharedRoutes(rows, open, texts);
  const codes = nameCodes(new Set(open.values()), senders);
  const commonWords = findCommonWords(rows, open);
  for (const [row, { text, origin, path }] of open) {
    const route = texts.strings[rows.route[row]];
    const sender = route !== '' ? undefined : text === '' ? senders.get(path) : chooseForCode(codes.get(text) ?? [], senders.get(path));
    const isByBody =
      route !== '' && text !== '' && (origin === 'protocol' || origin === 'handshake' || shared.has(requestNameIn(route) || route));
    if (sender === undefined && !isByBody) continue;
    rows.name[row] = texts.intern(sender?.text ?? text.slice(commonWords.get(rows.route[row])?.length));
    rows.origin[row] = codeOf(nameOrigins, sender === undefined ? origin : 'sender');
    rows.nameSource[row] = sender?.call.source ?? 0;
  }
}

/** Adds its answer to each successful response that is still named by its status: `200 YES for POST /prepare`. O(open). */
export function addAnswers({ name, route }: Columns, open: ReadonlyMap<number, SendName>, texts: TraceTexts): void {
  for (const [row, { text, origin }] of open) {
    const isAnswer = origin === 'content' && route[row] !== 0 && /^\S+$/.test(text);
    if (isAnswer) name[row] = texts.intern(texts.strings[name[row]].replace(/^2\d\d(?= for )/, (status) => `${status} ${text}`));
  }
}

/** By route: the word and space with which the names of all its bodies start, as `NODE VOTE` and `NODE HEARTBEAT` do; else empty. */
function findCommonWords({ route }: Columns, open: ReadonlyMap<number, SendName>): ReadonlyMap<number, string> {
  const common = new Map<number, string>();
  for (const [row, { text, origin }] of open) {
    if (text === '' || route[row] === 0) continue;
    const first = origin === 'content' && !isCode(text) ? text.slice(0, text.indexOf(' ') + 1) : '';
    common.set(route[row], (common.get(route[row]) ?? first) === first ? first : '');
  }
  return common;
}

/** Whether a name is made of a number, as `type 2` is. */
export function isCode(name: string): boolean {
  const last = name.charCodeAt(name.length - 1);
  return last >= 0x30 && last <= 0x39 && / \d+$/.test(name);
}

/** By a name such as `type 2`: the constants and functions that build only messages with this number, as `PING` in `{ type: PING }`. */
function nameCodes(names: ReadonlySet<SendName>, senders: ReadonlyMap<Path, SenderName>): ReadonlyMap<string, readonly SenderName[]> {
  const built = [...names].flatMap(({ text: code, path }) => {
    const call = senders.get(path)?.call;
    return code !== '' && call?.builder ? [{ code, text: call.builder, call }] : [];
  });
  // A program with constants for its numbers calls functions for other reasons, such as an address.
  const constants = built.filter(({ text }) => text === text.toUpperCase());
  const ofOneCode = [...Map.groupBy(constants.length > 0 ? constants : built, ({ text }) => text).values()].filter((same) =>
    same.every(({ code }) => code === same[0].code),
  );
  const byCode = Map.groupBy(
    ofOneCode.map(([first]) => first),
    ({ code }) => code,
  );
  // The only function of a program with one number may as well be its `encode`.
  return byCode.size > 1 || constants.length > 0 ? byCode : new Map();
}

function chooseForCode(builders: readonly SenderName[], own: SenderName | undefined): SenderName | undefined {
  const same = builders.find(({ text }) => text === own?.call.builder);
  return same ? { text: same.text, call: own!.call } : builders.length === 1 ? builders[0] : undefined;
}

/** The routes whose requests have several names in their bodies. Any other route says as much as its bodies. */
function findSharedRoutes({ route }: Columns, open: ReadonlyMap<number, SendName>, { strings }: TraceTexts): ReadonlySet<string> {
  const first = new Map<number, string>();
  const shared = new Set<string>();
  for (const [row, { text }] of open)
    if (text !== '' && route[row] !== 0 && entryOf(first, route[row], () => text) !== text) shared.add(strings[route[row]]);
  return shared;
}
