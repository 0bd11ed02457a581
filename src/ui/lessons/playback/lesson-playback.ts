import type { Moment } from '#engine/lab/runs/moment'
import { defaultSpec } from '#engine/lab/spec/spec'
import { jsonEqual } from '#engine/std/json-equal'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { solutionMoves } from '#teaching/lessons/format/moves'
import { playToStep } from '#teaching/lessons/play/play-to-step'
import { send } from '#teaching/lessons/play/send'
import { originOf, specForStart } from '#teaching/lessons/play/start'
import {
  checksOf,
  readingTime,
  readStatus,
  stepTimeout,
  waitForStep,
} from '#teaching/lessons/play/step'
import { directLesson } from '../../commands/direct-lesson'
import { runLab } from '../../commands/lab'
import { undoHistoryStore } from '../../commands/undo-history'
import { visitorChoiceStore } from '../../commands/visitors'
import { openMoment, recordMoment } from '../../session/moments/recorded-session'
import { openSession } from '../../session/open-session'
import type { Page } from '../../session/owners/page'
import { Run } from '../../session/owners/run'
import { type Session, timeOf } from '../../session/owners/session'
import type { Store } from '../../session/owners/stores'
import { pageStore } from '../../session/owners/stores'
import { waitForReplay } from '../../session/runs/wait-for-replay'
import {
  lessonStore,
  newStepView,
  type OpenLesson,
  phaseOf,
  stepOf,
} from '../../session/teaching/open-lesson'
import { restoreDirection } from '../../session/view/direction-state'
import { select } from '../../session/view/ui-state'
import { commandOutputsStore } from '../command-output'
import { performMove, type StepHost } from '../presenter/slide-actions'
import { moveOf } from '../presenter/slides'
import { prepareVerdict } from '../verdict'
import {
  autoOf,
  isStory,
  onlyWaits,
  type PlayedStep,
  speedOf,
  stageDirectionOf,
} from './playback-state'
import { ScriptShell } from './script-shell'

/** As for the bot, a script may go on for this long once its step is done, in microseconds. */
const GRACE_MICROS = 60_000_000
/** How far a skipped wait runs before Back can cancel it. */
const STRIDE_MICROS = 15_000_000

interface PlaybackState {
  /** Undefined while a cluster is being set up. */
  readonly open?: PlayedStep | undefined
  readonly error?: string | undefined
}

export const playbackStore = pageStore<PlaybackState>(() => ({}))

/** Plays a lesson, a story or an example. Moves are queued, so that no quick press is lost. */
export class LessonPlayback {
  /** Called when the user goes on from an example's last slide. */
  onEnd: (() => void) | undefined
  readonly #page: Page
  readonly #store: Store<PlaybackState>
  readonly #subject: Pick<OpenLesson, 'source' | 'lesson'>
  /** The moment just before each step began, and the moment at which Next left it. */
  readonly #beginnings: Moment[] = []
  readonly #ends: Moment[] = []
  /** Undefined before the first step. */
  #currentRun: Run | undefined
  #shell: ScriptShell | undefined
  #queue = Promise.resolve()
  /** Resolves once the engine has begun the shown step. */
  #begun: Promise<unknown> | undefined
  #queuedBacks = 0
  #isInView = true
  /** The speed that the shown session has received. */
  #speed = 0

  /** `firstMoment` is the end of the lesson's `Start`, if the build has recorded it. */
  constructor(page: Page, subject: Pick<OpenLesson, 'source' | 'lesson'>, firstMoment?: Moment) {
    this.#page = page
    this.#store = playbackStore(page)
    this.#subject = subject
    if (firstMoment) this.#beginnings[0] = firstMoment
  }

  /** Begins a step from its recorded beginning, or else in a new cluster. */
  openStep(step: number): Promise<void> {
    return this.#enqueue(async () => {
      await this.#reopen(step)
      if (hasTrait(this.#subject.lesson, 'introSlide') && step === 0)
        this.update({ slide: 'intro' })
    })
  }

