// Places the chain of causes and the boxes of concurrent events on the strips of the threads.

import type { CauseStep, LanePoint, ThreadOrder } from '../../../src/protocol/causes.ts';
import { t, translateCount } from '../../../src/text/translate.ts';
import type { CauseShapes } from '../../draw/focus/drawCauses.ts';
import type { Point } from '../../draw/scale.ts';
import { barHeightOf, barTopOf, type Scale, xOf } from '../../draw/scale.ts';
import { movesBack, stripOf } from '../../state/causeTrail.ts';
import type { ViewState } from '../../state/viewState.ts';

type Shown = Pick<ViewState, 'causes' | 'trail' | 'pair' | 'reference' | 'rows' | 'rowOptions'>;
type Link = Pick<CauseStep, 'from' | 'to' | 'label' | 'time'>;

export function causeShapes(shown: Shown, scale: Scale): CauseShapes {
  const { causes, pair, reference, rows } = shown;
  // The swim-lanes have arrows of their own, and no room for the labels of a chain. Only a comparison is marked there.
  const areSwimLanes = scale.picture !== undefined || scale.folds !== undefined;
  if (areSwimLanes && reference === null) return { boxes: [], segments: [], markers: [] };
  const isShown = (point: LanePoint): boolean => stripOf(rows, point) >= 0;
  // The line runs along the lower edge of a strip, where it hides nothing.
  const spotOf = (point: LanePoint): Point => {
    const row = stripOf(rows, point);
    return { x: xOf(scale, point.atNs), y: barTopOf(scale, row) + barHeightOf(scale, row) };
  };
  // In the swim-lanes and at a stop of the debugger, the row of a call is right below the strip.
  const hasRoom = shown.rowOptions.subject?.kind !== 'task' && scale.folds === undefined;
  const markers = pair?.items ?? (causes === null ? [] : [{ name: reference === null ? '' : 'A', point: causes.point }]);
  return {
    boxes: causes === null || pair !== null ? [] : boxesOf(causes.order, rows, scale),
    segments: connect(linksOf(shown))
      .filter(({ from, to }) => isShown(from) && isShown(to))
      .map(({ from, to, label, time }) => ({ from: spotOf(from), to: spotOf(to), texts: label === '' || !hasRoom ? [] : [label, time] })),
    markers: markers.filter(({ point }) => isShown(point)).map(({ name, point }) => ({ name, ...spotOf(point) })),
  };
}

const plainLink = (from: LanePoint, to = from): Link => ({ from, to, label: '', time: '' });

function linksOf({ causes, trail, pair }: Shown): readonly Link[] {
  if (pair !== null) {
    const [first, last] = pair.items.map(({ point }) => plainLink(point));
    return pair.steps === null ? [] : [first, ...pair.steps, ...(pair.omitted > 0 ? [] : [last])];
  }
  return causes === null ? [] : [...movesBack(trail, 'cause').map(({ step }) => step), causes.own, ...causes.cause.steps].reverse();
}

/** Fills the short times between the steps. */
function connect(links: readonly Link[]): readonly Link[] {
  return links.flatMap((link, at) => (at === 0 ? [link] : [plainLink(links[at - 1].to, link.from), link]));
}

/** The threads of a collapsed band share its height. */
function boxesOf(order: readonly ThreadOrder[], rows: Shown['rows'], scale: Scale): CauseShapes['boxes'] {
  return [...Map.groupBy(order, (thread) => stripOf(rows, thread))].flatMap(([row, threads]) =>
    threads.flatMap(({ fromNs, toNs, concurrent, isUnknown }, at) => {
      const [left, right] = [Math.max(-4, xOf(scale, fromNs)), Math.min(scale.width + 4, xOf(scale, toNs))];
      if (row < 0 || concurrent === 0 || right < left) return [];
      const height = (barHeightOf(scale, row) + 4) / threads.length;
      const events = translateCount(concurrent, 'event', 'events');
      const sentences = isUnknown
        ? [t('order unknown: {0}', events)]
        : [t('{0} that could have happened earlier or later', events), t('concurrent: {0}', events)];
      const texts = threads.length > 1 ? [] : [...sentences, events];
      return [{ x: left, y: barTopOf(scale, row) - 2 + at * height, width: Math.max(2, right - left), height, texts }];
    }),
  );
}
