// Records a lesson with the inputs that the page sends, and plays a student's commands against it.
import assert from 'node:assert'
import type { Connection, ConnectionInput } from '#engine/client/connection'
import { shellPath } from '#engine/lab/lab'
import { presets, specOf } from '#engine/lab/spec/presets'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { minutes } from '#engine/sim/time'
import { Engine } from '#hosts/worker/engine'
import { stepFiles } from '#teaching/lessons/format/moves'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { playStart, specForStart } from '#teaching/lessons/play/start'
import { beginAndRead, playMoves, readStatus, waitForStep } from '#teaching/lessons/play/step'
import { draftLesson, rehearse } from '#teaching/lessons/recording/draft'
import { markRun, type StepBoundary } from '#teaching/lessons/recording/recording'

export const single = specOf(presets.find(({ id }) => id === 'single')!, 77)

function startEngine(spec: ClusterSpec): Engine {
  return new Engine({ spec, speed: 0, onFailure: assert.fail })
}

export class Teacher {
  readonly lab = startEngine(single)
  readonly marks: StepBoundary[] = []
  #terminal: Connection | undefined

  async wait(by = '10s'): Promise<void> {
    await this.lab.command([{ type: 'advance', by }])
  }

  async click(line: string, files?: { readonly [path: string]: string }): Promise<void> {
    await this.lab.whenReady()
    const request = {
      method: 'POST',
      path: shellPath,
      command: line.split(' '),
      body: { files },
    } as const
    this.lab.transport.connect(request, () => {})
    await this.wait()
  }

  async send(input: ConnectionInput): Promise<void> {
    await this.lab.whenReady()
    const query = { stdin: 'true', stdout: 'true', tty: 'true', shell: 'a' }
    this.#terminal ??= this.lab.transport.connect(
      { method: 'POST', path: shellPath, query },
      () => {},
    )
    await this.wait('1s')
    this.#terminal.send(input)
    await this.wait('5s')
  }

  async type(...keys: readonly string[]): Promise<void> {
    for (const bytes of keys) await this.send({ type: 'bytes', channel: 0, bytes })
  }

  /** Begins a new step for each list of lines, and types them. */
  async steps(...steps: readonly (readonly string[])[]): Promise<void> {
    for (const lines of steps) {
      await this.mark()
      await this.type(...lines.map((line) => `${line}\r`))
    }
  }

  async podNames(): Promise<readonly string[]> {
    const pods = await this.lab.objects(['Pod'])
    return pods.map(({ metadata }) => metadata.name).filter((name) => name.startsWith('web-'))
  }

  async mark(): Promise<void> {
    this.marks.push(await markRun(this.lab))
  }

  /** The marks pass through JSON, as in a reload. `goals` omits the guards. */
  async finish() {
    await this.mark()
    const recorded = await draftLesson(this.lab, JSON.parse(JSON.stringify(this.marks)))
    const lab = startEngine(specForStart({ ...recorded, moves: [], line: 1 }, 1))
    const draft = await rehearse(lab, recorded).finally(() => lab.close())
    return {
      draft,
      goals: draft.steps.map(({ goals }) =>
        goals.flatMap((goal) => (goal.isGuard ? [] : goal.sentence)),
      ),
      warnings: [draft.start, ...draft.steps].flatMap(({ warnings }) => warnings),
    }
  }
}

/** Plays one script for each of the first steps, and returns the goals that stay open in each. */
export async function openGoals(
  text: string,
  scripts: readonly string[],
  onCommand?: Parameters<typeof playMoves>[2],
) {
  const parsed = parseLesson(text)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems))
  const { start, steps } = parsed.lesson
  const lab = startEngine(specForStart(start, 2))
  await playStart(lab, start)
  const open: string[][] = []
  for (const [index, step] of steps.slice(0, scripts.length).entries()) {
    const { beganAt } = await beginAndRead(lab, step, index)
    await playMoves(
      lab,
      [...stepFiles(step), { type: 'script', text: scripts[index]!, line: 1 }],
      onCommand,
    )
    const { goals } = await waitForStep(lab, (await readStatus(lab)).time - beganAt + minutes(2))
    const lines = step.goals
      .filter((_, at) => !goals[at]?.holds)
      .map(({ line }) => text.split('\n')[line - 1]!)
    open.push(lines.map((line) => line.slice(2, line.indexOf(' `'))))
  }
  lab.close()
  return open
}
