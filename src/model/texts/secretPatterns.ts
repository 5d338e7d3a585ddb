// The regular expressions that find secrets by their names and shapes. Each takes linear time.

/** A mail address, but not a version or the scale of an image, as in `lodash@4.17.21` and `logo@2x.png`. */
const mailAddress = String.raw`[\w.%+'-]{1,64}(?:@|%40)(?!\d+x\.|\d+\.\d+\.)[\w.-]{1,200}\.[A-Za-z]{2,24}`;
const tokenStart = String.raw`gh[opsru]_|github_pat_|glpat-|npm_(?=[A-Za-z\d]{10})|[sr]k_live_|[sr]k_test_|whsec_|sk-proj-|sk-ant-|AKIA|ASIA(?=[A-Z\d]{16})|AIza|xox[abprs]-|hf_(?=[A-Za-z]{30})|sk-(?=[A-Za-z\d]{32})|SG\.(?=[\w-]{22}\.)|ya29\.`;
/** The last word of a name whose value is a secret in any text. Programs also print `pass:` and `key` for other things. */
const secretLabel =
  '(?:pass(?:word|wd|phrase)|(?<![a-z])(?:pass(?==)|pwd(?![:=] ?/))|secret|token|(?:api|access|secret|private)[-_.]?key|authorization|cookie)';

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
  | 'endsWithLabel'
  | 'quotedField'
  | 'cookies'
  | 'basicCredentials'
  | 'wordOrNumber'
  | 'partOfPath'
  | 'path'
  | 'sourceLocation'
  | 'segment'
  | 'mailAddress'
  | 'mailAddresses'
  | 'cardNumber'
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
    String.raw`@|%40|[?#;&][^\s?#;&=]{0,130}=|/[\w.~:%+=-]{10}|${secretLabel}s?[\\"']{0,2}[ :=]|[:>] ?\\?["'\x60]|bearer |basic |eyJ|PRIVATE KEY|\b(?:${tokenStart})`,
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
  /** A name whose value `labeledValue` finds. */
  endsWithLabel: new RegExp(`${secretLabel}$`, 'i'),
  /** `pass: 'x'` or `"jwt":"x"`, as objects are printed. The groups: all before the value, its name, and the value. */
  quotedField: /((?<![\w.-])([\w.-]{1,60})\\?["']?(?::| =>) ?\\?["'`])((?<=")[^"\\\n]+|(?<=')[^'\n]+|(?<=`)[^`\n]+)/g,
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
