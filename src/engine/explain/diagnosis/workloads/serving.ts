// What is wrong with a workload whose pods all run.

import type { KubeObject } from '../../../api/object'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { podContainers } from '../containers/containers'
import { unencodedSecretRemark } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import { dropRemarks } from '../network/dropped-requests'
import { serverCallVerdict } from '../network/failed-calls'
import { ownCallRemark } from '../network/own-calls'
import type { PodFinding } from '../pods/pods'
import { worst } from '../verdict'
import { overloadVerdict } from './overload'
import { livenessRemark, podNamesRemark, rootPasswordRemark } from './remarks'
import { hiddenPageRemark, probePathRemark } from './stand-in-warnings'

export function servingVerdict(
  context: DiagnosisContext,
  workload: KubeObject,
  findings: readonly PodFinding[],
): Verdict | undefined {
  const pods = findings.filter(({ standing }) => standing === 'ready').map(({ pod }) => pod)
  const callers = pods.filter((pod) =>
    pod.spec.containers.some(({ name }) => context.machinery?.failedCalls(pod, name)[0]),
  )
  return (
    worst(callers.flatMap(podContainers).map((one) => serverCallVerdict(context, one))) ??
    overloadVerdict(context, workload, pods) ??
    livenessRemark(context, pods) ??
    context.once(dropRemarks).get(workload) ??
    ownCallRemark(context, callers) ??
    unencodedSecretRemark(context, pods[0]) ??
    rootPasswordRemark(context, pods[0]) ??
    hiddenPageRemark(context, pods[0]) ??
    probePathRemark(context, pods[0]) ??
    podNamesRemark(context, pods[0])
  )
}
