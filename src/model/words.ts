// Lists of English, Spanish and Portuguese words, from which rules and analyses guess what the names that users choose mean.
// A list may rank a finding. If it decides whether there is one, the help of the rule must say so.

/** Separated by spaces. `look_up` stands for two words in a row. Without accents. */
const lists = {
  // Calls that are not awaited.
  pause: 'sleep delay pause wait backoff timeout set_timeout dormir esperar espera pausa pausar aguardar',
  assertion: 'rejects does_not_reject throws_async to_be to_equal to_throw to_match to_have',
  backgroundVerb: `main start run listen serve watch poll monitor pump drain consume schedule prefetch preload warm refresh
    principal iniciar arrancar escuchar escutar vigilar consumir programar agendar refrescar`,
  background: `background loop next queue enqueue defer later heartbeat worker cache log logger audit track metric metrics analytics telemetry
    segundo_plano bucle siguiente proximo encolar latido auditar metricas`,
  setup: 'connect init initialize load open setup set_up prepare seed login conectar inicializar cargar carregar abrir preparar',
  change: `save insert update upsert create persist store commit rollback remove delete migrate upload validate verify query authorize
    authenticate require charge deposit withdraw transfer reserve write_file copy_file mkdir rename guardar salvar gravar insertar inserir
    actualizar atualizar crear criar borrar eliminar apagar excluir remover validar verificar cobrar depositar transferir reservar`,
  database: 'db database store repo repository bd repositorio',
  /** In a line of output. */
  end: `done finished complete completed success successful successfully processed saved sent written imported listo hecho terminado
    completado guardado enviado importado procesado pronto feito concluido salvo processado`,
  connection: 'sock socket websocket conn connection client ws conexion conexao cliente',
  output: 'res response stdout stderr respuesta resposta',
  error: 'e err error errors erro',
  /** The parameters of a handler. */
  request: 'req request solicitud peticion requisicao',
  response: 'res response reply respuesta resposta',
  cleanup: 'release unlock close end destroy disconnect dispose quit terminate cleanup clean_up rm unlink',
  /** Of a flag that is meant for the synchronous part of a call. */
  synchronous: 'batch batching depth level nesting indent tracking rendering dispatching emitting lote profundidad profundidade nivel',

  // Calls that are awaited one after another, or that overlap.
  reading: `get fetch load read_file read_json readdir find query lookup look_up list search count select stat lstat download retrieve
    request call check scrape resolve enrich by api db repo repository service obtener obter buscar cargar carregar consultar listar`,
  lookup: 'of for',
  changingVerb: `create insert update upsert delete remove save write set add put post patch send push pop shift take acquire begin commit
    run exec open start wait sleep delay login charge reserve incr increment crear criar insertar inserir actualizar atualizar borrar
    eliminar apagar excluir remover guardar salvar gravar escribir escrever enviar agregar adicionar ejecutar executar abrir iniciar
    esperar cobrar reservar`,
  ordered: 'next lock connect connection port input or_create and siguiente proximo conectar conexion conexao',
  job: 'poll sync sweep reconcile pending due outbox unsent unprocessed jobs sincronizar pendientes pendentes',

  // Shared state.
  lastWins: `last prev previous recent err error errors time times timer timeout timestamp elapsed duration latency
    ultimo ultima anterior reciente recente erro tiempo tempo duracion duracao`,
  newest: `pending latest next new newest stat stats state status value values config configuration settings target desired wanted set
    reset update updated change changed changes schedule scheduled debounce debounced save saved pendiente pendente nuevo novo estado
    valor configuracion configuracao actualizar atualizar cambiar mudar guardar salvar`,
  perCall: 'current active context ctx user tenant req request session transaction actual atual usuario sesion sessao contexto',
  otherContext: 'exit without outside detach detached run_in snapshot restore',
  // The first word of the methods of a store.
  get: 'get has includes some exists read load find fetch obtener obter leer ler cargar carregar buscar existe',
  set: 'set put establecer definir',
  write: 'write escribir escrever',
  save: 'save guardar salvar gravar',
  update: 'update actualizar atualizar',
  insert: 'insert insertar inserir',
  create: 'create crear criar',

  // Locks.
  mutex: 'lock locks mutex mutexes exclusive synchronized cerrojo candado bloqueo trava bloqueio',
  sharedLock: 'pool sem sema semaphore permit permits slot slots limit limiter queue conn connection read shared semaforo',
  limiter: 'limit limiter limited bottleneck limite limitar limitador',
  queue: 'queue fastq cola',
  pool: 'pool',
  /** What is acquired without a release. */
  counter: 'sem sema semaphore item items signal available filled empty full token tokens permit permits slot slots rate limiter semaforo',
  acquire: 'acquire lock take borrow checkout lease obtain get_conn get_connection get_client adquirir bloquear tomar travar',
  release: 'release unlock give checkin liberar soltar desbloquear destravar',
  enter: 'wait enter down connect',
  leave: 'signal leave up free',
  discard: 'destroy close end dispose put',
  runsJob: 'run add use with acquire schedule enqueue submit exec execute dispatch',
} as const;

