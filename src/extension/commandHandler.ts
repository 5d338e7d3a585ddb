// The type of the functions that run commands.

/** The arguments are unknown, because any menu, link or extension can run a command. */
export type CommandHandler = (...args: unknown[]) => Promise<void>;
