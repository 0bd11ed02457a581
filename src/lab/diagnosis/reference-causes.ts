// The causes that lie between objects: references, endpoints, routes, claims and metrics.

import { formatCount, formatList } from '../explanations/words'
import { type LostForward, lostForwardText } from '../traffic/port-forward'
import { type Names, names, namesMax, type On, quote, type Table } from './wording'

export const referenceCauses = {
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
