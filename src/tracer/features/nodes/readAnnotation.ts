// Checks a value that the program has published on the channel `trace-concurrency`, without running any of its code.

import { maskSecrets, maskStart } from '../../../model/texts/secrets.ts';
import type { AnnotationStep, NodeState } from '../../../model/trace/nodes.ts';
import { getOwnPropertyDescriptor, hasOwn } from '../../base/intrinsics.ts';
import { util } from '../../base/nodeUtil.ts';
import { dataProperty } from '../../base/properties.ts';

export interface Published {
  readonly step: AnnotationStep;
  /** Empty for the thread's own node. */
  readonly node: string;
  /** For a malformed value, or a state with malformed fields: what is wrong with it. */
  readonly text: string;
  readonly id: string;
  readonly to: string;
  /** The fields that are set. */
  readonly state: NodeState | undefined;
}

const { types } = util;
const maxTextLength = 100;
const maxDepth = 8;
export const maxStateFields = 16;
const steps = ['state', 'send', 'receive', 'dropped', 'down', 'partition', 'mark', 'title', 'intended', 'hide'];
const { keys, create } = Object;
const { stringify } = JSON;

export function readAnnotation(value: unknown): Published {
  const field = (name: string): unknown => dataProperty(value, name);
  if (!isReadable(value)) return malformed('expected an object');
  let stepCount = 0;
  for (let at = 0; at < steps.length; at++) if (field(steps[at]!) !== undefined) stepCount++;
  if (stepCount > 1) return malformed('publish a state, a message and a mark each as a value of its own');
  const node = nameOf(field('node'));
  if (node === '' && field('node') !== undefined) return malformed('"node" must be a short text');
  const make = (step: AnnotationStep, text = '', id = '', to = '', state?: NodeState): Published => ({ step, node, text, id, to, state });
  const to = nameOf(field('to'));
  if (field('receive') !== undefined)
    return orMalformed(make('receive', '', textOf(field('receive'))), '"receive" must be the id of a send');
  if (field('send') !== undefined) {
    const send = make(field('reply') === true ? 'reply' : 'send', nameOf(field('name')), textOf(field('send')), to);
    return to === '' ? malformed('"send" needs "to", the name of a node') : orMalformed(send, '"send" must be a short text or a number');
  }
  if (field('dropped') !== undefined) {
    const drop = make('drop', nameOf(field('name')), textOf(field('dropped')), to);
    return to !== '' && (drop.id !== '' || field('dropped') === true) ? drop : malformed('"dropped" must be true or an id, and needs "to"');
  }
  if (field('state') !== undefined) {
    const { state, isWhole } = stateOf(field('state'));
    const problem = isWhole ? '' : `"state" must have up to ${maxStateFields} numbers, flags or short texts`;
    return state ? make('state', problem, '', '', state) : malformed(problem);
  }
  if (field('down') !== undefined) return make(field('down') ? 'down' : 'up', nameOf(field('down')));
  if (field('partition') !== undefined) {
    const groups = groupsOf(field('partition'));
    return groups === '' ? malformed('"partition" must be a list of lists of nodes') : make('partition', groups);
  }
  if (typeof field('mark') === 'string') return make('mark', maskStart(field('mark') as string, 2 * maxTextLength));
  if (field('title') !== undefined) {
    const opening = make('opening', nameOf(field('title')), nameOf(field('at')), textOf(field('view')));
    const isValid = opening.text !== '' && (field('view') === undefined || opening.to === 'timeline' || opening.to === 'messages');
    return isValid ? opening : malformed('"title" must be a short text, and "view" must be "timeline" or "messages"');
  }
  if (field('intended') !== undefined) {
    const intended = make('intended', nameOf(field('reason')), textOf(field('intended')));
    return intended.id !== '' && intended.text !== '' ? intended : malformed('"intended" must name a rule, and needs a short "reason"');
  }
  if (field('hide') !== undefined) return orMalformed(make('hide', '', nameOf(field('hide'))), '"hide" must be the name of a message');
  return node !== '' && keys(value).length === 1
    ? make('name')
    : malformed('expected node, state, send, receive, dropped, down, partition or mark');
}

/** How many helpers of the program lie between the annotation and the line that it stands for. */
export function depthOf(value: unknown): number {
  const depth = dataProperty(value, 'depth');
  return typeof depth === 'number' && depth > 0 && depth <= maxDepth ? Math.floor(depth) : 0;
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

function nameOf(value: unknown): string {
  return maskSecrets(textOf(value));
}

/** A malformed field becomes `?`, so that the others are still shown. */
function stateOf(value: unknown): { readonly state?: NodeState; readonly isWhole: boolean } {
  const names = isReadable(value) && !Array.isArray(value) ? keys(value) : [];
  if (names.length === 0 || names.length > maxStateFields) return { isWhole: false };
  const state: Record<string, NodeState[string]> = create(null);
  let isWhole = true;
  for (let at = 0; at < names.length; at++) {
    if (names[at]!.length > maxTextLength) return { isWhole: false };
    const descriptor = getOwnPropertyDescriptor(value, names[at]!)!;
    const scalar = hasOwn(descriptor, 'value') ? scalarOf(descriptor.value) : undefined;
    isWhole &&= scalar !== undefined;
    state[names[at]!] = scalar === undefined ? '?' : scalar;
  }
  return { state, isWhole };
}

/** Undefined if a state can't hold it. */
export function scalarOf(value: unknown): NodeState[string] | undefined {
  if (typeof value === 'string') return value.length <= maxTextLength ? maskSecrets(value) : undefined;
  if (typeof value === 'number') return Number.isNaN(value) ? undefined : value;
  if (typeof value === 'boolean') return value;
  return value === null || value === undefined ? null : undefined;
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
  return list(value, (group) => list(group, (node) => textOf(node) && stringify(nameOf(node))));
}
