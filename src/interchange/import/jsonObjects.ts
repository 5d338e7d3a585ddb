// Reads the objects of a JSON array or of JSON Lines one by one, so that an error has a line and a cut-off file has a result.

import { createScanner, type JSONScanner } from 'jsonc-parser';
import { ImportError, importLimits, lineAt, quote } from './importError.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

type Visit = (object: JsonObject, place: () => string) => void;

export function objectIn(value: unknown): JsonObject {
  return typeof value === 'object' && value !== null ? (value as JsonObject) : {};
}

/** Empty unless the value is a text or a number. */
export function textIn(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

/**
 * Visits each object from the offset `from` on, up to a `]` or the end. Lines that start with something else are skipped.
 * `visit` gets a function that names the place of the object. Returns the notes about what was left out. @throws ImportError
 */
export function visitObjects(text: string, from: number, visit: Visit): readonly string[] {
  return visitEach(text, from, /[^\s,]/g, visit);
}

/** As {@link visitObjects}, for all objects of a text that are in no other object, however its lists are nested. */
export function visitAllObjects(text: string, visit: Visit): readonly string[] {
  const notes = visitEach(text, 0, /[^\s,[\]]/g, visit);
  const isOpen = notes.length === 0 && text.trimStart().startsWith('[') && !text.trimEnd().endsWith(']');
  return isOpen ? ['The file is cut off: its list has no end.'] : notes;
}

/** `next`: finds the next sign that is not skipped. */
function visitEach(text: string, from: number, next: RegExp, visit: Visit): readonly string[] {
  const notes: string[] = [];
  let [skipped, firstSkipped, count] = [0, 0, 0];
  next.lastIndex = from;
  for (let found = next.exec(text); found !== null && found[0] !== ']'; found = next.exec(text)) {
    const { index } = found;
    if (found[0] !== '{') {
      if (skipped++ === 0) firstSkipped = index;
      next.lastIndex = text.indexOf('\n', index) + 1 || text.length;
      continue;
    }
    const end = endOfObject(text, index);
    if (end < 0 && count === 0) throw new ImportError(lineAt(text, index), 'a complete JSON object', 'the end of the file');
    if (end < 0) {
      notes.push(`The file is cut off. The import left out the object that starts in ${lineAt(text, index)}.`);
      break;
    }
    visit(parseObject(text, index, end), () => lineAt(text, index));
    count++;
    next.lastIndex = end;
  }
  return skipped === 0
    ? notes
    : [...notes, `The import left out lines that are not JSON objects (${skipped}), first ${lineAt(text, firstSkipped)}.`];
}

/** The names of the first 100 fields of the first object, also if it is cut off or invalid. O(length of the object). */
export function firstFields(text: string): readonly string[] {
  const fields: string[] = [];
  let name = '';
  scanObject(text, Math.max(0, text.indexOf('{')), (sign, depth, scanner) => {
    if (sign === '"') name = scanner.getTokenValue();
    if (sign === ':' && depth === 1 && fields.length < 100) fields.push(name);
  });
  return fields;
}

function parseObject(text: string, start: number, end: number): JsonObject {
  try {
    return JSON.parse(text.slice(start, end));
  } catch (error) {
    const at = start + Number(/position (\d+)/.exec((error as Error).message)?.[1] ?? 0);
    throw new ImportError(lineAt(text, at), 'valid JSON', quote(text.slice(at, end)));
  }
}

/** Visits the first character of each token. Returns the offset after the object, or −1 if the text ends before. */
function scanObject(text: string, start: number, visit: (sign: string, depth: number, scanner: JSONScanner) => void): number {
  const scanner = createScanner(text, true);
  scanner.setPosition(start);
  let depth = 0;
  for (scanner.scan(); scanner.getTokenOffset() < text.length; scanner.scan()) {
    const sign = text[scanner.getTokenOffset()];
    if (sign === '{' || sign === '[') depth++;
    if ((sign === '}' || sign === ']') && --depth === 0) return scanner.getPosition();
    visit(sign, depth, scanner);
  }
  return -1;
}

function endOfObject(text: string, start: number): number {
  return scanObject(text, start, (sign, depth, scanner) => {
    const end = scanner.getPosition();
    if (depth > importLimits.nesting) throw new ImportError(lineAt(text, end), `at most ${importLimits.nesting} levels of nesting`, 'more');
    const isOpenString = sign === '"' && text[end - 1] !== '"';
    if (isOpenString && text.slice(end).trim() !== '') throw new ImportError(lineAt(text, end), 'a closing quote', 'the end of the line');
  });
}
