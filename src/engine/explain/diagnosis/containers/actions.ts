// Mistakes in what a probe or a hook does.

import { splitAdvice } from '../../../lab/diagnosis/container-causes'
import { curlyWord } from '../../../lab/diagnosis/wording'
import type { DiagnosisContext } from '../context'
import { missingProgram } from './container-errors'
import type { PodContainer } from './containers'
import { hiddenFile, type VolumeMistake, volumeMistake } from './volume-mistakes'

const localHost = /^(localhost|127\.[\d.]+|0\.0\.0\.0|::1?)$/
/** Matches the names that only the cluster's DNS resolves. */
const clusterName = /^[\w-]+$|\.svc(\.|$)/

/** Finds a wrong host or command in a probe, or else in the postStart hook. Only a probe comes with an `error`. */
export function actionMistake(
  context: DiagnosisContext,
  container: PodContainer,
  { probe, error }: { probe?: `${'readiness' | 'liveness' | 'startup'}Probe`; error?: string },
): VolumeMistake | undefined {
  const { pod, spec, path } = container
  const { exec, httpGet, tcpSocket } = (probe ? spec[probe] : spec.lifecycle?.postStart) ?? {}
  const field = [...path, ...(probe ? [probe] : ['lifecycle', 'postStart'])]
  const [program] = exec?.command ?? []
  if (program) {
    const fix = splitAdvice(program)
    const isMissing = probe ? missingProgram(error) : fix || curlyWord.test(program)
    const source = context.podSource(pod, [...field, 'exec', 'command'])
    return (
      (probe
        ? volumeMistake(context, container, error)
        : hiddenFile(context, container, [program])) ??
      (isMissing ? { reason: `the container has no program ${program}`, fix, source } : undefined)
    )
  }
  const { host = '', port } = httpGet ?? tcpSocket ?? {}
  const isOnNode = pod.spec.hostNetwork || spec.ports?.some(({ hostPort }) => hostPort === port)
  const isLocal = localHost.test(host)
  const isUnknown = probe ? error?.includes('no such host') : clusterName.test(host)
  if (!host || (isLocal ? isOnNode : !isUnknown)) return undefined
  return {
    reason: `the kubelet connects from the node, where ${host} ${isLocal ? 'is the node itself' : "doesn't resolve"}`,
    fix: `Remove host to use the pod's IP address.${httpGet && !isLocal ? ' A Host header belongs in httpHeaders.' : ''}`,
    source: context.podSource(pod, [...field, httpGet ? 'httpGet' : 'tcpSocket', 'host']),
  }
}
