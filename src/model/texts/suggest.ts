// Suggests a known name for a misspelled one.

import editDistance from 'damerau-levenshtein';

/** Prefers a name that is a prefix of `word` or the reverse, then the most similar one. Null if none is similar. O(known × length²). */
export function suggest(word: string, known: readonly string[]): string | null {
  const withSamePrefix = known.find(
    (candidate) => (word.length > 1 && candidate.startsWith(word)) || (candidate.length > 2 && word.startsWith(candidate)),
  );
  if (withSamePrefix !== undefined) return withSamePrefix;
  let nearest: string | null = null;
  let maxDistance = word.length < 8 ? 2 : 3;
  for (const candidate of known) {
    if (Math.abs(word.length - candidate.length) >= maxDistance) continue;
    const distance = editDistance(word, candidate).steps;
    if (distance < maxDistance) {
      nearest = candidate;
      maxDistance = distance;
    }
  }
  return nearest;
}
