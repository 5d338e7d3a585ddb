// Places the steps of an answer on the rows of their calls.

import type { ValuePoint } from '../../../src/protocol/values.ts';
import type { OriginArrow } from '../../draw/focus/drawOrigins.ts';
import { barHeightOf, middleOf, type Point, type Scale, xOf } from '../../draw/scale.ts';
import { rowOfPoint } from '../../state/asking.ts';
import { shownAnswer, type ViewState } from '../../state/viewState.ts';

export function originArrows(state: ViewState, scale: Scale): readonly OriginArrow[] {
  const shown = shownAnswer(state);
  if (shown === null) return [];
  const place = (point: ValuePoint): Point => ({ x: xOf(scale, point.atNs), y: middleOf(scale, rowOfPoint(state, point)) });
  return shown.answer.steps.flatMap((step, at) => {
    // The lanes of a race have no rows for the other steps.
    if (state.rowOptions.subject?.calls && at !== shown.step) return [];
    const isBackward = step.story !== null && step.from.atNs > step.to.atNs;
    // The arrow of a lost update leads from the write that is lost to the one that replaces it.
    const replaces = isBackward && step.story?.lines.some(({ call, at }) => call === 0 && at.row === step.from.row);
    const [start, end] = replaces ? [step.to, step.from] : [step.from, step.to];
    const row = rowOfPoint(state, start);
    if (row < 0 || rowOfPoint(state, end) < 0) return [];
    const [from, to] = [place(start), place(end)];
    const edgeY = from.y + (barHeightOf(scale, row) + 1) / 2;
    const isHistory = shown.question.kind === 'history';
    return [{ from, to, edgeY, isHistory, isLate: isBackward && !replaces, name: String(at + 1), isCurrent: at === shown.step }];
  });
}
