// Keeps the cluster on the stage at the moment of the story's current row.

import type { StoryRequest, StoryRow } from '#engine/lab/explanations/story'
import type { Moment } from '#engine/lab/runs/moment'
import type { RunHistory } from '#engine/lab/runs/run'
import { pauseForStory, storyControlStore } from '../commands/story'
import { openMoment } from '../session/moments/recorded-session'
import type { Page } from '../session/owners/page'
import type { Run } from '../session/owners/run'
import type { Session } from '../session/owners/session'
import type { Store } from '../session/owners/stores'
import {
  beginRewind,
  cancelReplay,
  endRewind,
  historyUntil,
  replayHistory,
} from '../session/runs/rewind'
import { type StoryArrow, storyStore } from '../session/teaching/story-state'
import { announce } from '../session/view/announce'
import {
  hasLastRow,
  type Playback,
  playbackStore,
  type StoryControls,
  targetOf,
} from './playback-state'
import { endText } from './story-text'

/** The shortest interval between two reads of a story while the clock runs. */
const REFRESH_INTERVAL_MS = 300

/**
 * Plays one story. It runs the clock to a new row, and shows an earlier row's recorded moment in a rewind.
 * The session that was shown when the story opened is its source: only there does the story grow.
 */
export class StoryPlayer implements StoryControls {
  readonly #page: Page
  readonly #run: Run
  readonly #playback: Store<Playback>
  readonly #control: ReturnType<typeof storyControlStore>
  /** Once the story is loaded, an object is replaced by its step, because its state can change. */
  #request: StoryRequest
  readonly #closed = new AbortController()
  #source: Session
  #shown: Session
  /** The source's history while a rewind shows an earlier row. Undefined while the source is shown. */
  #history: RunHistory | undefined
  /**
   * The virtual time at which the player left the shown session. Undefined if the user has since moved
   * or changed a rewind, which may then differ from the source's past.
   */
  #time: number | undefined
  /** The virtual time at which the clock stopped for a row, by the row's key. */
  readonly #stops = new Map<string, number>()
  /** A replay that has recorded the rows which the source didn't. Undefined until one is needed. */
  #archive: Session | undefined
  /** The rows as they were at the recorded moment that was shown last. */
  #recordedRows: readonly StoryRow[] | undefined
  #isBusy = false
  #isCancelled = false
  #refreshTimer: ReturnType<typeof setTimeout> | undefined

  constructor(request: StoryRequest, session: Session) {
    this.#page = session.page
    this.#run = session.page.run
    this.#playback = playbackStore(session.page)
    this.#control = storyControlStore(session.page)
    this.#request = request
    this.#source = session
    this.#shown = session
  }

  /** Loads the story. A followed input then goes to its first row, while Explain stays in the present. */
  open(): Promise<void> {
    const initial = { ...this.#playback.getInitialState(), request: this.#request }
    this.#playback.setState({ ...initial, stop: () => this.stop() }, true)
    this.#control.setState({ moves: [] })
    const unsubscribe = this.#control.subscribe(() => void this.#drainMoves())
    this.#closed.signal.addEventListener('abort', unsubscribe)
    return this.#drainMoves(async () => {
      const { question, anchor } = this.#request
      const isFollowed = question === 'follow'
      if (isFollowed) {
        this.#setSource(this.#source)
        this.#time = await pauseForStory(this.#shown)
      }
      const story = await this.#source.engine.lab.story(this.#request)
      const id = 'object' in anchor ? story?.rows[story.anchorIndex ?? 0]?.step : undefined
      if (id) this.#request = { question, anchor: { type: 'step', id } }
      const count = isFollowed ? 0 : (story?.rows.length ?? 0)
      this.#publish({ story, isLoaded: true, position: count, listedCount: count })
      if (isFollowed) await this.#goTo(0)
      else if (!this.#closed.signal.aborted) this.#setSource(this.#source)
    })
  }

