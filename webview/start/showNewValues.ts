// Shows the output to click on, in the first run that has values after one without them.

import { openingFinding } from '../../src/protocol/firstView.ts';
import type { ViewParts } from '../view/showTrace.ts';

/** Does nothing once the user has acted, or if the view opens on a finding, whose picture needs the room. */
export function showNewValues({ context: { store, host }, panels: { side } }: ViewParts, hasInput: () => boolean): void {
  if (host.arrangement?.hasValues !== false) return;
  // The section loads its content later.
  const observer = new ResizeObserver(() => {
    if (side.values.run.childElementCount === 0) return;
    observer.disconnect();
    if (!hasInput()) side.values.run.scrollIntoView({ block: 'nearest' });
  });

  let isDecided = false;
  const decide = (): void => {
    const { story } = store.get();
    if (isDecided || !story?.hasValues) return;
    isDecided = true;
    if (hasInput() || openingFinding(story.findings) !== undefined) return;
    side.bar.open();
    observer.observe(side.values.run);
  };
  store.subscribe(decide);
  decide();
}
