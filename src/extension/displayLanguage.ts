// The display language of the extension: VS Code's language if a translation exists, else English.

import * as vscode from 'vscode';
import type { Translations } from '../text/translate.ts';

export function displayLanguage(): { readonly texts: Translations; readonly language: string } {
  const { bundle } = vscode.l10n;
  // Without a translation, numbers are formatted in English too.
  return bundle === undefined ? { texts: {}, language: 'en' } : { texts: bundle, language: vscode.env.language };
}
