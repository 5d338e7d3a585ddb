// Writes the records of `--variables`: the spots of each function that runs, and their values.

import { codeIn, type StoredValue } from '../../../model/facts/fields.ts';
import { observationTypes } from '../../../model/facts/observations.ts';
import { isBrief, type PlannedSpot, type ValueShape, valueShapes } from '../../../model/facts/spots.ts';
import { isObject } from '../../base/properties.ts';
import type { VariableFiles } from '../../loading/variableFiles.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { MemoryLog } from '../memory/memoryLog.ts';
import { cheapValues, type ValueBudget } from './account.ts';
import { Budgets } from './budgets.ts';
import { type KnownObject, KnownObjects } from './objectKinds.ts';
import { Previews, previewLength } from './previews.ts';
import { ownRealm } from './realm.ts';
import { type SecretListener, SecretValues } from './secretValues.ts';
import { type Access, accessOf, Sharing } from './sharing.ts';
import { TextPreviews } from './textPreviews.ts';

/** What each record needs of a spot. All have the same hidden class, unlike the planned ones. */
interface RunningSpot {
  readonly isSecret: boolean;
  /** The members of its object are not shown. */
  readonly isBrief: boolean;
  /** It stores the value of its expression, and no code runs in between. */
  readonly copiesLast: boolean;
  readonly isKey: boolean;
  readonly isChange: boolean;
  readonly step: number;
  /** The spot whose value names this one, as `name` does in `headers[name]`; 0 if there is none. */
  readonly namedBy: number;
  /** Whether its last value was the name of a secret. */
  namesSecret: boolean;
  hasRun: boolean;
}

interface RunningFunction {
  readonly spots: readonly RunningSpot[];
  readonly accesses: readonly Access[];
  /** `Recorder.checkpoints` when its spots were recorded. */
  checkpoints: number;
  /** Whether it has used a shared place. */
  isSharer: boolean;
  /** The spots before this one count as async. Those from the first loop on don't, because each pass pays for itself. */
  readonly asyncEnd: number;
}

/** Before that, the objects of the first requests would count as old. */
const valuesBeforeSharing = cheapValues / 2;

const valueCode = observationTypes.value.code;
const shapes = Object.fromEntries(valueShapes.map((name) => [name, codeIn(valueShapes, name)])) as Readonly<Record<ValueShape, number>>;

export interface ValueSink {
  step(site: number, spot: number, id: number, scope: number): void;
  value(site: number, spot: number, id: number, value: unknown, scope: number): void;
  missed(site: number, spot: number): void;
  /** Only code of the program could have told the value. */
  unreadable(site: number, spot: number): void;
}

export class ValueRecorder implements ValueSink {
  readonly objects: KnownObjects = new KnownObjects();
  /** The number of its records, and of those among them that are neither spots nor missed. */
  records = 0;
  values = 1;
  readonly budgets: Budgets = new Budgets();
  #lastBudget = this.budgets.of(false);
  readonly #recorder: Recorder;
  readonly #memory: MemoryLog;
  readonly #files: VariableFiles;
  /** Its objects inherit nothing that the program has added to `Object.prototype`. */
  readonly #parse: JSON['parse'];
  readonly #secrets: SecretValues;
  readonly #texts: TextPreviews;
  readonly #previews: Previews;
  readonly #functions: RunningFunction[] = [];
  readonly #sharing = new Sharing(this.objects, () => this.#startBurst());
  #lastObject: KnownObject | undefined;
  #lastPreview = '';
  #lastAt = 0;
  readonly #fields: StoredValue[] = [0, 0, 0, 0, 0, ''];

  constructor(recorder: Recorder, files: VariableFiles, memory: MemoryLog, onSecret: SecretListener) {
    const realm = ownRealm();
    this.#recorder = recorder;
    this.#files = files;
    this.#memory = memory;
    this.#parse = realm.JSON.parse;
    this.#secrets = new SecretValues(realm, onSecret);
    this.#texts = new TextPreviews(this.#secrets);
    this.#previews = new Previews(this.objects, this.#texts, this.#secrets, realm);
  }

  /** The number of records that a run without `--variables` would have too. */
  get otherRecords(): number {
    return this.#recorder.records - this.records - this.#memory.records;
  }

