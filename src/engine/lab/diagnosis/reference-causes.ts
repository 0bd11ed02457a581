// The causes that lie between objects: references, endpoints, routes and metrics.

import { parseIpv4 } from '../../std/ipv4'
import { formatCount, formatList } from '../explanations/words'
import { type LostForward, lostForwardText } from '../traffic/port-forward'
import { type CauseTable, row, waitingForMachines } from './cause-row'
import { type Names, names, namesMax, type On, quote } from './wording'

type Remedy = { readonly command: string | undefined }

export interface MissingObject {
  readonly kind: string
  readonly name: string
  /** Another namespace that has such an object. */
  readonly elsewhere?: string
  /** The namespace's only unused claim, if a claim is missing. */
  readonly unused?: string
}

const remedyText = (command: string | undefined) => (command ? ` Run ${quote(command)}.` : '')

export const referenceCauses = {
  applying: row({
    words: () => ['applying', 'The rest of the manifest is still being applied.'],
    isBrief: true,
  }),
  missingObject: row({
    words: ({ kind, name, elsewhere, unused }: MissingObject) => [
      `no such ${kind}`,
      kind === 'Service' && parseIpv4(name) !== undefined
        ? `No Service has the address ${name}. Use the Service's name instead.`
        : `${kind} ${name} doesn't exist${elsewhere ? ` in this namespace. There is one in ${elsewhere}` : ''}.${unused ? ` Did you mean ${unused}, which no pod uses?` : ''}`,
    ],
    isMendable: true,
    isDisagreement: true,
  }),
  /** A remark. */
  guessedPort: row({
    words: (ports: { service: string; targetPort: number; containerPort: number }) => [
      `port ${ports.targetPort} or ${ports.containerPort}?`,
      `Service ${ports.service} has the targetPort ${ports.targetPort}, but its pod has the containerPort ${ports.containerPort}. Set the targetPort to ${ports.containerPort}, unless your program listens on ${ports.targetPort}. The stand-in listens on both.`,
    ],
    marksField: true,
    warns: 'whenTouched',
  }),
  /** `noun` is `key`, `port` or `listener`. */
  missingPart: row({
    words: (part: { owner: string; noun: string; value: string; others: Names }) => [
      `no ${part.noun} ${part.value}`,
      `${part.owner} has no ${part.noun} ${part.value}${part.others.length > 0 && part.others.length <= namesMax ? `, only ${formatList(part.others)}` : ''}.`,
    ],
    isMendable: true,
    isDisagreement: true,
  }),
  noMatch: row({
    words: ({ selector }: { selector: string }) => [
      'matches no pods',
      `No pod has the labels ${selector}.`,
    ],
    isMendable: true,
    isDisagreement: true,
  }),
  noEndpoints: row({
    words: () => ['no endpoints', 'It has no selector, and no EndpointSlice has an address.'],
    isMendable: true,
  }),
  notListening: row({
    words: ({ pod, port, others }: { pod: string; port: string; others: Names }) => [
      `nothing on port ${port}`,
      `Nothing listens on port ${port} in ${pod}${others.length > 0 ? `. It listens on ${names(others, 'other port')}` : ''}.`,
    ],
    endsByRequest: true,
    isMendable: true,
  }),
  neverListens: (lack: { pod: string; port: number; reason: string; fix: string }) => [
    `nothing on port ${lack.port}`,
    `Nothing listens on port ${lack.port} in ${lack.pod}, because ${lack.reason}. ${lack.fix}`,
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
  staleRules: row({
    words: ({ machine, all }: On & { all: Names }) => [
      'outdated rules',
      all.length > 1
        ? `Requests fail when ${names(all, 'worker')} follow their outdated Service rules.`
        : `Some requests fail, because ${machine} still sends them to pods that it can't reach.`,
    ],
    waitsFor: ({ all }) => waitingForMachines(all),
  }),
  lateRules: row({
    words: ({ machine, service }: On & { service: string }) => [
      'outdated rules',
      `${machine} has yet to get the latest rules for Service ${service}, so requests to it can fail there.`,
    ],
    waitsFor: () => ({ purpose: "for kube-proxy's new rules" }),
  }),
  endpointCutOff: ({ machine, other }: On & { other: string }) => [
    'link cut',
    `Requests from ${machine} to its pod on ${other} fail, because that link is cut.`,
  ],
  forwardLost: ({ forward }: { forward: LostForward }) => ['ended', lostForwardText(forward)],
  noIngressClass: row({
    words: ({ hasDefault }: { hasDefault: boolean }) => [
      'no class',
      `It has no ingressClassName, and ${hasDefault ? 'only a new Ingress gets the default class' : 'no IngressClass is the default'}. No controller serves it.`,
    ],
    isMendable: true,
  }),
  /** A remark. */
  targetPortAsBackend: row({
    words: (ports: { service: string; targetPort: string; port: number }, _, it) => [
      `port ${ports.port}, not ${ports.targetPort}`,
      `${it} names ${ports.targetPort}, which is the targetPort of Service ${ports.service}. ingress-nginx accepts that, but other controllers need the Service's port, ${ports.port}.`,
    ],
    marksField: true,
  }),
  routeRejected: row({
    words: ({ message }: { message: string }) => [
      'not accepted',
      `Its Gateway reports ${quote(message)}.`,
    ],
    isMendable: true,
  }),
  /** A remark. `stray` is the field whose dash has split the host's rule in two. */
  noPaths: row({
    words: ({ host, stray }: { host: string; stray: string | undefined }, _, it) => [
      'host without paths',
      `${it} has no paths in its rule for ${host}. ${stray ? `Remove the dash before ${stray}, which begins another rule` : 'Add http.paths to that rule'}.`,
    ],
    marksField: true,
  }),
  /** A remark. `fix` is a sentence without its period. */
  literalPath: row({
    words: ({ path, fix }: { path: string; fix: string }, _, it) => [
      'path is literal',
      `${it} matches the path ${path} literally, not as a pattern. ${fix}.`,
    ],
    marksField: true,
  }),
  /** A remark. */
  scaledToZero: ({ workload }: { workload: string }, _: string, it: string) => [
    'no endpoints',
    `${it} has no endpoints, because ${workload} is scaled to 0.`,
  ],
  /** A remark. `command` is undefined if this cluster has no usual remedy. */
  noAddress: ({ command }: Remedy, _: string, it: string) => [
    'no address',
    `${it} has no external address, because no load balancer has given it one.${remedyText(command)}`,
  ],
  notAdvertised: row({
    words: (lack: { address: string; pool: string; namespace: string }) => [
      'address not announced',
      `No node announces its external address ${lack.address}, because no L2Advertisement in ${lack.namespace} covers the pool ${lack.pool}.`,
    ],
    isMendable: true,
  }),
  /** A remark. `what` is such as `ingress controller`. */
  notInstalled: ({ what, command }: Remedy & { what: string }, _: string, it: string) => [
    'no address',
    `${it} gets no address, because the cluster has no ${what}.${remedyText(command)}`,
  ],
  /** A remark. `meant` is a headless Service that selects the pods. */
  noPodNames: (
    {
      field,
      name,
      meant,
    }: {
      field: string
      name: string
      meant?: string | undefined
    },
    _: string,
    it: string,
  ) => [
    'no DNS names',
    `${it} gets no DNS names for its pods, because its ${field} is ${name}, and no Service has that name.${meant ? ` The headless Service is called ${meant}.` : ''}`,
  ],
  noMetrics: row({
    words: ({ brief, reason }: { brief: string; reason: string }) => [
      brief,
      `The autoscaler can't act, because ${reason}.`,
    ],
    isMendable: true,
  }),
  unknownTarget: ({ field, meant }: { field: string; meant: string }) => [
    `wrong ${field}`,
    `The autoscaler can't find its target, because the ${field} in scaleTargetRef is wrong. Write ${meant}.`,
  ],
  rescaling: ({ from, to }: { from: number; to: number }, when: string, it: string) => [
    `scales to ${to}`,
    `${it} scales from ${from} to ${formatCount(to, 'pod')}${when}.`,
  ],
  hidden: ({ kind }: { kind: string }) => [
    'unknown',
    `The page can't read the cluster's ${kind}s.`,
  ],
} as const satisfies CauseTable
