// Watches streams and child processes for a write that never completes, and for an output that nobody reads.

import { Share } from '../../resources/stackBudget.ts';
import { closed } from '../../resources/states.ts';
import { stateOfOutput } from '../../resources/webStreamStates.ts';
import { classOf } from '../../sources/emitterClasses.ts';
import type { Feature } from '../../sources/feature.ts';
import { stateOfChild } from './obstacleStates.ts';
import { lineOf, obstacleOf, type ReadObstacle, watchObstacle } from './obstacles.ts';

export const blockedStreams: Feature = {
  name: 'blocked streams',
  level: 'watch',
  start(tracer) {
    const { registry, stacks } = tracer;
    const share = new Share();
    return {
      emitterCreated(resource, stream, { family, hasOwnWrites }) {
        if (resource && family && hasOwnWrites) watchObstacle(tracer, stream, lineOf(resource.origin), stateOfWrites);
      },
      piping(_source, target) {
        const { family, hasOwnWrites } = classOf(target);
        const frames = family && hasOwnWrites ? stacks.capture(share) : [];
        if (frames?.length === 0) return;
        if (frames !== undefined) registry.add(target).piped = frames;
        watchObstacle(tracer, target, lineOf(frames), stateOfWrites);
      },
      filled(resource) {
        const obstacle = obstacleOf(resource, stateOfWrites);
        if (obstacle !== undefined) obstacle.hasProgressed = true;
      },
      childCreated: ({ origin }, child) => watchObstacle(tracer, child, lineOf(origin), stateOfChild),
      webTransformFed: (readable) =>
        stateOfOutput(readable) !== 'done' && watchObstacle(tracer, readable, lineOf(stacks.capture(share)), stateOfOutput),
    };
  },
};

const stateOfWrites: ReadObstacle = (stream, obstacle) => {
  const { obstacle: state = 'done', backlog = 0 } = classOf(stream).family?.stateOf(stream) ?? closed;
  obstacle.hasProgressed ||= backlog < obstacle.backlog;
  obstacle.backlog = backlog;
  return state;
};
