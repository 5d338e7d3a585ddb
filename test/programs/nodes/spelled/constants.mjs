export const Stage = Object.freeze({ Idle: 0, Asking: 1, Done: 2 });
export const words = { calm: 'calm', angry: 'angry' };
