import type { StoryRequest } from '../../lab/story'
import { storyControlStore } from '../commands/story'
import type { Session } from '../session/session'
import { storyStore } from '../session/story-state'
import { announce } from '../session/view/announce'
import { type Playback, type Player, playbackStore, targetOf } from './playback-state'
import { endText } from './story-text'

/** After a load, the player waits this many times its duration, so that a large story can't block the page. */
const COOLDOWN_FACTOR = 10

/**
 * Plays a story in a session without a clock. The stage always shows the present, and marks the current
 * row's actor and object. A followed story grows as the cluster changes.
 */
export class LiveStoryPlayer implements Player {
  readonly #request: StoryRequest
  readonly #session: Session
  /** Undefined unless the player is open. */
  #unsubscribe: (() => void) | undefined
  /** The earliest time of the next load, as `performance.now()`. */
  #nextLoadMs = 0

  constructor(request: StoryRequest, session: Session) {
    this.#request = request
    this.#session = session
  }

  /** Loads the story, and starts in the present, after the last row. */
  open(): Promise<void> {
    const stop = () => playbackStore(this.#session.page).setState({ isPlaying: false })
    const initial = {
      ...playbackStore(this.#session.page).getInitialState(),
      request: this.#request,
    }
    playbackStore(this.#session.page).setState({ ...initial, source: this.#session, stop }, true)
    storyControlStore(this.#session.page).setState({ moves: [] })
    this.#unsubscribe = storyControlStore(this.#session.page).subscribe(() => this.#takeMoves())
    return this.#load()
  }

  close(): void {
    this.#unsubscribe?.()
    this.#unsubscribe = undefined
  }

  sync(): void {
    const { isLoaded, story } = playbackStore(this.#session.page).getState()
    const isDue = isLoaded && performance.now() >= this.#nextLoadMs
    if (isDue && (this.#request.question === 'follow' || !story)) void this.#load()
  }

  /** The current row stays current, even if a new row comes before it. */
  async #load(): Promise<void> {
    const startedMs = performance.now()
    const loaded = await this.#session.engine.lab.story(this.#request)
    this.#nextLoadMs = startedMs + COOLDOWN_FACTOR * (performance.now() - startedMs)
    if (!this.#unsubscribe) return
    const before = playbackStore(this.#session.page).getState()
    const story = loaded ?? before.story
    const rows = story?.rows ?? []
    const currentKey = before.story?.rows[before.position]?.key
    const index = rows.findIndex(({ key }) => key === currentKey)
    const position = index < 0 ? rows.length : index
    const end: Playback['end'] = story?.isFull ? 'full' : 'live'
    playbackStore(this.#session.page).setState({
      story,
      isLoaded: true,
      listedCount: rows.length,
      position,
      end,
    })
    if (position !== before.position) this.#markRow()
  }

  #takeMoves(): void {
    const { moves } = storyControlStore(this.#session.page).getState()
    if (moves.length === 0) return
    storyControlStore(this.#session.page).setState({ moves: [] })
    const { story, isPlaying, end, ...playback } = playbackStore(this.#session.page).getState()
    const rows = story?.rows ?? []
    let { position } = playback
    for (const move of moves)
      position = Math.max(0, Math.min(rows.length, targetOf(move, position)))
    const row = rows[position]
    playbackStore(this.#session.page).setState({
      position,
      isPlaying: isPlaying && row !== undefined,
    })
    storyStore(this.#session.page).setState({ ownsMoment: true })
    this.#markRow()
    if (row) announce(this.#session.page, `Step ${position + 1}. ${row.actor} ${row.text}`)
    else announce(this.#session.page, endText(this.#request.question, end))
  }

  #markRow(): void {
    const { story, position } = playbackStore(this.#session.page).getState()
    const row = story?.rows[position]
    storyStore(this.#session.page).setState({
      arrow: row && { from: row.from, to: row.to, number: position + 1 },
    })
  }
}
