// Rewrites the absolute paths in an argument or a variable, so that those into the project lead to its copy.

import { existsSync, realpathSync, statSync } from 'node:fs';
import { isAbsolute, join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { valueOrNull } from '../valueOrNull.ts';

/** A path starts the text, or follows a sign, a short option or the scheme of a URL, as in `--out=/a`, `-o/a` and `sqlite:///a`. */
const pathStart = /(?<=^|[\s"'`=:;,(<>[@]|(?:^|\s)-[A-Za-z]|:\/{2,3})(?:\/(?!\/)|[A-Za-z]:[\\/])/g;
/** A name can end before each of these signs, but it can also contain most of them. */
const nameEnd = /[\\/\s"'`:;,)&|<>\]?#]|$/g;

/**
 * The file system decides where a path leads, so one through a link is found too, and `/srv/app 2` is not taken for `/srv/app`.
 * @param project - a real path
 */
export function redirectPaths(text: string, project: string, copy: string): string {
  let [result, done] = ['', 0];
  for (const { index: start } of text.matchAll(pathStart)) {
    const isUrl = /file:\/{2,3}$/.test(text.slice(Math.max(0, start - 8), start));
    const found = start < done ? null : findEntrance(text.slice(start), project, isUrl);
    if (found === null) continue;
    const path = join(copy, found.inProject);
    result += text.slice(done, start) + (isUrl ? pathToFileURL(path).pathname.replace(/^\/(?=[A-Za-z]:)/, '') : path);
    done = start + found.length;
  }
  return result + text.slice(done);
}

/** Follows the path at the start of `text`, name by name, up to the first folder that belongs to the project. */
function findEntrance(text: string, project: string, isUrl: boolean): { readonly length: number; readonly inProject: string } | null {
  const pathUpTo = (end: number): string => (isUrl ? (valueOrNull(() => decodeURI(text.slice(0, end))) ?? '') : text.slice(0, end));
  for (let length = text.search(/[\\/]/); text[length] === '/' || text[length] === sep;) {
    const [name = ''] = text.slice(length + 1, length + 256).split(/[\\/]/, 1);
    const ends = Array.from(name.matchAll(nameEnd), ({ index }) => length + 1 + index);
    const end = ends.findLast((each) => existsSync(pathUpTo(each)));
    const folder = end === undefined ? null : valueOrNull(() => realpathSync(pathUpTo(end)));
    if (end === undefined || folder === null || statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return null;
    length = end;
    const inProject = relative(project, folder);
    const leavesAgain = /^[\\/]\.\.(?![\w.-])/.test(text.slice(end));
    if (!isAbsolute(inProject) && inProject.split(sep)[0] !== '..' && !leavesAgain) return { length, inProject };
  }
  return null;
}
