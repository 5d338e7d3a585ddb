// The numbered flags of findings, on top of the lanes.

import type { Box } from '../../../src/layout/diagram/shapes.ts';
import type { NumberedFinding } from '../../../src/protocol/runStory.ts';
import { element } from '../../dom/element.ts';
import { placeFlags } from '../../draw/placeFlags.ts';
import type { Scale } from '../../draw/scale.ts';
import type { ViewState } from '../../state/viewState.ts';
import { badgeClass, findingText } from './findingList.ts';

export interface Flags {
  readonly element: HTMLElement;
  show(state: ViewState, scale: Scale, taken: readonly Box[]): void;
}

/** They are only for the pointer. The list of findings and its keys do the same. */
export function createFlags(showFinding: (finding: NumberedFinding, position: number) => void): Flags {
  const layer = element('div', { class: 'flags', 'aria-hidden': 'true' });
  for (const type of ['pointerdown', 'pointerup', 'dblclick']) layer.addEventListener(type, (event) => event.stopPropagation());
  let shown: ViewState['story'] = null;
  let flags: readonly HTMLElement[] = [];
  return {
    element: layer,
    show({ story, rows }, scale, taken) {
      const findings = story?.findings ?? [];
      if (story !== shown) {
        shown = story;
        flags = findings.flatMap((finding) => flagsOf(finding).map((_, at) => createFlag(finding, () => showFinding(finding, at))));
        layer.replaceChildren(...flags);
      }
      const wanted = findings.flatMap(flagsOf);
      const places = placeFlags(wanted, rows, scale, taken);
      for (const [at, place] of places.entries()) {
        flags[at].hidden = place === null;
        if (place === null) continue;
        Object.assign(flags[at].style, { left: `${place.left}px`, top: `${place.top}px`, width: `${place.right - place.left}px` });
        flags[at].style.setProperty('--shift', `${place.x - place.left}px ${place.y - place.top}px`);
      }
    },
  };
}

function flagsOf({ flag, otherFlags = [] }: NumberedFinding): readonly NumberedFinding['flag'][] {
  return [flag, ...otherFlags];
}

/** A line along the evidence, with the number on it. */
function createFlag(finding: NumberedFinding, show: () => void): HTMLElement {
  const number = element('span', { class: badgeClass(finding), title: findingText(finding) }, String(finding.number));
  number.addEventListener('click', show);
  return element('div', { class: 'flag' }, number);
}
