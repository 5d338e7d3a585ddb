// Replays what one thread has recorded about nodes: annotations, its title and its addresses.

import { attempt } from '../../model/attempt.ts';
import { eventCode, markCode } from '../../model/codes.ts';
import type { ChosenFields } from '../../model/contract/chosenFields.ts';
import type { StoredValue } from '../../model/facts/fields.ts';
import { type FieldsOf, type Observation, observationTypes } from '../../model/facts/observations.ts';
import type { TracerLimit } from '../../model/kinds/tracerLimits.ts';
import { parseValues } from '../../model/trace/messageLabels.ts';
import { type Annotation, annotationSteps, maxNameLength, maxSeenFields, maxValueFields, type Opening } from '../../model/trace/nodes.ts';
import { partitionGroups } from '../../model/trace/partitionGroups.ts';
import { maxIncludedPaths } from '../../model/userCode.ts';
import { InstanceFacts } from './instanceFacts.ts';
import type { ThreadTasks } from './threadTasks.ts';

const maxAddresses = 100;
const maxTraits = 100;
const maxIntended = 100;
const maxHiddenNames = 100;
const maxTestFiles = 10_000;
const places = Object.fromEntries(observationTypes.annotation.fields.names.map((name, at) => [name, at])) as Record<
  keyof FieldsOf<'annotation'>,
  number
>;
const textIn = (value: StoredValue | undefined): string => (typeof value === 'string' ? value : '');
const numberIn = (value: StoredValue | undefined): number => (typeof value === 'number' ? value : 0);

export class NodeFacts {
  name = '';
  title = '';
  /** The id of its node in a simulated cluster; empty in any other run. */
  simulated = '';
  /** One for each datagram that it has received in a simulation. */
  readonly stamps: Observation<'simulatedReceive'>[] = [];
  /** By address: whether the system has chosen its port. */
  readonly addresses: Map<string, boolean> = new Map();
  /** In the order of {@link addresses}. */
  readonly listenedNs: number[] = [];
  readonly traits: Map<string, string> = new Map();
  readonly annotations: Annotation[] = [];
  readonly inner: InstanceFacts;
  opening: Opening | undefined;
  /** By rule: the reason. */
  readonly intended: Map<string, string> = new Map();
  readonly hiddenNames: Set<string> = new Set();
  readonly testFiles: Set<string> = new Set();
  /** The number of annotations and addresses that were read, kept or not. */
  size = 0;
  /** The names of all nodes that annotations mention. */
  readonly mentioned: Set<string> = new Set();
  /** The number of malformed annotations, and what was wrong with the first. */
  readonly malformed = { count: 0, problem: '' };
  /** The names of the fields that its messages have had. */
  readonly messageFields: Set<string> = new Set();
  /** The names that the user has asked for. */
  readonly chosen: Readonly<Record<keyof ChosenFields, Set<string>>> = {
    nameField: new Set(),
    valueFields: new Set(),
    stateFields: new Set(),
    instances: new Set(),
  };
  /** The variables of `--node-state` that have had a value. */
  readonly followed: Set<string> = new Set();
  /** The fields of its states, followed or published. */
  readonly stateFields: Set<string> = new Set();

  /** The paths of `--include`. */
  readonly includedPaths: Set<string> = new Set();
  isDeep = false;
  hasCoverage = false;
  /** Undefined if it has loaded no file, and in older traces. */
  hasInstrumentedFile: boolean | undefined;
  /** Empty in the traces of versions before 0.8.0. */
  tracerVersion = '';

  /** The pids of the children that the tracer has left to another run. */
  readonly childrenOfOtherRuns: Set<number> = new Set();

  /** Whether a signal has ended it, and it has lived on only for its heap snapshot. */
  hasStopSignal = false;
  /** How much each limit of the tracer has left out. */
  readonly refusals: Partial<Record<TracerLimit, number>> = {};

  /** The first two nodes for which the thread has acted. Its own one is empty. */
  readonly #actors = new Set<string>();
  readonly #state: ThreadTasks;
  readonly #keepsAnnotations: boolean;
  /** By node: its last state since the last gap. The tracer repeats states in each of its files. */
  readonly #states = new Map<string, string>();
  /** The callback and the number of messages at the last annotation, if that was a followed state. */
  #lastFollowed = '';

  constructor(state: ThreadTasks, keepsAnnotations: boolean) {
    this.#state = state;
    this.inner = new InstanceFacts(state, keepsAnnotations);
    this.#keepsAnnotations = keepsAnnotations;
  }

  /** The only node for which the thread has acted; empty if there are several. */
  get soleNode(): string {
    return this.#actors.size === 1 ? [...this.#actors][0] : '';
  }

