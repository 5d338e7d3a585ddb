// Two diners each take one utensil, wait, and take the other. In `deadlock` their order differs, and in `hang` one waits for a bell.
const mode = process.argv[2];

export const seats = [0, 1];
export const utensilsOf = (seat, both) => (mode === 'deadlock' && seat === 1 ? both.toReversed() : both);
export const waitsForBell = (seat) => mode === 'hang' && seat === 1;
