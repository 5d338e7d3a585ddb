// Records calls, callbacks and promises: connects the probes of all features to the instrumented code, and enables the hooks.

import { type FindOriginalColumn, originalColumn } from '../../model/source/columnEdits.ts';
import { guarded } from '../base/guard.ts';
import type { Feature, Tracer } from '../sources/feature.ts';
import { createHookEnabler } from '../tasks/programHooks.ts';
import { installPromiseHooks } from '../tasks/promiseHooks.ts';
import { callersOf } from './callers/callers.ts';
import { createDebugging } from './debugging/createDebugging.ts';
import { createErrorProbes } from './errors/errorProbes.ts';
import { createGeneratorProbes } from './generators/generatorProbes.ts';
import { libraryProbesOf } from './handoffs/libraryProbes.ts';
import { withObstacles } from './hangs/obstacleProbe.ts';
import { callStackOf, withInstances } from './instances/installInstances.ts';
import { createLoopProbes } from './loops/loopProbes.ts';
import { createHandlerProbe } from './messages/handlerProbe.ts';
import { listenersOf } from './messages/listeners.ts';
import { withLateSenders } from './messages/names/naming.ts';
import { createChosenStates } from './nodes/chosenStates.ts';
import { annotationsOf } from './nodes/installAnnotations.ts';
import type { StateSink } from './nodes/instanceStates.ts';
import { spelledStatesOf } from './nodes/spelledStates.ts';
import { followStates } from './nodes/stateFollower.ts';
import { createFullProbes } from './probes/fullProbes.ts';
import { withInjectedErrors } from './probes/injectedErrors.ts';
import { createLevelProbes } from './probes/levelProbes.ts';
import { installProbes } from './probes/probes.ts';
import { withSurvey } from './survey/surveyProbes.ts';
import type { LockProbe } from './synchronization/lockProbe.ts';
import { ForeignTimers } from './timers/foreignTimers.ts';
import { withValues } from './values/valueProbes.ts';
import { levelsOf } from './watch/installLevels.ts';

export const asyncCalls: Feature = {
  name: 'calls',
  level: 'watch',
  start(tracer) {
    const { contract, recorder, resources, promises, loading } = tracer;
    const levels = levelsOf(tracer);
    const foreignTimers = new ForeignTimers(recorder, resources);
    const suspended = (site: number): void => loading?.unsettled.suspended(site);
    const full = createFullProbes(tracer, foreignTimers, callersOf(tracer), suspended);
    const ofLevel = createLevelProbes(recorder, full, levels?.createProbes(suspended) ?? full);
    const probes = withInstances({ ...ofLevel, l: guarded('calls', createFactProbe, tracer, ofLevel.l) ?? ofLevel.l }, tracer);
    const debugging = contract.isDebugged ? createDebugging(tracer, probes) : undefined;
    const G = createGeneratorProbes(tracer, ofLevel, debugging?.tasks);
    const H = createHandlerProbe(tracer);
    const loops = createLoopProbes(tracer);
    const ofTasks = debugging?.createProbes(G) ?? withInjectedErrors(withValues(withSurvey(probes, tracer), tracer), tracer);
    const findColumn: FindOriginalColumn = (script, line, column) => originalColumn(loading?.columnEditsOf(script) ?? {}, line, column);
    installProbes(
      { ...ofTasks, ...createErrorProbes(tracer, ofLevel.r), G, H, loops, originalColumn: findColumn, Q: libraryProbesOf(tracer) },
      loading?.instrumentBundled,
    );
    return {
      sitesAdded: (first, sites) => foreignTimers.addSites(first, sites),
      checkpoint: () => spelledStatesOf(tracer)?.repeat(),
      workerCreated: spelledStatesOf(tracer)?.noteOtherThread,
      childSpawned: spelledStatesOf(tracer)?.noteOtherThread,
      statesRead: () => foreignTimers.record(),
      // A closer look that is due starts before the other features see the request.
      requestReceived: levels?.startRequest,
      streamRequestReceived: levels?.startRequest,
      afterActivity: () => resources.betweenCallbacks?.(),
      beforeEnd: () => resources.betweenCallbacks?.(),
      // These hooks attribute everything that happens afterwards to the program.
      ready() {
        guarded('callbacks', () => (levels === undefined ? resources.enable(tracer.isAttached) : levels.update()));
        guarded('async hooks', () => loading?.watchHooks(createHookEnabler(recorder, resources)));
        guarded('pauses in the debugger', () => debugging?.installPauses());
        if (levels === undefined) installPromiseHooks(debugging?.extendHooks(promises.hooks) ?? promises.hooks, recorder);
      },
    };
  },
};

/** One probe carries the facts of locks, obstacles, senders, listeners and followed states. */
function createFactProbe(tracer: Tracer, ofLocks: LockProbe): LockProbe {
  const { contract, resources, link } = tracer;
  const facts = listenersOf(tracer).extendProbe(withLateSenders(withObstacles(ofLocks, tracer), tracer));
  const policy = contract.stateFields
    ? createChosenStates(contract.stateFields, stateSinkOf(tracer), callStackOf(tracer))
    : spelledStatesOf(tracer);
  if (policy === undefined) return facts;
  const { probe, readAgain } = followStates(facts, policy);
  resources.betweenCallbacks = readAgain;
  // A simulation checks only chosen states.
  if (link !== undefined && contract.stateFields) link.readState = readAgain;
  return probe;
}

function stateSinkOf(tracer: Tracer): StateSink {
  const { recorder, link } = tracer;
  return {
    change(change, node) {
      annotationsOf(tracer)?.follow(change, node);
      link?.onState?.(change.fields, node, change.names);
    },
    note: (text) => recorder.note(text),
  };
}
