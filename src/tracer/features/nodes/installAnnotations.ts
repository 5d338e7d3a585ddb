// Records the annotations that the program publishes. See docs/reference/annotations.md.

import { constantNamesKey, type NodeState } from '../../../model/trace/nodes.ts';
import { subscribe } from '../../base/guard.ts';
import { dataProperty } from '../../base/properties.ts';
import { hasRoom } from '../../base/refusals.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { type Feature, shared, type Tracer } from '../../sources/feature.ts';
import type { StateChange } from './nodeFields.ts';
import { depthOf, malformed, maxStateFields, type Published, readAnnotation } from './readAnnotation.ts';

const { assign, create, keys } = Object;
const { stringify } = JSON;
const maxStates = 10_000;
const maxStateLength = 4000;
/** With more, the repetition could cause the next gap. Each state is then repeated when it is published again. */
const maxRepeatedStates = 100;

interface RecordedState {
  readonly values: NodeState;
  /** Has all fields, so that a gap loses none. */
  readonly json: string;
  readonly site: number;
  /** Whether `--node-state` has made its last change. */
  readonly isFollowed: boolean;
  /** See `Recorder.checkpoints`. */
  checkpoints: number;
}

export interface Annotations {
  /** Repeats what a reader may lack. */
  repeat(): void;
  /** Sets the fields that `--node-state` follows. They come first in the state of an instance, or of the thread if `node` is empty. */
  follow(change: StateChange, node: string): void;
}

export const annotationsOf: (tracer: Tracer) => Annotations | undefined = shared(({ recorder, contract, stacks }) =>
  contract.recordsNames ? installAnnotations(recorder, stacks) : undefined,
);

export const annotations: Feature = {
  name: 'annotations',
  level: 'watch',
  start: (tracer) => ({ checkpoint: annotationsOf(tracer)?.repeat }),
};

function installAnnotations(recorder: Recorder, stacks: Tracer['stacks']): Annotations {
  let ownName = '';
  let ownTime = 0;
  let depth = 0;
  /** By node. The key of the thread's own one is empty. */
  const states = new Map<string, RecordedState>();

  function record({ step, node, text, id, to }: Omit<Published, 'state'>, site: number, isFollowed = false): void {
    const isThread = node === '' || node === ownName;
    recorder.observe('annotation', site, { step, node: node || ownName, isThread, text, id, to, ownTime, isFollowed });
    recorder.requestFlush();
  }

  function siteOf({ step, text }: Published): number {
    const key = `${step} ${text}`;
    const isSend = step === 'send' || step === 'reply' || step === 'drop';
    return isSend ? stacks.senderSite(key, depth) : stacks.currentSite(key, depth);
  }

  function recordState(node: string, state: RecordedState): void {
    state.checkpoints = recorder.checkpoints;
    record({ step: 'state', node, text: state.json, id: '', to: '' }, state.site, state.isFollowed);
  }

  /** Returns what is wrong with the changes; empty if nothing is. `site` and `names`: only for `--node-state`. */
  function update(node: string, changes: NodeState, site?: number, names?: NodeState): string {
    const before = states.get(node);
    if (before === undefined && !hasRoom(states, maxStates, 'details'))
      return `up to ${maxStates} nodes in one thread can have a state; publish states for fewer nodes`;
    const values: NodeState = assign(create(null), site === undefined ? undefined : changes, before?.values, changes);
    if (keys(values).length > maxStateFields) return `a node can have up to ${maxStateFields} fields in its state`;
    const json = names ? `${jsonOf(values).slice(0, -1)},"${constantNamesKey}":${jsonOf(names)}}` : jsonOf(values);
    if (json.length > maxStateLength) return `a state can have up to ${maxStateLength} characters as JSON`;
    if (json === before?.json && before.checkpoints === recorder.checkpoints) return '';
    // The first field is the one that the diagram shows, so its changes get a line also among many others.
    const state = {
      values,
      json,
      site: site ?? stacks.currentSite(`${node} ${json.slice(0, 24)}`, depth),
      isFollowed: site !== undefined,
      checkpoints: 0,
    };
    states.set(node, state);
    recordState(node, state);
    return '';
  }

  subscribe('nodes', 'trace-concurrency', (value) => {
    const published = readAnnotation(value);
    const timeMs = dataProperty(value, 'timeMs');
    ownTime = typeof timeMs === 'number' && timeMs >= 0 && timeMs < 4e12 ? Math.round(timeMs * 1000) + 1 : 0;
    depth = depthOf(value);
    if (published.step === 'name' && ownName !== '' && published.node !== ownName)
      return record(malformed('a thread can have only one name; for further nodes, add "node" to each published value'), 0);
    if (published.step === 'name') ownName = published.node;
    const key = published.node === ownName ? '' : published.node;
    if (published.step === 'down') states.delete(key);
    if (published.state === undefined) return record(published, siteOf(published));
    const problem = update(key, published.state) || published.text;
    if (problem !== '') record(malformed(problem), 0);
  });

  const repeat = (): void => {
    if (ownName !== '') record({ step: 'name', node: ownName, text: '', id: '', to: '' }, 0);
    if (!hasRoom(states, maxRepeatedStates + 1, 'details')) return;
    states.forEach((state, node) => {
      if (state.checkpoints !== recorder.checkpoints) recordState(node, state);
    });
  };
  return { repeat, follow: ({ fields, site, names }, node) => void update(node, fields, site, names) };
}

/** Keeps infinite numbers, as 1e999. */
function jsonOf(state: NodeState): string {
  const names = keys(state);
  let json = '';
  for (let at = 0; at < names.length; at++) {
    const value = state[names[at]!];
    const text = value === Infinity ? '1e999' : value === -Infinity ? '-1e999' : stringify(value);
    json += `${at === 0 ? '' : ','}${stringify(names[at])}:${text}`;
  }
  return `{${json}}`;
}
