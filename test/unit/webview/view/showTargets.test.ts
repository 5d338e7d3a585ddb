// Selecting what the editor asks for, one match after another.

import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../../src/analysis/findings/finding.ts';
import { translatableText } from '../../../../src/model/texts/translatableText.ts';
import type { Selection, TimelineSource } from '../../../../src/protocol/timelineSource.ts';
import { createShowTargets, type ItemTarget, type ShowTargets } from '../../../../webview/state/showTargets.ts';

const line: ItemTarget = { kind: 'source', range: { files: ['/a.ts'], line: 1, body: null } };
const selections: readonly Selection[] = [3, 5, 8].map((index) => ({ kind: 'task', index }));
const finding: Finding = {
  rule: 'uncaught-exception',
  id: 'one',
  severity: 'error',
  location: null,
  count: 1,
  evidence: [{ kind: 'event', index: 7 }],
  message: translatableText('Uncaught error: {0}', 'Error'),
  suggestion: null,
  name: '',
  related: [],
};

function showTargets(): { readonly targets: ShowTargets; readonly selected: readonly Selection[] } {
  const selected: Selection[] = [];
  const source: Pick<TimelineSource, 'findings' | 'findBySource' | 'findBookmark'> = {
    findBookmark: async () => null,
    findings: async () => [finding],
    findBySource: async ({ line: sourceLine }) =>
      sourceLine === 1 ? { scope: 'line', total: 3, selections } : { scope: 'line', total: 0, selections: [] },
  };
  const selecting = { select: async (selection: Selection): Promise<void> => void selected.push(selection) };
  return { targets: createShowTargets(source, selecting, (work) => work()), selected };
}

describe('createShowTargets', () => {
  it('selects the next match each time, and starts again after the last one', async () => {
    const { targets, selected } = showTargets();
    const numbers: number[] = [];
    for (let times = 0; times < 4; times++) numbers.push((await targets.show(line, 1)).at);
    expect(numbers).toEqual([1, 2, 3, 1]);
    expect(selected.map(({ index }) => index)).toEqual([3, 5, 8, 3]);
  });

  it('selects the previous match, and the last one before the first', async () => {
    const { targets } = showTargets();
    await targets.show(line, 1);
    expect(await targets.show(line, -1)).toEqual({ at: 3, total: 3 });
  });

  it('starts with the first match again after another target', async () => {
    const { targets, selected } = showTargets();
    await targets.show(line, 1);
    await targets.show(line, 1);
    expect(await targets.show({ kind: 'finding', id: 'one' }, 1)).toEqual({ at: 1, total: 1 });
    expect(await targets.show(line, 1)).toEqual({ at: 1, total: 3 });
    expect(selected.map(({ index }) => index)).toEqual([3, 5, 7, 3]);
  });

  it.each<ItemTarget>([
    { kind: 'finding', id: 'another' },
    { kind: 'source', range: { files: [], line: 2, body: null } },
  ])('returns 0 of 0 and keeps the selection when nothing matches %j', async (target) => {
    const { targets, selected } = showTargets();
    expect(await targets.show(target, 1)).toEqual({ at: 0, total: 0 });
    expect(selected).toEqual([]);
  });
});
