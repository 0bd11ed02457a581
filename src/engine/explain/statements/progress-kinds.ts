// Statements about the progress of an unfinished action. Each must be true at the moment when it is shown.
import { formatCount, pluralize } from '../../lab/explanations/words'
import { kind, pods, type StatementSubject, type Subjects, title } from './kind'

type About = { workload: StatementSubject }

export const progressKinds = {
  readyOf: kind(
    'progress',
    (all: About & { ready: number; wanted: number; reported?: number | undefined }) => {
      const belief = all.reported === undefined ? '' : `, and the API still reports ${all.reported}`
      return `${all.workload.name} has ${all.ready} of ${pods(all.wanted)} ready${belief}.`
    },
  ),
  workloadsDone: kind(
    'progress',
    (all: { workloads: Subjects; done: Subjects; isUpdate: boolean; isAsked: boolean }) => {
      const { length } = all.done
      const noun = `${all.isAsked ? '' : 'affected '}workloads`
      return `${length} of ${all.workloads.length} ${noun} ${pluralize(length, 'is')} ${all.isUpdate ? 'up to date' : 'ready'}.`
    },
  ),
  replacing: kind(
    'progress',
    ({ workload, fresh, wanted }: About & { fresh: number; wanted: number }) => [
      `${workload.name} is replacing its pods.`,
      `${fresh} of ${formatCount(wanted, 'new pod')} ${pluralize(wanted === 1 ? 1 : fresh, 'is')} ready.`,
    ],
  ),
  newTemplate: kind(
    'progress',
    ({ workload }: About) => `${workload.name} has another pod template now.`,
  ),
  noPodsYet: kind('progress', ({ workload }: About) => `${workload.name} has no pods yet.`),
  surplus: kind(
    'progress',
    ({ workload }: About) => `${workload.name} has more pods than it asks for.`,
  ),
  asksFor: kind(
    'progress',
    ({ workload, wanted }: About & { wanted: number }) =>
      `${workload.name} now asks for ${pods(wanted)}.`,
  ),
  awaitsSchedule: kind(
    'progress',
    ({ workload }: About) => `${title(workload)} waits for its schedule.`,
  ),
  startsPod: kind('progress', ({ workload }: About) => `${title(workload)} is starting a pod.`),
  pulling: kind('progress', () => 'The kubelets are pulling images.'),
  autoscalerWaits: kind(
    'progress',
    ({ isDown }: { autoscaler: StatementSubject; isDown: boolean }) =>
      `The autoscaler waits${isDown ? ', in case the load returns' : ''}.`,
  ),
  worksAgain: kind('progress', () => 'The cluster works again.'),
  awaitsInit: kind(
    'aside',
    ({ container }: About & { container: string }) =>
      `The pod's other containers wait for init container ${container}.`,
  ),
  unreplaced: kind(
    'point',
    (_: { workloads: Subjects }) =>
      'Nothing replaces the deleted pod, because no controller is active.',
  ),
  unscheduled: kind(
    'point',
    ({ pods: all }: { pods: Subjects }) =>
      `${formatCount(all.length, 'new pod')} ${pluralize(all.length, 'is')} Pending, because no scheduler chooses a node.`,
  ),
}