export type WordList = keyof typeof lists;

const maxWordsPerEntry = 3;
const maxRemembered = 5000;
const wordsByName = new Map<string, readonly string[]>();
const entriesByList = new Map<WordList, ReadonlySet<string>>();

/** `['db', 'find', 'http', 'sesion']` for `#db.findHTTPSesión2`. */
export function wordsOf(name: string): readonly string[] {
  if (!wordsByName.has(name)) {
    if (wordsByName.size === maxRemembered) wordsByName.clear();
    const words = /^[ -~]*$/.test(name) ? name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) : splitAnyScript(name);
    wordsByName.set(name, words?.map((word) => word.toLowerCase()) ?? []);
  }
  return wordsByName.get(name)!;
}

/** Separate, because compiling these expressions takes milliseconds. */
function splitAnyScript(name: string): readonly string[] | null {
  return name
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .match(/\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|\p{Lo}+/gu);
}

function isListedAt(words: readonly string[], at: number, list: WordList): boolean {
  if (!entriesByList.has(list)) entriesByList.set(list, new Set(lists[list].split(/\s+/)));
  const entries = entriesByList.get(list)!;
  for (let end = at, entry = ''; end < words.length && end < at + maxWordsPerEntry; end++) {
    entry = end === at ? words[end]! : `${entry}_${words[end]}`;
    if (entries.has(entry)) return true;
  }
  return false;
}

export function hasWord(name: string, list: WordList): boolean {
  return wordsOf(name).some((_, at, words) => isListedAt(words, at, list));
}

/** Also for `lastrun` and `uptime`. Only for lists that silence a rule. */
export function hasWordPart(name: string, list: WordList): boolean {
  return lists[list].split(/\s+/).some((entry) => wordsOf(name).some((word) => word.startsWith(entry) || word.endsWith(entry)));
}

export function isWord(name: string, list: WordList): boolean {
  return isListedAt([wordsOf(name).join('_')], 0, list);
}

/** Of `orders.saveAll`, only `saveAll` counts. */
export function startsWithWord(name: string, list: WordList): boolean {
  return isListedAt(wordsOf(name.slice(name.lastIndexOf('.') + 1)), 0, list);
}

export function endsWithWord(name: string, list: WordList): boolean {
  return isListedAt(wordsOf(name).slice(-1), 0, list);
}

/** Admits one holder at a time. */
export function namesMutex(call: string): boolean {
  return hasWord(call, 'mutex') && !hasWord(call, 'sharedLock');
}

/** `sleep`, `utils.delayMs` */
export function namesPause(name: string): boolean {
  return isWord(name.slice(name.lastIndexOf('.') + 1).replace(/Ms$|_ms$/, ''), 'pause');
}

export type Purpose = 'pause' | 'assertion' | 'background' | 'setup' | 'change' | 'unknown';

/** Of a call such as `userDb.saveAll`. */
export function purposeOf(name: string): Purpose {
  const owner = name.slice(0, name.lastIndexOf('.') + 1);
  if (owner === '' && namesPause(name)) return 'pause';
  if (startsWithWord(name, 'assertion')) return 'assertion';
  if (startsWithWord(name, 'backgroundVerb') || hasWord(name, 'background')) return 'background';
  if (startsWithWord(name, 'setup')) return 'setup';
  return startsWithWord(name, 'change') || endsWithWord(owner, 'database') ? 'change' : 'unknown';
}
