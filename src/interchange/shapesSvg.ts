// Writes shapes as an SVG document, in light colors and with a title. Names stay text.

import type { ShapeGroup } from '../layout/diagram/drawLegend.ts';
import { cutToWidth, dashes, fontSize, type Ink, needsHalo, type Shape } from '../layout/diagram/shapes.ts';
import { cleanText } from '../model/texts/cleanText.ts';

const colors = { background: '#ffffff', foreground: '#1f2328', dim: '#59636e', alarm: '#c4161c', warning: '#8a6100', accent: '#0062b8' };
const hues = ['#2e6cdb', '#8f6a00', '#2a7020', '#691a9b', '#0f7cc0', '#3d400b', '#70757d'];
const opacities = { waiting: 0.28, idle: 0.11 };

const halo = ' stroke="#ffffff" stroke-width="3" stroke-linejoin="round" paint-order="stroke"';
const titleHeight = 44;

interface SvgContent {
  readonly title: string;
  readonly subtitle: string;
  /** The size and the positions are those below the title. */
  readonly width: number;
  readonly height: number;
  readonly groups: readonly ShapeGroup[];
}

export function shapesSvg({ title, subtitle, groups, ...size }: SvgContent): string {
  const width = Math.ceil(size.width);
  const height = Math.ceil(titleHeight + size.height);
  const moved = ({ x, y, shapes }: ShapeGroup): readonly string[] => [
    `<g transform="translate(${round(x)} ${round(titleHeight + y)})">`,
    ...shapes.map(elementOf),
    '</g>',
  ];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" font-family="sans-serif" font-size="${fontSize}">`,
    `<title>${escapeText(title)}</title>`,
    `<pattern id="down" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="1.5" height="7" fill="${colors.dim}"/></pattern>`,
    `<rect width="${width}" height="${height}" fill="${colors.background}"/>`,
    `<text x="10" y="20" font-size="15" font-weight="600" fill="${colors.foreground}">${escapeText(cutToWidth(title, (width - 20) / 1.4))}</text>`,
    elementOf({ kind: 'text', x: 10, y: 32, text: subtitle, ink: 'dim' }),
    ...groups.flatMap(moved),
    '</svg>\n',
  ].join('\n');
}

function elementOf(shape: Shape): string {
  const ink = paint(shape.ink);
  switch (shape.kind) {
    case 'line':
      return `<polyline points="${shape.points.map(round).join(' ')}" fill="none" ${ink('stroke')} stroke-width="${shape.width}"${dashOf(dashes[shape.dash ?? 'solid'])}/>`;
    case 'polygon':
      return `<polygon points="${shape.points.map(round).join(' ')}" ${ink('fill')}/>`;
    case 'circle':
      return `<circle cx="${round(shape.x)}" cy="${round(shape.y)}" r="${shape.radius}" ${paint(shape.fill)('fill')} ${ink('stroke')} stroke-width="1.4"/>`;
    case 'box': {
      const styles = {
        filled: ink('fill'),
        tinted: `${ink('fill')} opacity="0.1"`,
        hatched: 'fill="url(#down)"',
        dashed: `fill="none" ${ink('stroke')} stroke-dasharray="4 3"`,
      };
      return `<rect x="${round(shape.x)}" y="${round(shape.y)}" width="${round(shape.width)}" height="${round(shape.height)}" ${styles[shape.style]}/>`;
    }
    case 'text':
      return `<text x="${round(shape.x)}" y="${round(shape.y + 4)}" ${ink('fill')}${needsHalo(shape.ink) ? halo : ''}${shape.isBold ? ' font-weight="600"' : ''}>${escapeText(shape.text)}</text>`;
  }
}

function dashOf(lengths: readonly number[]): string {
  return lengths.length === 0 ? '' : ` stroke-dasharray="${lengths.join(' ')}"`;
}

/** Not all programs for slides read colors with an alpha part. */
function paint(ink: Ink): (attribute: 'fill' | 'stroke') => string {
  if (typeof ink === 'string') return (attribute) => `${attribute}="${colors[ink]}"`;
  const { hue, strength } = ink;
  if (strength === 'text') return paint('background');
  return (attribute) => `${attribute}="${hues[hue]}"${strength === 'fill' ? '' : ` ${attribute}-opacity="${opacities[strength]}"`}`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

/** XML has no form for control characters, for the two noncharacters, or for half of a surrogate pair. */
function escapeText(text: string): string {
  return cleanText(text)
    .toWellFormed()
    .replaceAll(/[\ufffe\uffff]/g, '\ufffd')
    .replaceAll(/[<>&]/g, (character) => `&#${character.charCodeAt(0)};`);
}
