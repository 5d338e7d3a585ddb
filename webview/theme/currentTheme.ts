// The theme that the page currently uses.

import { type Appearance, followAppearance } from './appearance.ts';
import { readTheme, type Theme } from './theme.ts';

export interface CurrentTheme {
  readonly colors: Theme;
  readonly appearance: Appearance;
  /** Adds a listener to the one that {@link followTheme} has got. */
  onChange(listener: () => void): void;
}

/** @param onChange - called after each change of the theme */
export function followTheme(root: HTMLElement, onChange: () => void): CurrentTheme {
  const listeners = [onChange];
  const appearance = followAppearance(root, () => {
    colors = readTheme(root);
    for (const listener of listeners) listener();
  });
  let colors = readTheme(root);
  return {
    appearance,
    onChange: (listener) => void listeners.push(listener),
    get colors() {
      return colors;
    },
  };
}
