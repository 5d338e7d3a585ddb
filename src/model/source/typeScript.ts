// What the tracer and its bundles exchange to run a TypeScript file as its project's tool would.

export type ModuleFormat = 'module' | 'commonjs';

/** Whether a path or URL is that of a TypeScript file. */
export function isTypeScriptFile(path: string): boolean {
  return /\.(?:[cm]?ts|tsx)$/.test(path);
}

/** Whether a path is that of a file with JSX, which Node.js can't run. */
export function isJsxFile(path: string): boolean {
  return /\.[jt]sx$/.test(path);
}

/** The syntax of a file that decides its module format, and whether it needs a compiler. */
export interface ModuleFacts {
  /** `import` or `export`, other than `import x = require()` and `export =`. */
  readonly hasModuleSyntax: boolean;
  readonly hasTopLevelAwait: boolean;
  readonly usesImportMeta: boolean;
  /** `export =`, `import x = require()`, or a variable that only CommonJS has, such as `__dirname`. */
  readonly usesCommonJs: boolean;
  /** Decorators or auto-accessors. */
  readonly hasDecorators: boolean;
  readonly hasClassFields: boolean;
  /** `using` or `await using`. */
  readonly hasUsing: boolean;
  /** Whether it exports a name of another file. That name may be a type. */
  readonly exportsImportedName: boolean;
  /** Whether `export { A }` or `export default A` names a type of this file. Node.js would keep that name. */
  readonly exportsOwnType: boolean;
  /** Whether it reads `A.b` or `a.B.c`, whose first name is from a package or is declared nowhere. That may be a `const enum` of a declaration file. */
  readonly mayReadDeclaredEnum: boolean;
  /** The specifiers of static imports, except those marked as `type`. */
  readonly imports: readonly string[];
}

/** The options of a tsconfig.json that change what a program does. Values are in lower case. */
export interface CompilerOptions {
  readonly module?: string;
  readonly target?: string;
  readonly jsx?: string;
  readonly jsxFactory?: string;
  readonly jsxFragmentFactory?: string;
  readonly jsxImportSource?: string;
  readonly experimentalDecorators?: boolean;
  readonly emitDecoratorMetadata?: boolean;
  readonly useDefineForClassFields?: boolean;
  readonly esModuleInterop?: boolean;
  readonly alwaysStrict?: boolean;
  readonly isolatedModules?: boolean;
  readonly verbatimModuleSyntax?: boolean;
}

/** The configuration that applies to a file. */
export interface Project {
  /** Absolute path; null if the file has no tsconfig.json. */
  readonly tsconfig: string | null;
  /** With the defaults of the project's tool for `module`, `esModuleInterop` and `useDefineForClassFields`. */
  readonly options: CompilerOptions;
  /** Whether package.json depends on tsx, which keeps `import()` in CommonJS, hoists imports, and knows no types of other files. */
  readonly usesTsx: boolean;
  /** What the configuration asks for and only the project's own tool does, such as a compiler plugin. */
  readonly unsupported: readonly string[];
}

/** What a static import refers to. `isExact`: whether Node.js finds the file too. `importOnly`: a package that `require` can't load. */
export type ImportTarget =
  | { readonly kind: 'file'; readonly path: string; readonly isExact: boolean }
  | { readonly kind: 'package'; readonly format: ModuleFormat | 'importOnly' }
  | { readonly kind: 'other' };

export interface CompileRequest {
  readonly source: string;
  readonly path: string;
  readonly format: ModuleFormat;
  readonly project: Project;
  /** Absolute path of the declarations of the standard library, if the output depends on the types of other files; else null. */
  readonly library: string | null;
}

export interface Compiled {
  /** JavaScript with an inline source map. */
  readonly code: string;
  /** Absolute paths of the other files on which `code` depends. */
  readonly inputs: readonly string[];
}
