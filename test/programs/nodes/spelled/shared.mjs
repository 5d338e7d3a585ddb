export const shared = { mood: 'calm' };

export function overwrite(target, text) {
  target.origin = text;
}
