// Icons as inline SVG, which doesn't depend on the glyphs of a font.

import { type Attributes, button } from './element.ts';

const paths = {
  note: 'M2.5 3h11v8H7l-3 2.5V11H2.5z',
  edit: 'M3 13l.7-3L11 2.7 13.3 5 6 12.3z',
  check: 'M3 8.5l3.5 3.5L13 4',
  stop: 'M4 4h8v8H4z',
  runAgain: 'M3 8a5 5 0 105-5H4.5M6.5 .8L4.3 3l2.2 2.2',
  findFailure: 'M9.5 1.5L3.5 9H8l-1.5 5.5 6-7.5H8z',
  pause: 'M5.5 3v10M10.5 3v10',
  play: 'M4.5 3l8 5-8 5z',
  previous: 'M10.5 3.5L5.5 8l5 4.5',
  continue: 'M3 3v10M6.5 3l7 5-7 5z',
  stepOver: 'M2 8a6.2 6.2 0 0111.5-1.5M14 2.5V7H9.5M8 11a1 1 0 100 2 1 1 0 000-2z',
  stepInto: 'M8 1.5V9M4.5 5.5L8 9l3.5-3.5M8 12a1 1 0 100 2 1 1 0 000-2z',
  stepOut: 'M8 9.5V2M4.5 5.5L8 2l3.5 3.5M8 12a1 1 0 100 2 1 1 0 000-2z',
  breakpoint: 'M8 4.5a3.5 3.5 0 100 7 3.5 3.5 0 000-7z',
  table: 'M2 3h12v10H2zM2 6.5h12M2 9.8h12M6.5 3v10',
  clock: 'M8 2a6 6 0 100 12A6 6 0 008 2zM8 4.5V8l2.5 1.5',
  filter: 'M2 3h12L9.5 8.5V13l-3-1.5v-3z',
  search: 'M7 2.5a4.5 4.5 0 110 9 4.5 4.5 0 010-9zM10.5 10.5L14 14',
  more: 'M3.5 8h.01M8 8h.01M12.5 8h.01',
  close: 'M3.5 3.5l9 9M12.5 3.5l-9 9',
  expand: 'M5.5 3.5l5 4.5-5 4.5',
  collapse: 'M3.5 5.5L8 10.5l4.5-5',
  error: 'M8 2a6 6 0 100 12A6 6 0 008 2zM5.8 5.8l4.4 4.4M10.2 5.8l-4.4 4.4',
  information: 'M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5v.2',
  pin: 'M5 2h6M6 2v4.5L3.5 10h9L10 6.5V2M8 10v4.5',
} as const;
export type IconName = keyof typeof paths;

export function icon(name: IconName): SVGSVGElement {
  const namespace = 'http://www.w3.org/2000/svg';
  const svg = document.createElementNS(namespace, 'svg');
  svg.setAttribute('viewBox', '0 0 16 16');
  svg.setAttribute('class', `icon icon-${name}`);
  svg.setAttribute('aria-hidden', 'true');
  const path = document.createElementNS(namespace, 'path');
  path.setAttribute('d', paths[name]);
  svg.append(path);
  return svg;
}

export function iconButton(name: IconName, title: string, run: () => void, attributes: Attributes = {}): HTMLButtonElement {
  return button({ title, 'aria-label': title, ...attributes }, run, icon(name));
}