  close(): void {
    this.stop()
    clearTimeout(this.#refreshTimer)
    this.#closed.abort()
    this.#source.engine.lab.record(undefined)
    this.#archive?.close()
  }

  /** Cancels the current move and the queued ones. */
  stop(): void {
    this.#publish({ isPlaying: false })
    this.#control.setState({ moves: [] })
    if (!this.#isBusy) return
    this.#isCancelled = true
    this.#shown.engine.lab.cancel()
    cancelReplay(this.#run)
  }

  /** Handles a change of the shown session or of its clock that the player didn't make. */
  sync(session: Session): void {
    if (this.#isBusy) return
    const time = session.lab.get()?.time ?? 0
    if (session === this.#shown && time <= (this.#time ?? -1)) return
    this.#shown = session
    this.#publishToStage({ arrow: undefined, ownsMoment: false })
    this.#publish({ earlierRows: undefined })
    if (this.#source.ended.aborted && !this.#history) this.#setSource(session)
    if (session !== this.#source) {
      this.#time = undefined
      return
    }
    this.#time = time
    this.#history = undefined
    this.#publish({ position: this.#rows.length, listedCount: this.#rows.length })
    this.#refreshTimer ??= setTimeout(() => {
      this.#refreshTimer = undefined
      void this.#drainMoves(() => this.#refresh())
    }, REFRESH_INTERVAL_MS)
  }

  get #rows(): readonly StoryRow[] {
    return this.#playback.getState().story?.rows ?? []
  }

  /** Runs `job` and then the queued moves. Does nothing while an earlier call is still running. */
  async #drainMoves(job?: () => Promise<void>): Promise<void> {
    if (this.#isBusy) return
    this.#isBusy = true
    try {
      await job?.()
      while (this.#control.getState().moves.length > 0 && !this.#closed.signal.aborted) {
        await this.#goTo(this.#takeMoves())
      }
    } catch (error) {
      // Calls to a closed or crashed engine fail. The page reports a crash by itself.
      if (!this.#shown.ended.aborted) reportError(error)
      this.#publish({ isMoving: false, isPlaying: false, waitingSince: undefined })
    } finally {
      this.#isBusy = false
    }
  }

  /** Takes the queued moves within the known rows, so that only the last is shown. Returns the target. */
  #takeMoves(): number {
    const moves = [...this.#control.getState().moves]
    const count = this.#rows.length
    let target = this.#playback.getState().position
    do target = Math.max(0, Math.min(count, targetOf(moves.shift()!, target)))
    while (moves.length > 0 && target < count)
    this.#control.setState({ moves })
    return target
  }

  async #refresh(): Promise<void> {
    if (this.#shown !== this.#source || this.#playback.getState().position < this.#rows.length)
      return
    const story = await this.#source.engine.lab.story(this.#request)
    if (!story) return
    const count = story.rows.length
    const end = count > this.#rows.length ? undefined : this.#playback.getState().end
    this.#publish({ story, position: count, listedCount: count, end })
  }

  async #goTo(index: number): Promise<void> {
    const before = this.#playback.getState()
    this.#isCancelled = false
    this.#publish({ position: index, isMoving: true })
    this.#publishToStage({ ownsMoment: true })
    const time = await pauseForStory(this.#shown)
    if (this.#shown === this.#source) {
      this.#time = time
      this.#history = undefined
    } else if (time !== this.#time) this.#time = undefined
    const hasArrived = await (index < this.#rows.length ? this.#showRow(index) : this.#showEnd())
    if (!hasArrived) return this.#publish({ position: before.position, isMoving: false })
    const earlierRows = this.#earlierRows()
    const row = earlierRows?.[index] ?? this.#rows[index]
    const listedCount = Math.max(before.listedCount, Math.min(index + 1, this.#rows.length))
    this.#publish({ earlierRows, listedCount, isMoving: false })
    this.#publishToStage({ arrow: row && { from: row.from, to: row.to, number: index + 1 } })
    const { end } = this.#playback.getState()
    if (row) announce(this.#page, `Step ${index + 1}. ${row.actor} ${row.text}`)
    else announce(this.#page, endText(end))
  }

  /** Moves the cluster to a known row's moment. Returns false if the user cancelled the replay. */
  async #showRow(index: number): Promise<boolean> {
    const moment = this.#momentOf(index)
    if (moment === this.#time) return true
    if (this.#shown === this.#source && moment > this.#time!) return this.#advance(index)
    const history = await this.#readHistory()
    if (moment >= history.time) {
      if (!(await this.#showSource())) return false
      return moment === this.#time || this.#advance(index)
    }
    const recorded = await this.#findMoment(index, history)
    if (!recorded) return false
    this.#recordedRows = recorded.story?.rows
    return this.#show(await openMoment(this.#page, recorded), recorded.past.time)
  }

  /** If a row wasn't recorded, one replay records all rows. Undefined if that is cancelled or fails. */
  async #findMoment(index: number, history: RunHistory): Promise<Moment | undefined> {
    const bootedAt = historyUntil(history.inputs, 0).time
    const times = this.#rows.map((_, row) =>
      Math.max(bootedAt, Math.min(history.time, this.#momentOf(row))),
    )
    const read = (session: Session | undefined) =>
      session?.ended.aborted ? undefined : session?.engine.lab.moment(times[index])
    const found = (await read(this.#archive)) ?? (await read(this.#source))
    if (found || this.#isCancelled) return found
    const { question, anchor } = this.#request
    const plan = { times, anchor: question === 'follow' ? anchor : undefined }
    this.#archive?.close()
    this.#archive = await replayHistory(
      this.#run,
      historyUntil(history.inputs, times.at(-1)!),
      plan,
    )
    return read(this.#archive)
  }

  /** Moves the cluster to the present, and waits for another row. Explain doesn't wait on its return. */
  async #showEnd(): Promise<boolean> {
    const waits = this.#request.question === 'follow' || this.#shown === this.#source
    if (!(await this.#showSource())) return false
    const { end } = this.#playback.getState()
    if (waits && !hasLastRow(end)) await this.#advance(this.#rows.length)
    if (this.#playback.getState().position >= this.#rows.length) this.stop()
    return true
  }

  /** Shows the source again. If it was a rewind and has been closed, a replay of it takes its place. */
  async #showSource(): Promise<boolean> {
    if (this.#shown === this.#source) return true
    const history = await this.#readHistory()
    if (this.#source.ended.aborted) {
      const replayed = !this.#isCancelled && (await replayHistory(this.#run, history))
      if (!replayed || !(await this.#show(replayed, history.time))) return false
      this.#setSource(this.#shown)
    } else {
      endRewind(this.#run)
      this.#shown = this.#source
      this.#time = await pauseForStory(this.#source)
    }
    this.#history = undefined
    return true
  }

  /** Runs the source's clock to a row. Returns false if it was cancelled on the way. */
  async #advance(index: number): Promise<boolean> {
    const { lab } = this.#shown.engine
    if (this.#isCancelled) return false
    this.#publishToStage({ arrow: undefined })
    this.#publish({ waitingSince: this.#time })
    const { status, story, time } = await lab.nextRow({ ...this.#request, rowCount: index })
    this.#time = time
    this.#publish({ waitingSince: undefined })
    this.#publish({ story, end: status === 'row' ? undefined : status })
    const row = story?.rows[index]
    if (row) this.#stops.set(row.key, time)
    return status === 'row'
  }

  async #show(session: Session, time: number): Promise<boolean> {
    if (this.#isCancelled) session.close()
    else beginRewind(this.#run, session)
    if (session.ended.aborted) return false
    this.#shown = session
    this.#time = time
    return true
  }

  #earlierRows(): Playback['earlierRows'] {
    if (this.#shown === this.#source || this.#request.question !== 'follow') return undefined
    const rows = this.#recordedRows
    return rows?.every(({ step }, index) => step === this.#rows[index]?.step) ? rows : undefined
  }

  async #readHistory(): Promise<RunHistory> {
    if (!this.#history) {
      const { inputs, time } = await this.#source.engine.lab.run()
      this.#history = { inputs, time }
    }
    return this.#history
  }

  /** The virtual time at which the stage shows a row. It is never earlier than that of an earlier row. */
  #momentOf(index: number): number {
    const moments = this.#rows
      .slice(0, index + 1)
      .map(({ key, moment }) => this.#stops.get(key) ?? moment)
    return Math.max(...moments)
  }

  #setSource(source: Session): void {
    source.engine.lab.record({ anchor: this.#request.anchor })
    this.#source = source
    this.#publish({ source })
  }

  #publish(changes: Partial<Playback>): void {
    if (!this.#closed.signal.aborted) this.#playback.setState(changes)
  }

  #publishToStage(changes: { arrow?: StoryArrow | undefined; ownsMoment?: boolean }): void {
    if (!this.#closed.signal.aborted) storyStore(this.#page).setState(changes)
  }
}
