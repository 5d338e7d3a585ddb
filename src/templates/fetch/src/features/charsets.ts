// Decodes a body as text. Bodies are stored as bytes, so nothing is lost if a server names the wrong charset.

import { isUtf8 } from 'node:buffer';
import { MIMEType } from 'node:util';
import type { Result } from '../outcomes.ts';

const byteOrderMarks: Partial<Record<string, string>> = { efbb: 'utf-8', fffe: 'utf-16le', feff: 'utf-16be' };
const declaration = /<(?:meta[^>]+charset|\?xml[^>]+encoding)\s*=\s*["']?(?!utf-16)([\w:.-]+)/i;

/** Uses the byte order mark, Content-Type, or the declaration in HTML and XML, and otherwise UTF-8. Returns undefined for other bytes. */
export function bodyText({ body, contentType }: Pick<Result, 'body' | 'contentType'>): string | undefined {
  try {
    const decoder = new TextDecoder(charsetOf(new MIMEType(contentType ?? ''), body), { fatal: true });
    return decoder.decode(body);
  } catch {
    // The type is missing, or its charset is unknown or wrong.
    return isUtf8(body) ? body.toString().replace(/^\ufeff/, '') : undefined;
  }
}

/** Undefined for UTF-8. Servers also name a charset for binary data, and call UTF-8 ASCII. */
function charsetOf({ essence, params }: MIMEType, body: Buffer): string | undefined {
  if (/^(image|audio|video)\/|pdf|zip|octet/.test(essence)) return undefined;
  const marked = params.has('charset') || /text|json|xml/.test(essence) ? byteOrderMarks[body.toString('hex', 0, 2)] : undefined;
  const declared = /html|xml/.test(essence) ? declaration.exec(body.toString('latin1', 0, 1024))?.[1] : undefined;
  const charset = marked ?? params.get('charset') ?? declared;
  return /^(us-)?ascii$/i.test(charset ?? '') ? undefined : charset;
}
