// The regular expressions that find secrets by their names and shapes. Each takes linear time.

/** A mail address, but not a version or the scale of an image, as in `lodash@4.17.21` and `logo@2x.png`. */
const mailAddress = String.raw`[\w.%+'-]{1,64}(?:@|%40)(?!\d+x\.|\d+\.\d+\.)[\w.-]{1,200}\.[A-Za-z]{2,24}`;
const tokenStart = String.raw`gh[opsru]_|github_pat_|glpat-|npm_(?=[A-Za-z\d]{10})|[sr]k_live_|[sr]k_test_|whsec_|sk-proj-|sk-ant-|AKIA|ASIA(?=[A-Z\d]{16})|AIza|xox[abprs]-|hf_(?=[A-Za-z]{30})|sk-(?=[A-Za-z\d]{32})|SG\.(?=[\w-]{22}\.)|ya29\.`;
/** The last word of a name whose value is a secret in any text. Not `pass` and `key`, which programs print for other things. */
const secretLabel = '(?:pass(?:word|wd|phrase)|secret|token|(?:api|access|secret|private)[-_.]?key|authorization|cookie)';

type PatternName =
  | 'secretName'
  | 'tokenCount'
  | 'wordStart'
  | 'harmlessInCode'
  | 'secretWord'
  | 'partOfName'
  | 'setting'
  | 'tokenInHostName'
  | 'plainWord'
  | 'partOfShape'
  | 'token'
  | 'privateKey'
  | 'login'
  | 'userAndPassword'
  | 'dataSourceUser'
  | 'parameter'
  | 'query'
  | 'queryValue'
  | 'labeledValue'
  | 'cookies'
  | 'basicCredentials'
  | 'wordOrNumber'
  | 'partOfPath'
  | 'path'
  | 'sourceLocation'
  | 'segment'
  | 'mailAddress'
  | 'mailAddresses'
  | 'quotedName'
  | 'quote'
  | 'wordOfStatement'
  | 'rowValues'
  | 'quotedWord'
  | 'parameterName'
  | 'plainName'
  | 'filePath'
  | 'bareInput'
  | 'symbolDescription'
  | 'receivedArgument'
  | 'resolvedValue'
  | 'jsonText'
  | 'jsonLetter'
  | 'itemSeparator'
  | 'wordCharacter'
  | 'cardNumber'
  | 'listedValues'
  | 'leadingStatement'
  | 'randomText'
  | 'dateWithTime'
  | 'openShape';

