// Patches `util.getCallSites` to return the same corrected frames as stacks.

import { intercept } from '../base/patch.ts';
import type { HookFrames } from './hookFrames.ts';
import type { LoadedSources } from './loadedSources.ts';

type CallSite = Readonly<Record<'functionName' | 'scriptName', string> & Record<'lineNumber' | 'columnNumber' | 'column', number>>;

const defaultCount = 10;
/** Node's limit. */
const maxFrames = 200;

/** @param tracerFile - the file name in the tracer's own frames */
export function installUtilCallSites(files: LoadedSources, hookFrames: HookFrames, tracerFile: string): void {
  const util = process.getBuiltinModule('node:util');
  const patch = (name: string): unknown =>
    intercept(util, name, (original, self, args) => {
      const first = args[0];
      const second = args[1];
      const isOptions = typeof first === 'object' && second === undefined;
      const count = first === undefined || isOptions ? defaultCount : first;
      const isValid = typeof count === 'number' && Number.isInteger(count) && count >= 1 && count <= maxFrames;
      if (!isValid) return Reflect.apply(original, self, args);
      const options = isOptions ? first : second;
      const callArguments = options === undefined ? [maxFrames] : [maxFrames, options];
      const sites = Reflect.apply(original, self, callArguments) as readonly CallSite[];
      const isHidden = hookFrames.findHidden(
        sites.map(({ scriptName, functionName }) => ({ file: scriptName, name: functionName })),
        tracerFile,
      );
      return sites
        .filter((_site, index) => !isHidden[index])
        .slice(0, count)
        .map((site) => correctCallSite(site, files));
    });
  const getCallSites = patch('getCallSites');
  // Node 22 also has the deprecated `getCallSite`, a wrapper whose prototype is `getCallSites`.
  const deprecatedFunction: unknown = Reflect.get(util, 'getCallSite');
  if (typeof deprecatedFunction !== 'function') return;
  Object.setPrototypeOf(deprecatedFunction, getCallSites as object);
  patch('getCallSite');
}

function correctCallSite(site: CallSite, files: LoadedSources): CallSite {
  const { lineNumber: line, columnNumber, column } = site;
  const file = files.get(site.scriptName);
  if (file === undefined) return site;
  const original = file.originalPosition({ line, column: columnNumber ?? column });
  // Older versions of Node have only `column`, newer ones also `columnNumber`.
  const columns = 'columnNumber' in site ? { columnNumber: original.column, column: original.column } : { column: original.column };
  return Object.assign(site, { lineNumber: original.line, ...columns });
}
