// Compares the shown run with a file that the user chooses. An editor has its own command for this.

import type { Place } from '../../src/analysis/diff/difference.ts';
import type { ComparisonWithFile } from '../../src/protocol/comparison.ts';
import { comparisonPage, type PageNode } from '../../src/report/comparisonPage.ts';
import { t } from '../../src/text/translate.ts';
import { button, type Child, element, replaceChildren } from '../dom/element.ts';
import { readTraceFile } from '../embeddedTrace.ts';
import { showDialog } from '../panels/dialogs.ts';
import { showCompleteExcerpt, type ViewParts } from '../view/showTrace.ts';

/** Returns a function that opens the dialog. It keeps its last result, so that the user can visit one difference after the other. */
export function createCompareDialog(parts: ViewParts): () => void {
  const { context, trace } = parts;
  const input = element('input', { type: 'file', accept: '.ctrace,.html', hidden: true });
  const result = element('div', { class: 'comparison', 'aria-live': 'polite' });
  let numbering = '';
  let latest: File | undefined;
  const select = ({ evidence }: Place): void => {
    result.closest('dialog')?.close();
    context.links.select(evidence);
  };
  async function compare(file: File): Promise<void> {
    replaceChildren(result, element('p', {}, t('Comparing with {0}…', file.name)));
    latest = file;
    const content = await compareFromStart(parts, file).then(
      (comparison) => describe(comparison, file.name, select),
      (error: Error) => [element('h2', {}, t('This trace cannot be read')), error.message],
    );
    if (file !== latest) return;
    numbering = trace.overview.numbering;
    replaceChildren(result, ...content);
  }
  input.addEventListener('change', () => {
    for (const file of input.files ?? []) compare(file).catch(context.onError);
    input.value = '';
  });
  return () => {
    if (numbering !== trace.overview.numbering) result.replaceChildren();
    numbering = trace.overview.numbering;
    const hint = t('Choose the .ctrace or HTML file of another run of this program. It stays on your computer.');
    const choose = button({ class: 'outlined', autofocus: true }, () => input.click(), t('Browse…'));
    showDialog(t('Compare Traces'), element('p', {}, hint), input, choose, result);
  };
}

/** Of long runs, compares the first parts. */
async function compareFromStart(parts: ViewParts, file: File): Promise<ComparisonWithFile> {
  const bytes = await readTraceFile(file);
  await showCompleteExcerpt(parts, 0);
  return parts.context.source.compare(bytes);
}

function describe(comparison: ComparisonWithFile, name: string, select: (place: Place) => void): Child[] {
  const { openRun } = comparison;
  const page = comparisonPage(comparison, {
    runs: [openRun === 'A' ? t('A is this run, and B is {0}.', name) : t('A is {0}, and B is this run.', name)],
    toTimeline: (place) => (place.run === openRun ? () => select(place) : null),
    toSource: () => null,
  });
  return page.map(toDom);
}

function toDom(node: PageNode): Child {
  if (typeof node === 'string') return node;
  if ('follow' in node) return button({ class: 'link' }, node.follow, node.label);
  return element(node.tag, node.attributes, ...node.children.map(toDom));
}
