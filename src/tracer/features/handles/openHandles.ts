// Records which handles keep the thread running, grouped by the code that created them.

import type { HandleKind } from '../../../model/kinds/handleKinds.ts';
import type { Part } from '../../base/guard.ts';
import { refuse } from '../../base/refusals.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import { type Handle, remotePortOf, stateOf } from '../../resources/handleState.ts';
import { type Moment, Resource, type Watch } from '../../resources/resource.ts';
import { isDatagramServer } from '../../sources/datagrams.ts';
import type { Tracer } from '../../sources/feature.ts';

/** The site of a probe, or frames in user code. */
type Origin = number | readonly Frame[];

interface Group {
  readonly id: number;
  readonly kind: HandleKind;
  readonly origin: Origin;
  readonly packageSource: number;
  /** The package whose code has created the handles; empty if none has, or if that is unknown. */
  readonly openingPackage: string;
  /** How many of its handles are watched, and how many of them were open when they were last read. */
  members: number;
  open: number;
  isRecordedOpen: boolean;
}

/** Short timeouts end by themselves, so this many show that their line keeps the thread running. */
const maxShortTimeouts = 16;

class Member implements Watch {
  readonly part: Part = 'handles';
  readonly #handles: OpenHandles;
  readonly #kind: HandleKind;
  readonly #group: Group;
  #isOpen = false;

  constructor(handles: OpenHandles, kind: HandleKind, group: Group) {
    this.#handles = handles;
    this.#kind = kind;
    this.#group = group;
  }

  update(handle: object | undefined, moment: Moment): boolean {
    const group = this.#group;
    // Nothing keeps a thread running that is about to end.
    const state = moment === 'turn' ? stateOf(this.#kind, handle) : 'closed';
    const isOpen = state === 'open';
    group.open += Number(isOpen) - Number(this.#isOpen);
    if (isOpen && !group.isRecordedOpen) this.#handles.recordOpen(group, handle!);
    if (state === 'closed') group.members--;
    this.#isOpen = isOpen;
    return state !== 'closed';
  }

  canDrop(handle: object | undefined): boolean {
    // A native handle looks closed while it is constructed.
    const isTimer = this.#kind === 'timeout' || this.#kind === 'interval';
    return isTimer && stateOf(this.#kind, handle) === 'closed' && !this.update(handle, 'turn');
  }
}

export class OpenHandles {
  readonly #tracer: Tracer;
  readonly #groups = new Map<number | string, Group>();
  #lastId = 0;

  constructor(tracer: Tracer) {
    this.#tracer = tracer;
  }

  /** Without an `origin`, the reader finds the line from the task that has created the handle. */
  add(kind: HandleKind, origin: Origin | undefined, handle: object, isShortTimeout = false): void {
    const { registry } = this.#tracer;
    const group = this.#groupOf(kind, origin ?? []);
    if (isShortTimeout && group.members >= maxShortTimeouts) return refuse('repeats');
    // No other feature asks for a timer, so it need not be found again.
    const resource = kind === 'timeout' || kind === 'interval' ? new Resource() : registry.add(handle);
    if (typeof origin !== 'number') resource.origin = origin;
    if (registry.watch(resource, handle, new Member(this, kind, group))) group.members++;
  }

  #groupOf(kind: HandleKind, origin: Origin): Group {
    const packageSource = this.#tracer.stacks.packageSite();
    const openingPackage = typeof origin === 'number' ? '' : this.#tracer.stacks.runningPackage();
    const key = typeof origin === 'number' ? origin : `${kind} ${keyOf(origin[0])} ${keyOf(origin[1])} ${packageSource} ${openingPackage}`;
    const known = this.#groups.get(key);
    if (known !== undefined) return known;
    const group: Group = { id: ++this.#lastId, kind, origin, packageSource, openingPackage, members: 0, open: 0, isRecordedOpen: false };
    // Without frames, nothing shows that two handles have the same origin.
    const isUnknown = typeof origin !== 'number' && origin.length === 0 && kind !== 'connection';
    this.#groups.set(isUnknown ? -group.id : key, group);
    if (isUnknown) this.#tracer.recorder.observe('handleCreated', 0, { group: group.id, handle: kind }, true);
    return group;
  }

  /** To be called when all members have been read, because one may have taken over from another. O(groups). */
  recordReleased(): void {
    this.#groups.forEach((group, key) => {
      if (group.open > 0) return;
      if (group.isRecordedOpen) this.#tracer.recorder.observe('handlesReleased', 0, { group: group.id, handle: group.kind }, true);
      group.isRecordedOpen = false;
      if (group.members === 0) this.#groups.delete(key);
    });
  }

  recordOpen(group: Group, handle: Handle): void {
    const { recorder, stacks } = this.#tracer;
    const { origin, packageSource, openingPackage } = group;
    group.isRecordedOpen = true;
    const kind = group.kind === 'socket' ? this.#kindOfSocket(handle) : group.kind;
    const record = (site: number, remotePort: string, isCaller: boolean): void =>
      recorder.observe('handlesOpen', site, { group: group.id, handle: kind, remotePort, isCaller, packageSource, openingPackage }, true);
    record(typeof origin === 'number' ? origin : stacks.siteOf(origin[0]), kind === 'socket' ? remotePortOf(handle) : '', false);
    if (typeof origin !== 'number' && origin.length > 1) record(stacks.siteOf(origin[1]), '', true);
  }

  #kindOfSocket(handle: Handle): HandleKind {
    if (handle.fd === 0) return 'stdin';
    return isDatagramServer(handle) ? 'server' : 'socket';
  }
}

function keyOf(frame: Frame | undefined): string {
  return frame === undefined ? '' : `${frame.script}:${frame.line}:${frame.column}`;
}
