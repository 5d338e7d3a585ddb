// Entry point of the bundle.

export { pull } from './pull.ts';
export { startUploads } from './uploads.ts';
