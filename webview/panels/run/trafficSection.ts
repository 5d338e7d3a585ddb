// Who talked to whom: a graph of the messages between threads, and the same as a list.

import { grayHue } from '../../../src/layout/hue.ts';
import type { Traffic, TrafficLink } from '../../../src/protocol/runStory.ts';
import { formatCount } from '../../../src/text/format.ts';
import { t, translateCount } from '../../../src/text/translate.ts';
import { disclosure } from '../../dom/disclosure.ts';
import { element } from '../../dom/element.ts';
import { section } from '../../dom/sections.ts';
import type { Point } from '../../draw/scale.ts';
import { cssHue } from '../../theme/theme.ts';
import { graphWidth, labelPoint, layoutTraffic, nodeSize, type TrafficLayout } from './trafficLayout.ts';

/** More counts would overlap. The other links are faint, and the list has their counts. */
const maxLabeledLinks = 7;

export function trafficSection(traffic: Traffic): HTMLElement {
  const { messages, unreceived, nodes, links, names } = traffic;
  const inner = links.filter(({ a, b }) => a === b);
  const outer = links.filter(({ a, b }) => a !== b).sort((x, y) => y.forward + y.back - x.forward - x.back);
  const count = (value: number): string => translateCount(value, 'message', 'messages');
  const line = (from: number, to: number, value: number): HTMLElement | null =>
    value === 0 ? null : element('li', {}, t('{0} from {1} to {2}', count(value), nodes[from].name, nodes[to].name));
  const list = element('ul', {}, ...outer.flatMap(({ a, b, forward, back }) => [line(a, b, forward), line(b, a, back)]));
  const frequent = names.map((each) => `${each.name} ×${formatCount(each.count)}`).join(', ');
  return section(
    t('Who talked to whom'),
    count(messages),
    outer.length === 0 ? null : graphOf({ ...traffic, links: outer }),
    ...inner.map(({ a, forward }) => element('p', { class: 'dim' }, t('{0} within {1}', count(forward), nodes[a].name))),
    names.length === 0 ? null : element('p', { class: 'dim' }, t('Frequent names: {0}', frequent)),
    unreceived === 0 ? null : element('p', { class: 'dim' }, t('{0} not received', count(unreceived))),
    outer.length === 0 ? null : disclosure('traffic', t('Show as a list'), list),
  );
}

function graphOf(traffic: Traffic): SVGElement {
  const layout = layoutTraffic(traffic);
  return svg(
    'svg',
    { class: 'traffic', viewBox: `0 0 ${graphWidth} ${layout.height}`, 'aria-hidden': 'true' },
    ...traffic.links.map((link, at) => svg('path', { d: arrowPath(link, layout), opacity: at < maxLabeledLinks ? 1 : 0.3 })),
    ...traffic.links.slice(0, maxLabeledLinks).map((link) => countLabel(link, layout)),
    ...traffic.nodes.map((node, at) => nodeBox(node, layout.centers[at])),
  );
}

function arrowPath({ a, b, forward, back }: TrafficLink, layout: TrafficLayout): string {
  const [from, to] = layout.ends(a, b);
  return `M${from.x} ${from.y}L${to.x} ${to.y}${forward > 0 ? arrowHead(from, to) : ''}${back > 0 ? arrowHead(to, from) : ''}`;
}

function arrowHead(from: Point, tip: Point): string {
  const angle = Math.atan2(tip.y - from.y, tip.x - from.x);
  const corner = (turn: number): string => `${tip.x - 5 * Math.cos(angle + turn)} ${tip.y - 5 * Math.sin(angle + turn)}`;
  return `M${tip.x} ${tip.y}L${corner(0.4)}L${corner(-0.4)}Z`;
}

/** The sum of both directions. */
function countLabel({ a, b, forward, back }: TrafficLink, layout: TrafficLayout): SVGElement {
  return svg('text', { ...labelPoint(layout, a, b) }, formatCount(forward + back));
}

function nodeBox({ name, hue }: Traffic['nodes'][number], { x, y }: Point): SVGElement {
  const box = element('div', { title: name }, name);
  Object.assign(box.style, { borderColor: cssHue(hue), background: cssHue(hue, 'idle') });
  if (hue === grayHue) box.style.fontWeight = 'normal'; // leaves room for an address
  return svg('foreignObject', { x: x - nodeSize.width / 2, y: y - nodeSize.height / 2, ...nodeSize }, box);
}

function svg(tag: string, attributes: Readonly<Record<string, string | number>>, ...children: readonly (Node | string)[]): SVGElement {
  const created = document.createElementNS('http://www.w3.org/2000/svg', tag);
  for (const [name, value] of Object.entries(attributes)) created.setAttribute(name, String(value));
  created.append(...children);
  return created;
}
