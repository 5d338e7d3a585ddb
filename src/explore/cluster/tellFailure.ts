// Tells the faults of a simulated run and its failure in a few sentences, each with its places in the source.

import { messageFaults } from '../../model/kinds/faultKinds.ts';
import { foreverMs } from '../../model/schedule/faults.ts';
import type { Place } from '../../model/schedule/lockstep.ts';
import type { StorySentence } from '../../model/schedule/report.ts';
import { cleanText } from '../../model/texts/cleanText.ts';
import { maskSecrets, maskText } from '../../model/texts/secrets.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { NodeState } from '../../model/trace/nodes.ts';
import { describeStuck } from '../run.ts';
import { savedNeverSettled } from '../savedErrors.ts';
import type { StateStep } from './changeCauses.ts';
import type { HeldUp } from './heldUp.ts';
import type { AppliedFault } from './injector.ts';
import type { ClusterFailure, NamedState } from './judge.ts';
import type { Overtaking } from './overtakings.ts';
import type { ClusterRun } from './simulation.ts';
import type { Message, Occurrence, SimulatedNode } from './stage.ts';

export type NameOf = (node: SimulatedNode) => string;

/** Adds the id to a name that several nodes have, as in `index (start0)`. */
export function distinctNames(nodes: readonly SimulatedNode[], nameOf: NameOf = ({ name }) => name): NameOf {
  const byName = Map.groupBy(nodes, nameOf);
  // The only instance of a thread can have the name of that thread.
  return (node) => (byName.get(nameOf(node))!.some(({ host }) => host !== node.host) ? `${nameOf(node)} (${node.id})` : nameOf(node));
}

const maxStates = 7;
const maxHeldUp = 3;
const maxLineLength = 200;

const duration = (ms: number): TextValue => ({ ns: Math.round(ms * 1e6) });

/** The faults, the messages that were held up or overtaken, and the changes of state that led to a violation, in the order of the diagram. */
export function tellFaults(
  run: Pick<ClusterRun, 'applied' | 'nodes' | 'heldUp' | 'overtakings' | 'failure'>,
  nameOf: NameOf,
): readonly StorySentence[] {
  const sentences = [
    ...tellApplied(run, nameOf),
    ...run.heldUp.flatMap((each) => tellHeldUp(each, nameOf)),
    ...run.overtakings.map((each) => tellOvertaking(each, nameOf)),
    ...(run.failure?.steps ?? []).slice(-maxStates).map((step) => tellStep(step, nameOf)),
  ];
  return sentences.sort((a, b) => (a.sentMs ?? a.atMs) - (b.sentMs ?? b.atMs));
}

/** The diagram draws the fault of a message where that was sent. */
function drawnMs({ fault, occurrence, atMs }: AppliedFault): number {
  return (messageFaults.includes(fault.kind) ? occurrence?.message?.sentMs : undefined) ?? atMs;
}

/** One sentence for each fault but the delay of a lost message. Those that begin with the same event name it once. */
function tellApplied({ applied, nodes }: Pick<ClusterRun, 'applied' | 'nodes'>, nameOf: NameOf): readonly StorySentence[] {
  const losses = applied.filter(({ fault }) => fault.kind === 'lose');
  const isLost = (late: AppliedFault): boolean =>
    losses.some((loss) => loss.occurrence?.message === late.occurrence?.message && late.nodes.every((node) => loss.nodes.includes(node)));
  const sorted = applied.filter((each) => each.fault.kind !== 'delay' || !isLost(each)).toSorted((a, b) => drawnMs(a) - drawnMs(b));
  return sorted.map((each, at) => {
    const { atMs, occurrence, loss } = each;
    const [effect, before] = [describeEffect(each, nodes, nameOf), sorted[at - 1]];
    const isSameMoment = before?.occurrence === occurrence && drawnMs(before) === drawnMs(each);
    const text = isSameMoment ? translatableText('At the same time, {0}.', effect) : describeFault(each, effect, nameOf);
    const own = isSameMoment ? null : (occurrence?.message ?? occurrence?.change ?? occurrence?.truncation)?.place;
    return { text, atMs, ...(drawnMs(each) < atMs && { sentMs: drawnMs(each) }), places: [own ?? [], loss?.place ?? []].flat() };
  });
}

function describeFault(applied: AppliedFault, effect: TranslatableText, nameOf: NameOf): TranslatableText {
  const { occurrence, fault, nodes } = applied;
  const faultMs = drawnMs(applied);
  if (occurrence === null) return translatableText('At {0}, {1}.', duration(faultMs), effect);
  const event = describeEvent(occurrence, messageFaults.includes(fault.kind) ? nodes : [], nameOf);
  const eventMs = (occurrence.isReceipt ? undefined : occurrence.message?.sentMs) ?? faultMs;
  if (eventMs === faultMs) return translatableText('At {0}, {1}, and {2}.', duration(faultMs), event, effect);
  const first = translatableText('At {0}, {1}.', duration(eventMs), event);
  return translatableText('{0} {1}', first, translatableText('At {0}, {1}.', duration(faultMs), effect));
}