  /** Begins the step again in a new cluster, without the visitor's changes in earlier steps. */
  readonly retry = () => this.#enqueue(() => this.#setUp(this.#open.status.step))

  readonly next = () =>
    this.#enqueue(async () => {
      const { lesson, status, isChanged } = this.#open
      if (!isStory(lesson)) return performMove(this.#host, moveOf(this.#open, 'next'))
      // A story's steps run by themselves, so one press also ends the wait.
      if (isChanged) await this.#reopen(status.step)
      if (await this.#finish()) await performMove(this.#host, moveOf(this.#open, 'next'))
      if (status.step === lesson.steps.length - 1) this.update({ isPaused: false })
    })

  readonly back = () => {
    this.#queuedBacks += 1
    return this.#enqueue(async () => {
      this.#queuedBacks -= 1
      const { lesson, status, slide, isChanged, isStuck } = this.#open
      if (isChanged || isStuck) return this.#reopen(status.step)
      if (!isStory(lesson) || slide === 'answer')
        return performMove(this.#host, moveOf(this.#open, 'back'))
      if (status.step === 0) return
      const end = this.#ends[status.step - 1]
      if (!end) return this.#reopen(status.step - 1)
      const session = await this.#show(end)
      this.update({
        session,
        status: session.lab.get()!.steps!.at(-1)!,
        activity: 'idle',
        isPaused: true,
      })
      session.recording.prepare()
    })
  }

  readonly togglePause = () => this.update({ isPaused: !this.#open.isPaused })

  /** Runs the clock, so that the visitor's own action takes effect. */
  noteVisitorAction(): void {
    this.update({ isPaused: false, isChanged: isStory(this.#subject.lesson) })
  }

  setInView(isInView: boolean): void {
    this.#isInView = isInView
    this.update({})
  }

  /**
   * Replaces the engine of a story that is out of view with a recording of its present. A replay
   * can't resume a running script, so that step begins again.
   */
  readonly releaseEngine = () =>
    this.#enqueue(async () => {
      if (this.#isInView || !isStory(this.#subject.lesson)) return
      const { session, status, activity, isPaused = false, isChanged } = this.#open
      if (activity === 'typing' && !isChanged) {
        await this.#reopen(status.step)
        return this.update({ isPaused })
      }
      const recorded = await this.#show(await recordMoment(session))
      this.update({ session: recorded, activity: activity === 'typing' ? 'waiting' : activity })
      recorded.recording.prepare()
    })

  update(changes: Partial<PlayedStep>): void {
    const { open } = this.#store.getState()
    if (open) this.#publish({ ...open, ...changes })
  }

  get #open(): PlayedStep {
    const { open, error } = this.#store.getState()
    if (!open) throw new Error(error)
    return open
  }

  #publish(open: PlayedStep): void {
    const before = this.#store.getState().open
    lessonStore(this.#page).setState({ open })
    const direction = stageDirectionOf(open)
    if (!before || !jsonEqual(direction, stageDirectionOf(before)))
      directLesson(this.#page, direction)
    this.#store.setState({ open })
    const speed = this.#isInView ? speedOf(open) : 0
    if (speed !== this.#speed) void runLab(open.session, [{ type: 'speed', speed }])
    this.#speed = speed
    const { holdsAutoPauses, skipsToGoal } = autoOf(open)
    const old = before?.session === open.session ? autoOf(before) : undefined
    const { lab } = open.session.engine
    if (holdsAutoPauses !== old?.holdsAutoPauses)
      lab.pace({ type: 'configure', holdsAutoPauses, skipsWaits: 'never', isInLesson: true })
    if (skipsToGoal !== old?.skipsToGoal) lab.pace({ type: skipsToGoal ? 'skipToGoal' : 'watch' })
  }

  #enqueue(move: () => Promise<unknown>): Promise<void> {
    const unlessClosed = () => (this.#page.ended.aborted ? undefined : move())
    this.#queue = this.#queue.then(unlessClosed).then(
      () => {},
      (error: Error) => this.#fail(error.message),
    )
    return this.#queue
  }

  #fail(error: string): void {
    this.#store.setState((state) => ({ open: undefined, error: state.error ?? error }))
    this.#currentRun?.close()
  }

  readonly #host: StepHost = {
    show: (slide) => this.update({ slide }),
    run: () => this.#run(),
    finish: async () => {
      const isDone = await this.#finish(() => this.#queuedBacks > 0)
      // The cluster of an example or a story stays as its text describes it.
      const { lesson } = this.#subject
      if (!hasTrait(lesson, 'pausesBetweenSteps') && !isStory(lesson))
        this.update({ isPaused: false })
      return isDone
    },
    restart: (step) => this.#reopen(step),
    nextStep: () => this.#nextStep(),
    end: () => this.onEnd?.(),
  }

  async #nextStep(): Promise<void> {
    const { lesson, session, status } = this.#open
    const { step } = status
    await this.#finish()
    this.#ends[step] = await recordMoment(session)
    // The visitor may have pressed a power button since Next.
    if (this.#open.isChanged) return this.update({ isPaused: false })
    return lesson.steps[step + 1]?.start
      ? this.#reopen(step + 1)
      : this.#begin(session, step + 1, this.#ends[step])
  }

  async #reopen(step: number): Promise<void> {
    const moment = this.#beginnings[step]
    return moment ? this.#begin(await this.#show(moment), step, moment) : this.#setUp(step)
  }

  async #setUp(step: number): Promise<void> {
    const { lesson } = this.#subject
    this.#store.setState({ open: undefined })
    this.#currentRun?.close()
    // With one seed, every visitor sees the leaders and pod names that the text was written for.
    const spec = specForStart(originOf(lesson, step).start, defaultSpec.seed)
    const start = { spec, id: undefined, speed: 0, past: { inputs: [], time: 0 } }
    const engine = this.#page.startEngine(spec, start)
    const session = openSession(this.#page, engine, start)
    this.#startRun(session)
    this.#track(session)
    const problem = await playToStep(engine.lab, lesson, { step })
    if (problem) throw new Error(`Line ${problem.line}: ${problem.message}`)
    await waitForReplay(session)
    this.#begin(session, step, await recordMoment(session))
  }

  #startRun(session: Session): void {
    this.#currentRun = new Run({ spec: session.spec, id: undefined }, session)
    this.#page.run = this.#currentRun
  }

  /** Makes a moment the present, and closes the previous session with its engine. */
  async #show(moment: Moment) {
    const session = await openMoment(this.#page, moment)
    const run = this.#currentRun
    if (run) {
      run.shown = session
      run.continueFromShown(undefined)
    } else this.#startRun(session)
    return this.#track(session)
  }

  /** Switches to a paused session. */
  #track<T extends Session>(session: T): T {
    this.#closeShell()
    this.#speed = 0
    select(this.#page, undefined)
    undoHistoryStore(session).subscribe(
      ({ done }, before) => done && done !== before.done && this.noteVisitorAction(),
    )
    visitorChoiceStore(session).subscribe(
      ({ shown, stopped }) => (shown ?? stopped[0]) && this.noteVisitorAction(),
    )
    session.engine.onFailure((message) => this.#fail(`The simulation crashed: ${message}`))
    session.lab.subscribe(() => this.#readStatus(session))
    return session
  }

  /** Shows a step at once. After Back, its commands wait until the engine has caught up. */
  #begin(session: Session, index: number, moment: Moment): void {
    const { page } = session
    const step = this.#subject.lesson.steps[index]!
    const status = {
      step: index,
      beganAt: timeOf(session),
      goals: [],
      mistakes: [],
      mistakesMade: [],
    }
    const earlier = Object.entries(commandOutputsStore(page).getState()).filter(
      ([line]) => Number(line) < step.line,
    )
    commandOutputsStore(page).setState(Object.fromEntries(earlier), true)
    this.#beginnings[index] = moment
    this.#begun = runLab(session, [{ type: 'beginStep', ...checksOf(step, index) }])
    const runsAtOnce = isStory(this.#subject.lesson)
    this.#publish({
      ...this.#subject,
      ...newStepView,
      session,
      status,
      activity: runsAtOnce ? 'waiting' : 'idle',
      // An example waits at the moment before its point, for as long as the class talks.
      isPaused: hasTrait(this.#subject.lesson, 'pausesBetweenSteps'),
    })
    restoreDirection(page)
    if (runsAtOnce) void this.#run()
  }

  async #run(): Promise<void> {
    const { lesson, session, status, answer = 'skipped' } = this.#open
    const moves = solutionMoves(stepOf(this.#open))
    // The user may have paused the clock since.
    if (session.lab.get()?.speed === 0) this.#speed = 0
    this.update({
      answer,
      slide: 'run',
      activity: 'typing',
      isPaused: false,
      isSolutionShown: moves.length > 0,
    })
    if (stepOf(this.#open).prediction) prepareVerdict(this.#open)
    this.#shell ??= new ScriptShell(session)
    const shell = this.#shell
    await this.#begun
    // A question pauses the clock, but the bot tests a solution only after the reading time.
    if (!isStory(lesson))
      await runLab(session, [{ type: 'advanceTo', time: status.beganAt + readingTime }])
    await shell.play(moves)
    if (shell === this.#shell) this.update({ activity: 'waiting' })
  }

  #readStatus(session: Session): void {
    const { open } = this.#store.getState()
    const status = session.lab.get()?.steps?.at(-1)
    if (open?.session !== session || status?.step !== open.status.step) return
    const isDone = status.doneAt !== undefined
    const isMet = open.activity === 'waiting' && status.goals.every(({ holds }) => holds)
    if (status === open.status && !isMet) return
    const activity = isMet ? 'idle' : open.activity
    const hasJustEnded = isDone && activity === 'idle' && (isMet || phaseOf(open) !== 'done')
    // The cluster must not run ahead of a story's sentence, or of an example's answer.
    const holdsStory =
      hasTrait(open.lesson, 'pausesBetweenSteps') ||
      (isStory(open.lesson) && !open.isChanged && onlyWaits(open.lesson.steps[status.step + 1]))
    this.update({
      status,
      activity,
      isStuck: !isDone && open.isStuck,
      isPaused: open.isPaused || (hasJustEnded && holdsStory),
    })
  }

  /** Runs the rest of the step at full speed, and leaves the clock paused. False if time ran out. */
  async #finish(isCancelled?: () => boolean): Promise<boolean> {
    const { lab } = this.#open.session.engine
    this.update({ isPaused: true })
    await this.#begun
    let { status, time } = await readStatus(lab)
    const deadline = time + stepTimeout
    // Short strides let the page type each next line soon after its prompt.
    while (this.#open.activity === 'typing' && time < (status.doneAt ?? deadline) + GRACE_MICROS) {
      if (isCancelled?.()) return false
      await send(lab, { type: 'advance', by: '1s' })
      ;({ status, time } = await readStatus(lab))
    }
    if (this.#open.activity === 'typing') this.#closeShell()
    for (; time < deadline && status.doneAt === undefined; time += STRIDE_MICROS) {
      if (isCancelled?.()) return false
      status = await waitForStep(lab, time + STRIDE_MICROS - status.beganAt)
    }
    this.update({ status, activity: 'idle', isStuck: status.doneAt === undefined })
    return status.doneAt !== undefined
  }

  #closeShell(): void {
    this.#shell?.close()
    this.#shell = undefined
  }
}
