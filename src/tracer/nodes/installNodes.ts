// Records the annotations that the program publishes, and the title of its process. See docs/nodes.md.

import { isMainThread } from 'node:worker_threads';
import { maskText } from '../../model/texts/secrets.ts';
import type { NodeState } from '../../model/trace/nodes.ts';
import { subscribe } from '../messages/httpNames.ts';
import { dataProperty } from '../messages/transferList.ts';
import type { Recorder } from '../recorder.ts';
import { malformed, maxStateFields, type Published, readAnnotation } from './readAnnotation.ts';

const { assign, create, keys } = Object;
const { stringify } = JSON;
const maxTitleLength = 40;
const maxStates = 10_000;

/** `siteOf`: the line of the running code, at a limited cost for each key. Returns a function that records a change of the title. */
export function installNodes(recorder: Recorder, siteOf: (key: string) => number): () => void {
  let ownName = '';
  /** By node: its state, and that as it was last recorded. */
  const states = new Map<string, { readonly values: NodeState; readonly json: string }>();

  /** The whole state; empty if nothing has changed. Each record has all fields, so that a gap loses none. */
  function update(node: string, changes: NodeState): Published | string {
    const before = states.get(node);
    if (before === undefined && states.size === maxStates) return malformed(`up to ${maxStates} nodes of a thread can have a state`);
    const values: NodeState = assign(create(null), before?.values, changes);
    if (keys(values).length > maxStateFields) return malformed(`a node can have up to ${maxStateFields} fields in its state`);
    const json = stringify(values);
    states.set(node, { values, json });
    return json === before?.json ? '' : json;
  }

  subscribe('trace-concurrency', (value) => {
    let published = readAnnotation(value);
    if (published.step === 'name') ownName = published.node;
    const node = published.node || ownName;
    const isThread = node === ownName;
    if (published.step === 'down') states.delete(isThread ? '' : node);
    const state = published.state && update(isThread ? '' : node, published.state);
    if (state === '') return;
    if (typeof state === 'object') published = state;
    const { step, id, to } = published;
    const text = typeof state === 'string' ? state : step === 'mark' ? maskText(published.text) : published.text;
    const timeMs = dataProperty(value, 'timeMs');
    const ownTime = typeof timeMs === 'number' && timeMs >= 0 && timeMs < 4e12 ? Math.round(timeMs * 1000) + 1 : 0;
    // The first field is the one that the diagram shows, so its changes get a line also among many others.
    const site = siteOf(step === 'state' ? `${node} ${text.slice(0, 24)}` : `${step} ${text}`);
    recorder.observe('annotation', site, { step, node, isThread, text, id, to, ownTime });
    recorder.requestFlush();
  });

  let { title } = process;
  return () => {
    if (!isMainThread || process.title === title) return;
    title = process.title;
    if (title.length <= maxTitleLength) recorder.observe('processTitle', 0, { title: maskText(title) });
  };
}
