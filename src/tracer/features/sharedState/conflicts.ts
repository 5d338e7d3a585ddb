// Remembers the last write of each probed place, and records an access only if it conflicts with that write.

import { type AccessKind, accessKinds } from '../../../model/kinds/accessKinds.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { evaluate, namePlace, nameValue, type Operand } from './operands.ts';
import { RecentValues } from './recentValues.ts';

export type AccessReport = readonly [kind: number, firstSite: number, sinceNs: number, value: Operand, ...place: Operand[]];

interface Access {
  readonly kind: AccessKind;
  readonly site: number;
  readonly firstSite: number;
  readonly sinceNs: number;
  readonly timeNs: number;
  /** See {@link nameValue}. */
  readonly value: string;
  /** The first write of a place only initializes it. */
  readonly isFirst: boolean;
}

const firstPlaceOperand = 4;
/** Further conflicts at one site would only repeat the same finding. */
const maxRecordsPerSecond = 20;

const isBetween = (last: Access, next: Access): boolean => last.timeNs > next.sinceNs;
const isSameValue = (last: Access, next: Access): boolean => last.value !== '' && last.value === next.value;
/** Calls that store the same object share their changes. Equal numbers prove nothing: both calls may have added 1. */
const replaces = (last: Access, next: Access): boolean => isBetween(last, next) && !(isSameValue(last, next) && next.value[0] === '#');

const isConflict: Readonly<Record<AccessKind, (last: Access, next: Access) => boolean>> = {
  update: (last, next) => last.kind !== 'append' && replaces(last, next),
  storeUpdate: replaces,
  assign: () => false,
  act: (last, next) => last.kind === 'act' && replaces(last, next),
  clear: (last, next) => last.kind === 'append' && isBetween(last, next),
  append: () => false,
  lend: () => false,
  use: (last, next) => last.kind === 'lend' && !last.isFirst && isBetween(last, next),
  response: (last, next) => last.site === next.site && last.sinceNs > next.sinceNs && !isSameValue(last, next),
  message: (last, next) => last.kind === 'message' && !isSameValue(last, next),
};

export class Conflicts {
  readonly #recorder: Recorder;
  readonly #lastWrites = new RecentValues<Access>();
  readonly #conflicts: SiteBudgets;
  readonly #storeUpdates: SiteBudgets;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
    this.#conflicts = new SiteBudgets(recorder.clock, maxRecordsPerSecond);
    this.#storeUpdates = new SiteBudgets(recorder.clock, maxRecordsPerSecond);
  }

  report(site: number, report: AccessReport): void {
    const place = namePlace(report, firstPlaceOperand);
    if (place === '') return;
    const kind = accessKinds[report[0]]!;
    const last = this.#lastWrites.get(place);
    const [timeNs, value] = [this.#recorder.now(), nameValue(evaluate(report[3]))];
    const access = { kind, site, firstSite: report[1], sinceNs: report[2], timeNs, value, isFirst: last === undefined };
    const isUnchanged = kind === 'use' || (kind === 'lend' && last !== undefined && isSameValue(last, access));
    if (!isUnchanged) this.#lastWrites.set(place, access);
    const other = last !== undefined && isConflict[kind](last, access) ? last : undefined;
    // A store can be a file, whose other writers only the reader of the trace knows.
    if (other === undefined ? kind !== 'storeUpdate' || !this.#storeUpdates.take(site) : !this.#conflicts.take(site)) return;
    const alike = other?.kind === kind ? other : undefined;
    const earlier = {
      access: kind,
      firstSource: report[1],
      firstNs: access.sinceNs,
      otherSource: other?.site ?? 0,
      otherNs: other?.timeNs ?? 0,
      otherFirstSource: alike?.firstSite ?? 0,
      otherFirstNs: alike?.sinceNs ?? 0,
    };
    this.#recorder.observe('secondAccess', site, earlier);
  }
}
