// Selects the large inputs and the expensive variants of tests, which only `npm run soak -- thorough` runs.

export const isThorough: boolean = process.env.TEST_THOROUGH === 'true';
