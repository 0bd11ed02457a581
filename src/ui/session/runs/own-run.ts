import type { Outcome } from '../../../lab/outcome'
import { type Past, withoutHistory } from '../../../lab/run'
import { type ClusterSpec, defaultSpec, newCluster } from '../../../lab/spec'
import { isEmbedded } from '../../base/embedded'
import { randomUuid } from '../../base/random-uuid'
import { readSetting } from '../../base/settings'
import type { Arrangement } from '../arrangement-state'
import type { Subject } from '../ui-state'
import { lockManager } from './locks'
import { allRuns, findRun, forgetRun, type KeptRun, outcomeOf, pastOf, toldOf } from './storage'

/** Where a tab begins: with a new cluster, or where it was. */
export interface Beginning {
  readonly spec: ClusterSpec
  /** The name under which this tab keeps the run; undefined where nothing can be kept. */
  readonly id: string | undefined
  readonly past?: Past | undefined
  readonly speed?: number | 'max' | undefined
  readonly selection?: Subject | undefined
  /** The task of the link that it came from. */
  readonly note?: string | undefined
  /** What was said of it until then, as the page that plays it knows it. */
  readonly told?: readonly unknown[] | undefined
  /** What the past came to, for restoring it without its history. */
  readonly outcome?: Outcome | undefined
  /** Whether `past` restores only the outcome, without the inputs that led to it. */
  readonly isHistorySkipped?: boolean
  /** The editor's tabs that a link or a file brings. */
  readonly texts?: readonly { readonly name: string; readonly text: string }[] | undefined
  /** The tabs of `texts` that the editor had no room for. */
  readonly unopenedTabs?: readonly { readonly name: string }[] | undefined
  readonly arrangement?: Arrangement | undefined
}

const NAME = 'kubarium.run'
const ENGINE_NAME = 'kubarium.engine'
/** A page that is loaded again waits so long for its former self to let go. */
const RELOAD_MS = 3000
/** A page whose browser doesn't hand over what it keeps begins without it. */
const STORAGE_MS = 10_000
/** Runs without a name, of all tabs. */
const NAMELESS_MAX = 12

export const engine = import.meta.env.KUBARIUM_ENGINE

const wantedSpec = (): ClusterSpec => ({
  ...defaultSpec,
  ...readSetting<Partial<ClusterSpec>>('spec', newCluster),
})

/**
 * Where a tab begins that was nowhere before: its cluster needs to wait for nothing that the browser has
 * yet to tell. Undefined where the tab remembers a run.
 */
export function newBeginning(): Beginning | undefined {
  try {
    if (sessionStorage.getItem(NAME) !== null) return undefined
    return { spec: wantedSpec(), id: randomUuid() }
  } catch {
    return undefined
  }
}

/** The tab remembers its run over a reload, and a second tab made from it remembers the same. */
export async function beginning(anew = newBeginning()): Promise<Beginning> {
  const spec = wantedSpec()
  const without = new Promise<Beginning>((resolve) => {
    setTimeout(resolve, STORAGE_MS, { spec, id: undefined })
  })
  const begun = anew ? claimed(anew) : rememberedRun(spec)
  return Promise.race([begun.catch(() => ({ spec, id: undefined })), without])
}

async function claimed(begun: Beginning): Promise<Beginning> {
  const isOwn = begun.id !== undefined && (await claim(begun.id, 0))
  return isOwn ? begun : { ...begun, id: undefined }
}

async function rememberedRun(spec: ClusterSpec): Promise<Beginning> {
  const id = sessionStorage.getItem(NAME)
  // First, so that the page's former self has written all that it will.
  const isOwn = id !== null && (await claim(id, isReload() ? RELOAD_MS : 0))
  return (id && (await beginningOf(id, isOwn))) || { spec, id: await newRun() }
}

async function beginningOf(id: string, isOwn: boolean): Promise<Beginning | undefined> {
  const run = await findRun(id)
  if (!run) return undefined
  const { selection, note } = run
  // What was kept before a field came has its default.
  const spec = { ...defaultSpec, ...run.spec }
  const [outcome, past] = await Promise.all([outcomeOf(id), pastOf(run)])
  const begun = { spec, past, speed: past && speedOf(past), selection, outcome, note }
  // A copy is played, so that the stored original is never overwritten.
  if (!past) return skipped({ ...begun, id: await newRun() })
  if (run.engine !== engine) return adapted({ ...begun, id: await newRun() })
  return { ...begun, id: isOwn ? id : await newRun(), told: await toldOf(id) }
}