  /** Returns false if the observation is about something else. */
  take(observation: Observation): boolean {
    this.hasStopSignal ||= observation.kind === 'stopSignalled';
    if (observation.kind === 'simulatedReceive') {
      this.stamps.push(observation);
      return true;
    }
    if (observation.kind === 'listening' || observation.kind === 'trait') this.size++;
    if (observation.kind === 'trait') {
      if (this.traits.size < maxTraits) this.traits.set(this.#clean(observation.key), this.#clean(observation.value));
      return true;
    }
    if (observation.kind === 'testFile') {
      this.size++;
      if (this.testFiles.size < maxTestFiles) this.testFiles.add(this.#clean(observation.name));
      return true;
    }
    if (observation.kind === 'pathIncluded') {
      if (this.includedPaths.size < maxIncludedPaths) this.includedPaths.add(observation.path);
      return true;
    }
    if (observation.kind === 'fileLoaded') this.hasInstrumentedFile ||= observation.isInstrumented;
    else if (observation.kind === 'childOfOtherRun') this.childrenOfOtherRuns.add(observation.pid);
    else if (observation.kind === 'coverageCollected') this.hasCoverage = true;
    else if (observation.kind === 'packagesRecorded') this.isDeep = true;
    else if (observation.kind === 'tracerVersion') this.tracerVersion = this.#clean(observation.version.slice(0, maxNameLength));
    else if (observation.kind === 'limitReached') this.refusals[observation.limit] = observation.count;
    else if (observation.kind === 'processTitle') this.title = this.#clean(observation.title);
    else if (observation.kind === 'simulatedNode') this.simulated = this.#clean(observation.node);
    else if (observation.kind === 'chosenField' && Object.hasOwn(this.chosen, observation.option))
      this.#addNames(this.chosen[observation.option as keyof ChosenFields], [observation.name], maxSeenFields);
    else if (observation.kind === 'messageField') this.#addNames(this.messageFields, [observation.name], maxSeenFields);
    else if (observation.kind !== 'listening') return observation.kind === 'userFile';
    else if (this.addresses.size < maxAddresses) this.#addAddress(observation);
    return true;
  }

  #addAddress({ address, isAssigned, timeNs }: Observation<'listening'>): void {
    this.addresses.set(this.#clean(address), isAssigned);
    if (this.listenedNs.length < this.addresses.size) this.listenedNs.push(timeNs);
  }

  skipGap(): void {
    this.#states.clear();
  }

  /** `values`: of the observation `annotation`. `messages`: the number of the thread's sends and receives so far. */
  annotate(values: readonly StoredValue[], source: number, messages: number): void {
    const step = annotationSteps[numberIn(values[places.step]) - 1];
    if (step === undefined) return;
    this.size++;
    const [isThread, ownTime, id] = [numberIn(values[places.isThread]) !== 0, numberIn(values[places.ownTime]), textIn(values[places.id])];
    const name = this.#clean(textIn(values[places.node]));
    const to = this.#clean(textIn(values[places.to]));
    const text = this.#clean(textIn(values[places.text]));
    if (isThread && name !== '') this.name = name;
    if (step === 'malformed') {
      this.malformed.count++;
      this.malformed.problem ||= text;
    }
    if (step === 'opening') this.opening = { title: text, view: to === 'timeline' || to === 'messages' ? to : '', at: id };
    if (step === 'intended' && this.intended.size < maxIntended) this.intended.set(id, text);
    if (step === 'hide' && this.hiddenNames.size < maxHiddenNames) this.hiddenNames.add(id);
    if (step === 'name' || step === 'malformed' || step === 'opening' || step === 'intended' || step === 'hide') return;
    const node = isThread ? '' : name;
    for (const each of step === 'partition' ? [node, ...partitionGroups(text).flat()] : [node, to])
      if (each !== '') this.mentioned.add(each);
    if (this.#actors.size < 2 && !this.inner.instances.has(node) && (step === 'state' || step === 'send' || step === 'receive'))
      this.#actors.add(node);
    if (step === 'state' && this.#states.get(node) === text) return;
    if (step === 'state') this.#states.set(node, text);
    if (step === 'down') this.#states.delete(node);
    const { events, stack } = this.#state;
    const isMark = step === 'mark' || step === 'down' || step === 'up' || step === 'partition';
    const label = this.#state.texts.intern(labelOf(step, name, to, text));
    const event = events.add(
      this.#state.nowNs,
      eventCode.mark,
      stack.task,
      source,
      -1,
      label,
      isMark ? markCode.nodeMark : markCode.nodeStep,
    );
    const ownNs = ownTime === 0 ? Number.NaN : (ownTime - 1) * 1000;
    const isFollowed = step === 'state' && numberIn(values[places.isFollowed]) !== 0;
    if (step === 'state') {
      const fields = Object.keys(parseValues(text));
      this.#addNames(this.stateFields, fields, maxSeenFields);
      if (isFollowed) this.#addNames(this.followed, fields, maxValueFields);
    }
    // No other node can see the state between two assignments of one callback, unless a message leaves between them.
    const moment = isFollowed && stack.depth > 0 ? `${stack.frameAt(0).event} ${messages + this.inner.size} ${node}` : '';
    if (moment !== '' && moment === this.#lastFollowed) this.annotations.pop();
    this.#lastFollowed = moment;
    if (this.#keepsAnnotations) this.annotations.push({ step, event, node, id, to, text, ownNs });
  }

  #addNames(to: Set<string>, names: readonly string[], max: number): void {
    for (const name of names) if (to.size < max) to.add(this.#clean(name.slice(0, maxNameLength)));
  }

  /** Equal texts then share their memory. */
  #clean(text: string): string {
    const { texts } = this.#state;
    return text === '' ? '' : texts.strings[texts.intern(text)];
  }
}

function labelOf(step: Annotation['step'], node: string, to: string, text: string): string {
  if (step === 'send' || step === 'reply' || step === 'drop') return `${node} ${step === 'drop' ? '✕' : '→'} ${to}: ${text}`.trim();
  const what = step === 'mark' ? text : step === 'state' ? listFields(text) : `${step} ${text}`.trim();
  return node === '' ? what : `${node}: ${what}`;
}

/** `role leader, term 2` */
function listFields(json: string): string {
  const fields = Object.entries(Object(attempt(() => JSON.parse(json))));
  return fields.flatMap(([name, value]) => (value === null || typeof value !== 'object' ? `${name} ${value}` : [])).join(', ');
}
