// The state of an async resource during replay.

import type { Opening } from '../matching/messageOperations.ts';
import type { ResourceType } from './resourceTypes.ts';

/** A class, because V8 may decide to allocate all objects of a literal in the old generation, where they stay long after their thread. */
export class Resource {
  readonly type: ResourceType;
  readonly createdNs: number;
  parent: number;
  readonly site: number;
  /** −1 if the resource has not become a task yet. */
  task = -1;
  /** Number of nested calls of its callback while it runs. They belong to the same slice. */
  reentryCount = 0;
  /** The server whose connection led to this resource, or the resource itself if it is a server. */
  server: Resource | null;
  /** Whether a server has not been closed yet. */
  isOpen = true;
  /** Whether a server has accepted a connection. */
  hasClients = false;
  /** Of a socket. */
  opening: Opening | undefined;

  constructor(type: ResourceType, createdNs: number, parent: number, site: number, server: Resource | null) {
    this.type = type;
    this.createdNs = createdNs;
    this.parent = parent;
    this.site = site;
    this.server = server;
  }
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
