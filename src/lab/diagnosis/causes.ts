// Every cause of the diagnosis, with its figures and its words. The type `Cause` follows from these
// tables, so no cause can lack its words.

import { capitalize, formatCount, formatList, pluralize } from '../explanations/words'
import { type LostForward, lostForwardText } from '../traffic/port-forward'
import { machineCauses } from './machine-causes'
import { slownessCauses } from './slowness'
import {
  type Logged,
  logText,
  type Names,
  names,
  namesMax,
  type On,
  quote,
  type Table,
  type Words,
} from './wording'

type In = { readonly container: string }

const be = (all: Names) => pluralize(all.length, 'is')

interface QuorumFigures {
  readonly members: number
  readonly votes: number
  /** `master` or `etcd machine`. */
  readonly noun: string
  readonly off: Names
  readonly starting: Names
  /** The machines that are on, but whose etcd doesn't run. */
  readonly stopped: Names
}

function noQuorumText({ members, votes, noun, off, starting, stopped }: QuorumFigures): string {
  const needed = Math.floor(members / 2) + 1
  const reasons = [
    off.length > 0 && `${off.length} of ${formatCount(members, noun)} ${be(off)} off`,
    starting.length > 0 && `${names(starting, noun)} ${be(starting)} still starting`,
    stopped.length > 0 && `etcd isn't running on ${names(stopped, noun)}`,
    members - off.length - starting.length - stopped.length >= needed &&
      'No side of the network has a majority',
  ].filter((reason) => reason !== false)
  const reason = formatList(reasons.map((text, i) => (i > 0 ? text.replace(/^No/, 'no') : text)))
  if (members === 1) return `${reason}, so nothing can be changed.`
  return `${reason}, so etcd has no quorum (${votes} left, ${needed} needed) and nothing can be changed.`
}

const controlPlaneCauses = {
  mastersOff: ({ count, stoppedPods }: { count: number; stoppedPods?: 'own' | 'all' }) => [
    'masters off',
    stoppedPods === 'all'
      ? `${count === 1 ? 'The only node is' : 'All nodes are'} off, so the control plane and all pods have stopped.`
      : `${count === 1 ? 'The master is' : 'All masters are'} off. Pods ${stoppedPods ? 'on other nodes ' : ''}keep running, but nothing replaces them.`,
  ],
  mastersReset: () => [
    'masters reset',
    'Every master was reset. Run kubeadm init on one to create a new cluster.',
  ],
  noQuorum: (figures: QuorumFigures) => ['no quorum', noQuorumText(figures)],
  /** A remark. */
  quorumKept: ({ votes, members }: { votes: number; members: number }) => [
    `${votes} of ${members} members`,
    `etcd still has a quorum (${votes} of ${members} members are connected).`,
  ],
  electing: () => ['electing', 'etcd is electing a leader.'],
  etcdFull: () => [
    'etcd is full',
    'etcd has exceeded its space quota, so it accepts only reads and deletions.',
  ],
  balancerDown: ({ how }: { how: 'off' | 'starting' | 'cut off' }) => [
    'API unreachable',
    `The load balancer is ${how}, so clients and workers can't reach the masters.`,
  ],
  noApiServer: ({ isStarting }: { isStarting: boolean }) => [
    'no API server',
    isStarting ? 'No API server is ready yet.' : 'No API server is running with access to etcd.',
  ],
  apiSilent: ({ message }: { message?: string | undefined }) => [
    'API unreachable',
    message
      ? `The API fails with ${quote(message)}.`
      : 'Clients are still reconnecting to the API.',
  ],
  certificateExpired: () => [
    'certificate expired',
    "The API server's certificate has expired, so kubectl and the components refuse to connect.",
  ],
  clientCutOff: ({ master }: { master?: string }) => [
    'API unreachable',
    `Your computer is cut off from ${master ?? 'the load balancer'}.`,
  ],
  /** `roles` are `the controller manager` and `the scheduler`. */
  takeover: ({ roles, hasStandby }: { roles: Names; hasStandby: boolean }, when: string) => [
    'taking over',
    `${capitalize(formatList(roles))} ${pluralize(roles.length, 'has')} no leader. ${hasStandby ? 'A standby' : 'The restarted process'} takes over after the old Lease expires${when}.`,
  ],
  noLeader: ({ roles }: { roles: Names }) => [
    'no leader',
    `No working master runs ${formatList(roles)}.`,
  ],
  noLease: ({ roles }: { roles: Names }) => [
    'no leader',
    `${capitalize(formatList(roles))} can't get a leader Lease.`,
  ],
  controllerOff: ({ controller }: { controller: string }) => [
    'controller off',
    `The controller manager's flag --controllers turns the ${controller} controller off.`,
  ],
  noDns: () => ['no DNS', "DNS has no pods, so pods can't resolve any name."],
} as const satisfies Table

