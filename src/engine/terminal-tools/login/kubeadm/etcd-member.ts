// Adds and removes the machine's etcd member: `CreateStackedEtcdStaticPodManifestFile`,
// `CheckLocalEtcdClusterStatus` and `RemoveStackedEtcdMemberFromCluster` in
// cmd/kubeadm/app/phases/etcd.

import type { Pod } from '../../../api/generated/core-v1'
import { PODS } from '../../../api/resources'
import { EtcdClient } from '../../../control-plane/etcd/client'
import type { EtcdResponses } from '../../../control-plane/etcd/responses'
import type { EtcdRequest } from '../../../control-plane/etcd/rpc'
import type { Task } from '../../../sim/task'
import { minutes } from '../../../sim/time'
import { attempt, CliFailure } from '../../cobra/failure'
import {
  connect,
  etcdDirectory,
  type KubeadmCall,
  manifestPath,
  request,
  retry,
  unwrapResponse,
  writeFile,
} from './call'
import { withArguments } from './cluster-configuration'
import { readCertificate, readKeyPair } from './pki'

/** kubeadm's `etcdAPICall` timeout. */
const etcdTimeout = minutes(2)
const urlsAnnotation = 'kubeadm.kubernetes.io/etcd.advertise-client-urls'

const peerUrlOf = ({ host }: KubeadmCall): string => `https://${host.machine.ip}:2380`

function createEtcdClient(call: KubeadmCall, urls: readonly string[]): EtcdClient {
  const { certificate } = readKeyPair(call, 'pki/etcd/healthcheck-client')
  const ca = readCertificate(call, 'pki/etcd/ca')
  const endpoints = urls.map((url) => url.replace('https://', ''))
  return new EtcdClient(call.env, endpoints, { tls: { certificate, authorities: ca ? [ca] : [] } })
}

/** Connects to the members whose pods the API server lists, the machine's own one last. */
function* connectToEtcd(call: KubeadmCall): Task<EtcdClient> {
  const client = connect(call)
  const selector = { namespace: 'kube-system', labelSelector: 'component=etcd,tier=control-plane' }
  const context = 'could not retrieve the list of etcd endpoints'
  const pods = unwrapResponse(yield* request(call, () => client.list<Pod>(PODS, selector)), context)
  const urls = pods.items.flatMap(({ metadata }) => metadata.annotations?.[urlsAnnotation] ?? [])
  if (urls.length === 0) throw new CliFailure(`${context}: no etcd pods were found`)
  const isOwn = (url: string) => Number(url.includes(`//${call.host.machine.ip}:`))
  return createEtcdClient(
    call,
    urls.toSorted((a, b) => isOwn(a) - isOwn(b)),
  )
}

/** Sends a request until it succeeds, for at most `etcdTimeout`. */
function* callEtcd<R extends EtcdRequest>(
  call: KubeadmCall,
  etcd: EtcdClient,
  etcdRequest: R,
): Task<EtcdResponses[R['type']]> {
  let response: EtcdResponses[R['type']] | undefined
  yield* retry(call, etcdTimeout, function* () {
    const result = yield* etcd.call(etcdRequest)
    if (!result.ok) return result.message
    response = result.value
    return undefined
  })
  return response as EtcdResponses[R['type']]
}

/** Waits for each voter, and fails unless a majority responds: kubeadm's `CheckClusterHealth`. */
export function* checkEtcd(call: KubeadmCall): Task<void> {
  yield* call.process.print('[check-etcd] Checking that the etcd cluster is healthy\n')
  const { members } = yield* callEtcd(call, yield* connectToEtcd(call), { type: 'memberList' })
  const urls = members.flatMap(({ clientUrls, isLearner }) => (isLearner ? [] : clientUrls))
  const errors: string[] = []
  for (const url of urls) {
    const status = yield* attempt(callEtcd(call, createEtcdClient(call, [url]), { type: 'status' }))
    if (status instanceof CliFailure) {
      errors.push(`the status of member ${url} is not available: context deadline exceeded`)
    }
  }
  if (errors.length * 2 < urls.length) return
  const all = errors.length === 1 ? errors[0] : `[${errors.join(', ')}]`
  throw new CliFailure(`etcd cluster is not healthy: ${all}`)
}

/** Adds the machine's member as a learner, starts it, and promotes it when it has caught up. */
export function* addMember(call: KubeadmCall, manifest: string): Task<void> {
  const { process, host } = call
  const etcd = yield* connectToEtcd(call)
  const peerUrl = peerUrlOf(call)
  const isOwn = ({ peerUrls }: { readonly peerUrls: readonly string[] }) =>
    peerUrls.includes(peerUrl)
  let { members } = yield* callEtcd(call, etcd, { type: 'memberList' })
  if (!members.some(isOwn)) {
    const addition = { type: 'memberAdd', peerUrls: [peerUrl], isLearner: true } as const
    members = (yield* callEtcd(call, etcd, addition)).members
  }
  yield* process.print('[etcd] Announced new etcd member joining to the existing etcd cluster\n')
  const peers = members.map((member) => {
    return `${isOwn(member) ? host.machine.name : member.name}=${member.peerUrls[0]}`
  })
  const flags = [
    { name: 'initial-cluster', value: peers.join() },
    { name: 'initial-cluster-state', value: 'existing' },
  ]
  yield* process.print('[etcd] Creating static Pod manifest for "etcd"\n')
  call.process.files.makeDirectory(etcdDirectory, 0o700)
  writeFile(call, manifestPath('etcd'), withArguments(manifest, flags))
  const own = members.find(isOwn)
  if (own?.isLearner) yield* callEtcd(call, etcd, { type: 'memberPromote', id: own.id })
  yield* process.print(
    '[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s\n',
  )
  yield* callEtcd(call, createEtcdClient(call, [host.machine.ip]), { type: 'status' })
}

/** Removes the machine's member, unless it is the only one or is no member any more. */
export function* removeMember(call: KubeadmCall): Task<void> {
  const etcd = yield* connectToEtcd(call)
  const { members } = yield* callEtcd(call, etcd, { type: 'memberList' })
  const own = members.find(({ peerUrls }) => peerUrls.includes(peerUrlOf(call)))
  if (own && members.length > 1) yield* callEtcd(call, etcd, { type: 'memberRemove', id: own.id })
}
