// Records the jobs, messages and calls that the described libraries take from a send to a handler.

import { nameError } from '../../base/describeError.ts';
import { describeMisfit, type FilePlace } from '../../loading/libraryFiles.ts';
import { type Feature, shared, type Tracer } from '../../sources/feature.ts';
import { Handoffs } from './handoffs.ts';
import { libraries } from './libraries/all.ts';
import type { DescribedCode, Library } from './library.ts';
import { libraryProbesOf, part } from './libraryProbes.ts';
import { OtelSpans, openTelemetry } from './openTelemetry.ts';
import { aiSdk } from './operations/aiSdk.ts';
import { connect } from './operations/connect.ts';
import { graphql } from './operations/graphql.ts';
import { Operations } from './operations/operations.ts';
import { trpc } from './operations/trpc.ts';
import { settlementsOf } from './settlements.ts';
import { undescribedPackages } from './undescribed.ts';
import { SocketMessages, webSocketTraits } from './webSocketMessages.ts';

/** The ids of the places are in cached edits, so they don't depend on the order in which a program loads its libraries. */
const idsPerLibrary = 32;

export const handoffs: Feature = {
  name: part,
  level: 'watch',
  start(tracer) {
    const loaded: (Handoffs | Operations)[] = [];
    const load = (library: Omit<Library, 'packages' | 'points'>): Handoffs => {
      const ofLibrary = new Handoffs(tracer, library);
      loaded.push(ofLibrary);
      if (library.hasTakers) ofLibrary.takers.enable();
      return ofLibrary;
    };
    describe(tracer, openTelemetry, 0, () => new OtelSpans(tracer));
    for (const [at, library] of libraries.entries()) describe(tracer, library, (at + 1) * idsPerLibrary, () => load(library));
    const loadOperations = shared(() => {
      const operations = new Operations(tracer);
      loaded.push(operations);
      return operations;
    });
    for (const [at, framework] of [graphql, trpc, aiSdk, connect].entries())
      describe(tracer, framework, (libraries.length + at + 1) * idsPerLibrary, () => loadOperations(tracer));
    tracer.loading?.libraries.noteLoadsOf(undescribedPackages);
    let webSockets: SocketMessages | undefined;
    return {
      webSocketOpening(webSocket, side, url, protocol) {
        webSockets ??= new SocketMessages(load(webSocketTraits));
        webSockets.open(webSocket, side, url, protocol);
      },
      webSocketAccepted: (webSocket, accept) => webSockets?.accept(webSocket, accept),
      webSocketSending: (webSocket, data, isLast) => webSockets?.send(webSocket, data, isLast),
      webSocketReceiving: (webSocket, data, listener) => webSockets?.receive(webSocket, data, listener),
      webSocketReceived: () => webSockets?.received(),
      uncaughtException: (error) => webSockets?.fail(error),
      afterActivity: () => loaded.length > 0 && loaded.map((each) => each.checkOpen(false)).includes(true),
      beforeEnd() {
        for (const each of loaded) each.checkOpen(true);
        settlementsOf(tracer).end();
      },
    };
  },
};

/** Nothing more is created until the program loads a file of the library. */
function describe<Context>(tracer: Tracer, library: DescribedCode<Context>, firstId: number, load: () => Context): void {
  const state = { isDisabled: false };
  let places: readonly FilePlace[] | undefined;
  for (const [name, versions] of Object.entries(library.packages))
    tracer.loading?.libraries.describe(name, {
      versions,
      places() {
        places ??= definePoints(tracer, library, firstId, load(), state);
        return places;
      },
      disable() {
        state.isDisabled = true;
      },
    });
}

function definePoints<Context>(
  tracer: Tracer,
  library: DescribedCode<Context>,
  firstId: number,
  context: Context,
  state: { isDisabled: boolean },
): FilePlace[] {
  const { recorder } = tracer;
  const read = (values: () => readonly unknown[]): readonly unknown[] | undefined => {
    try {
      return values();
    } catch (error) {
      if (nameError(error) !== 'ReferenceError') throw error;
      state.isDisabled = true;
      recorder.note(describeMisfit(library.name));
      return undefined;
    }
  };
  return library.points.map(({ file, inside, call, isAwaited, yields, callsHandler, isOptional = false, values = '', start }, at) => {
    libraryProbesOf(tracer).define(firstId + at, (getValues, args) => {
      const own = state.isDisabled || recorder.hasEnded ? undefined : read(getValues);
      return own && (start(context, own as never, args as never) ?? undefined);
    });
    const isRepeatable = tracer.contract.hasInjector && callsHandler;
    const place = { id: firstId + at, inside: inside?.source, call: call?.source, isAwaited, isRepeatable, yields: yields?.source, values };
    return { file, isOptional, place };
  });
}
