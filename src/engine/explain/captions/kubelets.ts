import type { Pod } from '../../api/generated/core-v1'
import { controllerOf } from '../../api/object'
import type { CauseStep } from '../../sim/causes'
import type { Context } from './context'
import { machineSubjects, type Narrator, type ObjectChange, subjectOf } from './narrator'

/** Narrates a shutdown from a shell, a kubelet without a certificate, and workloads' rejected pods. */
export class KubeletNarrator implements Narrator {
  readonly #context: Context
  /** The owner and reason of the last pod that each kubelet rejected. Replacements that fail alike get no caption. */
  readonly #rejections = new Map<string, string>()

  constructor(context: Context) {
    this.#context = context
  }

  onAction({ verb, machine, text }: CauseStep): void {
    if (verb !== 'shutDown' && verb !== 'awaitCertificate') return
    const words =
      verb === 'shutDown'
        ? { reason: 'Shut down', text: `systemd on ${machine} ${text}.` }
        : { reason: 'No certificate', text: `The kubelet on ${machine} ${text}.` }
    this.#context.add({
      ...words,
      tone: 'warn',
      mark: 'fault',
      subjects: machineSubjects([machine]),
    })
  }

  onWrite(change: ObjectChange): void {
    const { kind, before, after: pod } = change as ObjectChange<Pod>
    if (kind !== 'Pod' || !pod || before?.status.phase === 'Failed') return
    const { reason = '', message } = pod.status
    if (!message?.startsWith('Pod was rejected') || !controllerOf(pod)) return
    const { name, namespace } = pod.metadata
    const node = pod.spec.nodeName ?? ''
    const rejection = `${controllerOf(pod)?.uid} ${reason}`
    if (this.#rejections.get(node) === rejection) return
    this.#rejections.set(node, rejection)
    const text = `The kubelet on ${node} rejected pod ${name} (${reason}), so the pod failed.`
    const subjects = [subjectOf(pod)]
    this.#context.add({ tone: 'bad', reason, mark: 'failure', text, subjects, namespace })
  }
}
