// Keys identify rows while the row list changes. A lane can have several rows, each with another role.

import type { LaneIndex } from '../../model/trace/indexes.ts';
import type { RowItem } from '../geometry.ts';

const roles = ['own', 'band', 'functions', 'runtime', 'moreFunctions', 'moreThreads', 'moreActivities', 'tracks', 'earlierStarts'] as const;
const maxLanes = 2 ** 24;

/** The key of a lane's own row is the index of the lane. */
export function rowKey(role: (typeof roles)[number], lane: LaneIndex): number {
  return roles.indexOf(role) * maxLanes + lane;
}

const firstItemKey = 2 ** 32;
const repeatOffset = 4 * firstItemKey;

/** Of a row that was chosen for one call or activity. It has no lane. */
export function itemKey({ kind, index }: RowItem): number {
  return firstItemKey + 2 * index + Number(kind === 'span');
}

/** Of the row of a send, from its position among all sends. */
export function sendKey(send: number): number {
  return 9 * firstItemKey + send;
}

/** Of the row that equal calls share, from the first of them. */
export function repeatKey(first: RowItem | { readonly kind: 'send'; readonly index: number }): number {
  return (first.kind === 'send' ? sendKey(first.index) : itemKey(first)) + repeatOffset;
}

/** What the key of a row with an item or a send stands for. `isRepeat`: whether it is a {@link repeatKey}. */
export function itemOfKey(key: number): { readonly kind: 'task' | 'span' | 'send'; readonly index: number; readonly isRepeat: boolean } {
  const isSend = key >= sendKey(0);
  const offset = key - (isSend ? sendKey(0) : firstItemKey);
  const isRepeat = offset >= repeatOffset;
  const rest = offset % repeatOffset;
  if (isSend) return { kind: 'send', index: rest, isRepeat };
  return { kind: rest % 2 === 0 ? 'task' : 'span', index: Math.floor(rest / 2), isRepeat };
}

export function isItemKey(key: number): boolean {
  return key >= firstItemKey;
}

export function laneOfKey(key: number): LaneIndex {
  return key % maxLanes;
}
