// A logger that reads a store, and one that does not.
import { AsyncLocalStorage } from 'node:async_hooks';

export const request = new AsyncLocalStorage();
export const log = (text) => console.log(request.getStore(), text);
export const logPlain = (text) => console.log(text);
