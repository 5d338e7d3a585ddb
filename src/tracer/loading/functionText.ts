// Patches `Function.prototype.toString`: instrumented functions print their original source, and patches the function that they replace.

import { runtimeGlobal } from '../../model/contract/launch.ts';
import { fail } from '../base/guard.ts';
import { intercept, originals } from '../base/patch.ts';
import type { LoadedFile, LoadedSources } from './loadedSources.ts';

const probeSite = /__tc\$\??\.(?:(?:[nGV]\.)?\w\)?\((?:__tc\$c,)?|d\.(?:G\.)?[CNWebklp]\[|d\.[sf]\[__tc\$c\]\[)(\d+)/;

/** Returns false if the function can't be replaced, as in a realm whose built-in objects are frozen. */
export function installFunctionText(files: LoadedSources, prototype: object = Function.prototype): boolean {
  /** Restoring a text searches its file. At most one entry for each instrumented function. */
  const restored = new Map<string, string>();
  intercept(prototype, 'toString', (native, self, args) => {
    const shown = typeof self === 'function' ? (originals.get(self) ?? self) : self;
    const text: unknown = Reflect.apply(native, shown, args);
    if (typeof text !== 'string' || !text.includes(runtimeGlobal)) return text;
    if (!restored.has(text)) restored.set(text, originalText(text, files));
    return restored.get(text);
  });
  return originals.has(prototype.toString);
}

/** Returns the original source of an instrumented function or expression; `text` itself if that can't be determined. */
export function originalText(text: string, files: LoadedSources): string {
  try {
    const ofLibrary = files.findLibraryFile(text);
    if (ofLibrary !== undefined) return ofLibrary.loaded.edited.undoEdits(text, ofLibrary.code.indexOf(text));
    const probe = probeSite.exec(text);
    const file = probe === null ? undefined : files.findBySite(Number(probe[1]));
    if (probe === null || file === undefined) return text;
    const start = findStart(text, probe, file);
    return start === undefined ? text : file.loaded.edited.undoEdits(text, start);
  } catch (error) {
    fail('functions', error);
    return text;
  }
}

/** Finds the offset of `text` in the instrumented code of its file, by the site in one of its probes. */
function findStart(text: string, probe: RegExpExecArray, file: LoadedFile): number | undefined {
  const { code } = file;
  for (let at = code.indexOf(probe[0]); at >= 0; at = code.indexOf(probe[0], at + 1)) {
    const start = at - probe.index;
    if (start >= 0 && matchesExceptTypes(text, code, start)) return start;
  }
  return undefined;
}

/**
 * Node replaces each character of a type by white space of the same size in UTF-8. It sometimes inserts a semicolon, or moves a parenthesis
 * of an arrow function across a line break.
 */
const strippedCharacters = ' ;()\u00a0\u2002\ufeff';

function matchesExceptTypes(text: string, code: string, start: number): boolean {
  for (let i = 0; i < text.length; i++) {
    if (text[i] !== code[start + i] && !strippedCharacters.includes(text[i]!)) return false;
  }
  return true;
}
