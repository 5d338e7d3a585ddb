// The safety properties of Raft (Figure 3 of the paper) for `trace-concurrency check --invariants invariants.ts`.
//
// Each gets the states of src/annotations.ts, of all servers that are up. An entry is known by its index and term, not by its content.
// The fifth property, Leader Append-Only, is about two states of one server: test/support/monitor.ts checks it.
// Each compares two servers at any two times, so neither the moment of a write nor the last records of a killed server cause a false
// alarm.

interface Server {
  readonly role: string;
  readonly term: number;
  readonly commit: number;
  readonly log: string;
}

type Servers = Readonly<Record<string, Server>>;

/** Each term has at most one leader. */
export function electionSafety(servers: Servers): boolean {
  return everyPair(servers, (a, b) => a.role !== 'leader' || b.role !== 'leader' || a.term !== b.term);
}

/** If two logs have the same entry, they are equal up to there. */
export function logMatching(servers: Servers): boolean {
  return everyPair(servers, (a, b) =>
    runsOf(a).every((run) => {
      const other = runsOf(b).find(({ term }) => term !== null && term === run.term);
      return other === undefined || !overlap(run, other) || agreeUpTo(a, b, Math.min(run.last, other.last));
    }),
  );
}

/** The leaders of later terms have every committed entry. */
export function leaderCompleteness(servers: Servers): boolean {
  const hasCommitted = (leader: Server, { commit }: Server): boolean => (runsOf(leader).at(-1)?.last ?? 0) >= commit;
  return everyPair(servers, (a, b) => a.role !== 'leader' || a.term <= b.term || (hasCommitted(a, b) && agreeUpTo(a, b, b.commit)));
}

/** No two servers execute different entries at one index. */
export function stateMachineSafety(servers: Servers): boolean {
  return everyPair(servers, (a, b) => agreeUpTo(a, b, Math.min(a.commit, b.commit)));
}

/** Entries of one term, which is null if it is unknown. */
interface Run {
  readonly term: number | null;
  readonly first: number;
  readonly last: number;
}

/** The same logs occur in thousands of cuts. */
const parsed = new Map<string, readonly Run[]>();

function runsOf({ log }: Server): readonly Run[] {
  if (parsed.has(log)) return parsed.get(log)!;
  const runs: Run[] = [];
  for (const [, term, count] of log.matchAll(/(\S+)×(\d+)/g)) {
    const before = runs.at(-1)?.last ?? 0;
    runs.push({ term: term === '?' ? null : Number(term), first: before + 1, last: before + Number(count) });
  }
  parsed.set(log, runs);
  return runs;
}

function overlap(one: Run, other: Run, upTo = Number.POSITIVE_INFINITY): boolean {
  return Math.max(one.first, other.first) <= Math.min(one.last, other.last, upTo);
}

/** Compares the terms of the entries that both have. */
function agreeUpTo(a: Server, b: Server, index: number): boolean {
  const differ = (one: Run, other: Run): boolean => one.term !== null && other.term !== null && one.term !== other.term;
  return a.log === b.log || !runsOf(a).some((one) => runsOf(b).some((other) => differ(one, other) && overlap(one, other, index)));
}

function everyPair(servers: Servers, holds: (a: Server, b: Server) => boolean): boolean {
  const all = Object.values(servers);
  return all.every((a, at) => all.every((b, other) => at === other || holds(a, b)));
}
