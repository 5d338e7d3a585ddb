// Compares what a report says about a generated program with the gains that halving its parts has had.

/** By the line of a part, in milliseconds. */
export type Gains = Readonly<Record<number, number>>;

const maxLoss = 1 / 10;
const maxError = 1 / 5;

/** Whether halving the part at this line has gained most, or within a tenth of that. */
export function isBestPart(gains: Gains, line: number | undefined): boolean {
  const gainMs = line === undefined ? undefined : gains[line];
  return gainMs !== undefined && gainMs >= (1 - maxLoss) * Math.max(...Object.values(gains));
}

/** Whether a prediction is right to a fifth. An unknown one is not. */
export function isRightPrediction(gainMs: number | undefined, predictedMs: number | undefined): boolean {
  return gainMs !== undefined && predictedMs !== undefined && Math.abs(predictedMs - gainMs) <= maxError * gainMs;
}
