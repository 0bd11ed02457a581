import type { StoryRequest } from '#engine/lab/explanations/story'
import { storyControlStore } from '../commands/story'
import type { Session } from '../session/owners/session'
import type { Store } from '../session/owners/stores'
import { storyStore } from '../session/teaching/story-state'
import { announce } from '../session/view/announce'
import { type Playback, playbackStore, type StoryControls, targetOf } from './playback-state'
import { endText } from './story-text'

/** After a load, the player waits this many times its duration, so that a large story can't block the page. */
const COOLDOWN_FACTOR = 10

/**
 * Plays a story in a session without a clock. The stage always shows the present, and marks the current
 * row's actor and object. The story grows as the cluster changes.
 */
export class LiveStoryPlayer implements StoryControls {
  readonly #request: StoryRequest
  readonly #session: Session
  readonly #playback: Store<Playback>
  readonly #control: ReturnType<typeof storyControlStore>
  readonly #story: ReturnType<typeof storyStore>
  /** Undefined unless the player is open. */
  #unsubscribe: (() => void) | undefined
  /** The earliest time of the next load, as `performance.now()`. */
  #nextLoadMs = 0

  constructor(request: StoryRequest, session: Session) {
    this.#request = request
    this.#session = session
    this.#playback = playbackStore(session.page)
    this.#control = storyControlStore(session.page)
    this.#story = storyStore(session.page)
  }

  /** Loads the story, and starts in the present, after the last row. */
  open(): Promise<void> {
    const stop = () => this.#playback.setState({ isPlaying: false })
    const initial = {
      ...this.#playback.getInitialState(),
      request: this.#request,
    }
    this.#playback.setState({ ...initial, source: this.#session, stop }, true)
    this.#control.setState({ moves: [] })
    this.#unsubscribe = this.#control.subscribe(() => this.#takeMoves())
    return this.#load()
  }

  close(): void {
    this.#unsubscribe?.()
    this.#unsubscribe = undefined
  }

  sync(): void {
    const { isLoaded } = this.#playback.getState()
    if (isLoaded && performance.now() >= this.#nextLoadMs) void this.#load()
  }

  /** The current row stays current, even if a new row comes before it. */
  async #load(): Promise<void> {
    const startedMs = performance.now()
    const loaded = await this.#session.engine.lab.story(this.#request)
    this.#nextLoadMs = startedMs + COOLDOWN_FACTOR * (performance.now() - startedMs)
    if (!this.#unsubscribe) return
    const before = this.#playback.getState()
    const story = loaded ?? before.story
    const rows = story?.rows ?? []
    const currentKey = before.story?.rows[before.position]?.key
    const index = rows.findIndex(({ key }) => key === currentKey)
    const position = index < 0 ? rows.length : index
    const end: Playback['end'] = story?.isFull ? 'full' : 'live'
    this.#playback.setState({
      story,
      isLoaded: true,
      listedCount: rows.length,
      position,
      end,
    })
    if (position !== before.position) this.#markRow()
  }

  #takeMoves(): void {
    const { moves } = this.#control.getState()
    if (moves.length === 0) return
    this.#control.setState({ moves: [] })
    const { story, isPlaying, end, ...playback } = this.#playback.getState()
    const rows = story?.rows ?? []
    let { position } = playback
    for (const move of moves)
      position = Math.max(0, Math.min(rows.length, targetOf(move, position)))
    const row = rows[position]
    this.#playback.setState({
      position,
      isPlaying: isPlaying && row !== undefined,
    })
    this.#story.setState({ ownsMoment: true })
    this.#markRow()
    if (row) announce(this.#session.page, `Step ${position + 1}. ${row.actor} ${row.text}`)
    else announce(this.#session.page, endText(end))
  }

  #markRow(): void {
    const { story, position } = this.#playback.getState()
    const row = story?.rows[position]
    this.#story.setState({
      arrow: row && { from: row.from, to: row.to, number: position + 1 },
    })
  }
}
