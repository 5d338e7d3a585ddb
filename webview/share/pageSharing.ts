// Sharing from the self-contained page: a link has the view in its fragment, and a file is a copy of the page with the view appended.

import { viewElement } from '../../src/protocol/pageElements.ts';
import { element } from '../dom/element.ts';
import type { Sharing } from '../view/host.ts';

/** @param page - returns the HTML of this page with its trace */
export function createPageSharing(page: () => BlobPart[]): Sharing {
  const linked = (): string | null => new URLSearchParams(location.hash.slice(1)).get('view');
  return {
    linkTo: (view) => new URL(`#${new URLSearchParams({ view })}`, location.href).href,
    saveFile(view) {
      const href = URL.createObjectURL(new Blob([...page(), viewElement(view)], { type: 'text/html' }));
      const name = /([\w.-]+?)(-shared)?\.html$/.exec(location.pathname.replaceAll('%20', '-'))?.[1] ?? 'timeline';
      element('a', { href, download: `${name}-shared.html` }).click();
      URL.revokeObjectURL(href);
    },
    onView(show) {
      const showIfPresent = (view: string | null): void => void (view !== null && show(view));
      showIfPresent(linked() ?? document.getElementById('view')?.textContent ?? null);
      addEventListener('hashchange', () => showIfPresent(linked()));
    },
  };
}
