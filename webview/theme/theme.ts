// The colors for drawing on a canvas, read from the CSS variables of the page.

import { hueCount } from '../../src/layout/hue.ts';
import { readableOn } from './contrast.ts';

/** The strengths of one hue. All are opaque. */
interface HueColors {
  /** Running. */
  readonly fill: string;
  /** Running something that it called. */
  readonly calling: string;
  readonly waiting: string;
  /** The background of a thread's strip. */
  readonly idle: string;
  /** Color of text on `fill`. On `waiting` and `idle`, text has the foreground color. */
  readonly text: string;
}

export interface Theme {
  readonly background: string;
  readonly foreground: string;
  readonly dim: string;
  readonly gridLine: string;
  readonly rowLine: string;
  readonly accent: string;
  readonly alarm: string;
  readonly warning: string;
  readonly rangeTint: string;
  readonly card: string;
  /** In high contrast themes, weak strengths need an outline or a pattern. Running is always filled. */
  readonly outlined: boolean;
  /** By `hueOfThread`, and `grayHue`. */
  readonly hues: readonly HueColors[];
  readonly font: string;
}

/** The CSS color of a hue, for the DOM. It follows the theme. */
export function cssHue(hue: number, strength: Exclude<keyof HueColors, 'text'> = 'fill'): string {
  const fill = `var(--tc-hue-${hue})`;
  return strength === 'fill' ? fill : `color-mix(in srgb, ${fill} var(--tc-${strength}), var(--tc-background))`;
}

/** Reads the current theme at `root`. Computes styles, so call it only when the theme changes, not in every frame. */
export function readTheme(root: HTMLElement): Theme {
  // Lets the browser resolve the colors on an element, because they can use any CSS notation, including system colors.
  const probe = document.createElement('span');
  probe.hidden = true;
  probe.style.forcedColorAdjust = 'none';
  root.append(probe);
  const resolve = (css: string): string => {
    probe.style.color = css;
    return getComputedStyle(probe).color;
  };
  const color = (name: string): string => resolve(`var(--tc-${name})`);
  const outlined = getComputedStyle(root).getPropertyValue('--tc-outlined').trim() === '1';

  const hues = Array.from({ length: hueCount }, (_, hue): HueColors => {
    const [fill, calling, waiting, idle] = (['fill', 'calling', 'waiting', 'idle'] as const).map((strength) =>
      resolve(cssHue(hue, strength)),
    );
    return { fill, calling, waiting, idle, text: readableOn(fill) };
  });
  const theme: Theme = {
    background: color('background'),
    foreground: color('foreground'),
    dim: color('dim'),
    gridLine: color('grid'),
    rowLine: color('line'),
    accent: color('accent'),
    alarm: color('alarm'),
    warning: color('warning'),
    rangeTint: color('range'),
    card: color('card'),
    outlined,
    hues,
    font: getComputedStyle(document.body).fontFamily,
  };
  probe.remove();
  return theme;
}