/** The beginning for a run that another engine recorded. */
export function adapted(begun: Beginning): Beginning {
  const { past = noPast } = begun
  return { ...begun, past: { ...past, restore: targetOf(begun) } }
}

/** The beginning that restores only the end of a run. */
export function skipped(begun: Beginning): Beginning {
  const past = withoutHistory(begun.past ?? noPast, targetOf(begun))
  return { ...begun, past, told: undefined, outcome: undefined, isHistorySkipped: true }
}

const noPast: Past = { inputs: [], time: 0 }

function targetOf({ outcome = { objects: [] }, note = '', selection }: Beginning) {
  return { ...outcome, mentions: `${note} ${selection?.key ?? ''}` }
}

/** The last one that was set. */
export function speedOf({ inputs }: Past): number | 'max' | undefined {
  return inputs
    .flatMap((input) =>
      'command' in input && input.command.type === 'speed' ? [input.command.speed] : [],
    )
    .at(-1)
}

/** Only what a page does first can find the engine that it left when it was loaded again. */
let isFirstEngine = true

/** The engine that plays a run in this tab; undefined where nothing is kept. */
export function engineOf(id: string | undefined): string | undefined {
  if (id === undefined) return undefined
  const left = isFirstEngine ? sessionStorage.getItem(ENGINE_NAME) : null
  isFirstEngine = false
  const name = left?.startsWith(id) ? left : `${id} ${randomUuid()}`
  sessionStorage.setItem(ENGINE_NAME, name)
  return name
}

/** A name of its own for a new run, or undefined when this browser keeps nothing. */
export async function newRun(): Promise<string | undefined> {
  if (isEmbedded) return undefined
  try {
    const id = randomUuid()
    return (await claim(id, 0)) ? id : undefined
  } catch {
    return undefined
  }
}

/** Goes on with an earlier run in this tab; undefined while another tab plays it, or once it is gone. */
export async function takeRun(id: string): Promise<Beginning | undefined> {
  const next = (await claim(id, 0)) ? await beginningOf(id, true) : undefined
  if (!next) held.get(id)?.()
  return next
}

/** Other tabs may have what this one played until now. */
export function playOnly(id: string): void {
  for (const [other, letGo] of held) if (other !== id) letGo()
}

/** Where the tab goes on when it is loaded again. */
export function comeBackTo(id: string): void {
  sessionStorage.setItem(NAME, id)
}

/** The latest stay, and all that have a name. */
export async function forgetOldRuns(): Promise<void> {
  const nameless = (await allRuns()).filter(({ name }) => name === undefined)
  for (const run of nameless.slice(NAMELESS_MAX)) await forgetUnplayed(run)
}

/** Only what tabs play now is left. */
export async function forgetOtherRuns(): Promise<void> {
  for (const run of await allRuns()) await forgetUnplayed(run)
}

/** Answers whether it is gone: what a tab plays, or has played since `run` was read, stays. */
export function forgetUnplayed(run: KeptRun): Promise<boolean> {
  return lockManager().request(lockOf(run.id), { ifAvailable: true }, async (lock) => {
    if (!lock || (await findRun(run.id))?.savedAtMs !== run.savedAtMs) return false
    await forgetRun(run)
    return true
  })
}

/** Those that a tab plays now, this one too. */
export async function playedRuns(): Promise<ReadonlySet<string>> {
  const { held = [] } = await lockManager().query()
  const prefix = lockOf('')
  const names = held.map(({ name = '' }) => name).filter((name) => name.startsWith(prefix))
  return new Set(names.map((name) => name.slice(prefix.length)))
}

function isReload(): boolean {
  const [entry] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return entry?.type === 'reload'
}

const lockOf = (id: string) => `${NAME}.${id}`

/** The runs whose locks this tab has, and how each is let go. */
const held = new Map<string, () => void>()

/** Only one tab writes a run: it holds the run's lock until it is closed or plays another. */
function claim(id: string, waitMs: number): Promise<boolean> {
  if (held.has(id)) return Promise.resolve(true)
  const options = waitMs > 0 ? { signal: AbortSignal.timeout(waitMs) } : { ifAvailable: true }
  return new Promise((resolve) => {
    const end = lockManager().request(lockOf(id), options, (lock) => {
      resolve(lock !== null)
      if (!lock) return undefined
      return new Promise<void>((done) => {
        held.set(id, () => {
          held.delete(id)
          done()
        })
      })
    })
    end.catch(() => resolve(false))
  })
}
