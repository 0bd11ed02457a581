import type { Container, Pod } from '#engine/api/generated/core-v1'
import type { LabCommand } from '#engine/lab/commands/commands'
import { type Session, timeOf } from '../../session/owners/session'
import { setDialog } from '../dialog-state'
import { runLab } from '../lab'
import { notifyDone } from '../undo-history'

/** The values of the Describe image form. Text fields are unparsed, as the user typed them. */
export interface ImageForm {
  readonly image: string
  /**
   * `serves`: the image responds to requests until it is stopped. `ends`: it does a task and exits.
   */
  readonly does: 'serves' | 'ends'
  readonly ports: string
  readonly status: number
  readonly text: string
  readonly exitCode: number
  readonly runsFor: string
  readonly startsIn: string
  readonly memory: string
  readonly logs: string
  /**
   * The responses for paths other than `/`. The form has no field for them, so they are carried
   * over from an earlier `describeImage` command.
   */
  readonly others: DescribeImageCommand['answers']
}

export type DescribeImageCommand = Extract<LabCommand, { type: 'describeImage' }>

export type ImageField = keyof ImageForm

export const emptyForm: ImageForm = {
  image: '',
  does: 'serves',
  ports: '8080',
  status: 200,
  text: '',
  others: {},
  exitCode: 0,
  runsFor: '5s',
  startsIn: '1s',
  memory: '64Mi',
  logs: '',
}

/**
 * Opens the Describe image dialog, filled in from the pod's spec and the image's previous
 * description.
 */
export async function openDescribeImageDialog(
  session: Session,
  pod: Pod,
  container: Container,
): Promise<void> {
  const { image = '' } = container
  const ports = (container.ports ?? []).map(({ containerPort }) => containerPort)
  const isTask = (pod.spec?.restartPolicy ?? 'Always') !== 'Always'
  const before = await latestDescription(session, image)
  const form: ImageForm = {
    ...emptyForm,
    image,
    does: isTask ? 'ends' : 'serves',
    ...(ports.length > 0 ? { ports: ports.join(', ') } : {}),
    ...(before ? formOf(before) : {}),
  }
  setDialog(session.page, { kind: 'describe-image', form })
}

/** Finds the latest `describeImage` command for an image among the run's inputs. */
async function latestDescription(
  session: Session,
  image: string,
): Promise<DescribeImageCommand | undefined> {
  const run = await session.engine.lab.run().catch(() => undefined)
  return run?.inputs
    .flatMap((input) =>
      'command' in input && input.command.type === 'describeImage' ? [input.command] : [],
    )
    .findLast((command) => command.image === image)
}

function formOf(command: DescribeImageCommand): Partial<ImageForm> {
  const { ports = [], answers: { '/': response = {}, ...others } = {}, runsFor, exitCode } = command
  const { startsIn = emptyForm.startsIn, memory = emptyForm.memory, logs = '' } = command
  const ends = runsFor !== undefined || exitCode !== undefined
  return {
    startsIn,
    memory,
    logs,
    others,
    does: ends ? 'ends' : 'serves',
    ports: ports.join(', '),
    status: response.status ?? 200,
    text: response.text ?? '',
    runsFor: runsFor ?? '0s',
    exitCode: exitCode ?? 0,
  }
}

export async function describeImage(
  session: Session,
  command: DescribeImageCommand,
): Promise<void> {
  const before = timeOf(session)
  const [result] = await runLab(session, [command])
  if (!result?.ok) return
  notifyDone(session, {
    text: `Described ${command.image}.`,
    final: { why: 'Pods that wait for it start at their next attempt.', before },
  })
}
