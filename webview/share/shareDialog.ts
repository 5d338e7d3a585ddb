// The export dialog: offers the view as a page, a link, a picture or another tool's format, and says what they reveal.

import type { Overview } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { describeHeldFields } from '../messages/fieldSection.ts';
import { showDialog } from '../panels/dialogs.ts';
import { valuesText } from '../panels/header/status.ts';
import type { ViewContext } from '../panels/viewContext.ts';

/**
 * @param view - a `SharedView` as JSON
 * @param pictures - the buttons that export what is visible
 */
export function showShareDialog(
  { host: { sharing, editor }, copy }: ViewContext,
  view: string,
  { fields, values }: Overview,
  pictures: readonly HTMLElement[],
): void {
  const link = sharing.linkTo(view);
  const action = (kind: string, label: string, run: () => void): HTMLElement => {
    const choose = (): void => {
      dialog.close();
      run();
    };
    return button({ class: kind, autofocus: kind === 'primary' }, choose, label);
  };
  const content = t(
    'The HTML file has the whole trace. It opens in any browser with your time range, selection, rows, filter, table, ruler and notes.',
  );
  const warning = element('strong', {}, t('The file contains commands, paths, console output and errors.'));
  // A page saves a copy of itself.
  const aboutValues =
    editor === null
      ? element('strong', {}, valuesText())
      : t('The values of variables are left out. To add them, choose Include Values after the export.');
  const copyLink = link === null ? null : action('outlined', t('Copy link'), () => copy(link));
  const save = action('primary', t('Save HTML file'), () => sharing.saveFile(view));
  const formats = editor && action('outlined', t('Other formats…'), editor.exportFormats);
  for (const picture of pictures) picture.addEventListener('click', () => dialog.close(), { capture: true });
  const dialog = showDialog(
    t('Export'),
    element('p', {}, content),
    link === null ? null : element('p', {}, t('A link opens the same view for anyone who can open this page at its current address.')),
    element('p', {}, warning, ` ${t('Known forms of passwords and tokens are masked, but check the file before you share it.')}`),
    values === undefined ? null : element('p', {}, aboutValues),
    ...describeHeldFields(fields).map((text) => element('p', {}, element('strong', {}, text))),
    pictures.length === 0 ? null : element('p', { class: 'pictures' }, t('Only the picture:'), ...pictures),
    element('div', { class: 'actions' }, formats, copyLink, save),
  );
}
