// What each sign of a diagram means.

import { translatable } from '../../text/translate.ts';
import { arrow, band, dot, event, link, middle, pause, right, type Scene, violation } from './legendScenes.ts';
import type { Sign } from './shapes.ts';

type Section = 'nodes' | 'events' | 'arrows' | 'order';

export const legendHeadings: Readonly<Record<Section, string>> = {
  nodes: translatable('Nodes'),
  events: translatable('Events'),
  arrows: translatable('Arrows'),
  order: translatable('Selection and invariants'),
};

interface LegendEntry {
  readonly section: Section;
  readonly name: string;
  /** An export has only the name. */
  readonly detail?: string;
  readonly scene: Scene;
}

export const legendEntries: Readonly<Record<Sign, LegendEntry>> = {
  line: {
    section: 'nodes',
    name: translatable('node'),
    detail: translatable('A process, thread or instance. Time runs to the right.'),
    scene: { bands: [band] },
  },
  band: {
    section: 'nodes',
    name: translatable('state of a node'),
    detail: translatable('The most common state is gray. The other colors have no meaning of their own.'),
    scene: { bands: [{ ...band, hue: 1 }] },
  },
  downBand: { section: 'nodes', name: translatable('down'), scene: { bands: [{ ...band, isDown: true }] } },
  pause: {
    section: 'nodes',
    name: translatable('paused by the simulation'),
    scene: { bands: [band], diagram: { simulation: { faults: [pause], nodes: [] } } },
  },
  partition: {
    section: 'nodes',
    name: translatable('cut off from the other nodes'),
    scene: { partitions: [{ ...right, rows: [0], text: '' }] },
  },
  healed: { section: 'nodes', name: translatable('network healed'), scene: { partitions: [{ ...right, rows: [], text: '' }] } },
  silence: {
    section: 'nodes',
    name: translatable('no event was recorded, but nodes may be busy'),
    scene: { bands: [{ ...band, text: ' ' }], breaks: [{ x: middle, ns: 0 }] },
  },
  finalSilence: {
    section: 'nodes',
    name: translatable('silence after the last message'),
    detail: translatable('The row of each node shows the line at which it waits.'),
    scene: { bands: [band], diagram: { silence: { ...right, ns: 0, waits: [] } } },
  },
  fold: {
    section: 'nodes',
    name: translatable('routine messages'),
    detail: translatable('Click to unfold them. Clocks count their events.'),
    scene: { folds: [{ ...right, atNs: 0, ns: 0, count: 0, lost: 0, text: '' }] },
  },
  density: { section: 'nodes', name: translatable('too many messages to draw'), scene: { density: [[0, 1, 9, 4, 0, 9, 1]] } },
  event: {
    section: 'events',
    name: translatable('event'),
    detail: translatable('A node sends or receives a message, starts or terminates a thread, or learns that a thread has ended.'),
    scene: dot('send'),
  },
  lineEnd: {
    section: 'events',
    name: translatable('start or ordinary end'),
    detail: translatable('This includes a stop that the parent requested.'),
    scene: dot('end'),
  },
  state: {
    section: 'events',
    name: translatable('change of state'),
    detail: translatable('Clocks count it only if no message that is shown has caused it.'),
    scene: dot('state'),
  },
  mark: {
    section: 'events',
    name: translatable('mark'),
    detail: translatable('If Output is turned on, each printed line has a mark too.'),
    scene: dot('mark'),
  },
  down: {
    section: 'events',
    name: translatable('crash'),
    detail: translatable('The node failed, or ended while another node still needed it.'),
    scene: dot('down'),
  },
  up: { section: 'events', name: translatable('restarted'), scene: dot('up') },
  clock: {
    section: 'events',
    name: translatable('vector clock, in the order of the rows'),
    detail: translatable(
      'For each node, take the maximum of the previous event and of those whose arrows end here. Then add 1 to the bold entry.',
    ),
    scene: { dots: [{ ...event, clock: [2, 1] }], frame: { clockLength: 2, rows: 2, rowHeight: 0 }, belowLine: 24 },
  },
  lamport: {
    section: 'events',
    name: translatable('Lamport timestamp'),
    detail: translatable('Take the maximum of the previous event and of those whose arrows end here, and add 1.'),
    scene: { dots: [{ ...event, clock: [3] }], frame: { clockLength: 1, rows: 2, rowHeight: 0 }, belowLine: 18 },
  },
  message: {
    section: 'arrows',
    name: translatable('message'),
    detail: translatable('Messages with the same name have the same color.'),
    scene: arrow({}),
  },
  reply: {
    section: 'arrows',
    name: translatable('reply'),
    detail: translatable('A reply that is named after its request has the request’s color.'),
    scene: arrow({ name: 1 }),
  },
  lost: { section: 'arrows', name: translatable('not delivered'), scene: arrow({ isLost: true }) },
  inDoubt: { section: 'arrows', name: translatable('arrival not recorded'), scene: arrow({ isInDoubt: true }) },
  pending: { section: 'arrows', name: translatable('waits to be delivered'), scene: arrow({ isPending: true }) },
  life: {
    section: 'arrows',
    name: translatable('start or end of a thread'),
    detail: translatable('It orders events, just like a message.'),
    scene: link('start'),
  },
  indirect: {
    section: 'arrows',
    name: translatable('events that are ordered by something hidden'),
    detail: translatable('For example, a hidden message. It appears for the selected event, and changes no clock.'),
    scene: { ...link('indirect'), order: { past: [1, 1] } },
  },
  selected: {
    section: 'order',
    name: translatable('selected event'),
    detail: translatable('The events that happened before it are filled.'),
    scene: { dots: [event], order: { point: 1, past: [1] } },
  },
  after: { section: 'order', name: translatable('happened after it'), scene: { dots: [event], order: { future: [1] } } },
  unknownOrder: {
    section: 'order',
    name: translatable('order unknown'),
    scene: { dots: [event], order: { future: [2], possible: { past: [2], future: [2] } } },
  },
  concurrent: { section: 'order', name: translatable('concurrent with it'), scene: { dots: [event], order: { future: [2] } } },
  cut: {
    section: 'order',
    name: translatable('consistent cut'),
    detail: translatable(
      'The boundary of everything that happened before the selected event. Each message that arrived before this line was also sent before it.',
    ),
    scene: { order: { cutX: [middle - 11] } },
  },
  violation: {
    section: 'order',
    name: translatable('cut of the violation'),
    detail: translatable('An invariant is false here. The frame marks the change that did it.'),
    scene: violation(false),
  },
  possibleViolation: { section: 'order', name: translatable('violation in another order of the events'), scene: violation(true) },
};
