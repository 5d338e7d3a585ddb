// Watches the scripts that V8 compiles, whichever loader or test runner passes them on, and keeps their source maps.

import { readFileSync } from 'node:fs';
import type { Debugger, Session } from 'node:inspector';
import { SourceMap } from 'node:module';
import { dirname, isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findVitestMap } from '../model/source/vitestSourceMap.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import { isInPackage } from '../model/userCode.ts';
import { openSession, request } from '../tracer/base/inspect.ts';
import { intercept } from '../tracer/base/patch.ts';
import type { Project } from './project.ts';

interface MappedScript {
  readonly url: string;
  /** Returns JSON. */
  readonly readMap: () => string;
  /** Stack frames are shifted by this, but the map is not. */
  readonly startLine: number;
  map?: SourceMap;
}

export class Scripts {
  readonly #project: Project;
  readonly #realNames: ReadonlyMap<string, string>;
  readonly #mapped = new Map<string, MappedScript>();
  #session: Session | undefined;
  #newestContext: WeakRef<object> | undefined;

  /** @param realNames - of the scripts that a debugger sees under other names */
  constructor(project: Project, realNames: ReadonlyMap<string, string>) {
    this.#realNames = realNames;
    this.#project = project;
  }

  /** @param onScript - called with the project path of each script outside packages, before it runs */
  watch(onScript: (path: string) => void): void {
    this.#session = openSession();
    this.#session.on('Debugger.scriptParsed', ({ params }) =>
      this.#add({ ...params, url: this.#realNames.get(params.url) ?? params.url }, onScript),
    );
    intercept(process.getBuiltinModule('node:vm'), 'createContext', (createContext, self, args) => {
      this.#newestContext = new WeakRef(Reflect.apply(createContext, self, args) as object);
      return this.#newestContext.deref();
    });
    request(this.#session, 'Debugger.enable');
    request(this.#session, 'Debugger.setSkipAllPauses', { skip: true });
  }

  /** Must not be called from `onScript`. */
  stopWatching(): void {
    this.#session?.disconnect();
  }

  /** Returns `location` if it has no source map. */
  findOriginal(location: SourceLocation): SourceLocation {
    const script = this.#mapped.get(location.file);
    if (script === undefined) return location;
    try {
      const folder = dirname(toPath(script.url));
      script.map ??= new SourceMap(JSON.parse(script.readMap()));
      const entry = script.map.findEntry(location.line - 1 - script.startLine, location.column - 1);
      if (!('originalSource' in entry)) return location;
      const file = this.#project.pathOf(resolve(folder, toPath(entry.originalSource)));
      return { file, line: entry.originalLine + 1, column: entry.originalColumn + 1 };
    } catch {
      // The map is missing or invalid.
      return location;
    }
  }

  #add({ url, sourceMapURL = '', startLine }: Debugger.ScriptParsedEventDataType, onScript: (path: string) => void): void {
    if (!url.startsWith('file:///') && !isAbsolute(url)) return;
    const path = this.#project.pathOf(url);
    if (isInPackage(path)) return;
    const ofVitest = findVitestMap(this.#newestContext?.deref(), toPath(url)) ?? findVitestMap(globalThis, toPath(url));
    const read = (): string => ofVitest ?? readMap(sourceMapURL, dirname(toPath(url)));
    if (sourceMapURL !== '' || ofVitest !== undefined) this.#mapped.set(path, { url, readMap: read, startLine });
    onScript(path);
  }
}

function toPath(url: string): string {
  return url.startsWith('file:') ? fileURLToPath(url) : url;
}

function readMap(url: string, folder: string): string {
  if (url.startsWith('data:')) return Buffer.from(url.slice(url.indexOf(',') + 1), 'base64').toString();
  return readFileSync(resolve(folder, toPath(url)), 'utf8');
}
