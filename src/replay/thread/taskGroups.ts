// Groups the tasks of one thread by function or call site, or by kind and name if the site is unknown.

import { siteCode, taskCode } from '../../model/codes.ts';
import type { ResourceKind } from '../../model/kinds/resourceKinds.ts';
import type { TraceTexts } from '../assemble/traceTexts.ts';

export interface ReplayedGroup {
  readonly name: number;
  readonly resource: ResourceKind;
  /** Index into sources; 0 if unknown. */
  readonly site: number;
  /** −1 until the first snapshot that contains the group. */
  lane: number;
}

export class TaskGroups {
  /** The groups of all threads, by index. */
  readonly list: ReplayedGroup[];
  /** Those of this thread. */
  readonly own: ReplayedGroup[] = [];
  readonly #texts: TraceTexts;
  readonly #bySite = new Map<number, number>();
  /** By kind, then name. */
  readonly #byName: Map<string, number>[] = [];

  constructor(list: ReplayedGroup[], texts: TraceTexts) {
    this.list = list;
    this.#texts = texts;
  }

  /** Returns the index of a group, and creates the group if necessary. `kind` and `name` are used only if the site is unknown. */
  groupOf(kind: number, name: string, site: number, resource: ResourceKind = 'none'): number {
    if (site !== 0) return this.#bySite.get(site) ?? this.#add(this.#bySite, site, this.#nameOfSite(site) || name, site, resource);
    this.#byName[kind] ??= new Map();
    return this.#byName[kind].get(name) ?? this.#add(this.#byName[kind], name, name, 0, resource);
  }

  /** The kind of the tasks of the function at a site. */
  kindOfFunction(site: number): number {
    const kind = this.#texts.sites[site]?.kind;
    if (kind === siteCode.generator) return taskCode.generator;
    return kind === siteCode['async generator'] ? taskCode['async generator'] : taskCode['async function'];
  }

  /** A timer or a `then` is named after its callback, or after what that calls. */
  #nameOfSite(site: number): string | undefined {
    const known = this.#texts.sites[site];
    return (known?.builtin !== undefined && known.callback) || known?.knownAs || known?.name;
  }

  #add<Key>(known: Map<Key, number>, key: Key, name: string, site: number, resource: ResourceKind): number {
    const group = { name: this.#texts.intern(name), resource, site, lane: -1 };
    this.own.push(group);
    known.set(key, this.list.length);
    return this.list.push(group) - 1;
  }
}
