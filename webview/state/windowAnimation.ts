// Changes the visible time range, immediately or with a short animation.

import type { FrameScheduler } from './frameScheduler.ts';
import { blendWindows, type TimeWindow } from './timeWindow.ts';
import type { Store, ViewState } from './viewState.ts';

interface WindowAnimation {
  /** The time range that is visible once the current animation, if any, has ended. */
  target(): TimeWindow;
  jumpTo(window: TimeWindow): void;
  /** Jumps if the user prefers reduced motion. */
  animateTo(window: TimeWindow): void;
}

const animationMs = 150;

export function createWindowAnimation(store: Store<ViewState>, frames: FrameScheduler): WindowAnimation {
  let animation: { readonly from: TimeWindow; readonly to: TimeWindow; readonly startMs: number } | null = null;
  const advanceAnimation = (nowMs: number): void => {
    if (animation === null) return;
    const progress = Math.min(1, Math.max(0, (nowMs - animation.startMs) / animationMs));
    store.update({ window: progress === 1 ? animation.to : blendWindows(animation.from, animation.to, 1 - (1 - progress) ** 3) });
    if (progress === 1) animation = null;
    else frames.request(advanceAnimation);
  };
  const jumpTo = (window: TimeWindow): void => {
    animation = null;
    store.update({ window });
  };
  return {
    target: () => animation?.to ?? store.get().window,
    jumpTo,
    animateTo(to) {
      if (matchMedia('(prefers-reduced-motion: reduce)').matches) return jumpTo(to);
      animation = { from: store.get().window, to, startMs: performance.now() };
      frames.request(advanceAnimation);
    },
  };
}