  budgetAt(site: number): ValueBudget {
    return this.budgets.of(this.#files.isOfPackage(site));
  }

  isSharer(site: number): boolean {
    return this.#functions[site]?.isSharer === true;
  }

  /** For a spot without a value. */
  step(site: number, spot: number, id: number, scope: number): void {
    this.budgets.noteStep(this.#files.isOfPackage(site), spot, id);
    this.spotsAt(site);
    this.#recorder.clock.readForValue();
    this.#write(site, spot, id, shapes.none, scope, 0, '');
  }

  missed(site: number, spot: number): void {
    this.spotsAt(site);
    this.#write(site, spot, 0, shapes.missed, 0, 0, '');
    this.values--;
  }

  unreadable(site: number, spot: number): void {
    if (this.spotsAt(site)[spot]!.isChange) this.missed(site, spot);
  }

  value(site: number, index: number, id: number, value: unknown, scope: number): void {
    const spots = this.spotsAt(site);
    const spot = spots[index]!;
    const isSecret = spot.isSecret || spots[spot.namedBy]!.namesSecret;
    const outerScope = scope === id ? 0 : scope;
    this.#secrets.isInPackage = this.#files.isOfPackage(site);
    if (spot.isKey) spot.namesSecret = typeof value === 'string' && this.#secrets.isName(value);
    if (isObject(value)) {
      const known = this.objects.of(value);
      const isRepeated = spot.copiesLast && known === this.#lastObject && this.values === this.#lastAt && !isSecret;
      const preview = isRepeated ? this.#lastPreview : this.#previews.ofObject(value, known, spot.isBrief ? 0 : previewLength, isSecret);
      this.#write(site, index, id, known.shape, scope, known.id, preview);
      if (this.#memory.isOn) this.#memory.nameView(value, known.id);
      this.#lastObject = spot.isBrief ? undefined : known;
      this.#lastPreview = preview;
      this.#lastAt = this.values;
      this.#observeSharing(site, index, outerScope, preview, known);
    } else if (typeof value === 'string') {
      const preview = this.#texts.of(value, previewLength, isSecret);
      this.#write(site, index, id, this.#texts.isMasked ? shapes.masked : shapes.primitive, scope, this.#texts.identity, preview);
      this.#observeSharing(site, index, outerScope, preview);
    } else {
      const identity = typeof value === 'symbol' ? this.objects.idOfSymbol(value) : 0;
      const preview = this.#previews.ofPrimitive(stepped(value, spot.step));
      this.#write(site, index, id, shapes.primitive, scope, identity, preview);
      this.#observeSharing(site, index, outerScope, preview);
    }
  }

  #observeSharing(site: number, index: number, scope: number, preview: string, object?: KnownObject): void {
    if (this.records < valuesBeforeSharing || this.budgets.isLoading) return;
    const running = this.#functions[site]!;
    const access = running.accesses[index]!;
    access.object = object;
    access.preview = preview;
    if (this.#sharing.observe(access, running.accesses, scope)) running.isSharer = true;
  }

  /** What is new in the user's code can get its values from packages, so their budget has a burst too. */
  #startBurst(): void {
    this.#lastBudget.startBurst(this.otherRecords);
    if (this.#lastBudget === this.budgets.of(false)) this.budgets.of(true).startBurst(this.otherRecords);
  }

  /** Records them first if a reader may lack them. */
  spotsAt(site: number): readonly RunningSpot[] {
    const recorder = this.#recorder;
    const known = this.#functions[site];
    if (known?.checkpoints === recorder.checkpoints) return known.spots;
    const { checkpoints } = recorder;
    const planned: readonly PlannedSpot[] = this.#parse(this.#files.spotsAt(site));
    recorder.defineSpots(site, planned);
    this.records += planned.length;
    // When spots are repeated depends on the timing of the run, which the budget must not.
    if (known === undefined) this.budgetAt(site).records += planned.length;
    const running = known ?? toRunningFunction(planned);
    this.#functions[site] = running;
    running.checkpoints = checkpoints;
    return running.spots;
  }

  #write(site: number, spot: number, id: number, shape: number, scope: number, identity: number, preview: string): void {
    const recorder = this.#recorder;
    const fields = this.#fields;
    const writer = recorder.begin(preview.length + 16);
    fields[0] = spot;
    fields[1] = id;
    fields[2] = shape;
    fields[3] = scope;
    fields[4] = identity;
    fields[5] = preview;
    writer.observation(recorder.clock.time, valueCode, site, fields, preview === '' ? 4 : 6);
    this.records++;
    this.values++;
    this.#lastBudget = this.budgetAt(site);
    this.#lastBudget.records++;
    const { spots, isSharer, asyncEnd } = this.#functions[site]!;
    if (isSharer && spot >= asyncEnd) this.#lastBudget.sharerValues++;
    else if (isSharer) this.#lastBudget.asyncSharerValues++;
    if (!spots[spot]!.hasRun) this.#startBurst();
    spots[spot]!.hasRun = true;
  }
}

function toRunningFunction(planned: readonly PlannedSpot[]): RunningFunction {
  const spots: RunningSpot[] = [];
  const accesses: Access[] = [];
  for (let at = 0; at < planned.length; at++) {
    spots[at] = toRunning(planned[at]!);
    accesses[at] = accessOf(planned[at]!);
  }
  let asyncEnd = 0;
  if (planned[0]!.isAsync) while (asyncEnd < planned.length && planned[asyncEnd]!.role !== 'pass') asyncEnd++;
  return { spots, accesses, checkpoints: -1, isSharer: false, asyncEnd };
}

function toRunning(planned: PlannedSpot): RunningSpot {
  const { role, use, isSecret = false, step = 0, keySpot = 0, methodKey = 0, method, position, memberKey } = planned;
  return {
    isSecret,
    isBrief: isBrief({ role, use }),
    copiesLast: memberKey === undefined && (role === 'declaration' || role === 'setVariable' || role === 'setField'),
    isKey: use === 'key' || (use === 'argument' && position === 1),
    isChange: role === 'setField' || method !== undefined,
    step,
    namedBy: keySpot || (position === 2 ? methodKey : 0),
    namesSecret: false,
    hasRun: false,
  };
}

function stepped(value: unknown, step: number): unknown {
  if (step === 0) return value;
  return typeof value === 'bigint' ? value + (step > 0 ? 1n : -1n) : (value as number) + step;
}
