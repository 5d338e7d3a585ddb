// A quick check whether a source file may need the transformer, so that the parser is loaded only if necessary.

/**
 * White space and comments. Each input matches in only one way; an ambiguous pattern would backtrack exponentially on a line of slashes.
 */
const trivia = String.raw`(?:\s|\/\*(?:[^*]|\*(?!\/))*\*\/|\/\/[^\n]*(?:\n|$))*`;

const tasks = new RegExp(
  [
    String.raw`\b(?:async|await|yield|setTimeout|setInterval|setImmediate|queueMicrotask|nextTick|Atomics|getStore|getConnection)\b`,
    String.raw`\.${trivia}(?:then|catch|finally)\b`,
    String.raw`\(['"](?:message|data|connection)['"],|\bcreateServer\(|\.onmessage\b`,
    String.raw`, ?_?(?:res|response|reply)[,:)]|\w\((?:null|undefined|err|error)[,)]|\b(?:cb|callback|done|next)\(`,
    String.raw`\.(?:writeHead|setHeader|statusCode|sendStatus)\b|\.(?:status|json|redirect|end)\(`,
    String.raw`\bcatch\b|\.(?:use|route)\(|\.(?:get|head|post|put|patch|delete|options|all)\(\s*['"\x60][/*]|\.prototype, ?['"]|\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) ?[(=]`,
    String.raw`\.connect\(|\bwatch\(`,
    String.raw`['":-]stream['"]|\b(?:Readable|Writable|Transform)Stream\b`,
    '__awaiter|__async|[aA]sync(?:To)?Generator|async_(?:to_)?generator',
    String.raw`\bnew${trivia}Promise\b`,
    String.raw`\bPromise${trivia}\??\.`,
  ].join('|'),
);

/** Precedes the `<` of a type assertion `<T>x`, as opposed to that of a comparison or of type arguments. */
const beforeAssertion = String.raw`(?:^|[^\w$\s)\]\u0080-\uffff]|\b(?:return|await|yield|typeof|void|case|throw|else|do|default|extends|instanceof|in|of|new|delete)\b)`;

/**
 * TypeScript syntax that Node.js can't strip: enums, namespaces, `import =`, `export =` and type assertions `<T>x`. Also imports, because
 * an imported name may be a type.
 */
const notErasable = new RegExp(
  [
    String.raw`\b(?:enum|namespace)\b`,
    String.raw`\bexport${trivia}=`,
    String.raw`\bimport\b[^'"(;{]*=`,
    String.raw`\bimport\b[^'"]*\bfrom\b`,
    `${beforeAssertion}${trivia}<(?!=)`,
    String.raw`\)${trivia}<[\w$. ]+>`,
  ].join('|'),
);

/** Decorators and auto-accessors, which no version of Node.js runs. Does not match the tags of doc comments. */
const decorator = /@(?<=(?:^|[(,;}=]|\{\s|\b(?:export|default|static|abstract|public|private|protected)\s)[ \t]*@)[\w$(]/m;
const accessor = /\baccessor\s+[\w$#['"]/;

export function mayHaveDecorators(source: string): boolean {
  return decorator.test(source) || accessor.test(source);
}

/**
 * Returns false only if the transformer would leave the source unchanged. May return true for such a source too.
 * @param typescript - whether Node.js will strip the types, so that non-erasable syntax must be compiled first
 * @param stateFields - see `ChosenFields`. A file can replace a state without spelling any of its fields.
 * @param findsStates - see `TransformRequest`
 */
export function needsTransform(
  source: string,
  typescript: boolean,
  stateFields?: readonly string[],
  findsStates: boolean = false,
): boolean {
  if (tasks.test(source) || stateFields?.length || (findsStates && assignsSeveralConstants(source))) return true;
  return typescript && (notErasable.test(source) || mayHaveParameterProperties(source));
}

/** `.role = 'leader'` or `role = Role.Leader`, but no declaration. It starts with the sign, which is fast to find. */
const constantAssigned = /=(?<=(?:^|[.#;{)])[ \t]{0,40}([\w$]{1,40}) ?=) ?(?:['"][A-Za-z]|(?:[\w$]+\.){0,3}[A-Z][\w$]*(?:\.\w+)?[;\r\n])/gm;

function assignsSeveralConstants(source: string): boolean {
  const names = new Set<string>();
  constantAssigned.lastIndex = 0;
  for (let match = constantAssigned.exec(source); match !== null; match = constantAssigned.exec(source)) {
    if (names.has(match[1]!)) return true;
    names.add(match[1]!);
  }
  return false;
}

function mayHaveParameterProperties(source: string): boolean {
  return source.includes('constructor') && /\b(?:public|private|protected|readonly|override)\b/.test(source);
}
