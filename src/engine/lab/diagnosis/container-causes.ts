// The causes that begin in one container of a pod.

import { formatCount } from '../explanations/words'
import { type CauseTable, row } from './cause-row'
import { curlyWord, type Logged, logText, quote, type Words } from './wording'

type In = { readonly container: string }

export type PullProblem =
  'absent' | 'denied' | 'invalid' | 'noHost' | 'never' | 'noLogin' | 'wrongLogin' | 'other'

const pullTexts: { readonly [problem in PullProblem]: (image: string) => Words } = {
  absent: (image) => ['image not found', `The registry has no image ${image}.`],
  denied: (image) => ['image not found', `The image ${image} doesn't exist, or needs a password.`],
  invalid: (image) => ['invalid image name', `${image} isn't a valid image name.`],
  noHost: (image) => ['no such registry', `The registry of ${image} doesn't exist.`],
  never: (image) => [
    'image not on node',
    `${image} isn't on the node, and imagePullPolicy forbids pulling it.`,
  ],
  noLogin: (image) => [
    'image is private',
    `${image} is private, and the pod's imagePullSecrets have no login for its registry.`,
  ],
  wrongLogin: (image) => [
    'wrong login',
    `The registry of ${image} refuses the login in the pod's imagePullSecrets.`,
  ],
  other: (image) => ['pull fails', `${image} can't be pulled.`],
}

type Probed = In & { readonly probe: 'readiness' | 'liveness' | 'startup' }

type Failure = {
  /** Continues the sentence, such as `, which gets the status 404 for /healthz`. Can be empty. */
  readonly detail: string
  /** What to write instead, in sentences. Empty or undefined if that isn't known. */
  readonly fix?: string | undefined
  /** True if the probe gives no result, so that it kills nothing. */
  readonly cannotRun?: boolean
}

const fixText = (fix: string | undefined) => (fix ? ` ${fix}` : '')

