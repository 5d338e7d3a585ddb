// The templates that can be scaffolded, read from the data files that `scripts/building/packTemplates.mjs` creates.

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { HostError } from '../host/errors.ts';

export interface Template {
  /** The name on the command line: the name of its folder in `src/templates`. */
  readonly id: string;
  readonly title: string;
  /** The question that the template answers. */
  readonly question: string;
  /** One sentence. */
  readonly description: string;
  /** By language of VS Code, for example `pt-br`. */
  readonly translations: Readonly<Record<string, Pick<Template, 'title' | 'question' | 'description'>>>;
  /** The source file to read first, relative to the project. */
  readonly firstFile: string;
  /** The program to trace first, relative to the project. */
  readonly start: string;
  /** Contents by relative path with `/`; encoded as Base64 if `binary`. */
  readonly files: readonly { readonly path: string; readonly content: string; readonly binary: boolean }[];
}

/** A text, or the name of a file next to the list. */
type PackedFile = { readonly path: string } & ({ readonly content: string } | { readonly stored: string });

/** `file`: the list of the templates. @throws HostError INPUT_MISSING if the installation is incomplete */
export function readCatalog(file: string): readonly Template[] {
  try {
    const folder = dirname(file);
    const descriptions = JSON.parse(readFileSync(file, 'utf8')) as Omit<Template, 'files'>[];
    const files = JSON.parse(brotliDecompressSync(readFileSync(join(folder, 'templateFiles.br'))).toString()) as PackedFile[][];
    return descriptions.map((description, index) => ({ ...description, files: files[index]!.map((each) => unpack(each, folder)) }));
  } catch (error) {
    throw new HostError('INPUT_MISSING', `${file}: expected the templates; reinstall Trace Concurrency`, { cause: error });
  }
}

function unpack(file: PackedFile, folder: string): Template['files'][number] {
  if ('content' in file) return { ...file, binary: false };
  return { path: file.path, content: readFileSync(join(folder, file.stored), 'base64'), binary: true };
}
