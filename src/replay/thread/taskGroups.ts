// Groups the tasks of one thread by function or call site, or by kind and name if the site is unknown.

import { codeOf, siteKinds } from '../../model/vocabulary.ts';
import type { TraceTexts } from '../assemble/traceTexts.ts';

const timerCallback = codeOf(siteKinds, 'timer callback');

export interface ReplayedGroup {
  readonly name: number;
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
  groupOf(kind: number, name: string, site: number): number {
    if (site !== 0) return this.#bySite.get(site) ?? this.#add(this.#bySite, site, this.#nameOfSite(site) || name, site);
    this.#byName[kind] ??= new Map();
    return this.#byName[kind].get(name) ?? this.#add(this.#byName[kind], name, name, 0);
  }

  /** A timer is named after its callback, if that has a name. */
  #nameOfSite(site: number): string | undefined {
    const { sites } = this.#texts;
    return sites[sites[site + 1]?.kind === timerCallback ? site + 1 : site]?.name;
  }

  #add<Key>(known: Map<Key, number>, key: Key, name: string, site: number): number {
    const group = { name: this.#texts.intern(name), site, lane: -1 };
    this.own.push(group);
    known.set(key, this.list.length);
    return this.list.push(group) - 1;
  }
}
