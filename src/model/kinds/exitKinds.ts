// The ways in which a function can leave before it has done what it must. The position of a name is its code, so only append.

/** `end`: it runs off its end. `caught`: it does so, or returns, after it has caught an error. */
export const exitKinds = ['return', 'end', 'throw', 'caught'] as const;
export type ExitKind = (typeof exitKinds)[number];
