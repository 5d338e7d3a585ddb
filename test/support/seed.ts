// The seed of random test data. It is fixed, so that a run can be repeated; soak tests set TEST_SEED to a random number.

const configured = process.env.TEST_SEED ?? '1';
if (!/^\d+$/.test(configured)) throw new Error(`TEST_SEED must be a whole number, but it is "${configured}".`);

export const seed: number = Number(configured);
