// Replays what one thread has recorded about nodes: annotations, its title and its addresses.

import { eventCode, markCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { Annotation } from '../../model/trace/nodes.ts';
import type { ThreadTasks } from './threadTasks.ts';

const maxAddresses = 100;

export class NodeFacts {
  name = '';
  title = '';
  readonly addresses: string[] = [];
  readonly annotations: Annotation[] = [];
  /** The number of malformed annotations, and what was wrong with the first. */
  readonly malformed = { count: 0, problem: '' };
  readonly #state: ThreadTasks;
  readonly #keepsAnnotations: boolean;

  constructor(state: ThreadTasks, keepsAnnotations: boolean) {
    this.#state = state;
    this.#keepsAnnotations = keepsAnnotations;
  }

  /** Returns false if the observation is about something else. */
  take(observation: Observation): boolean {
    if (observation.kind === 'annotation') this.#annotate(observation);
    else if (observation.kind === 'processTitle') this.title = this.#clean(observation.title);
    else if (observation.kind !== 'listening') return false;
    else if (this.addresses.length < maxAddresses) this.addresses.push(this.#clean(observation.address));
    return true;
  }

  #annotate({ step, isThread, id, ownTime, timeNs, source, ...texts }: Observation<'annotation'>): void {
    const [name, to, text] = [this.#clean(texts.node), this.#clean(texts.to), this.#clean(texts.text)];
    if (isThread && name !== '') this.name = name;
    if (step === 'malformed') {
      this.malformed.count++;
      this.malformed.problem ||= text;
    }
    if (step === 'name' || step === 'malformed') return;
    const { events, stack } = this.#state;
    const isMark = step === 'mark' || step === 'down' || step === 'up' || step === 'partition';
    const label = this.#state.texts.intern(labelOf(step, name, to, text));
    const event = events.add(timeNs, eventCode.mark, stack.task, source, -1, label, isMark ? markCode.nodeMark : markCode.nodeStep);
    const ownNs = ownTime === 0 ? Number.NaN : (ownTime - 1) * 1000;
    if (this.#keepsAnnotations) this.annotations.push({ step, event, node: isThread ? '' : name, id, to, text, ownNs });
  }

  /** Equal texts then share their memory. */
  #clean(text: string): string {
    const { texts } = this.#state;
    return texts.strings[texts.intern(text)];
  }
}

function labelOf(step: Annotation['step'], node: string, to: string, text: string): string {
  if (step === 'send' || step === 'reply' || step === 'drop') return `${node} ${step === 'drop' ? '✕' : '→'} ${to}: ${text}`.trim();
  const what = step === 'mark' || step === 'state' ? text : `${step} ${text}`.trim();
  return node === '' ? what : `${node}: ${what}`;
}
