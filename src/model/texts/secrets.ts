// Masks secrets in command lines, names and URLs, so that a trace can be shared. Texts without a known form of a secret are unchanged.

/** Replaces each secret. */
export const mask = '***';

/** The names of options, variables and parameters that contain secrets: `--db-password`, `API_KEYS`, `accessToken`, `TOKEN_1`. */
const secretName =
  /(?:(?:password|passwd|passphrase|token|secret|(?:api|access|secret|private)[-_.]?key|credential)s?|pwd|(?<!by|com)pass|authorization|cookie|jsessionid|secret[-_]key[-_]base|(?:^|[-_.])(?:key|sig|signature|auth|jwt|bearer|pat|otp|sid))(?:[-_]?\d+)?$/i;
/** Options of language models, such as `--max-tokens`. */
const tokenCount = /^(?:max|min|num)[-_].*tokens$/i;
/** Options without a value, such as `--no-password`. */
const flagName = /^(?:no|ask|with|without)-/;

const wordStart = /([a-z\d])([A-Z])/g;

export function isSecret(name: string): boolean {
  if (name === '') return false;
  const words = name.replaceAll(wordStart, '$1-$2');
  return secretName.test(words) && !tokenCount.test(words);
}

/** In code, a `key` is mostly that of a map or a cache, unless its name is in capitals as that of an environment variable is. */
const harmlessInCode = /(?<!(?:[aA]pi|API|[aA]ccess|[sS]ecret|[pP]rivate|[sS]igning|[eE]ncryption|[mM]aster|[lL]icense)[-_.]?)[kK]ey\d*$/;
/** In code, other words can follow that of a secret, as in `passwordHash`. The type or kind of a token is no secret. */
const secretWord =
  /(?:^|[-_.#])(?:password|passwd|passphrase|secret|token(?![-_.](?:type|kind))|jwt|cookie|credential|api[-_]?key)s?(?:[-_.]|$)/i;

type ValuePatterns = Readonly<Record<'secretName' | 'secretWord' | 'harmlessInCode' | 'wordStart' | 'token' | 'userAndPassword', RegExp>>;

/** The patterns that find secrets in recorded values. The tracer compiles its own copies: see tracer/features/values/secretValues.ts. */
export function valuePatterns(): ValuePatterns {
  return { secretName, secretWord, harmlessInCode, wordStart, token, userAndPassword };
}

/** Whether a variable, a field or a function with this name has a secret as its value. */
export function namesSecretValue(name: string, patterns: ValuePatterns = valuePatterns()): boolean {
  const words = name.replaceAll(patterns.wordStart, '$1-$2');
  return patterns.secretWord.test(words) || (patterns.secretName.test(words) && !patterns.harmlessInCode.test(words));
}

/** Tokens of well-known services, JSON Web Tokens, and a long word after `Bearer`. */
const token =
  /\b(?:gh[opsru]_|github_pat_|glpat-|npm_|sk_live_|sk_test_|sk-proj-|sk-ant-|AKIA|AIza|xox[abprs]-|eyJ[\w-]{10,400}\.eyJ)[\w.-]{10,4000}|(?<=\b[Bb]earer )[\w.~+/-]{16,4000}=*/g;

/**
 * Masks the values whose names say that they are secrets. `outlineCommand` does not depend on names.
 * @param command - a program and its arguments. An argument can be a command line itself, as in `sh -c`
 */
export function maskCommand(command: readonly string[]): readonly string[] {
  const maskNext = createWordMask();
  return command.map((argument, index) => {
    const masked = maskNext(argument);
    // In a command line, a space ends the value of `TOKEN=a b`. In other arguments, it is a part of the value.
    const isCommandLine = !argument.startsWith('-') && (index === 0 || /^(?:[-/][a-z]{0,4}c|--start)$/i.test(command[index - 1]!));
    return isCommandLine ? masked : (maskAssignment(masked) ?? masked);
  });
}

/** An option whose value can be the next argument. The longer form is that of npm: `//registry.npmjs.org/:_authToken`. */
const optionName = /^(?:-{1,2}|\/\/[\w./:-]{1,200}:)([a-z_][\w.-]*)$/i;
/** An option or variable with its value, which can be a variable with its own value: `--env=API_KEY=x`. */
const assignment = /^(-{0,2}(?:\/\/[\w./:-]{1,200}:)?([\w.-]{1,60})=)(?:([\w.-]{1,60})=)?./s;
/** A further variable in a list: `a=b,db.password=x`. */
const listItem = /,([\w.[\]-]{1,200})=/g;
/** A word of a command line, which can contain quoted spaces. */
const word = /(?:"(?:\\[\s\S]?|[^"\\])*(?:"|$)|'[^']*(?:'|$)|[^\s"'])+/g;
/** Quoted text within a word. The second quote can be missing, because a quote can also be an apostrophe. */
const quotedPart = /"(?:\\[\s\S]?|[^"\\])*(?:"|$)|'[^']*(?:'|$)/g;
/** The name in `Authorization: Bearer x`, or in `"password": "x"` in JSON. */
const fieldName = /(?<![\w-])([\w-]{1,40})[\\"']*\s*:\s*/g;
/** A text in quotes, the mask, or the rest of the line. */
const fieldValue = /(?:\\?"[^"]*"|'[^']*')[^\s"',}]*|\*{3}(?!\S)|[^"'\r\n}\s](?:[^"'\r\n}]*[^"'\r\n}\s])?/y;
/** Most words have none of these, and need no pattern but those of URLs. Compiling the others would delay the start of the program. */
const separator = /[\s"'=:]/;
/** Quotes can be nested so deep. Only hostile texts have more. */
const maxDepth = 8;

/** @param text - a command line, or the name of a process or thread, which can contain one */
export function maskText(text: string): string {
  return maskNested(text, 0);
}

function maskNested(text: string, depth: number): string {
  if (!separator.test(text) || !/[-=:]/.test(text)) return maskName(text);
  if (depth > maxDepth) return mask;
  const joinedLines = text.replaceAll(/\\\r?\n/g, '');
  // URLs and fields come first, because their secrets can contain quotes, which would change the words after them.
  const masked = maskFields(maskName(joinedLines)).replaceAll(word, createWordMask(depth));
  return masked === joinedLines ? text : masked;
}

function maskFields(text: string): string {
  let masked = '';
  let end = 0;
  for (const { 0: field, 1: name, index } of text.matchAll(fieldName)) {
    fieldValue.lastIndex = index + field.length;
    if (index < end || !isSecret(name!) || !fieldValue.test(text)) continue;
    masked += text.slice(end, index) + field + mask;
    end = fieldValue.lastIndex;
  }
  return masked + text.slice(end);
}

/** Returns a function that masks the words of one command line in their order, because a secret can follow the name of its option. */
function createWordMask(depth = 0): (word: string) => string {
  let isSecretNext = false;
  return (argument) => {
    const quote = /^(["'])[^"']*\1$/.exec(argument)?.[1] ?? '';
    const text = quote === '' ? argument : argument.slice(1, -1);
    const isValue = isSecretNext && !/^(?:--[a-z][a-z-]*(?:=|$)|-[a-z]$)/i.test(text);
    const option = optionName.exec(text)?.[1] ?? '';
    isSecretNext = !isValue && isSecret(option) && !flagName.test(option);
    if (isValue) return mask;
    const assigned = quote !== '' && text.startsWith('-') ? maskAssignment(maskName(text)) : undefined;
    return assigned === undefined ? maskWord(argument, depth) : quote + assigned + quote;
  };
}

function maskWord(argument: string, depth: number): string {
  const text = maskName(argument);
  if (!separator.test(text)) return text;
  if (text.match(word)?.[0] !== text) return maskNested(text, depth + 1);
  return maskAssignment(text) ?? maskQuoted(maskFields(text), depth);
}

/** Masks everything after the name of a secret option or variable. Returns undefined if the first word assigns none. */
function maskAssignment(text: string): string | undefined {
  if (!text.includes('=')) return undefined;
  // Not an array pattern: the tracer calls this, and the program can replace the array iterator.
  const match: Readonly<Record<number, string>> = assignment.exec(text) ?? {};
  const { 1: start = '', 2: name = '', 3: variable = '' } = match;
  if (isSecret(name)) return start + mask;
  if (isSecret(variable)) return `${start}${variable}=${mask}`;
  for (const { 0: item, 1: key, index } of text.split(/[\s"']/, 1)[0]!.matchAll(listItem)) {
    if (isSecret(key!)) return maskFields(text.slice(0, index) + item + mask);
  }
  return undefined;
}

function maskQuoted(text: string, depth: number): string {
  return text.replaceAll(quotedPart, (part) => {
    const end = part.length > 1 && part.endsWith(part[0]!) ? -1 : part.length;
    return part[0] + maskNested(part.slice(1, end), depth + 1) + part.slice(end);
  });
}

/** A parameter of a URL, such as `?token=x`, `#access_token=x` or `?user[password]=x`, whose brackets can be encoded. */
const parameter = /([?&;#](?:[\w.[\]%-]{0,60}(?:\[|%5B))?([\w.-]{1,60})(?:\]|%5D)?=)[^&;#?\s]+/gi;

/** A user with a password that can contain `/`, `?` or `#`. Not a drive or the port of a web server: `http://localhost:3000/@vite`. */
const userAndPassword = /(?<!file):\/\/(?!(?<=(?:http|ws)s?:\/\/)[\w.-]*:\d+[/?#,])[\w.%+~-]*:[^\s@"']{1,200}(?:@[^\s/?#@"']*)*@/gi;

/** The credentials in `user:x@tcp(host)/db` and in `jdbc:oracle:thin:user/x@host`, which have no `//` before them. */
const dataSourceUser =
  /(?<![\w.%+~-])[\w.%+~-]{1,100}:[^\s@"']{1,200}@(?=\w{1,10}\()|(?<=\bjdbc:[\w:]{1,40})(?<=:)[\w.$-]{1,100}\/[^\s@"']{1,200}@/g;

/**
 * Every secret has `@` or `=`, or is a token, which has at least 14 characters. Saves time on the paths of most requests.
 * Without a regular expression, whose last match the traced program could read.
 */
function mayHaveSecret(text: string): boolean {
  for (let at = 0, run = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    run = unit > 0x2c && unit !== 0x2f ? run + 1 : 0;
    if (run === 14 || unit === 0x40 || unit === 0x3d) return true;
  }
  return false;
}

/** Masks tokens, user names with passwords, and secret parameters: `https://***@host/?token=***`. */
export function maskUrls(text: string): string {
  if (!mayHaveSecret(text)) return text;
  const withoutTokens = text.replaceAll(token, mask);
  if (!text.includes('@') && !text.includes('=')) return withoutTokens;
  return withoutTokens
    .replaceAll(/(https?)?:\/\/([^\s/?#]+)@/gi, (all, http: string | undefined, user: string) =>
      http !== undefined || user.includes(':') ? `${http ?? ''}://${mask}@` : all,
    )
    .replaceAll(userAndPassword, `://${mask}@`)
    .replaceAll(dataSourceUser, `${mask}@`)
    .replaceAll(parameter, (all, start: string, name: string) => (isSecret(name) ? start + mask : all));
}

/** A query or a fragment with parameters. */
const query = /[?#][^\s"'?#=]*=[^\s"']*/g;

/** As {@link maskUrls}, and also masks the value of each parameter of a query or fragment, whatever its name: `/back?code=***`. */
export function maskName(text: string): string {
  const masked = maskUrls(text);
  return masked.includes('=') ? masked.replaceAll(query, (parameters) => parameters.replaceAll(/=[^&]+/g, `=${mask}`)) : masked;
}
