// Adds what a program has published to the graph of its nodes, and matches the messages that it has declared.

import { attempt } from '../../model/attempt.ts';
import { parseCleanJson } from '../../model/texts/cleanText.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Annotation, NodeState } from '../../model/trace/nodes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { runHas } from '../coverage.ts';
import type { GraphDraft } from './graphDraft.ts';
import { fateCode, pointCode } from './nodeGraph.ts';

/** `nodeOf`: by thread. Returns the time of the last annotation. O(annotations log annotations). */
export function addAnnotations(trace: Trace, draft: GraphDraft, nodeOf: Int32Array): number {
  const timeOf = ({ event }: Annotation): number => trace.events.timeNs.at(event);
  const all = trace.threads.flatMap(({ node }) => node?.annotations ?? []).sort((a, b) => timeOf(a) - timeOf(b) || a.event - b.event);
  const hasEnded = trace.header.ended !== null && trace.threads.every(({ endNs }) => !Number.isNaN(endNs));
  const declared = new DeclaredMessages(draft, hasEnded && trace.header.excerpt === null && runHas(trace, 'no gaps'));
  const states = new Map<string, number>();
  for (const annotation of all) {
    const { step, event, text, ownNs } = annotation;
    const thread = threadOfEvent(trace, event);
    const node = annotation.node === '' ? nodeOf[thread] : draft.nodeNamed(annotation.node);
    const add = (kind: number, detail: number): number => draft.addPoint(node, kind, event, timeOf(annotation), detail, -1, ownNs);
    if (step === 'mark' || step === 'down' || step === 'up') add(pointCode[step], draft.texts.push(text) - 1);
    else if (step === 'partition') add(pointCode.partition, draft.partitions.push(parseGroups(text, draft)) - 1);
    else {
      // Any thread can say that a node is down, but only its own one acts for it.
      addHost(draft, node, thread);
      if (step !== 'state') declared.add(annotation, node, add);
      else add(pointCode.state, states.get(text) ?? states.set(text, draft.states.push(parseState(text)) - 1).get(text)!);
    }
  }
  declared.finish();
  return all.length === 0 ? 0 : timeOf(all.at(-1)!);
}

function addHost({ nodes }: GraphDraft, node: number, thread: ThreadIndex): void {
  if (!nodes[node].threads.includes(thread)) nodes[node].threads.push(thread);
}

type AddPoint = (kind: number, detail: number) => number;

class DeclaredMessages {
  readonly #draft: GraphDraft;
  /** Of a message that nobody has received. */
  readonly #openFate: number;
  /** By receiver and id: the last message that was sent. */
  readonly #sent: Map<string, number>[] = [];
  /** Receives whose sends have a later time, because they are in another thread. */
  readonly #early: (readonly [id: string, point: number])[] = [];

  constructor(draft: GraphDraft, isComplete: boolean) {
    this.#draft = draft;
    this.#openFate = isComplete ? fateCode.lost : fateCode.unknown;
  }

  add({ step, id, to: receiver, text }: Annotation, node: number, addPoint: AddPoint): void {
    const draft = this.#draft;
    const to = step === 'receive' ? node : draft.nodeNamed(receiver);
    this.#sent[to] ??= new Map();
    const known = this.#sent[to].get(id);
    if (step === 'receive') {
      const point = addPoint(pointCode.receive, -1);
      if (known === undefined) this.#early.push([id, point]);
      else this.#deliver(known, point);
    } else if (step === 'drop' && known !== undefined) {
      if (draft.messages.receive.at(known) < 0) draft.messages.fate.set(known, fateCode.lost);
    } else {
      const send = addPoint(pointCode.send, draft.messages.row.length);
      const fate = step === 'drop' ? fateCode.lost : this.#openFate;
      const message = draft.addMessage(send, -1, node, to, draft.nameOf(text, step === 'reply'), fate, -1);
      if (id !== '') this.#sent[to].set(id, message);
    }
  }

  finish(): void {
    const { points } = this.#draft;
    for (const [id, point] of this.#early) {
      const known = this.#sent[points.node.at(point)].get(id);
      if (known !== undefined && this.#draft.messages.receive.at(known) < 0) this.#deliver(known, point);
      else points.detail.set(point, this.#draft.addMessage(-1, point, -1, points.node.at(point), 0, fateCode.unknown, -1));
    }
  }

  /** A duplicate is another message of the same send. */
  #deliver(sent: number, point: number): void {
    const { messages, points } = this.#draft;
    const [send, from, to, name] = [messages.send.at(sent), messages.from.at(sent), messages.to.at(sent), messages.name.at(sent)];
    const message = messages.receive.at(sent) < 0 ? sent : this.#draft.addMessage(send, -1, from, to, name, 0, -1);
    messages.receive.set(message, point);
    messages.fate.set(message, fateCode.delivered);
    points.detail.set(point, message);
    points.cause.set(point, send);
  }
}

/** A trace is untrusted. The result is frozen, because the user's predicates get it. */
function parseState(json: string): NodeState {
  const fields = Object.entries(Object(attempt(() => parseCleanJson(json))));
  return Object.freeze(
    Object.fromEntries(fields.filter(([, value]) => value === null || typeof value !== 'object').slice(0, 16)),
  ) as NodeState;
}

function parseGroups(json: string, draft: GraphDraft): number[][] {
  const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
  return listOf(attempt(() => parseCleanJson(json))).map((group) => listOf(group).map((name) => draft.nodeNamed(String(name))));
}
