// Services: peers that are not traced, but whose protocol is known. The position of a name is its code in files, so only append.

/** As users see them. */
export const services = ['Postgres', 'MySQL', 'Redis', 'MongoDB', 'SQLite'] as const;
export type AnyService = (typeof services)[number];
/** One that is reached through a socket. SQLite runs within the thread that calls it. */
export type Service = Exclude<AnyService, 'SQLite'>;

/** What a command does, as far as an analysis depends on it. It is recorded even if names are not. */
export const commandRoles = [
  'other',
  'connect', // the handshake and the login
  'read',
  'write',
  'begin',
  'commit',
  'rollback',
  'blocking', // the server answers when something else has happened, as for BLPOP
  'close',
] as const;
export type CommandRole = (typeof commandRoles)[number];

/**
 * `failing`: an error has arrived, but the answer is not complete. `lost`: the connection was closed first.
 * `unknown`: its answer could not be followed or, if the record counts `answers`, does not show its outcome.
 */
export const commandSteps = ['sent', 'failing', 'succeeded', 'failed', 'lost', 'unknown'] as const;
export type CommandStep = (typeof commandSteps)[number];
