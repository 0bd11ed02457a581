// Warnings for pods and workloads, from `WarningsOnCreate` and `WarningsOnUpdate` of their upstream
// strategies.
import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '../../generated/apps-v1'
import type { CronJob, Job, JobSpec } from '../../generated/batch-v1'
import type { Pod, PodTemplate, ReplicationController } from '../../generated/core-v1'
import { Path } from '../../machinery/field'
import { isDNS1123Label } from '../../machinery/names'
import { semanticEqual } from '../../machinery/semantic-equal'
import type { KubeObject } from '../../object'
import { warnOfIP } from './addresses'
import { defineWarnings, type KindWarnings } from './kind-warnings'
import { warnOfPod } from './pod-spec'
import { warnOfClaimSpec } from './quantities'

const TEMPLATE = Path.of('spec', 'template')

/** Warns if an object's name is not a DNS label, because the name ends up in pod hostnames. */
function warnOfName({ metadata }: KubeObject, usedIn: string, warnings: string[]): void {
  const messages = isDNS1123Label(metadata.name)
  if (messages.length === 0) return
  const advice = 'which can result in surprising behavior; a DNS label is recommended'
  warnings.push(`metadata.name: this is used in ${usedIn}, ${advice}: [${messages.join(' ')}]`)
}

const inPodNames = 'Pod names and hostnames'

/** Whether an update changed the spec. Most workload warnings are repeated only in that case. */
function isSpecChanged(next: KubeObject, old: KubeObject): boolean {
  return next.metadata.generation !== old.metadata.generation
}

const pods = defineWarnings<Pod>({
  create(pod, warnings) {
    warnOfName(pod, "the Pod's hostname", warnings)
    warnOfPod(pod, Path.root, warnings)
  },
  status({ status }, warnings) {
    for (const list of ['podIPs', 'hostIPs'] as const) {
      status?.[list]?.forEach(({ ip }, i) => {
        warnOfIP(ip, Path.of('status', list).index(i).child('ip'), warnings)
      })
    }
  },
})

const podTemplates = defineWarnings<PodTemplate>({
  create: ({ template }, warnings) => warnOfPod(template, Path.of('template'), warnings),
  update(next, old, warnings) {
    if (isSpecChanged(next, old)) warnOfPod(next.template, Path.of('template'), warnings)
  },
})

const replicated = defineWarnings<Deployment | ReplicaSet | ReplicationController>({
  create(object, warnings) {
    warnOfName(object, inPodNames, warnings)
    warnOfPod(object.spec?.template, TEMPLATE, warnings)
  },
  update(next, old, warnings) {
    if (isSpecChanged(next, old)) warnOfPod(next.spec?.template, TEMPLATE, warnings)
  },
})

const daemonSets = defineWarnings<DaemonSet>({
  create: ({ spec }, warnings) => warnOfPod(spec?.template, TEMPLATE, warnings),
  update(next, old, warnings) {
    if (semanticEqual(next.spec?.template, old.spec?.template)) return
    warnOfPod(next.spec?.template, TEMPLATE, warnings)
  },
})

const statefulSets = defineWarnings<StatefulSet>({
  create(set, warnings) {
    warnOfPod(set.spec?.template, TEMPLATE, warnings)
    warnOfStatefulSet(set, [], warnings)
  },
  update(next, old, warnings) {
    if (isSpecChanged(next, old)) warnOfPod(next.spec?.template, TEMPLATE, warnings)
    // On update, kube-apiserver adds a capitalized `Spec` to the field paths in StatefulSet
    // warnings.
    warnOfStatefulSet(next, ['Spec'], warnings)
  },
})

function warnOfStatefulSet(
  { spec }: StatefulSet,
  pathSuffix: readonly string[],
  warnings: string[],
): void {
  spec?.volumeClaimTemplates?.forEach((claim, i) => {
    const at = Path.of('spec', 'volumeClaimTemplates')
      .index(i)
      .child(...pathSuffix)
    warnOfClaimSpec(claim.spec, at, warnings)
  })
  if ((spec?.revisionHistoryLimit ?? 0) >= 0) return
  const advice = 'a negative value retains all historical revisions; a value >= 0 is recommended'
  warnings.push(`spec.revisionHistoryLimit: ${advice}`)
}

const jobs = defineWarnings<Job>({
  create(job, warnings) {
    warnOfName(job, inPodNames, warnings)
    warnOfJobSpec(job.spec, Path.of('spec'), warnings)
  },
  update(next, old, warnings) {
    if (isSpecChanged(next, old)) warnOfJobSpec(next.spec, Path.of('spec'), warnings)
  },
})

const JOB_TEMPLATE = Path.of('spec', 'jobTemplate', 'spec')

const cronJobs = defineWarnings<CronJob>({
  create(cronJob, warnings) {
    warnOfName(cronJob, inPodNames, warnings)
    warnOfJobSpec(cronJob.spec?.jobTemplate.spec, JOB_TEMPLATE, warnings)
  },
  update(next, old, warnings) {
    if (isSpecChanged(next, old)) {
      warnOfJobSpec(next.spec?.jobTemplate.spec, JOB_TEMPLATE, warnings)
    }
    if (!next.spec?.schedule.includes('TZ')) return
    const page = 'https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/'
    const advice = `use timeZone instead, see ${page} for more details`
    warnings.push(`cannot use TZ or CRON_TZ in spec.spec.schedule, ${advice}`)
  },
})

const completionsTracked = 100_000
const parallelismTracked = 10_000

function warnOfJobSpec(spec: JobSpec | undefined, path: Path, warnings: string[]): void {
  const { completionMode, completions = 0, parallelism = 0 } = spec ?? {}
  const isLarge = completions > completionsTracked && parallelism > parallelismTracked
  if (completionMode === 'Indexed' && isLarge) {
    const size = 'a number of completions higher than 10^5 and a parallelism higher than 10^4'
    const effect =
      'Kubernetes might not be able to track completedIndexes when a big number of indexes fail'
    warnings.push(`${path}: In Indexed Jobs with ${size}, ${effect}`)
  }
  warnOfPod(spec?.template, path.child('template'), warnings)
}

export const WORKLOAD_WARNINGS: { readonly [resource: string]: KindWarnings } = {
  '/pods': pods,
  '/podtemplates': podTemplates,
  '/replicationcontrollers': replicated,
  'apps/deployments': replicated,
  'apps/replicasets': replicated,
  'apps/daemonsets': daemonSets,
  'apps/statefulsets': statefulSets,
  'batch/jobs': jobs,
  'batch/cronjobs': cronJobs,
}
