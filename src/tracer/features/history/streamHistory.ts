// Gives the streams and child processes of any library their histories.

import { basename } from 'node:path';
import type { ThingStep } from '../../../model/kinds/thingKinds.ts';
import { Budget } from '../../base/budget.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import { hasRoom } from '../../base/refusals.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import type { EmitterClass } from '../../resources/emitterClass.ts';
import type { Resource } from '../../resources/resource.ts';
import { ByEvent } from '../../resources/resource.ts';
import { Share } from '../../resources/stackBudget.ts';
import { idle, streamState } from '../../resources/states.ts';
import { stateOfWebStream } from '../../resources/webStreamStates.ts';
import { classOf } from '../../sources/emitterClasses.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { History, historyOf, omit } from './history.ts';
import { StageStates } from './stageStates.ts';

const stepsByEvent: Readonly<Record<string, ThingStep | undefined>> = Object.assign(Object.create(null), {
  end: 'endOfData',
  finish: 'finish',
  error: 'error',
  close: 'close',
  unpipe: 'unpipe',
  spawn: 'start',
  exit: 'exit',
});

/** With more events, an emitter forgets the lines of its earlier listeners. */
const maxListenerLines = 1000;

export const streamHistory: Feature = {
  name: 'history',
  level: 'watch',
  start(tracer) {
    const { registry, stacks } = tracer;
    const omitted = new SafeWeakMap<EmitterClass, true>();
    const stages = new StageStates(tracer);
    const recordCall = (resource: Resource | undefined, subject: object, step: ThingStep, detail?: string): void => {
      const history = historyOf(resource);
      if (history?.takes(step)) history.step(step, stacks.capture(classOf(subject).called.of(step))?.[0], detail);
      history?.noteUse(subject);
    };
    return {
      ...followWebStreams(tracer),
      emitterCreated(resource, stream, type) {
        if (type.family === undefined) return;
        if (resource?.isSampled) return void new History(tracer, resource, 'stream', type.family.stateOf).start(stream);
        if (omitted.has(type)) return;
        omitted.set(type, true);
        omit(tracer, stream);
      },
      childCreated: (resource, child) => new History(tracer, resource, 'child', () => idle).start(child),
      calling: (resource, subject, method) => recordCall(resource, subject, method),
      piping(source, target) {
        recordCall(registry.of(source), source, 'pipe');
        recordCall(registry.of(target), target, 'pipe', 'target');
        stages.pipe(source, target);
      },
      statesRead: stages.read,
      emitting(resource, emitter, event, args) {
        const history = historyOf(resource);
        recordEvent(history, emitter, event, args[2]);
        history?.noteUse(emitter);
        const line = resource.listenerLines?.get(event);
        if (line !== undefined) (historyOf(registry.of(args[1])) ?? historyOf(registry.of(args[2])))?.handOver(line, event, resource);
      },
      listening(resource, emitter, event) {
        const type = classOf(emitter);
        const reader = event === 'data' || event === 'readable' ? historyOf(resource) : undefined;
        const frame = reader !== undefined || canHandOver(type, event) ? stacks.capture(type.listened.of(event))?.[0] : undefined;
        if (event === 'readable' && frame !== undefined) stages.bridge(emitter, 'reader');
        if (event === 'drain' && isUnwritten(emitter)) stages.bridge(emitter, 'writer');
        if (frame === undefined) return;
        if (reader !== undefined) return reader.step('listen', frame, event);
        const owner = registry.add(emitter);
        owner.isSampled = true;
        if (owner.listenerLines === undefined || !hasRoom(owner.listenerLines, maxListenerLines, 'details'))
          owner.listenerLines = new ByEvent();
        owner.listenerLines.set(event, frame);
      },
    };
  },
};

/** Other code listens for `drain` only when it has filled a stream, so its listeners need no stack. */
function isUnwritten(stream: object): boolean {
  return streamState(stream, '_writableState')?.length === 0;
}

/** Whether the event may pass a stream to its listeners, whose line is then needed. Those of a stream's own life don't. */
function canHandOver({ family }: EmitterClass, event: string): boolean {
  if (event === 'data' || event === 'pipe' || event === 'unpipe') return false;
  return family === undefined || stepsByEvent[event] === undefined;
}

function recordEvent(history: History | undefined, emitter: object, event: string, signal: unknown): void {
  const step = history && (event === 'data' && !history.hasBeenRead ? 'read' : stepsByEvent[event]);
  if (history === undefined || step === undefined) return;
  history.hasBeenRead ||= step === 'read';
  const detail = step === 'start' ? dataProperty(emitter, 'spawnfile') : step === 'exit' ? signal : undefined;
  history.step(step, undefined, typeof detail === 'string' ? basename(detail) : '');
}

/**
 * `fetch` splits the body of each request, and keeps a branch that nobody can read. Node.js hands out a branch only from `clone`.
 * @param callers - of `tee`, from the innermost one
 */
function isBranchForProgram(callers: readonly Frame[]): boolean {
  let entry: Frame | undefined;
  for (let at = 0; at < callers.length && callers[at]!.script.startsWith('node:'); at++) entry = callers[at];
  return entry === undefined || entry.name.endsWith('clone');
}

/** A web stream is followed from its first use. The burst is small, because each stays alive until the running callback ends. */
function followWebStreams(tracer: Tracer): Listening {
  const { recorder, registry, stacks } = tracer;
  const [admission, share] = [new Budget(200, 20e6), new Share()];
  const follow = (stream: object, isNew: boolean): History | undefined => {
    const resource = recorder.isFollowing ? (registry.admit(stream, admission) ?? omit(tracer, stream)) : undefined;
    if (resource === undefined || resource.createdNs !== undefined) return historyOf(resource);
    const frames = stacks.capture(share, 2);
    resource.createdNs = recorder.clock.time;
    resource.origin = isNew ? frames : frames && [];
    return new History(tracer, resource, 'stream', stateOfWebStream).start(stream);
  };
  return {
    webStreamCreated(stream, method) {
      if (method !== 'tee' || !recorder.isFollowing) follow(stream, true);
      else if (!stacks.take(share)) omit(tracer, stream);
      else if (isBranchForProgram(stacks.places?.callerAndCallees().through ?? [])) follow(stream, true);
    },
    webStreamUsed(stream, step, detail) {
      const history = follow(stream, false);
      if (history?.takes(step)) history.step(step, stacks.capture(share)?.[0], detail);
      history?.noteUse(stream);
    },
  };
}
