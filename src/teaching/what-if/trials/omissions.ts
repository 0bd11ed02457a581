// Finds the parts of an app that the experiments can't test as they are meant to run.
import type { DaemonSet, Deployment } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import { isReady } from '#engine/api/machinery/conditions'
import { keyOf } from '#engine/api/object'
import type { Cluster } from '#engine/cluster/cluster'
import { isReservation } from '#engine/import-export/copy/reservations'
import { outsideHosts } from '#engine/import-export/remedies/hosts'
import { IndexedApp, listNames } from '#engine/import-export/remedies/obstacle'
import { inactiveObstacles, isPassive } from '#engine/import-export/remedies/placeholders'
import { emptySubchartObstacles } from '#engine/import-export/remedies/subcharts'
import { formatList, pluralize } from '#engine/lab/explanations/words'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { fieldOf } from '#engine/std/plain-object'
import type { TestedWorkload, Untested } from '../report'
import { type AppObjects, workloadIdOf } from './app-objects'
import { diagnosisText } from './cause-text'

export function findUntested(
  cluster: Cluster,
  objects: AppObjects,
  tested: readonly TestedWorkload[],
): readonly Untested[] {
  const reasons = new Map<string, string>()
  for (const { live } of cluster.actions.userObjects().objects) {
    const { kind, metadata } = live
    const isJob = kind === 'Job' || kind === 'CronJob'
    const hasPods = isJob || kind === 'Pod' || fieldOf(fieldOf(live, 'spec'), 'template')
    if (!hasPods || isReservation(live) || isPassive(live)) continue
    const id = `${metadata.namespace}/${kind}/${metadata.name}`
    if (isJob) reasons.set(id, '')
    else if (isSystemNamespace(metadata.namespace)) reasons.set(id, `is in ${metadata.namespace}`)
    else reasons.set(id, 'runs no pod')
  }
  const diagnosis = cluster.diagnose()
  for (const id of new Set(objects.appPods().map(workloadIdOf))) {
    const cause = diagnosisText(diagnosis, id).replace(/\.$/, '')
    reasons.set(id, cause ? `isn't ready here (${cause})` : "isn't ready here")
  }
  for (const { id } of tested) reasons.delete(id)
  return [...reasons].map(([id, reason]) => ({ id, reason }))
}

/** Empty if all machines have power. */
export function machinesOffText({ sim }: Cluster): string {
  const names = sim.machines.filter(({ power }) => power === 'off').map(({ id }) => id)
  return names.length > 0 ? `${listNames(names)} ${pluralize(names.length, 'is')} already off.` : ''
}

const namesOf = (workloads: readonly TestedWorkload[]) =>
  listNames(workloads.map(({ name }) => name))

const declaresPort = (object: TestedWorkload['object']) =>
  (object as Deployment | undefined)?.spec.template?.spec?.containers.some(
    ({ ports }) => ports?.[0],
  )

/** Returns sentences. */
export function findOmissions(
  cluster: Cluster,
  objects: AppObjects,
  tested: readonly TestedWorkload[],
): readonly string[] {
  const down = objects.services
    .all()
    .filter(({ metadata, spec }) => spec.selector && !isSystemNamespace(metadata.namespace))
    .filter((one) => !tested.some(({ services }) => services.includes(keyOf(one))))
    .map(({ metadata }) => metadata.name)
  const diagnosis = cluster.diagnose()
  const unready = new Set(
    objects.appPods().flatMap((pod) => (isReady(pod) ? [] : workloadIdOf(pod))),
  )
  const shrinking = tested.filter(({ autoscaler, pods }) => {
    const spec = (autoscaler?.object as HorizontalPodAutoscaler | undefined)?.spec
    return spec && (spec.minReplicas ?? 1) === 1 && pods.length > 1
  })
  const unreachable = tested.filter(
    ({ services, use, object }) =>
      services.length === 0 && use === 'unused' && declaresPort(object),
  )
  const manual = tested.filter(
    ({ object }) => (object as DaemonSet | undefined)?.spec.updateStrategy?.type === 'OnDelete',
  )
  const app = new IndexedApp({
    spec: cluster.spec,
    objects: cluster.objects(),
    crashLog: () => undefined,
  })
  const hosts = outsideHosts(app)
  return [
    machinesOffText(cluster),
    hosts.length > 0 && `Outside the app, so not tested and assumed to work: ${formatList(hosts)}.`,
    ...[...emptySubchartObstacles(app), ...inactiveObstacles(app)].map(
      ({ title, detail }) => `${title} ${detail}`,
    ),
    down.length > 0 &&
      `Down before any fault, and not checked: the ${pluralize(down.length, 'Service')} ${listNames(down)}.`,
    ...tested.map(
      ({ id, name }) =>
        unready.has(id) &&
        `Before any fault, a pod of ${name} isn't ready. ${diagnosisText(diagnosis, id)}`,
    ),
    unreachable.length > 0 &&
      `No working Service leads to the ports of ${namesOf(unreachable)}. No request to them was checked, only that pods are ready.`,
    manual.length > 0 && `With the strategy OnDelete, ${namesOf(manual)} had no rollout to test.`,
    shrinking.length > 0 &&
      `An autoscaler may shrink ${namesOf(shrinking)} to one pod, which wasn't tested.`,
  ].flatMap((text) => text || [])
}
