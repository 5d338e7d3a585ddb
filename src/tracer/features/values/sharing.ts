// Learns from the recorded calls which functions can take part in a race, so that the budget keeps their values longest.
//
// A place is a variable, a field or an entry. It is shared once it is written while its owner is old, which means that the object or the
// scope has its id from the first half of the run so far. So the owner is older than the requests in progress.

import type { PlannedSpot } from '../../../model/facts/spots.ts';
import type { KnownObject, KnownObjects } from './objectKinds.ts';

/** How a spot uses a place, and its last value. */
export interface Access {
  readonly kind: 'none' | 'read' | 'write';
  /** The spots of the object and of a computed key; 0 if there is none. */
  readonly holder: number;
  readonly keySpot: number;
  /** Empty for a computed key or an entry. */
  readonly key: string;
  object: KnownObject | undefined;
  preview: string;
  /** The accesses that have directly preceded this one at a shared place. */
  readonly predecessors: Access[];
}

const maxPredecessors = 16;
/** The last accesses of the places are forgotten after so many new ones. */
const maxPlaces = 4096;

export function accessOf(spot: PlannedSpot): Access {
  const { role, holder = 0, key = '', keySpot = 0, method, receiver = 0 } = spot;
  const access = (kind: Access['kind'], holder: number, key: string, keySpot = 0): Access => {
    return { kind, holder, key, keySpot, object: undefined, preview: '', predecessors: [] };
  };
  if (method !== undefined) return access(receiver === 0 ? 'none' : 'write', receiver, '', spot.methodKey);
  if (role === 'variable' || role === 'setVariable') return access(role === 'variable' ? 'read' : 'write', 0, `${spot.block} ${key}`);
  if (holder === 0) return access('none', 0, '');
  if (role === 'setField' || role === 'deleteField') return access('write', holder, key, keySpot);
  return access('read', holder, role === 'declaration' ? (spot.memberKey ?? '') : key, keySpot);
}

export class Sharing {
  readonly #objects: KnownObjects;
  readonly #onNewOrder: () => void;
  readonly #sharedVariables = createTable<true>();
  #lastAccesses = createTable<Access>();
  #placeCount = 0;

  /** @param onNewOrder - called when two accesses to a shared place follow each other for the first time, as two writes do in a race */
  constructor(objects: KnownObjects, onNewOrder: () => void) {
    this.#objects = objects;
    this.#onNewOrder = onNewOrder;
  }

  /**
   * @param accesses - those of the same function, by spot
   * @param scope - that of a variable
   * @returns whether the place of the access is shared
   */
  observe(access: Access, accesses: readonly Access[], scope: number): boolean {
    const { holder, keySpot } = access;
    const object = holder === 0 ? undefined : accesses[holder]!.object;
    const owner = holder === 0 ? scope : (object?.id ?? 0);
    if (access.kind === 'none' || !this.#isShared(access, owner, object)) return false;
    const key = accesses[keySpot]!;
    this.#noteOrder(`${owner} ${keySpot === 0 ? access.key : (key.object?.id ?? key.preview)}`, access);
    return true;
  }

  #isShared({ kind, key }: Access, owner: number, object: KnownObject | undefined): boolean {
    if (owner === 0 || 2 * owner > this.#objects.lastId) return false;
    if (kind === 'write' && object !== undefined) object.sharedKeys ??= createTable();
    const keys = object === undefined ? this.#sharedVariables : object.sharedKeys;
    if (kind === 'write') keys![key] = true;
    return keys !== undefined && (key in keys || '' in keys);
  }

  #noteOrder(place: string, access: Access): void {
    const { predecessors } = access;
    const previous = this.#lastAccesses[place];
    if (previous === undefined && ++this.#placeCount % maxPlaces === 0) this.#lastAccesses = createTable();
    this.#lastAccesses[place] = access;
    if (previous === undefined || predecessors.length === maxPredecessors) return;
    for (let at = 0; at < predecessors.length; at++) if (predecessors[at] === previous) return;
    predecessors[predecessors.length] = previous;
    this.#onNewOrder();
  }
}

/** The program can have replaced the methods of `Map`. */
function createTable<Value>(): Record<string, Value | undefined> {
  return { __proto__: null } as unknown as Record<string, Value | undefined>;
}
