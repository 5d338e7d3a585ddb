// The forms in which a secret appears within other texts: as it is, in JSON, in a preview, in a URL or a form, and in Base64.
// Base64 is computed here, because the program can replace the methods of `Buffer`.

import { unitAt } from '../../../model/wire/utf8.ts';
import { type Realm, slice } from './realm.ts';

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
/** A preview shows less of a secret than this. */
const maxLength = 150;
const minSkeletonLength = 6;

export interface Spellings {
  readonly exact: readonly string[];
  /** Its letters and digits, which encoders leave as they are. Empty if they are too few. */
  readonly skeleton: string;
}

export function spellingsOf(secret: string, realm: Realm): Spellings {
  const start = slice(secret, 0, maxLength);
  const inUrl = realm.encodeForUrl(start);
  const bytes = realm.unescape(inUrl);
  const spellings = new realm.Set<string>().add(secret).add(start).add(inUrl).add(realm.encodeForForm(start));
  // The console chooses quotes that it need not escape.
  spellings.add(realm.replaceAll(start, '\\', '\\\\'));
  spellings.add(slice(realm.JSON.stringify(start), 1, -1));
  for (const spelling of new realm.Set(spellings)) spellings.add(escapeForPreview(slice(spelling, 0, maxLength), realm));
  for (let firstBit = 0; firstBit < 6; firstBit += 2)
    spellings.add(inBase64(bytes, firstBit, `${letters}+/`)).add(inBase64(bytes, firstBit, `${letters}-_`));
  const skeleton = realm.skeletonOf(inUrl);
  return { exact: [...spellings], skeleton: skeleton.length < minSkeletonLength ? '' : skeleton };
}

export function escapeForPreview(text: string, realm: Realm): string {
  const { replaceAll } = realm;
  return replaceAll(replaceAll(slice(realm.JSON.stringify(text), 1, -1), '\\"', '"'), "'", "\\'");
}

/** The digits that depend on these bytes alone. Where the first one starts depends on how many bytes precede them. */
function inBase64(bytes: string, firstBit: number, digits: string): string {
  let text = '';
  for (let bit = firstBit; bit + 6 <= bytes.length * 8; bit += 6) {
    const pair = (unitAt(bytes, bit >> 3) << 8) | unitAt(bytes, (bit >> 3) + 1);
    text += digits[(pair >> (10 - (bit & 7))) & 63];
  }
  return text;
}