/** Matches a program with its arguments, but not a path that only has a space in it. */
const commandLine = /^(?:[\w.[-]+|\S*\/s?bin\/[\w.-]+|\S+\.\w+)\s+\S|\s[-/]/

/** Says how to write a command line that stands for a program's name. Empty for any other name. */
export function splitAdvice(program: string): string {
  if (!commandLine.test(program) || curlyWord.test(program)) return ''
  const needsShell = /[|&;<>$*'"\n]/.test(program)
  const items = needsShell ? ['sh', '-c', program] : program.trim().split(/\s+/)
  const list = items.map((item) => JSON.stringify(item)).join(', ')
  return `${needsShell ? 'Run it in a shell' : 'Split it into items'}: [${list}].`
}

/** Explains the two units that people write by mistake. Empty for any other. */
function unitText(limit: string): string {
  const [, amount, unit] = /^([\d.]+)(m?)$/.exec(limit) ?? []
  if (unit === 'm') return ` The unit m is a thousandth of a byte, so you may mean ${amount}Mi.`
  return unit === '' ? ` Without a unit it counts bytes, so you may mean ${amount}Mi.` : ''
}

export const containerCauses = {
  image: ({ image, problem }: { image: string; problem: PullProblem }) => pullTexts[problem](image),
  localImage: ({ image, advice }: { image: string; advice: string }) => [
    'image not on node',
    `${image} is on your computer, but not on the node. ${advice}`,
  ],
  alwaysPulls: ({ image }: { image: string }) => [
    'image not in registry',
    `${image} is on the node, but imagePullPolicy Always${/:(?!latest$)[^/]+$/.test(image) ? '' : ', the default for :latest,'} needs it in a registry. Set IfNotPresent.`,
  ],
  imageArrived: ({ image }: { image: string }) => [
    'retrying',
    `The node now has ${image}, and the kubelet retries by itself.`,
  ],
  /** `outage` is a clause such as `its registry is down`. */
  registry: ({ image, outage }: { image: string; outage: string }) => [
    'pull fails',
    `${image} can't be pulled, because ${outage}.`,
  ],
  /** `mayBeHidden` if the container has a volume, and the image's files aren't known. */
  noProgram: row({
    words: (lack: { image: string; program: string; mayBeHidden?: boolean }) => [
      `no ${lack.program}`,
      `The image ${lack.image} has no program ${lack.program}${lack.mayBeHidden ? ', or a volume hides it' : ''}.${fixText(splitAdvice(lack.program))}`,
    ],
    followsPod: true,
  }),
  runsAsRoot: ({ container, user }: In & { user: string }) => [
    'runAsNonRoot violated',
    user === ''
      ? `Container ${container} would run as root, which runAsNonRoot forbids.`
      : `runAsNonRoot needs a numeric user, but the user of container ${container} is ${user}.`,
  ],
  cannotStart: ({ message }: { message: string }) => [
    "can't start",
    `The pod can't start, and its kubelet reports ${quote(message)}.`,
  ],
  limitTooLow: ({ limit }: { limit: string }) => [
    'memory limit too low',
    `No container can start within the memory limit of ${limit}.${unitText(limit)}`,
  ],
  jobKeepsRunning: ({ container, other }: In & { other: string }) => [
    'never finishes',
    `Container ${other} has ended, but the pod doesn't end while ${container} runs. A sidecar belongs in initContainers, with restartPolicy Always.`,
  ],
  hookFails: ({ container, detail, fix }: In & Failure) => [
    'postStart fails',
    `The postStart hook of container ${container} fails${detail}. The kubelet kills the container for that.${fixText(fix)}`,
  ],
  outOfMemory: row({
    words: ({ container, limit }: In & { limit: string | undefined }) => [
      'OOMKilled',
      `Container ${container} ${limit ? `uses more memory than its limit of ${limit}` : 'runs out of memory'}, so it is killed.`,
    ],
    followsPod: true,
  }),
  crashesBecause: row({
    words: ({ container, reason, fix }: In & { reason: string; fix: string }) => [
      'crashing',
      `Container ${container} crashes because ${reason}. ${fix}`,
    ],
    isMendable: true,
  }),
  /** `isFinal` if the kubelet doesn't restart the container. */
  crashes: (
    crash: In & Logged & { exitCode: number; isRepeated: boolean; isFinal?: boolean },
    when: string,
  ) => [
    'crashing',
    crash.isRepeated
      ? `Container ${crash.container} ${crash.isFinal ? 'ended' : 'keeps ending'} with exit code ${crash.exitCode}.${logText(crash.logLine) || ' Its log may show why.'}`
      : `Container ${crash.container} ended with exit code ${crash.exitCode}, and gets another try${when}.`,
  ],
  commandEnds: row({
    words: ({ container, exitCode, logLine }: In & Logged & { exitCode: number }) => [
      `exits with ${exitCode}`,
      `The command of container ${container} ends with exit code ${exitCode}${exitCode === 0 ? ', so the kubelet keeps restarting it (restartPolicy: Always)' : ''}.${logText(logLine)}`,
    ],
    followsPod: true,
  }),
  /** The cause is gone, or was a single event. */
  retrying: ({ what }: { what: string }, when: string) => [
    'retrying',
    `Kubernetes tries again to ${what}${when}.`,
  ],
  probeFails: row({
    words: ({ container, probe, detail, fix, cannotRun }: Probed & Failure) => [
      `${probe} probe fails`,
      `Container ${container} fails its ${probe} probe${detail}.${probe === 'readiness' || cannotRun ? '' : ' The kubelet kills it for that.'}${fixText(fix)}`,
    ],
    isDisagreement: true,
  }),
  /** A remark. */
  livenessFails: row({
    words: (probe: Failure & { workload: string; threshold: number }) => [
      'liveness probe fails',
      `A container of ${probe.workload} fails its liveness probe${probe.detail}${probe.cannotRun ? ". The kubelet ignores a probe that can't run" : `, and is killed after ${formatCount(probe.threshold, 'failure')} in a row`}.${fixText(probe.fix)}`,
    ],
    warns: 'whenNew',
  }),
  /** `withNewline` is the variable whose value ends in one. */
  loginRefused: row({
    words: (login: In & { host: string; message: string; withNewline: string | undefined }) => [
      'login refused',
      `${login.host} refused the latest login of container ${login.container} with ${quote(login.message)}.${login.withNewline ? ` ${login.withNewline} ends in a newline.` : ''}`,
    ],
    endsByRequest: true,
  }),
  /** A remark. */
  rootPasswordNewline: ({ workload }: { workload: string }) => [
    'newline in password',
    `The root password of ${workload} ends in a newline, with which MongoDB creates no root user. Encode passwords with echo -n.`,
  ],
  /** A remark. */
  unencodedSecret: row({
    words: ({ workload, secret, key }: { workload: string; secret: string; key: string }) => [
      'Secret not encoded',
      `${workload} gets unreadable bytes from Secret ${secret}, because data.${key} is decoded as base64. Write plain text under stringData.`,
    ],
    marksField: true,
    warns: 'whenTouched',
  }),
  /** A remark. */
  noShell: row({
    words: ({ operator, program }: { operator: string; program: string }) => [
      `${operator} needs a shell`,
      `${program} gets ${operator} as an argument, because a command runs without a shell. Write ["sh", "-c", "…"].`,
    ],
    marksField: true,
    warns: 'whenTouched',
  }),
  /** A remark. */
  trailingNewline: row({
    words: ({ variable }: { variable: string }) => [
      'ends in a newline',
      `The value of ${variable} ends in a newline, which the program gets too. Encode it without the newline, or write it under stringData.`,
    ],
    marksField: true,
    warns: 'whenTouched',
  }),
  /** A remark. */
  hiddenPage: row({
    words: ({ volume, page }: { volume: string; page: string }) => [
      'hides the pages',
      `Volume ${volume} hides the image's ${page}, and has no such file. Mount it at another path.`,
    ],
    marksField: true,
    warns: 'whenTouched',
  }),
  /** A remark. `hidden` is the path of a mount that the image's own, deeper `VOLUME` covers. */
  dataOffVolume: row({
    words: (data: {
      workload: string
      path: string
      volume: string
      hidden: string | undefined
    }) => [
      'data not on volume',
      `The data of ${data.workload} is lost with its pod, because ${data.path} isn't on volume ${data.volume}.${data.hidden ? ` The image's own VOLUME covers that part of ${data.hidden}.` : ''}`,
    ],
    marksField: true,
    warns: 'whenTouched',
  }),
  /** `holder` is a variable's name, `command` or `args`, and `reason` a clause. */
  unexpanded: (text: { reference: string; holder: string; reason: string }) => [
    'variable not expanded',
    `${text.reference} in ${text.holder} isn't expanded, because ${text.reason}.`,
  ],
  probeDelay: row({
    words: ({ container, probe }: Probed, when: string) => [
      'starting',
      `The ${probe} probe of container ${container} first runs${when}.`,
    ],
    waitsFor: ({ probe }) => ({
      phase: 'probe delay',
      owner: 'the kubelet',
      purpose: `for the first ${probe} probe`,
    }),
  }),
  probing: row({
    words: ({ container, probe }: Probed) => [
      'not ready yet',
      `Container ${container} isn't passing its ${probe} probe.`,
    ],
    waitsFor: ({ probe }) => ({ owner: 'the kubelet', purpose: `for the ${probe} probe to pass` }),
  }),
  /** `condition` is the command that its loop repeats. */
  initializing: ({
    container,
    condition,
    logLine,
  }: In & Logged & { condition?: string | undefined }) => [
    'initializing',
    `Init container ${container} ${condition ? `still waits for ${quote(condition)}` : "hasn't finished"}.${logText(logLine)}`,
  ],
  shortLookup: ({ name, namespace }: { name: string; namespace: string }) => [
    'nslookup fails',
    `Service ${name} exists, but the nslookup of BusyBox 1.29 and later fails for short names. Write ${name}.${namespace}.svc.cluster.local.`,
  ],
  readinessGate: ({ condition }: { condition: string }) => [
    'readiness gate',
    `Nothing has set the condition ${condition}, which is a readiness gate.`,
  ],
} as const satisfies CauseTable
