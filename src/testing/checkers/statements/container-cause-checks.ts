// Checks the causes that begin in a container against its spec, its status, its runs and its log.
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import {
  type CauseChecks,
  containersFor,
  containersOf,
  endingsOf,
  hasQuotation,
  logOf,
  messagesAbout,
  podsFor,
  runsOf,
  runtimeFor,
  type SeenContainer,
} from './cause-scope'
import type { Evidence } from './evidence'

interface Exit {
  readonly container: string
  readonly exitCode: number
  readonly logLine?: string | undefined
}

/** Whether a container has ended with the exit code, and has the line in its log if that is left. */
export const hasExited = ({ container, exitCode, logLine }: Exit, e: Evidence, entry: Entry) =>
  containersFor(e, entry, container).some((one) => {
    const log = logOf(e, one)
    return (
      endingsOf(e, one).some((ending) => ending.exitCode === exitCode) &&
      (!logLine || !log || hasQuotation(log, logLine))
    )
  })

/** Returns what the kubelet, the runtime and the log have recorded about a container. */
const reportsOn = (e: Evidence, container: SeenContainer): string =>
  [
    container.status?.state?.waiting?.message,
    ...endingsOf(e, container).map(({ message }) => message),
    ...messagesAbout(e, container.pod),
    logOf(e, container),
  ].join('\n')

const mountsOf = (e: Evidence, entry: Entry, volume: string): readonly string[] =>
  containersFor(e, entry)
    .filter(({ pod }) => pod.spec.volumes?.some(({ name }) => name === volume))
    .flatMap(({ spec }) => spec.volumeMounts ?? [])
    .filter(({ name }) => name === volume)
    .map(({ mountPath }) => mountPath.replace(/\/$/, ''))

const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`)

export const containerCauseChecks = {
  image: ({ image, problem }, e, entry) =>
    containersFor(e, entry).some(({ pod, spec, status }) => {
      if (spec.image !== image && status?.image !== image) return false
      const canPull = runtimeFor(e, pod)?.canPull(spec.image ?? '')
      if (problem === 'absent' || problem === 'noHost') return !canPull
      return !canPull || /Image/.test(status?.state?.waiting?.reason ?? '')
    }),
  noProgram: ({ image, program }, e, entry) =>
    containersFor(e, entry).some(
      (one) =>
        one.spec.image?.includes(image) &&
        reportsOn(e, one)
          .split('\n')
          .some((line) => /not found|no such file/.test(line) && line.includes(program)),
    ),
  runsAsRoot: ({ container }, e, entry) =>
    containersFor(e, entry, container).some(({ pod, spec }) => {
      const { runAsNonRoot, runAsUser } = { ...pod.spec.securityContext, ...spec.securityContext }
      return runAsNonRoot && !runAsUser
    }),
  outOfMemory: ({ container, limit }, e, entry) =>
    containersFor(e, entry, container).some(
      (one) =>
        (limit === undefined || limit === `${one.spec.resources?.limits?.memory}`) &&
        endingsOf(e, one).some(({ reason }) => reason === 'OOMKilled'),
    ),
  crashes: hasExited,
  commandEnds: hasExited,
  crashesBecause: ({ container, reason }, e, entry) =>
    containersFor(e, entry, container).some((one) => {
      const [, file] = /^(\/\S+) is missing$/.exec(reason) ?? []
      const reports = reportsOn(e, one)
      const namesFile = !file || !logOf(e, one) || reports.includes(file.replace(/.*\//, ''))
      return endingsOf(e, one).length > 0 && namesFile
    }),
  probeFails: ({ container, probe, detail }, e, entry) =>
    containersFor(e, entry, container).some(({ pod, spec, status }) => {
      const action = spec[`${probe}Probe`]
      if (!action || (probe === 'readiness' && status?.ready && !status.restartCount)) return false
      const [, code, path] = /status (\d+) for ([^\s,]+)/.exec(detail) ?? []
      const failures = messagesAbout(e, pod).filter((one) => one.toLowerCase().startsWith(probe))
      if (!code) return failures.length > 0 || !status?.ready
      return (
        path === (action.httpGet?.path ?? '/') &&
        failures.some((message) => message.includes(`statuscode: ${code}`))
      )
    }),
  initializing: ({ container, logLine }, e, entry) =>
    containersFor(e, entry, container).some(
      (one) =>
        one.pod.spec.initContainers?.includes(one.spec) &&
        !one.status?.ready &&
        (!logLine || runsOf(e, one).length === 0 || hasQuotation(logOf(e, one), logLine)),
    ),
  dataOffVolume({ path, volume, hidden }, e, entry) {
    const mounts = mountsOf(e, entry, volume)
    if (hidden) return mounts.includes(hidden.replace(/\/$/, '')) && isWithin(path, hidden)
    const isDeclared = containersFor(e, entry).some(({ pod }) =>
      pod.spec.volumes?.some(({ name }) => name === volume),
    )
    return isDeclared && (mounts.length === 0 || mounts.some((mount) => !isWithin(path, mount)))
  },
  unmountedVolume: ({ volume }, e, entry) =>
    podsFor(e, entry).some(
      (pod) =>
        pod.spec.volumes?.some(({ name }) => name === volume) &&
        containersOf(pod).every(
          ({ spec }) => !spec.volumeMounts?.some((one) => one.name === volume),
        ),
    ),
  pagesElsewhere: ({ root, volume, path }, e, entry) =>
    mountsOf(e, entry, volume).includes(path.replace(/\/$/, '')) && !isWithin(root, path),
  hiddenPage: ({ volume, page }, e, entry) =>
    mountsOf(e, entry, volume).some((mount) => isWithin(page, mount)),
} satisfies CauseChecks