/** What becomes of the pods on a machine that is down. */
export type Fate =
  | 'unnoticed'
  | 'untainted'
  | 'replaced'
  | 'replacedUnlessHeard'
  | 'evicted'
  | 'returning'
  | 'stopping'
  | 'noControlPlane'
  | 'noWorker'
  | 'notEvicted'
  | 'stillHeard'
  | 'tolerated'
  | 'unconfirmed'
  | 'tied'
  | 'noController'

interface LostFigures {
  readonly count: number
  readonly wanted: number
  readonly machines: Names
  /** Whether their containers still run, as on a machine that is only cut off. */
  readonly isRunning: boolean
  /** True if they run, and can still serve, while their kubelet doesn't. */
  readonly lacksKubelet?: boolean
  readonly fate: Fate
  /** True if another pod isn't ready either, so that “1 of 3” would mislead. */
  readonly hasOtherTrouble?: boolean
  /** True if their deadlines differ, so that the wait is only that of the first. */
  readonly isStaggered?: boolean
}

function lostText(figures: LostFigures, first: string): string {
  const { count, wanted, machines, isRunning, fate, isStaggered } = figures
  const when = first && isStaggered ? `, starting${first}` : first
  const where = names(machines, 'node')
  // A DaemonSet stops wanting a lost pod, so its total would differ from its card's.
  const isShare = !figures.hasOtherTrouble && fate !== 'tied'
  const some = isShare ? `${count} of ${Math.max(count, wanted)} pods` : formatCount(count, 'pod')
  const which = wanted === 1 && count === 1 ? 'The pod' : some
  const state = figures.lacksKubelet ? 'running without a kubelet' : 'out of reach'
  const lost = `${which} ${pluralize(count, 'is')} ${isRunning ? state : 'lost'} on ${where}`
  const them = count === 1 ? 'it' : 'them'
  const texts: { readonly [key in Fate]: string } = {
    unnoticed: `${lost}. Kubernetes notices that${when || ' when heartbeats are overdue'}.`,
    untainted: `${lost}. The countdown to eviction begins${first || " with the Node's taint"}.`,
    replaced: `${lost}, and will be replaced${when}.${when && ' Kubernetes waits in case the machine returns.'}`,
    replacedUnlessHeard: `${lost}, and will be replaced${when}, unless a heartbeat gets through first.`,
    evicted: `${lost}, and will be evicted${when}.`,
    returning: isRunning
      ? `Kubernetes waits for the status of ${formatCount(count, 'running pod')} on ${where}.`
      : `${which} ${count === 1 ? 'comes' : 'come'} back with ${where}.`,
    stopping: `${which} ${count === 1 ? 'stops' : 'stop'} with ${where}.`,
    noControlPlane: `${lost}. Without the control plane, nothing replaces ${them}.`,
    noWorker: `${lost}. No other worker can run a replacement.`,
    notEvicted: `${lost}. So many Nodes are NotReady that Kubernetes evicts nothing.`,
    stillHeard: `${lost}. Heartbeats still arrive from there, so nothing replaces ${them}.`,
    tolerated: `${lost}. Its toleration has no time limit, so nothing evicts ${them}.`,
    unconfirmed: `${lost}. To avoid two copies, Kubernetes waits until the Node is back, deleted or marked out of service.`,
    tied: `${lost}. A DaemonSet's pod belongs to its node, so nothing replaces ${them}.`,
    noController: `${lost}. It has no controller, so nothing replaces it.`,
  }
  return texts[fate]
}

