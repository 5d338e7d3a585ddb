// Records which handles keep the thread running, grouped by the code that created them.
//
// A signal can end the process at any time, so changes are recorded shortly after each turn of the event loop.

import type { HandleKind } from '../../../model/kinds/handleKinds.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { type Handle, remotePortOf, stateOf } from '../../resources/handleState.ts';
import type { UserStacks } from '../../resources/userStacks.ts';

/** The site of a probe, or frames in user code. */
export type Origin = number | readonly Frame[];

interface Group {
  readonly id: number;
  readonly kind: HandleKind;
  readonly origin: Origin;
  readonly members: WeakRef<object>[];
  isOpen: boolean;
}

/** Further handles are ignored until others have been closed. */
const maxGroups = 200;
const maxMembers = 16;
// Captured at startup, because the program may replace it.
const Weak = WeakRef;

export class OpenHandles {
  readonly #recorder: Recorder;
  readonly #stacks: UserStacks;
  readonly #isDatagramServer: (handle: object) => boolean;
  readonly #groups = new Map<number | string, Group>();
  #lastId = 0;

  constructor(recorder: Recorder, stacks: UserStacks, isDatagramServer: (handle: object) => boolean) {
    this.#recorder = recorder;
    this.#stacks = stacks;
    this.#isDatagramServer = isDatagramServer;
  }

  add(kind: HandleKind, origin: Origin, handle: object): void {
    const key = typeof origin === 'number' ? origin : `${kind} ${keyOf(origin[0])} ${keyOf(origin[1])}`;
    let group = this.#groups.get(key);
    if (group === undefined) {
      if (this.#groups.size === maxGroups) return;
      group = { id: ++this.#lastId, kind, origin, members: [], isOpen: false };
      // Without frames, nothing shows that two handles have the same origin.
      const isUnknown = typeof origin !== 'number' && origin.length === 0 && kind !== 'connection';
      this.#groups.set(isUnknown ? -group.id : key, group);
      if (isUnknown) this.#recorder.observe('handleCreated', 0, { group: group.id, handle: kind }, true);
    }
    if (group.members.length < maxMembers) group.members[group.members.length] = new Weak(handle);
  }

  /** O(handles). */
  recordChanges(): void {
    this.#groups.forEach((group, key) => {
      const open = pruneAndFindOpen(group);
      if (open !== undefined && !group.isOpen) this.#recordOpen(group, open);
      if (open === undefined && group.isOpen) this.#recorder.observe('handlesReleased', 0, { group: group.id, handle: group.kind }, true);
      group.isOpen = open !== undefined;
      if (group.members.length === 0) this.#groups.delete(key);
    });
  }

  #recordOpen(group: Group, handle: Handle): void {
    const { origin } = group;
    const kind = group.kind === 'socket' ? this.#kindOfSocket(handle) : group.kind;
    const record = (site: number, remotePort: string, isCaller: boolean): void =>
      this.#recorder.observe('handlesOpen', site, { group: group.id, handle: kind, remotePort, isCaller }, true);
    record(typeof origin === 'number' ? origin : this.#stacks.siteOf(origin[0]), kind === 'socket' ? remotePortOf(handle) : '', false);
    if (typeof origin !== 'number' && origin.length > 1) record(this.#stacks.siteOf(origin[1]), '', true);
  }

  #kindOfSocket(handle: Handle): HandleKind {
    if (handle.fd === 0) return 'stdin';
    return this.#isDatagramServer(handle) ? 'server' : 'socket';
  }
}

function keyOf(frame: Frame | undefined): string {
  return frame === undefined ? '' : `${frame.script}:${frame.line}:${frame.column}`;
}

function pruneAndFindOpen({ kind, members }: Group): object | undefined {
  let open: object | undefined;
  let kept = 0;
  for (let index = 0; index < members.length; index++) {
    const handle = members[index]!.deref();
    const state = stateOf(kind, handle);
    if (state === 'open') open = handle;
    if (state !== 'closed') members[kept++] = members[index]!;
  }
  members.length = kept;
  return open;
}