function tellHeldUp({ delayed, to, messages }: HeldUp, nameOf: NameOf): readonly StorySentence[] {
  const effect = translatableText('it has to wait behind {0}', nameOfMessage(delayed));
  const count = messages.length - maxHeldUp;
  return messages.slice(0, maxHeldUp).map((message, at) => {
    const { from: sender, place, sentMs: atMs = message.atMs } = message;
    const event = describeEvent({ events: [], sender, receiver: to, message }, [to], nameOf);
    const told = translatableText('At {0}, {1}, and {2}.', duration(atMs), event, effect);
    const text = count > 0 && at === maxHeldUp - 1 ? translatableText('{0} Further messages that wait there: {1}.', told, { count }) : told;
    return { text, atMs, places: place === null ? [] : [place] };
  });
}

function tellOvertaking({ message, overtaken, to, atMs }: Overtaking, nameOf: NameOf): StorySentence {
  const event = describeEvent({ events: [], sender: message.from, receiver: to, message, isReceipt: true }, [], nameOf);
  const effect = translatableText('it overtakes the earlier datagram {0}', at(nameOfMessage(overtaken), overtaken.place));
  const text = translatableText('At {0}, {1}, and {2}.', duration(atMs), event, effect);
  return { text, atMs, sentMs: message.atMs, places: [overtaken.place ?? [], message.place ?? []].flat() };
}

export function tellFailure({ failure, outputs, applied }: ClusterRun, nameOf: NameOf): StorySentence {
  const { atMs, place, node, kind, detail, test, neverSettled } = failure!;
  const name = node === null ? '' : nameOf(node);
  const sentence = (text: TranslatableText): StorySentence => ({ text, atMs, places: place === null ? [] : [place] });
  const time = duration(atMs);
  const areFaultsOver = applied.length > 0 && applied.every((each) => each.atMs + each.fault.ms <= atMs);
  if (kind === 'invariant') return sentence(describeViolation(failure!, areFaultsOver, nameOf));
  if (kind === 'error')
    return sentence(translatableText('At {0}, {1} ends with an uncaught error: {2}', time, at(name, place), clean(detail)));
  if (test !== undefined)
    return sentence(translatableText('At {0}, the test {1} has failed: {2}', time, at(`"${clean(test.name)}"`, place), clean(test.error)));
  if (kind === 'exit') {
    const line = clean(outputs.get(node!)?.trim().split('\n').at(-1) ?? '');
    const ends = translatableText(
      'At {0}, {1} ends with {2}.',
      time,
      name,
      /^\d/.test(detail) ? translatableText('exit code {0}', detail) : detail,
    );
    return sentence(line === '' ? ends : translatableText('{0} Its last output: {1}', ends, line));
  }
  if (neverSettled !== undefined) return sentence(translatableText('At {0}, the program ends. {1}', time, describeStuck(neverSettled)));
  if (detail === 'blocked') return sentence(translatableText('At {0}, {1} computes or blocks for longer than the time limit.', time, name));
  const who = name === '' ? translatableText('the cluster') : name;
  return sentence(
    !areFaultsOver
      ? translatableText('At {0}, {1} has not finished, although it does in other runs.', time, who)
      : translatableText('At {0}, the faults are over, but {1} does not finish.', time, who),
  );
}

/** One line in English, such as "electionSafety is violated". */
export function headlineOf({ kind, detail, neverSettled }: ClusterFailure): string {
  if (neverSettled !== undefined) return savedNeverSettled;
  if (kind === 'invariant') return `The invariant "${clean(detail)}" is violated`;
  if (kind === 'error') return `Uncaught ${clean(detail)}`;
  return kind === 'exit' ? `${/^\d/.test(detail) ? 'Exit code' : 'Killed by'} ${detail}` : 'It does not finish';
}

function tellStep({ node, atMs, before, after, place, cause }: StateStep, nameOf: NameOf): StorySentence {
  const changed = Object.entries(after).filter(([field, value]) => value !== before?.[field]);
  const change = at(describeFields(Object.fromEntries(changed)), place);
  const places = [cause?.receipt.message?.place ?? [], place ?? []].flat();
  if (cause === undefined) {
    const event = translatableText('{0} changes to {1}', nameOf(node), change);
    return { text: translatableText('At {0}, {1}.', duration(atMs), event), atMs, places };
  }
  const { receipt, senderStep } = cause;
  const told = translatableText('At {0}, {1}, and changes to {2}.', duration(atMs), describeEvent(receipt, [], nameOf), change);
  if (senderStep === undefined) return { text: told, atMs, places };
  const text = translatableText('{0} When {1} sent it, it had {2}.', told, nameOf(receipt.sender), describeFields(senderStep.after));
  return { text, atMs, places };
}