const workloadCauses = {
  podsLost: (figures: LostFigures, when: string) => [
    figures.fate === 'unconfirmed'
      ? `waits for ${names(figures.machines, 'worker')}`
      : `${figures.count} ${figures.lacksKubelet ? 'without kubelet' : figures.isRunning ? 'out of reach' : 'lost'}`,
    lostText(figures, when),
  ],
  reconciling: ({ controller }: { controller: string }) => [
    'starting',
    `The ${controller} controller has yet to act on the latest change.`,
  ],
  starting: ({ pod }: { pod: string }) => ['starting', `${pod} is starting.`],
  pulling: ({ machine, image }: On & { image: string }) => [
    'pulling',
    `${machine} is pulling ${image}.`,
  ],
  stopping: ({ pod }: { pod: string }) => ['stopping', `${pod} is still stopping.`],
  held: ({ name, finalizer }: { name: string; finalizer: string }) => [
    'Terminating',
    `The finalizer ${finalizer} keeps ${name} from being deleted.`,
  ],
  minReady: (_: object, when: string) => [
    'starting',
    `A new pod counts as available${when || ' after minReadySeconds'}.`,
  ],
  paused: () => ['paused', 'The rollout is paused.'],
  oldPodBlocks: ({ pod }: { pod: string }) => [
    'old pod is broken',
    `${pod} has an earlier template, and never becomes ready. It isn't replaced until you delete it.`,
  ],
  /** A remark. */
  noEligibleNode: () => ['no node fits', 'No node matches it, so it needs no pods.'],
  jobFailed: ({ message, logLine }: Logged & { message: string }) => [
    'failed',
    `The Job has failed with ${quote(message)}.${logText(logLine)}`,
  ],
  firstRun: (_: object, when: string) => ['scheduled', `Its first Job starts${when}.`],
  podFailed: ({ pod, message, logLine }: Logged & { pod: string; message: string }) => [
    'failed',
    `${pod} has failed with ${quote(message)}, and isn't restarted.${logText(logLine)}`,
  ],
  quotaExceeded: (quota: { name: string; resource: string; needs: string; hard: string }) => [
    'quota exceeded',
    `ResourceQuota ${quota.name} has no room for ${quota.needs} more of ${quota.resource}. It allows ${quota.hard} in all.`,
  ],
  quotaDemands: ({ name, resource }: { name: string; resource: string }) => [
    `needs ${resource}`,
    `ResourceQuota ${name} requires every container to set ${resource}.`,
  ],
  limitRange: ({ rule }: { rule: string }) => [
    'violates LimitRange',
    `A LimitRange refuses its pods, because the ${rule}.`,
  ],
  podSecurity: ({ level, violation }: { level: string; violation: string }) => [
    'violates PodSecurity',
    `The namespace enforces the Pod Security level ${level}, which rejects ${quote(violation)}.`,
  ],
  refused: ({ message }: { message: string }) => [
    'pods refused',
    `The API server refuses its pods with ${quote(message)}.`,
  ],
} as const satisfies Table

/** What keeps a pod off a node, as the predicates for one node and for several. */
const obstacles = {
  cordoned: ['is cordoned', 'are cordoned'],
  unavailable: ['is unavailable', 'are unavailable'],
  labels: ['has other labels', 'have other labels'],
  taint: ['has a taint', 'have a taint'],
  volume: ["can't reach the volume", "can't reach the volume"],
  room: ['has no room', 'have no room'],
  port: ['has the host port in use', 'have the host port in use'],
  placement: ['would break a placement rule', 'would break a placement rule'],
} as const
export type Obstacle = keyof typeof obstacles
type Rejected = { readonly machines: Names; readonly why: Obstacle }

/** `others` are the remaining nodes, of which several with one obstacle are only counted. */
function needsNodeText({
  count,
  others,
  ...first
}: Rejected & { count: number; others: readonly Rejected[] }): Words {
  const clauses = [first, ...others].map(({ machines, why }, index) => {
    const isPlural = machines.length > 1
    const subject =
      isPlural && index > 0 ? formatCount(machines.length, 'node') : names(machines, 'node')
    return `${subject} ${obstacles[why][Number(isPlural)]}`
  })
  const reasons = clauses.length === 2 ? clauses.join(', and ') : formatList(clauses)
  return [
    `node ${first.why}`,
    `${count > 1 ? `${count} pods are` : 'The pod is'} Pending because ${reasons}.`,
  ]
}

