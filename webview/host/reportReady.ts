// Tells the editor that the page is ready, and how high it is. The editor enlarges a panel by what that height lacks.

import type { ViewMessage } from '../../src/protocol/editorMessages.ts';

/** What HTML gives a frame until the page around it has laid it out. */
const defaultFrame = { width: 300, height: 150 };

export function reportReady(post: (message: ViewMessage) => void): void {
  const isSized = innerHeight > 0 && !(innerWidth === defaultFrame.width && innerHeight === defaultFrame.height);
  post({ kind: 'ready', heightPx: isSized ? innerHeight : 0, windowHeightPx: outerHeight });
  if (isSized) return;
  addEventListener('resize', () => post({ kind: 'sized', heightPx: innerHeight, windowHeightPx: outerHeight }), { once: true });
}
