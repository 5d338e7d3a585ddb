// Tells the copies of one program apart by what differs between them.

/** What a process was started with, by a key such as `argument 0`, `variable ID`, `script` or `port`. */
export type Traits = Readonly<Record<string, string>>;

/** Starts the key of a port that a command of a cluster has got in a variable. */
export const givenPortKey = 'given ';

/** The key of the name that a command of a cluster has in the output. */
export const givenNameKey: string = `${givenPortKey}name`;

/** Starts the key of an id in the `workerData` of a worker. */
export const workerDataKey = 'data ';

/** A longer value is data, or too long for a name. */
export const maxTraitLength = 24;

/**
 * The label of each copy, from one trait that has another value in each; null if there is none. One copy may lack it, such as the one that
 * has started the others, and its label is then empty. Of several such traits, the one with the shortest values wins: an id, not a port.
 */
function labelCopies(copies: readonly Traits[]): readonly string[] | null {
  const keys = new Set(copies.flatMap((traits) => Object.keys(traits)));
  const candidates = Array.from(keys, (key) => copies.map((traits) => labelOf(traits[key] ?? ''))).filter(
    (labels) => new Set(labels).size === labels.length && labels.length > 1,
  );
  // Among several labels, a missing one only breaks a tie. A single label is no id.
  const costOfMissing = copies.length > 2 ? 0.5 : maxTraitLength;
  const cost = (labels: readonly string[]): number =>
    labels.reduce((longest, { length }) => Math.max(longest, length), 0) + (labels.includes('') ? costOfMissing : 0);
  return candidates.sort((a, b) => cost(a) - cost(b))[0] ?? null;
}

/** As {@link labelCopies}, but no label is the port of another copy, an address on this machine is only its port, and a quantity is the last resort. */
export function labelNodes(
  copies: readonly Traits[],
  ports: readonly string[] = copies.map(({ port = '' }) => portIn(port)),
): readonly string[] | null {
  const all = new Set(ports);
  const misleading = new Set(
    copies.flatMap((traits, at) => Object.keys(traits).filter((key) => isPortOfOther(traits[key]!, ports[at]!, all))),
  );
  const labelBy = (isWanted: (key: string) => boolean): readonly string[] | null =>
    labelCopies(
      copies.map((traits) => Object.fromEntries(Object.entries(traits).filter(([key]) => !misleading.has(key) && isWanted(key)))),
    );
  const isQuantity = (key: string): boolean => copies.every((traits) => isRound(labelOf(traits[key] ?? '')));
  const isOwnPort = (key: string): boolean => copies.every((traits, at) => ports[at] !== '' && portIn(traits[key] ?? '') === ports[at]);
  const labels = labelBy((key) => !isQuantity(key)) ?? labelBy(isOwnPort) ?? labelBy(() => true);
  const short = labels?.map((label) => label.replace(/^(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?=:\d+$)/, ''));
  return new Set(short).size === copies.length ? short! : labels;
}

/** As 150 and 6000 are. Copies that all have such a number probably differ in a timeout or a size. */
export function isRound(label: string): boolean {
  return /^:?\d{2,}0$/.test(label);
}

function isPortOfOther(value: string, own: string, all: ReadonlySet<string>): boolean {
  const port = portIn(value);
  return port !== '' && port !== own && all.has(port);
}

/** `3000` for `--port=3000` or `localhost:3000`; empty if the value can't be the port of a node. */
export function portIn(value: string): string {
  return /(?:^|[:=])(\d{4,5})\/?$/.exec(value)?.[1] ?? '';
}

/** Of `--id=3`, only the value. An option without one, a masked value and a list are no labels. */
function labelOf(value: string): string {
  const label = value.replace(/^-*[\w-]+=/, '');
  return label.length <= maxTraitLength && /^[\p{L}\p{N}:][\p{L}\p{N}_.:/-]*$/u.test(label) ? label : '';
}

/** `node 2` comes before `node 10`, in every locale. */
export function compareLabels(a: string, b: string): number {
  const [first, second] = [a, b].map((label) => label.replaceAll(/\d+/g, (digits) => digits.padStart(maxTraitLength, '0')));
  return first! < second! ? -1 : first! > second! ? 1 : 0;
}

/** The words of a line of a shell, without their quotes. Only for names: it expands nothing. */
export function wordsOf(line: string): readonly string[] {
  return (line.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? []).map((word) => word.replaceAll(/["']/g, ''));
}

/** What a command runs: the name of its script file or npm script, or else of its program. */
export function subjectOf(words: readonly string[]): string {
  const [program = '', ...rest] = words.filter((word) => !/^\w+=|^-/.test(word));
  const script = [program, ...rest].find((word) => /\.[cm]?[jt]sx?$/.test(word));
  const isRunner = /^(?:npm|npx|pnpm|yarn|node)$/.test(program);
  const target = isRunner ? rest.find((word) => word !== 'run' && word !== 'run-script') : undefined;
  // The code after `node -e` is no name.
  const subject = script ?? (target !== undefined && /^[\p{L}\p{N}_@./\\:-]+$/u.test(target) ? target : program);
  return subject.split(/[\\/]/).at(-1) || subject;
}

/** `(2nd)`: a position, which can't be mistaken for the id of a node. */
export function ordinalOf(position: number): string {
  const isTeen = Math.floor((position % 100) / 10) === 1;
  return `(${position}${(!isTeen && ['st', 'nd', 'rd'][(position % 10) - 1]) || 'th'})`;
}
