// Paints a view: the whole scene, or only the layer that changes with the pointer.

import type { ViewContext } from '../panels/viewContext.ts';
import { isSharp } from '../state/tileStore.ts';
import type { CurrentTheme } from '../theme/currentTheme.ts';
import type { CurrentTrace } from './currentTrace.ts';
import type { TimelineArea } from './lanes/timelineArea.ts';
import type { LiveMode } from './live/liveMode.ts';
import type { Timings } from './timings.ts';
import type { ViewPanels } from './viewPanels.ts';

/** Request `paintScene` and `paintPointerLayer` through the frame scheduler, so that they run once per frame. */
export interface Painter {
  paintScene(): void;
  paintPointerLayer(): void;
  paintMinimap(): void;
  /** Call it at the start, and after a change of trace or theme. From then on, the painter follows the size of the lanes. */
  paintAll(): void;
}

interface PainterDependencies {
  readonly context: ViewContext;
  readonly area: TimelineArea;
  readonly panels: ViewPanels;
  readonly trace: CurrentTrace;
  readonly live: LiveMode;
  readonly theme: CurrentTheme;
  readonly timings: Timings;
}

export function createPainter({ context, area, panels, trace, live, theme, timings }: PainterDependencies): Painter {
  const { store, frames, navigation, rowControl } = context;
  const { lanes, tiles } = area;
  const { toolbar, minimap } = panels;
  let hasPainted = false;

  const paintScene = (): void => {
    lanes.syncScroll();
    const viewport = lanes.viewport();
    // While rows change, the row indexes of the source and the view may differ.
    if (trace.isOpen && !rowControl.pending && !live.updates?.isUpdating) tiles.setViewport(viewport);
    const tile = tiles.tileFor(viewport.generation);
    // Before the labels change: drawing text on a canvas waits for the styles of the page.
    lanes.paintFocus(theme.colors);
    const taken = lanes.paintScene(tile, theme.colors);
    hasPainted ||= tile !== null;
    if (tile !== null && viewport.rowCount > 0) timings.painted(isSharp(tile.request, viewport), trace.overview.durationNs);
    const { window, rowOptions, selection, range } = store.get();
    area.flags.show(store.get(), lanes.scale(), taken);
    minimap.show(window);
    toolbar.show({
      hideIdle: rowOptions.hideIdle,
      canUndo: navigation.canRestore('undo'),
      canRedo: navigation.canRestore('redo'),
      canFitSelection: selection !== null || range !== null,
    });
  };
  const paintMinimap = (): void => minimap.paint({ ...store.get(), map: trace.minimap }, theme.colors);
  const measureAndPaint = (): void => {
    lanes.measure();
    paintMinimap();
    frames.request(paintScene);
  };
  // It paints at once, because it runs after the callbacks of its frame, which would show the cleared canvases.
  const sizes = new ResizeObserver(() => {
    const { width, height } = lanes.scale();
    measureAndPaint();
    if (!hasPainted || (width === lanes.scale().width && height === lanes.scale().height)) return;
    lanes.paintFocus(theme.colors);
    lanes.paintScene(tiles.tileFor(store.get().generation), theme.colors);
  });
  return {
    paintScene,
    paintPointerLayer: () => lanes.paintFocus(theme.colors),
    paintMinimap,
    paintAll() {
      measureAndPaint();
      // The lanes can return to their earlier size within this frame, which only a new observation reports.
      sizes.disconnect();
      sizes.observe(lanes.timeline);
    },
  };
}
