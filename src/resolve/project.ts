// Finds the configuration that applies to a file, and the command with which its project runs it.

import { readFileSync, statSync } from 'node:fs';
import { dirname, extname, join, relative, resolve } from 'node:path';
import { createFilesMatcher, getTsconfig, parseTsconfig, type TsConfigResult } from 'get-tsconfig';
import type { CompilerOptions, Project } from '../model/source/typeScript.ts';
import { dependsOn, installedPackage, nearestPackage } from './packages.ts';

/** The section of a tsconfig.json that only ts-node reads. */
interface TsNodeSection {
  readonly compilerOptions?: object;
  readonly require?: readonly string[];
}

const files = new Map<string, string>();
const configs = new Map<string, TsConfigResult | null>();

/**
 * The nearest tsconfig.json, with what it extends. If that one only refers to other projects, the one of them that includes the folder.
 * @throws Error if it can't be read
 */
export function configOf(folder: string): TsConfigResult | null {
  if (!configs.has(folder)) {
    const nearest = getTsconfig(folder, 'tsconfig.json', files);
    const isOwn = nearest?.config.references === undefined || includes(nearest, folder);
    configs.set(folder, isOwn ? nearest : (findReference(nearest, folder) ?? nearest));
  }
  return configs.get(folder) ?? null;
}

function includes(config: TsConfigResult, folder: string): boolean {
  return createFilesMatcher(config)(join(folder, 'index.ts')) !== undefined;
}

function findReference({ path, config }: TsConfigResult, folder: string): TsConfigResult | undefined {
  for (const reference of config.references ?? []) {
    const target = resolve(dirname(path), reference.path);
    const file = target.endsWith('.json') ? target : join(target, 'tsconfig.json');
    if (statSync(file, { throwIfNoEntry: false }) === undefined || !mayInclude(file, folder)) continue;
    const found = { path: file, config: parseTsconfig(file, files) };
    if (includes(found, folder)) return found;
  }
  return undefined;
}

/** Parsing takes a millisecond for each project, and most include only files below their own folder. */
function mayInclude(file: string, folder: string): boolean {
  if (!relative(dirname(file), folder).startsWith('..')) return true;
  const text = readFileSync(file, 'utf8');
  const patterns = /^\s*"include"\s*:\s*\[([^\]]*)\]/m.exec(text)?.[1];
  return patterns === undefined || /\.\.|"\/|:/.test(patterns) || text.includes('"files"');
}

/** @throws Error if the tsconfig.json can't be read */
export function projectOf(folder: string): Project {
  const found = configOf(folder);
  const usesTsx = dependsOn('tsx', folder);
  if (found === null) return { tsconfig: null, options: {}, usesTsx, unsupported: [] };
  const { compilerOptions = {}, 'ts-node': tsNode = {} } = found.config as TsConfigResult['config'] & { 'ts-node'?: TsNodeSection };
  const options = selectOptions({ ...compilerOptions, ...tsNode.compilerOptions });
  // Before version 6, the default target of TypeScript is ES5. tsx also takes its defaults from the installed version.
  const hasOldDefaults = Number.parseInt(installedPackage('typescript', folder)?.manifest.version ?? '', 10) < 6;
  const target = options.target ?? (hasOldDefaults && !options.module?.startsWith('node') ? 'es5' : 'esnext');
  const defaults = {
    useDefineForClassFields: !/^es(?:\d|201\d|202[01])$/.test(target),
    ...(target === 'es5' && { module: 'commonjs' }),
    ...(hasOldDefaults && !usesTsx && { esModuleInterop: false }),
  };
  const plugins = (compilerOptions.plugins ?? []).flatMap((plugin) => ('transform' in plugin ? [String(plugin.transform)] : []));
  const preloads = (tsNode.require ?? []).filter((name) => !/^(?:tsconfig-paths|source-map-support)\//.test(name));
  const unsupported = [...plugins, ...preloads, ...(compilerOptions.outFile === undefined ? [] : ['outFile'])];
  // tsx ignores the target, except for class fields. With `noEmit`, tsc only checks the project, and a tool like tsx runs it.
  return {
    tsconfig: found.path,
    options: { ...defaults, ...options, ...((usesTsx || compilerOptions.noEmit === true) && { target: 'esnext' }) },
    usesTsx,
    unsupported,
  };
}

const keywords = ['module', 'target', 'jsx'] as const;
const names = ['jsxFactory', 'jsxFragmentFactory', 'jsxImportSource'] as const;
const flags = [
  ...['experimentalDecorators', 'emitDecoratorMetadata', 'useDefineForClassFields'],
  ...['esModuleInterop', 'isolatedModules', 'verbatimModuleSyntax', 'alwaysStrict'],
];

function selectOptions(all: Readonly<Record<string, unknown>>): CompilerOptions {
  const entries = [
    ...keywords.map((name) => [name, typeof all[name] === 'string' ? all[name].toLowerCase() : undefined]),
    ...[...names, ...flags].map((name) => [name, all[name] ?? undefined]),
  ];
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as CompilerOptions;
}

/** The arguments before the file, by package. */
const tools: Readonly<Record<string, string>> = {
  'ts-node': 'npx ts-node',
  tsx: 'npx tsx',
  'vite-node': 'npx vite-node',
  jiti: 'npx jiti',
  '@swc-node/register': 'node --require @swc-node/register',
  '@babel/node': 'npx babel-node --extensions .ts,.js',
};

/** A script of package.json that names the file, else a tool on which the project depends, else `npm start`; null if there is none. */
export function findOwnCommand(file: string, cwd: string): string | null {
  const folder = dirname(file);
  const owner = nearestPackage(folder);
  const scripts = owner?.manifest.scripts ?? {};
  const spellings = [file, file.slice(0, file.length - extname(file).length)];
  const namesFile = (command: string): boolean => command.split(/[\s"']/).some((word) => spellings.includes(resolve(owner!.folder, word)));
  const script = Object.keys(scripts).find((name) => namesFile(String(scripts[name])));
  if (script !== undefined) return `npm run ${script}`;
  const tool = Object.keys(tools).find((name) => dependsOn(name, folder));
  const path = relative(cwd, file);
  if (tool !== undefined) return `${tools[tool]} ${/\s/.test(path) ? `"${path}"` : path}`;
  return 'start' in scripts ? 'npm start' : null;
}
