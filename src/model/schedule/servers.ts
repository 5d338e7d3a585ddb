// Outside servers: those that a run connects to, and at whose address none of its Node.js processes listens.
//
// Example: a test starts an HTTP server on port 3000 and sends it a POST, whose handler sends an INSERT to port 5432. The threads log
// one listener and two contacts. Only port 5432 is an outside server, and the run has written to it. No copy of the project protects
// its data, and all runs share it.

/** All threads of a run append to this file in the folder of its logs. Each line is a {@link ServerLogLine} as JSON. */
export const serversFileName = 'servers.jsonl';

export interface Endpoint {
  /** An IP address, or the absolute path of a Unix socket or a named pipe. */
  readonly host: string;
  /** Null for a path. */
  readonly port: number | null;
}

/** What a command does to the data of its server, as far as its verb tells. */
export type Effect = 'read' | 'write' | 'unknown';

export interface SentCommand {
  /** Such as `Postgres` or `HTTP`; null if it is not known. */
  readonly protocol: string | null;
  /** Such as `INSERT invoices` or `POST`, without any value; null if it has none. */
  readonly name: string | null;
  readonly effect: Effect;
}

export interface Peer extends Endpoint {
  /** As the program has dialed it, such as `db.example.com:5432`. */
  readonly address: string;
  /** True for a datagram, whose sender does not learn that. */
  readonly isOnThisMachine: boolean;
  readonly isDatagram?: true;
}

interface Contact {
  readonly kind: 'contact';
  readonly peer: Peer;
  /** Null when the connection is established. */
  readonly command: SentCommand | null;
}

export type ServerLogLine = Contact | { readonly kind: 'listener'; readonly endpoint: Endpoint };

/** As `explore --json` prints it. */
export interface OutsideServer {
  readonly address: string;
  readonly protocol: string | null;
  /** That of the most harmful command. */
  readonly effect: Effect;
  /** The names of the first commands with this effect. */
  readonly commands: readonly string[];
  /** How often the program has run against it, including the runs that shrink and record a failure. Missing in an interim report. */
  readonly runs?: number | undefined;
}

const harm: Readonly<Record<Effect, number>> = { read: 1, unknown: 2, write: 3 };
const maxCommands = 5;
const wildcards: readonly string[] = ['::', '0.0.0.0'];

/** @param lines - of one run */
export function findOutsideServers(lines: readonly ServerLogLine[]): readonly OutsideServer[] {
  const listeners = lines.filter((line) => line.kind === 'listener');
  const listenersByPort = Map.groupBy(listeners, ({ endpoint }) => endpoint.port);
  const isOutside = ({ peer }: Contact): boolean => !listenersByPort.get(peer.port)?.some(({ endpoint }) => accepts(endpoint, peer));
  const contacts = lines.filter((line) => line.kind === 'contact').filter(isOutside);
  const withCommands = new Set(contacts.filter(({ command }) => command !== null).map(({ peer }) => peer.address));
  const telling = contacts.filter(({ peer, command }) => command !== null || !withCommands.has(peer.address));
  return mergeServers(telling.map(serverOf)).map((server) => ({ ...server, runs: 1 }));
}

/** `localhost:80` or `[::1]:80`. */
export function addressOf(host: string, port: number | null): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** The first peer that a run has dialed as this address. */
export function findPeer(lines: readonly ServerLogLine[], address: string): Peer | undefined {
  return lines.filter((line) => line.kind === 'contact').find(({ peer }) => peer.address === address)?.peer;
}

/** Returns one entry for each address. */
export function mergeServers(servers: readonly OutsideServer[]): readonly OutsideServer[] {
  return [...Map.groupBy(servers, ({ address }) => address)].map(([address, entries]) => {
    const greatest = greatestHarm(entries);
    const worst = entries.filter(({ effect }) => harm[effect] === greatest);
    return {
      address,
      protocol: entries.find(({ protocol }) => protocol !== null)?.protocol ?? null,
      effect: worst[0]!.effect,
      commands: [...new Set(worst.flatMap(({ commands }) => commands))].slice(0, maxCommands),
      runs: entries.reduce((sum, { runs = 0 }) => sum + runs, 0),
    };
  });
}

/** Ranks the effects on these servers; 0 if there is none. */
export function greatestHarm(servers: readonly OutsideServer[]): number {
  return servers.reduce((greatest, { effect }) => Math.max(greatest, harm[effect]), 0);
}

/** Both have the same port. */
function accepts(listener: Endpoint, peer: Peer): boolean {
  return listener.host === peer.host || (peer.isOnThisMachine && wildcards.includes(listener.host));
}

function serverOf({ peer: { address }, command }: Contact): OutsideServer {
  if (command === null) return { address, protocol: null, effect: 'unknown', commands: [] };
  return { address, protocol: command.protocol, effect: command.effect, commands: command.name === null ? [] : [command.name] };
}
