// Keys identify rows while the row list changes. A lane can have several rows, each with another role.

import type { LaneIndex } from '../../model/trace/indexes.ts';

const roles = ['own', 'band', 'functions', 'runtime', 'moreFunctions', 'moreThreads', 'moreActivities', 'tracks'] as const;
const maxLanes = 2 ** 24;

/** The key of a lane's own row is the index of the lane. */
export function rowKey(role: (typeof roles)[number], lane: LaneIndex): number {
  return roles.indexOf(role) * maxLanes + lane;
}

export function laneOfKey(key: number): LaneIndex {
  return key % maxLanes;
}
