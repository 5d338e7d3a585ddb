// Keeps the latest requests in view while their list grows or the lanes change their height, as a terminal does with its last lines.

import type { ViewState } from '../../state/viewState.ts';

/** Scroll positions are rounded. */
const slack = 2;

/** Call the result before each frame. It tells whether to scroll to the end: not after the user has scrolled up, selected or unfolded. */
export function watchEndOfRequests(): (state: ViewState, maxScrollTop: number) => boolean {
  /** Null unless the last frame has shown the lanes of requests. */
  let last: { readonly maxScrollTop: number; readonly toggled: readonly number[] } | null = null;
  /** The position at which the user has unfolded a lane. Its rows arrive in a later frame. */
  let unfoldedAt: number | null = null;
  return ({ swimLanes, scrollTop, selection, rowOptions: { toggled } }, maxScrollTop) => {
    const before = last;
    last = swimLanes?.activities?.kind === 'served' ? { maxScrollTop, toggled } : null;
    if (before !== null && before.toggled !== toggled) unfoldedAt = scrollTop;
    if (unfoldedAt !== scrollTop) unfoldedAt = null;
    if (last === null || selection !== null || unfoldedAt !== null) return false;
    if (before === null) return scrollTop === 0;
    return scrollTop >= Math.min(before.maxScrollTop, maxScrollTop) - slack;
  };
}