const schedulingCauses = {
  scheduling: ({ pod }: { pod: string }) => ['Pending', `${pod} waits for the scheduler.`],
  awaitsRoom: ({ pod, what }: { pod: string; what: string }) => [
    'Pending',
    `${pod} is Pending until ${what}.`,
  ],
  gated: ({ gate }: { gate: string }) => [
    'SchedulingGated',
    `The scheduling gate ${gate} holds the pod back.`,
  ],
  noScheduler: ({ name }: { name: string }) => [
    'no such scheduler',
    `No scheduler with the name ${name} has taken the pod.`,
  ],
  tooLittle: (need: { resource: string; requested: string; free: string }) => [
    `asks too much ${need.resource}`,
    `A pod's request for ${need.resource} is ${need.requested}, but no node that it can use has more than ${need.free} left.`,
  ],
  noNodeLabel: ({ label }: { label: string }) => [
    'no node matches',
    `No node that takes pods has the label ${label}.`,
  ],
  tainted: ({ machines, taint }: { machines: Names; taint: string }) => [
    'taint not tolerated',
    `The pod fits only on ${names(machines, 'node')}, but doesn't tolerate the taint ${taint}.`,
  ],
  needsNode: needsNodeText,
  /** `reasons` is a clause such as `3 nodes have its port in use`. */
  unschedulable: ({ reasons }: { reasons: string }) => [
    'no node fits',
    `The pod is Pending because ${reasons}.`,
  ],
} as const satisfies Table

export type PullProblem = 'absent' | 'denied' | 'invalid' | 'noHost' | 'never' | 'other'

const pullTexts: { readonly [problem in PullProblem]: (image: string) => Words } = {
  absent: (image) => ['image not found', `No registry has the image ${image}.`],
  denied: (image) => ['image not found', `The image ${image} doesn't exist, or needs a password.`],
  invalid: (image) => ['invalid image name', `${image} isn't a valid image name.`],
  noHost: (image) => ['no such registry', `The registry of ${image} doesn't exist.`],
  never: (image) => [
    'image not on node',
    `${image} isn't on the node, and imagePullPolicy forbids pulling it.`,
  ],
  other: (image) => ['pull fails', `${image} can't be pulled.`],
}

interface ProbeFigures extends In {
  readonly probe: 'readiness' | 'liveness' | 'startup'
  /** Continues the sentence, such as `, which gets the status 404 for /healthz`. Can be empty. */
  readonly detail: string
}