function describeFields(fields: NodeState): string {
  return cleanText(
    Object.entries(fields)
      .map(([field, value]) => `${field} = ${value}`)
      .join(', '),
  );
}

function describeViolation(
  { atMs, detail, node, place, states = [], isFinal }: ClusterFailure,
  areFaultsOver: boolean,
  nameOf: NameOf,
): TranslatableText {
  const describe = ({ owner, name, fields, names }: NamedState): string =>
    `${name === '' || name === owner.name ? nameOf(owner) : name}: ${describeFields({ ...fields, ...names })}`;
  const listed = cleanText([...states.slice(0, maxStates).map(describe), ...(states.length > maxStates ? ['…'] : [])].join('; ')) || '–';
  if (isFinal && !areFaultsOver) return translatableText('At {0}, "{1}" still does not hold ({2}).', duration(atMs), detail, listed);
  if (isFinal) return translatableText('At {0}, the faults are over, but "{1}" does not hold ({2}).', duration(atMs), detail, listed);
  return translatableText('At {0}, a change at {1} violates "{2}" ({3}).', duration(atMs), at(nameOf(node!), place), detail, listed);
}

/** `hit`: the receivers that a fault of the message has hit. */
function describeEvent(
  { sender, receiver, message, change, truncation, isReceipt }: Occurrence,
  hit: readonly SimulatedNode[],
  nameOf: NameOf,
): TranslatableText {
  if (truncation !== undefined)
    return translatableText('{0} truncates {1}', nameOf(sender), at(cleanText(truncation.path.split('/').at(-1)!), truncation.place));
  if (message === undefined) return translatableText('{0} changes to {1}', nameOf(sender), at(cleanText(change!.text), change!.place));
  const what = at(nameOfMessage(message), message.place);
  if (isReceipt) return translatableText('{0} has received {1} from {2}', nameOf(receiver), what, nameOf(sender));
  const receivers = hit.length > 0 ? hit : message.copies.map(({ to }) => to);
  if (receivers.length === 0) return translatableText('{0} sends {1}', nameOf(sender), what);
  return translatableText('{0} sends {1} to {2}', nameOf(sender), what, receivers.map(nameOf).join(', '));
}

function nameOfMessage({ name, place }: Message): TextValue {
  // A message without a name is named after a line of the running script, which may be compiled.
  const isNameless = /^(?:data|.*\.[cm]?[jt]sx?:\d+)$/.test(name) && place !== null;
  return isNameless ? translatableText('a message') : cleanText(name);
}

function describeEffect({ fault, nodes: hit, loss }: AppliedFault, all: readonly SimulatedNode[], nameOf: NameOf): TranslatableText {
  const { kind, ms, peers, isOneWay } = fault;
  const who = hit.map(nameOf).join(', ');
  const lasting = (text: TranslatableText): TranslatableText =>
    ms < foreverMs ? translatableText('{0} for {1}', text, duration(ms)) : text;
  const losing = (text: TranslatableText): TranslatableText => {
    if (loss === undefined) return text;
    if (loss.path === null) return translatableText('{0}, before it has saved {1}', text, at(translatableText('its data'), loss.place));
    return translatableText('{0}, before it has synced {1}', text, at(loss.path.split('/').at(-1)!, loss.place));
  };
  switch (kind) {
    case 'delay':
      return ms < foreverMs ? translatableText('it arrives {0} late', duration(ms)) : translatableText('it is held');
    case 'lose':
      return translatableText('it is lost');
    case 'repeat':
      return translatableText('it arrives again {0} later', duration(ms));
    case 'reset':
      return translatableText('the connection is reset before it arrives');
    case 'split':
      return translatableText('it arrives in two parts');
    case 'pause':
      return lasting(translatableText('{0} pauses', who));
    case 'crash':
      return losing(lasting(translatableText('{0} crashes and is down', who)));
    case 'power':
      return losing(lasting(translatableText('{0} loses its power', who)));
    case 'kill':
      return losing(translatableText('{0} is killed', who));
    case 'partition': {
      const named = typeof peers === 'object' ? all.filter(({ id }) => peers.includes(id)) : null;
      const others = named?.map(nameOf).join(', ') ?? translatableText('the other servers');
      return lasting(
        isOneWay
          ? translatableText('the network passes nothing from {0} to {1}', who, others)
          : translatableText('the network separates {0} from {1}', who, others),
      );
    }
  }
}

/** `vote (raft.ts:41)`. */
function at(text: TextValue, place: Place): TextValue {
  const line = place === null ? '' : `${place.file.split('/').at(-1)}:${place.line}`;
  return line === '' ? text : { english: '{0} ({1})', values: [text, line] };
}

function clean(text: string): string {
  return maskSecrets(maskText(cleanText(text))).slice(0, maxLineLength);
}
