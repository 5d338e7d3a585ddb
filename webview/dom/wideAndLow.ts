// Whether the view is wide and low, as in the panel of VS Code. Findings are then above the lanes, and details below them.

/** The same as in `styles/wideAndLow.css`. */
const query = '(width >= 720px) and (height <= 560px)';

export function isWideAndLow(): boolean {
  return matchMedia(query).matches;
}

export function followWideAndLow(onChange: () => void): void {
  matchMedia(query).addEventListener('change', onChange);
}