const containerCauses = {
  image: ({ image, problem }: { image: string; problem: PullProblem }) => pullTexts[problem](image),
  localImage: ({ image, advice }: { image: string; advice: string }) => [
    'image not on node',
    `${image} is on your computer, but not on the node. ${advice}`,
  ],
  alwaysPulls: ({ image }: { image: string }) => [
    'image not in registry',
    `${image} is on the node, but imagePullPolicy Always, the default for :latest, needs it in a registry. Set IfNotPresent.`,
  ],
  /** `outage` is a clause such as `its registry is down`. */
  registry: ({ image, outage }: { image: string; outage: string }) => [
    'pull fails',
    `${image} can't be pulled, because ${outage}.`,
  ],
  noProgram: ({ image, program }: { image: string; program: string }) => [
    `no ${program}`,
    `The image ${image} has no program ${program}.`,
  ],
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
  jobKeepsRunning: ({ container, other }: In & { other: string }) => [
    'never finishes',
    `Container ${other} has ended, but the pod doesn't end while ${container} runs. A sidecar belongs in initContainers, with restartPolicy Always.`,
  ],
  hookFails: ({ container }: In) => [
    'postStart fails',
    `The postStart hook of container ${container} fails, so the kubelet kills it.`,
  ],
  outOfMemory: ({ container, limit }: In & { limit: string | undefined }) => [
    'OOMKilled',
    `Container ${container} ${limit ? `uses more memory than its limit of ${limit}` : 'runs out of memory'}, so it is killed.`,
  ],
  crashesBecause: ({ container, reason, fix }: In & { reason: string; fix: string }) => [
    'crashing',
    `Container ${container} crashes because ${reason}. ${fix}`,
  ],
  crashes: (crash: In & Logged & { exitCode: number; isRepeated: boolean }, when: string) => [
    'crashing',
    crash.isRepeated
      ? `Container ${crash.container} keeps ending with exit code ${crash.exitCode}.${logText(crash.logLine) || ' Its log may show why.'}`
      : `Container ${crash.container} ended with exit code ${crash.exitCode}, and gets another try${when}.`,
  ],
  commandEnds: ({ container, exitCode, logLine }: In & Logged & { exitCode: number }) => [
    `exits with ${exitCode}`,
    `The command of container ${container} ends with exit code ${exitCode}${exitCode === 0 ? ', so the kubelet keeps restarting it (restartPolicy: Always)' : ''}.${logText(logLine)}`,
  ],
  /** The cause is gone, or was a single event. */
  retrying: ({ what }: { what: string }, when: string) => [
    'retrying',
    `Kubernetes tries again to ${what}${when}.`,
  ],
  probeFails: ({ container, probe, detail }: ProbeFigures) => [
    `${probe} probe fails`,
    `Container ${container} fails its ${probe} probe${detail}.${probe === 'readiness' ? '' : ' The kubelet kills it for that.'}`,
  ],
  /** A remark. */
  livenessFails: (probe: { workload: string; detail: string; threshold: number }) => [
    'liveness probe fails',
    `A container of ${probe.workload} fails its liveness probe${probe.detail}, and is killed after ${formatCount(probe.threshold, 'failure')} in a row.`,
  ],
  /** `withNewline` is the variable whose value ends in one. */
  loginRefused: (
    login: In & { host: string; message: string; withNewline: string | undefined },
  ) => [
    'login refused',
    `${login.host} refused the latest login of container ${login.container} with ${quote(login.message)}.${login.withNewline ? ` ${login.withNewline} ends in a newline.` : ''}`,
  ],
  /** A remark. */
  rootPasswordNewline: ({ workload }: { workload: string }) => [
    'newline in password',
    `The root password of ${workload} ends in a newline, with which MongoDB creates no root user. Encode passwords with echo -n.`,
  ],
  /** A remark. `hidden` is the path of a mount that the image's own, deeper `VOLUME` covers. */
  dataOffVolume: (data: {
    workload: string
    path: string
    volume: string
    hidden: string | undefined
  }) => [
    'data not on volume',
    `The data of ${data.workload} is lost with its pod, because ${data.path} isn't on volume ${data.volume}.${data.hidden ? ` The image's own VOLUME covers that part of ${data.hidden}.` : ''}`,
  ],
  /** `holder` is a variable's name, `command` or `args`, and `reason` a clause. */
  unexpanded: (text: { reference: string; holder: string; reason: string }) => [
    'variable not expanded',
    `${text.reference} in ${text.holder} isn't expanded, because ${text.reason}.`,
  ],
  probeDelay: ({ container, probe }: Omit<ProbeFigures, 'detail'>, when: string) => [
    'starting',
    `The ${probe} probe of container ${container} first runs${when}.`,
  ],
  probing: ({ container, probe }: Omit<ProbeFigures, 'detail'>) => [
    'not ready yet',
    `Container ${container} has yet to pass its ${probe} probe.`,
  ],
  /** `condition` is the command that its loop repeats. */
  initializing: ({
    container,
    condition,
    logLine,
  }: In & Logged & { condition?: string | undefined }) => [
    'initializing',
    `Init container ${container} ${condition ? `still waits for ${quote(condition)}` : "hasn't finished"}.${logText(logLine)}`,
  ],
  readinessGate: ({ condition }: { condition: string }) => [
    'readiness gate',
    `Nothing has set the condition ${condition}, which is a readiness gate.`,
  ],
} as const satisfies Table

