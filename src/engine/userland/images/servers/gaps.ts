// How the programs of images record their gaps. A notice here is a whole line, with its newline.
import type { Task } from '../../../sim/task'
import { type Gap, type GapKind, guessedGap, ignoredGap } from '../../../std/gap'
import type { HttpRequest } from '../../net/network'
import type { Computer, Process } from '../../shell/process'

/** Records a gap, and prints its notice to standard error without the program's name. */
export const printGap = ({ computer, errors }: Process, gap: Gap): Task<boolean> =>
  errors.write(computer.recordGap(gap))

export const assumedGap = (kind: GapKind, name: string, assumption: string): Gap =>
  guessedGap(kind, name, `kubarium: guessing that ${assumption}.\n`)

/** The gap for work that was left undone, although its command succeeds. */
export const skippedGap = (
  kind: GapKind,
  name: string,
  assumption: string,
  skippedWork = name,
): Gap => ({
  ...assumedGap(kind, name, assumption),
  handling: 'refused',
  skippedWork,
})

/** The gap of a statement that creates a database's user, or gives privileges to one. */
export const privilegesGap = ignoredGap(
  'operand',
  'database privileges',
  "Kubarium doesn't simulate database privileges, so every user can read and change all data.\n",
)

/** Records that a placeholder responds in place of the real app. A kubelet's probe doesn't count. */
export function recordPlaceholder(computer: Computer, request?: HttpRequest): void {
  if (request?.headers['user-agent']?.startsWith('kube-probe/')) return
  const image = computer.declared?.image ?? 'a program'
  const notice = `A placeholder responded in place of the real program of ${image}`
  computer.recordGap(guessedGap('program', image, notice))
}
