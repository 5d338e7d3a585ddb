// The state of an async resource during replay.

import type { Opening } from '../matching/messageOperations.ts';
import type { ResourceType } from './resourceTypes.ts';

export interface Resource {
  readonly type: ResourceType;
  readonly createdNs: number;
  parent: number;
  readonly site: number;
  /** −1 if the resource has not become a task yet. */
  task: number;
  /** Number of nested calls of its callback while it runs. They belong to the same slice. */
  reentryCount: number;
  /** The server whose connection led to this resource, or the resource itself if it is a server. */
  server: Resource | null;
  /** Whether a server has not been closed yet. */
  isOpen: boolean;
  /** Whether a server has accepted a connection. */
  hasClients: boolean;
  /** Of a socket. */
  opening?: Opening;
}

/** Stores resources that were not used for long, in less memory. */
export interface ResourceStore {
  /** Returns false if it can't store this resource. Otherwise the object must not be used any more. */
  store(asyncId: number, resource: Resource): boolean;
  /** Removes a resource from the store. Its task may have a new row. Undefined if it is not stored. O(log stored). */
  take(asyncId: number): Resource | undefined;
  /** The async ids of all stored resources. */
  list(): readonly number[];
}

/** An open resource that has not become a task yet. */
export function createResource(type: ResourceType, createdNs: number, parent: number, site: number, server: Resource | null): Resource {
  return { type, createdNs, parent, site, task: -1, reentryCount: 0, server, isOpen: true, hasClients: false };
}
