// Draws a tile of the swim-lanes: the bars of the overview in folded time, with named arrows on top.

import type { Tile } from '../../../src/layout/geometry.ts';
import type { Theme } from '../../theme/theme.ts';
import { drawSlices, drawStrips } from '../drawSlices.ts';
import { drawSpans } from '../drawSpans.ts';
import { drawWaits } from '../drawWaits.ts';
import type { Scale } from '../scale.ts';
import { drawMarks } from '../threads/drawMarks.ts';
import { drawArrows, drawFaintArrows, drawSelectedMessages } from '../threads/drawMessages.ts';
import { drawThreadColumns, drawThreadTints } from '../threads/drawThreadStrips.ts';
import { messagePaths } from '../threads/messagePaths.ts';
import type { Tag } from '../threads/tags.ts';
import { drawCaptions } from './drawCaptions.ts';
import { drawFolds } from './drawFolds.ts';
import { drawGiveUps } from './drawGiveUps.ts';
import { drawRowCaptions } from './drawRowCaptions.ts';
import { foldTile } from './foldTile.ts';
import { type ArrowSelection, strongPaths } from './ownArrows.ts';

/** Returns its captions. */
export function drawSwimLanes(
  ctx: CanvasRenderingContext2D,
  unfolded: Tile,
  selected: ArrowSelection,
  screen: Scale,
  theme: Theme,
): readonly Tag[] {
  const { tile, scale } = foldTile(unfolded, screen);
  const messages = { lines: tile.messages, paths: messagePaths(tile, scale) };
  for (const draw of [drawThreadTints, drawThreadColumns, drawWaits, drawStrips, drawSlices, drawSpans])
    draw(ctx, { ...tile, waitLabels: [] }, scale, theme);
  drawFolds(ctx, screen, theme);
  drawGiveUps(ctx, screen, theme);
  drawRowCaptions(ctx, screen, theme);
  drawMarks(ctx, tile, scale, theme);
  const wakeUps = tile.wakeUps ? [{ lines: tile.wakeUps, paths: messagePaths({ ...tile, messages: tile.wakeUps }, scale) }] : [];
  const all = [messages, ...wakeUps];
  const strong = all.map((arrows) => ({ ...arrows, paths: strongPaths(arrows, selected, tile, screen) }));
  for (const [at, arrows] of all.entries()) if (strong[at].paths.length < arrows.paths.length) drawFaintArrows(ctx, arrows, theme);
  for (const arrows of strong.toReversed()) drawArrows(ctx, arrows, theme);
  drawSelectedMessages(ctx, messages, selected.messages, theme);
  return drawCaptions(ctx, tile, strong, scale, theme);
}
