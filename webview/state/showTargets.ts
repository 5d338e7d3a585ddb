// Selects the items that the editor asks for: evidence, or what ran at a source line. Repeated requests step through them.

import type { ShowTarget } from '../../src/protocol/editorMessages.ts';
import type { Selection, TimelineSource } from '../../src/protocol/timelineSource.ts';
import type { SelectControl } from './selecting.ts';

/** Position of the selected item, from 1, and the number of items. Both are 0 if there are none. */
interface ShowResult {
  readonly at: number;
  readonly total: number;
}

export type ItemTarget = Exclude<ShowTarget, { kind: 'order' | 'why' }>;

export interface ShowTargets {
  show(target: ItemTarget, step: 1 | -1): Promise<ShowResult>;
}

/** Limit for stepping through the items of a source line. */
const maxTargets = 1000;

/** @param enqueue - runs its argument while the trace does not change */
export function createShowTargets(
  source: Pick<TimelineSource, 'findings' | 'findBySource' | 'findBookmark'>,
  selecting: Pick<SelectControl, 'select'>,
  enqueue: <Result>(work: () => Promise<Result>) => Promise<Result>,
  onFinding: (id: string) => void = () => undefined,
): ShowTargets {
  /** The last target as JSON, and the index of its selected item. */
  let last = '';
  let at = 0;

  async function find(target: ItemTarget): Promise<{ readonly total: number; readonly selections: readonly Selection[] }> {
    if (target.kind === 'source') return source.findBySource(target.range, maxTargets);
    if (target.kind === 'bookmark') {
      const row = await source.findBookmark(target.bookmark);
      return row === null ? { total: 0, selections: [] } : { total: 1, selections: [row] };
    }
    const finding = (await source.findings()).find(({ id }) => id === target.id);
    const selections = finding?.evidence ?? [];
    return { total: selections.length, selections };
  }

  return {
    show: (target, step) =>
      enqueue(async () => {
        const { total, selections } = await find(target);
        if (selections.length === 0) return { at: 0, total: 0 };
        const key = JSON.stringify(target);
        at = key === last ? (at + step + selections.length) % selections.length : 0;
        last = key;
        if (target.kind === 'finding') onFinding(target.id);
        await selecting.select(selections[at], { reveal: 'zoom' });
        return { at: at + 1, total };
      }),
  };
}