const referenceCauses = {
  applying: () => ['applying', 'The rest of the manifest is still being applied.'],
  missingObject: ({
    kind,
    name,
    elsewhere,
  }: {
    kind: string
    name: string
    elsewhere?: string
  }) => [
    `no such ${kind}`,
    `${kind} ${name} doesn't exist${elsewhere ? ` in this namespace. There is one in ${elsewhere}` : ''}.`,
  ],
  /** `noun` is `key`, `port` or `listener`. */
  missingPart: (part: { owner: string; noun: string; value: string; others: Names }) => [
    `no ${part.noun} ${part.value}`,
    `${part.owner} has no ${part.noun} ${part.value}${part.others.length > 0 && part.others.length <= namesMax ? `, only ${formatList(part.others)}` : ''}.`,
  ],
  noMatch: ({ selector }: { selector: string }) => [
    'matches no pods',
    `No pod has the labels ${selector}.`,
  ],
  noEndpoints: () => ['no endpoints', 'It has no selector, and no EndpointSlice has an address.'],
  notListening: ({ pod, port, others }: { pod: string; port: string; others: Names }) => [
    `nothing on port ${port}`,
    `Nothing listens on port ${port} in ${pod}${others.length > 0 ? `. It listens on ${names(others, 'other port')}` : ''}.`,
  ],
  notListeningYet: ({ pod, port }: { pod: string; port: number }) => [
    'not listening yet',
    `${pod} gets requests, but doesn't listen on port ${port} yet.`,
  ],
  onlyLoopback: ({ pod, port }: { pod: string; port: number }) => [
    'only on localhost',
    `${pod} listens on port ${port} only for localhost (127.0.0.1).`,
  ],
  deadEndpoint: (
    dead: On & { isRemoved: boolean; stranger?: string; all?: Names },
    when: string,
  ) => [
    'dead endpoint',
    `${dead.stranger ? `Some requests reach ${dead.stranger}, which has a pod's old address on ${dead.machine}` : `Requests still go to ${dead.all ? `pods on ${names(dead.all, 'worker')}` : `a pod on ${dead.machine}`}, and those fail`}. ${dead.isRemoved ? `That ends${(!dead.all && when) || ` when ${dead.all ? 'their endpoints are' : 'its endpoint is'} removed`}` : `Nothing can remove ${dead.all ? 'their endpoints' : 'its endpoint'}`}.`,
  ],
  onlyNodeDown: ({ machine }: On) => ['node down', `Requests fail until ${machine} runs again.`],
  staleRules: ({ machine, all }: On & { all: Names }) => [
    'outdated rules',
    all.length > 1
      ? `Requests fail when ${names(all, 'worker')} follow their outdated Service rules.`
      : `Some requests fail, because ${machine} still sends them to pods that it can't reach.`,
  ],
  lateRules: ({ machine }: On) => [
    'outdated rules',
    `${machine} has yet to get the latest rules, so some requests through it fail.`,
  ],
  endpointCutOff: ({ machine, other }: On & { other: string }) => [
    'link cut',
    `Requests from ${machine} to its pod on ${other} fail, because that link is cut.`,
  ],
  policyBlocks: ({
    policy,
    caller,
    target,
  }: {
    policy: string
    caller: string
    target: string
  }) => [
    'blocked by policy',
    `NetworkPolicy ${policy} blocks the calls of ${caller} to ${target}.`,
  ],
  /** A remark. */
  policyDropped: (drop: { policy: string; caller: string; target: string | undefined }) => [
    'request dropped',
    `NetworkPolicy ${drop.policy} has dropped a request from ${drop.caller}${drop.target ? ` to ${drop.target}` : ''}.`,
  ],
  forwardLost: ({ forward }: { forward: LostForward }) => ['ended', lostForwardText(forward)],
  noIngressClass: () => [
    'no class',
    'It has no ingressClassName, and no IngressClass is the default. No controller serves it.',
  ],
  routeRejected: ({ message }: { message: string }) => [
    'not accepted',
    `Its Gateway reports ${quote(message)}.`,
  ],
  /** A remark. */
  noAddress: () => ['no address', 'No load balancer has given it an external address.'],
  /** A remark. `what` is such as `an ingress controller`. */
  notInstalled: ({ what }: { what: string }) => [
    'no address',
    `It gets no address, because the cluster has no ${what}.`,
  ],
  /** The words of `explain/storage`. */
  storage: ({ brief, sentence }: { brief: string; sentence: string }) => [brief, sentence],
  binding: ({ claim }: { claim: string }) => [
    'Binding',
    `Claim ${claim} is being bound to a volume.`,
  ],
  /** `difference` is a predicate such as `has only 1Gi`. */
  volumeMismatch: (near: { claim: string; volume: string; difference: string }) => [
    'No matching volume',
    `No volume matches claim ${near.claim}. ${near.volume} ${near.difference}.`,
  ],
  noMetrics: ({ brief, reason }: { brief: string; reason: string }) => [
    brief,
    `The autoscaler can't act, because ${reason}.`,
  ],
  rescaling: ({ from, to }: { from: number; to: number }, when: string) => [
    `scales to ${to}`,
    `It scales from ${from} to ${formatCount(to, 'pod')}${when}.`,
  ],
  hidden: ({ kind }: { kind: string }) => [
    'unknown',
    `The page can't read the cluster's ${kind}s.`,
  ],
} as const satisfies Table

const causes = {
  ...controlPlaneCauses,
  ...machineCauses,
  ...slownessCauses,
  ...workloadCauses,
  ...schedulingCauses,
  ...containerCauses,
  ...referenceCauses,
}

type Causes = typeof causes
type FiguresOf<Word> = Word extends (figures: infer Figures, when: string) => Words
  ? Figures
  : never

export type Cause = {
  [Type in keyof Causes]: Readonly<{ type: Type } & FiguresOf<Causes[Type]>>
}[keyof Causes]

export function wordsOf(cause: Cause, when = ''): Words {
  return (causes[cause.type] as (figures: Cause, when: string) => Words)(cause, when)
}