const written: Record<PatternName, RegExp> = {
  /** The names of options, variables and parameters that contain secrets: `--db-password`, `API_KEYS`, `accessToken`, `TOKEN_1`. */
  secretName:
    /(?:(?:password|passwd|passphrase|token|secret|(?:api|access|secret|private)[-_.]?key|credential)s?|pwd|(?<!by|com)pass|authorization|cookie|jsessionid|secret[-_]key[-_]base|(?:^|[-_.])(?:key|sig|signature|auth|jwt|bearer|pat|otp|sid|salt|pepper|iv))(?:[-_]?\d+)?$/i,
  /** Options of language models, such as `--max-tokens`. */
  tokenCount: /^(?:max|min|num)[-_].*tokens$/i,
  wordStart: /([a-z\d])([A-Z])/g,
  /** In code, a `key` usually belongs to a map or a cache, unless its name is in capitals like an environment variable. */
  harmlessInCode: /(?<!(?:[aA]pi|API|[aA]ccess|[sS]ecret|[pP]rivate|[sS]igning|[eE]ncryption|[mM]aster|[lL]icense)[-_.]?)[kK]ey\d*$/,
  /** In code, other words can follow that of a secret, as in `passwordHash`. The type or kind of a token is no secret. */
  secretWord:
    /(?:^|[-_.#])(?:password|passwd|passphrase|secret|token(?![-_.](?:type|kind))|jwt|cookie|credential|api[-_]?key)s?(?:[-_.]|$)/i,
  /** Every name of a secret matches. Most variables of an environment need no other pattern. */
  partOfName: /pass|token|secret|key|cred|pwd|auth|cookie|sig|jwt|bearer|pat(?!h)|otp|sid|jsession|salt|pepper|(?<![a-z])iv\b/i,
  /** What a variable such as `TOKEN_FILE`, `TOKEN_URL`, `COOKIE_DOMAIN` or `JWT_LIFETIME` holds. */
  setting: /^(?:[/.~]|[A-Z]:\\|https?:|[a-z.-]+$|\d+[a-z]*$)/,
  tokenInHostName: /^(?=\D*\d)[\w-]{1,63}$/,
  plainWord: /^[a-z]+$/i,

  /** Every text with a secret of a known shape matches. Most texts need no other pattern. */
  partOfShape: new RegExp(
    String.raw`@|%40|[?#;&][^\s?#;&=]{0,130}=|/[\w.~:%+=-]{10}|${secretLabel}s?[\\"']{0,2}[ :=]|bearer |basic |eyJ|PRIVATE KEY|\b(?:${tokenStart})`,
    'i',
  ),
  /** Tokens of well-known services, JSON Web Tokens, and a long word after `Bearer`. */
  token: new RegExp(String.raw`\b(?:${tokenStart}|eyJ[\w-]{10,400}\.eyJ)[\w.-]{10,4000}|(?<=\b[Bb]earer )[\w.~+/-]{16,4000}=*`, 'g'),
  privateKey: /(?<=-----BEGIN [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----)(?:(?!-----END)[\s\S])+/g,
  login: /(https?)?:\/\/([^\s/?#"]+)@/gi,
  /** A user with a password that can contain `/`, `?` or `#`. Not a drive or the port of a web server: `http://localhost:3000/@vite`. */
  userAndPassword: /(?<!file):\/\/(?!(?<=(?:http|ws)s?:\/\/)[\w.-]*:\d+[/?#,])[\w.%+~-]*:[^\s@"']{1,200}(?:@[^\s/?#@"']*)*@/gi,
  /** The credentials in `user:x@tcp(host)/db` and in `jdbc:oracle:thin:user/x@host`, which have no `//` before them. */
  dataSourceUser:
    /(?<![\w.%+~-])[\w.%+~-]{1,100}:[^\s@"']{1,200}@(?=\w{1,10}\()|(?<=\bjdbc:[\w:]{1,40})(?<=:)[\w.$-]{1,100}\/[^\s@"']{1,200}@/g,
  /** A parameter of a URL, such as `?token=x`, `#access_token=x` or `?user[password]=x`, whose brackets can be encoded. */
  parameter: /([?&;#](?:[\w.[\]%-]{0,60}(?:\[|%5B))?([\w.-]{1,60})(?:\]|%5D)?=)([^&;#?\s"]+)/gi,
  /** A query or a fragment with parameters. */
  query: /[?#][^\s"'?#=]+=[^\s"']*/g,
  queryValue: /=[^&]+/g,
  /** `password=x`, `--token x`, `"secret": "x"` and `Authorization: Basic x`. The groups: all before the value, its label, and the value. */
  labeledValue: new RegExp(
    String.raw`((${secretLabel})(?:\\?["']? ?[:=] ?|(?<=--[\w-]{1,60}) (?!-))(?:\\?["'])?(?:(?:Basic|Bearer|Token) )?)((?<=")[^"\\\n]+|(?<=')[^'\\\n]+|[^\s"'\\&]*[^\s"'\\&,;)}\]])`,
    'gi',
  ),
  /** All values after the name of a header with cookies: in a line, in an array of such lines, or in an object. The group is the name. */
  cookies:
    /(cookies?\\?["']?(?: ?[:=]| =>) ?(?:\[\s{0,40})?\\?["']?)(?:(?<=\[\s{0,40}\\?["'])(?:(?!\\?["']\s{0,40}\])[^\]]){1,8000}|(?<=["'])[^\s=;"']{1,200}=(?:="[^"\s]{0,4000}"|[^"'\\\n])+|[^\s=;"'{]{1,200}=[^\s;]*(?:; ?[^\s=;]{1,200}(?:=[^\s;]*)?)+|(?:\[Object: null prototype\] )?\{[^{}]{2,8000}\})/gi,
  /** It may be Base64, or a word. */
  basicCredentials: /(?<=\b[Bb]asic )[A-Za-z\d+/]{4,4000}={0,2}/g,
  /** A count, a kind or a state, as in `token: expired`. */
  wordOrNumber: /^(?:[A-Za-z_-]{1,15}|[\d.]+)$/,

  /** Every path with a secret matches. */
  partOfPath: /\/[^\s/?#]{10}|@|%40/,
  /** The path of a request, or of a URL of the web. The groups: the method or the origin, and the path. */
  path: /(\b[A-Z]{3,7} [^\s/"']{0,200}|\b(?:http|ws)s?:\/\/[^\s/"']{1,300}|(?<![^\s"'`(=[]))(\/[^\s"'`?#)\]]+)/g,
  /** The path of a stack frame. Editors and terminals open it. */
  sourceLocation: /\.[cm]?[jt]sx?(?::\d+){0,2}:?$/,
  segment: /[^/]{7,}/g,
  mailAddress: new RegExp(mailAddress),
  /** Without a quote before it. */
  mailAddresses: new RegExp(`(?!')${mailAddress}`, 'g'),
  /** Of 13 to 19 digits, perhaps in groups. Times in milliseconds start with 1, which no card does. */
  cardNumber: /(?<![\w.-])[2-6](?:[ -]?\d){12,18}(?![\w-]|\.\d)/g,

  /** In the message of a database: a quoted name with the word for what it names, or a word that `wordOfStatement` has checked. */
  quotedName:
    /\b(?:relation|table|column|constraint|for key|index|schema|database|function|sequence|field|fields:|path|model) \(?["'`][\w.$]{1,130}["'`](?:, ?`\w{1,64}`){0,16}\)?|\bnear "[^"\s]{1,64}"(?=$|:)/gi,
  /** A word that a database has not understood. It can be a name, or a value that lacks its quotes. */
  wordOfStatement:
    /(?<=\bno such column: "?)[^"]+|(?<=\bUnknown column ')[^']+|(?<=\bcolumn ")[^"]{1,200}(?=" does not exist)|(?<=\bnear ")[^"\s]{2,64}(?="(?:$|:))/,
  /** The values of a key or a row in the details of Postgres. Without a closing parenthesis, the message was cut. */
  rowValues: /(?<=\bKey \([^\n]{1,200}\)=\(|\bFailing row contains \()(?:[\s\S]*(?=\))|[\s\S]*)/,
  /** Not the apostrophe of `doesn't`. */
  quote: /["`]|(?<![a-z])'|'(?![a-z])/gi,
  /** Values without quotes: a document, and the parameters of a statement. The group is what precedes them. */
  listedValues: /(\{|\bparams: )[\s\S]*/,
  /** Query builders put the statement, with its values, before the message of the server. */
  leadingStatement: /^(?:select|insert|update|delete|with|replace|call)\b[\s\S]* - |(?<=^Failed query: )[\s\S]*/i,
  /** The groups: the quote, and what it encloses. */
  quotedWord: /(?<![\w"'`])(["'`])([^"'`\n]{0,300})\1(?![\w"'`])/g,
  /** How Node.js names a parameter of its own functions, a module or an export. */
  parameterName:
    /\bThe (?:"[\w.[\]]{1,60}"(?= argument| property)|(?:argument|property|value of) ["'][\w.[\]]{1,60}["'](?= is | must ))|\b(?:module|package|export named|subpath) '[^'\s]{1,300}'/g,
  plainName: /^[A-Za-z_$#.-]{1,40}$/,
  filePath: /^(?:\.{0,2}\/|file:|node:|[A-Za-z]:\\)[^+=]*$/,
  /** Input that V8 or Node.js puts into a message without quotes. */
  bareInput:
    /(?<=^Cannot convert )[\s\S]+(?= to a BigInt)|(?<=^Invalid regular expression: \/)[\s\S]+(?=\/[a-z]{0,8}: )|(?<=^Iterator value )[\s\S]+(?= is not an entry)|(?<=^Cannot use 'in' operator to search for '[^']{0,200}' in )(?!undefined$|null$)[\s\S]+|(?<=^Failed to parse URL from |^Invalid URL: )(?!undefined)[\s\S]+|(?<=^(?:Invalid|Unknown) [\w -]{1,40}: )(?!undefined|["'`])\S+$/,
  /** V8 prints any symbol in this form, with parentheses instead of quotes. Not a well-known one. */
  symbolDescription: /(?<=\bSymbol\()(?!Symbol\.\w{1,30}\))(?:[\s\S]+(?=\))|[^)]+$)/,
  /** The argument that a function of Node.js has refused, unless the message names only its type. */
  receivedArgument:
    /(?<=\bReceived type \w{1,10} \()(?:[\s\S]*(?=\))|[\s\S]*)|(?<=(?:\bmust be [^\n]{0,300}|\bis invalid|\bis out of range)\. Received )(?!type |undefined|null|NaN|an instance of|function |-?\d{1,3}\b(?!_))[\s\S]+/,
  /** What a resolver has returned or thrown, if GraphQL can't use it. */
  resolvedValue:
    /(?<=\bcannot represent [\w -]{0,40}value: |\bExpected value of type "\w{1,200}" but got: |\bUnexpected error value: |" was resolved to a type |\bExpected `\w{1,200}\.(?:serialize|coerceOutputValue)\(|\bat runtime for field "[\w.]{1,400}" with value |\bmust return Async Iterable\. Received: )[\s\S]+/,
  /** The text that `JSON.parse` has refused, and the letter or digit at which it has stopped. */
  jsonText:
    /(?<=^[^"]{0,300}"|token '"', (?:\.\.\.)?")(?<!token '")(?!(?:undefined|\[object Object\])" is not)[\s\S]+(?="(?:\.\.\.)? is not valid JSON)/,
  jsonLetter: /(?<=Unexpected token ')[\p{L}\d](?=')/u,
  /** Between the values of a row, the words of a command, or the parts of a login. */
  itemSeparator: /[\s,:="']+/,
  wordCharacter: /\w/,

  /** Hexadecimal digits, a UUID, letters mixed with digits, letters of mixed case that form no words, or too many letters for a word. */
  randomText:
    /(?=\d{0,11}[a-f])[\da-f]{12}|\d{16}|[\dA-F]{16}|[\da-fA-F]{8}(?:-[\da-fA-F]{4}){3}|^(?=[^.]{12})(?:.{0,40}?\d[A-Za-z]){2}|^(?=[\w-]{10,40}$)(?=\D*\d)(?=[^a-z]*[a-z])(?=[^A-Z]*[A-Z])(?:.{0,40}?(?:[a-z\d](?=[A-Z](?![a-z]{2}))|[A-Z]{2}(?=[a-z](?![a-z]))|\d(?=[a-z]))){2}|\b(?=[A-Za-z\d]{16})[A-Za-z\d]{0,40}\d[A-Za-z]|^(?=.{16})(?:.{0,40}?[a-z](?=[A-Z][a-z]?(?![a-z]))){3}|[a-z]{24}|[A-Z]{24}/,
  /** As in ISO 8601, also encoded for a URL or written for the name of a file. */
  dateWithTime:
    /(?<![a-z\d])\d{4}-?[01]\d-?[0-3]\d(?:[T_+]|%20)[0-2]\d(?:(?:[:.-]|%3A)?[0-6]\d){0,2}(?:[.,-]\d{1,9})?(?:Z|(?:[+-]|%2B)\d\d(?::|%3A)?\d\d)?(?![a-z\d])/gi,
  /** The end of a text that may become a secret if more is appended. */
  openShape: new RegExp(String.raw`(?<=://[\w.%+~-]{0,100}:)(?!\d{1,5}$)[^\s@/]{1,200}$|\b(?:${tokenStart}|eyJ)[\w.-]{0,400}$`),
};

export const patterns: Readonly<Record<PatternName, RegExp>> = written;

/** Each context has its own last match. With the constructor of another one, masking does not change the traced program's `RegExp.$1`. */
export function compilePatternsWith(OtherRegExp: RegExpConstructor): void {
  for (const name of Object.keys(written) as readonly PatternName[]) {
    written[name] = new OtherRegExp(written[name].source, written[name].flags);
  }
}
