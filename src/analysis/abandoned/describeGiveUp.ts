// Words the moment at which a caller gave up.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { GiveUpKind } from './giveUp.ts';

/** Each follows the word "after". */
export const momentClauses: Readonly<Record<GiveUpKind, TranslatableText>> = {
  timeout: translatableText('its timeout had fired'),
  abort: translatableText('its signal had been aborted'),
  disconnect: translatableText('its client had disconnected'),
  close: translatableText('the server had closed its connection'),
  expiry: translatableText('its job had expired'),
  cancel: translatableText('its caller had cancelled the call'),
};
