// Checks a value that the program has published on the channel `trace-concurrency`, without running any of its code.

import { maskUrls } from '../../model/texts/secrets.ts';
import type { AnnotationStep, NodeState } from '../../model/trace/nodes.ts';
import { dataProperty } from '../messages/transferList.ts';
import { util } from '../patching/nodeUtil.ts';

export interface Published {
  readonly step: AnnotationStep;
  /** Empty for the thread's own node. */
  readonly node: string;
  /** For a malformed value: what is wrong with it. */
  readonly text: string;
  readonly id: string;
  readonly to: string;
  /** The fields that are set. */
  readonly state: NodeState | undefined;
}

const { types } = util;
const maxTextLength = 100;
export const maxStateFields = 16;
const { keys, create } = Object;
const { stringify } = JSON;

export function readAnnotation(value: unknown): Published {
  const field = (name: string): unknown => dataProperty(value, name);
  if (!isReadable(value)) return malformed('expected an object');
  const node = textOf(field('node'));
  if (node === '' && field('node') !== undefined) return malformed('"node" must be a short text');
  const make = (step: AnnotationStep, text = '', id = '', to = '', state?: NodeState): Published => ({ step, node, text, id, to, state });
  const to = textOf(field('to'));
  if (field('receive') !== undefined)
    return orMalformed(make('receive', '', textOf(field('receive'))), '"receive" must be the id of a send');
  if (field('send') !== undefined) {
    const send = make(field('reply') === true ? 'reply' : 'send', textOf(field('name')), textOf(field('send')), to);
    return to === '' ? malformed('"send" needs "to", the name of a node') : orMalformed(send, '"send" must be a short text or a number');
  }
  if (field('dropped') !== undefined) {
    const drop = make('drop', textOf(field('name')), textOf(field('dropped')), to);
    return to !== '' && (drop.id !== '' || field('dropped') === true) ? drop : malformed('"dropped" must be true or an id, and needs "to"');
  }
  if (field('state') !== undefined) {
    const state = stateOf(field('state'));
    return state ? make('state', '', '', '', state) : malformed(`"state" must have up to ${maxStateFields} numbers, flags or short texts`);
  }
  if (field('down') !== undefined) return make(field('down') === false ? 'up' : 'down', textOf(field('down')));
  if (field('partition') !== undefined) {
    const groups = groupsOf(field('partition'));
    return groups === '' ? malformed('"partition" must be a list of lists of nodes') : make('partition', groups);
  }
  if (typeof field('mark') === 'string') return make('mark', maskUrls((field('mark') as string).slice(0, 2 * maxTextLength)));
  return node !== '' && keys(value).length === 1
    ? make('name')
    : malformed('expected node, state, send, receive, dropped, down, partition or mark');
}

export function malformed(text: string): Published {
  return { step: 'malformed', node: '', text, id: '', to: '', state: undefined };
}

function orMalformed(published: Published, problem: string): Published {
  return published.id === '' ? malformed(problem) : published;
}

function isReadable(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !types.isProxy(value);
}

/** Empty unless it is a short text or a number. */
function textOf(value: unknown): string {
  if (typeof value === 'number' || typeof value === 'bigint') return `${value}`.slice(0, maxTextLength);
  return typeof value === 'string' && value.length <= maxTextLength ? value : '';
}

function stateOf(value: unknown): NodeState | undefined {
  if (!isReadable(value) || Array.isArray(value)) return undefined;
  const names = keys(value);
  const state: Record<string, NodeState[string]> = create(null);
  for (let at = 0; at < names.length; at++) {
    const each = dataProperty(value, names[at]!) ?? null;
    const isScalar = each === null || typeof each === 'number' || typeof each === 'boolean' || each === '' || each === textOf(each);
    if (!isScalar || at === maxStateFields || names[at]!.length > maxTextLength) return undefined;
    state[names[at]!] = each as NodeState[string];
  }
  return state;
}

/** As JSON; empty if it is malformed or too long for a record. */
function groupsOf(value: unknown): string {
  const list = (items: unknown, write: (item: unknown) => string): string => {
    if (!isReadable(items) || !Array.isArray(items)) return '';
    let text = '';
    for (let at = 0; at < items.length; at++) {
      const item = write(dataProperty(items, at));
      if (item === '' || text.length > 4000) return '';
      text += at === 0 ? item : `,${item}`;
    }
    return `[${text}]`;
  };
  return list(value, (group) => list(group, (node) => textOf(node) && stringify(textOf(node))));
}
