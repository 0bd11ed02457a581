// Builds the labels with which the page shows network messages in transit.
import type { KubeObject } from '../../api/object'
import * as resources from '../../api/resources'
import type { ConnectionFrame, ConnectionInput } from '../../client/connection'
import type { KubeletRequest } from '../../client/kubelet-api'
import type { ApiResponse, WatchEvent } from '../../client/request'
import type { WatchFrame, WireRequest } from '../../client/wire'
import type { PeerMessage } from '../../control-plane/etcd/peer-transport'
import type {
  ClientMessage,
  EtcdRequest,
  EtcdResult,
  WatchMessage,
  WatchRequest,
} from '../../control-plane/etcd/rpc'
import type { Message } from '../../control-plane/raft'
import type { MessageKind } from '../../lab/inspections/inspection'
import type { CallResult } from '../../sim/network'
import type { NetworkPayload } from '../../userland/net/network'

/**
 * The kind and display label of the request that opened a network connection, from which its
 * responses are labelled.
 */
export interface Topic {
  readonly kind: MessageKind
  readonly label: string
}

const kindsByPrefix: Readonly<Record<string, MessageKind>> = {
  raft: 'raft',
  etcd: 'etcd',
  lb: 'probe',
  http: 'traffic',
  kubelet: 'api',
}

/**
 * Classifies a message by the kind that its sender gave it, such as `raft.MsgApp` or `api.request`.
 */
function kindOf(sentKind: string): MessageKind {
  if (sentKind === 'api.watch' || sentKind === 'etcd.watch') return 'watch'
  if (sentKind === 'net.gateway') return 'traffic'
  if (sentKind === 'api.request' || sentKind === 'api.connect') return 'api'
  return kindsByPrefix[sentKind.slice(0, sentKind.indexOf('.'))] ?? 'other'
}

/**
 * Returns the kind and display label for a network message that opens a call or a stream, or for a
 * single packet.
 */
export function requestTopic(sentKind: string, content: unknown): Topic {
  const kind = kindOf(sentKind)
  return { kind, label: requestLabel(sentKind, kind, content) }
}

function requestLabel(sentKind: string, kind: MessageKind, content: unknown): string {
  if (kind === 'raft') return raftLabel((content as PeerMessage).message as Message)
  if (sentKind === 'etcd.watch')
    return `watch ${(content as ClientMessage<WatchRequest>).request.key}`
  if (kind === 'etcd') return etcdLabel((content as ClientMessage<EtcdRequest>).request)
  if (sentKind === 'net.gateway') return 'connect'
  if (kind === 'traffic') return trafficLabel(content)
  if (kind === 'other') return sentKind
  const { method, path } = sentKind.startsWith('kubelet.')
    ? (content as KubeletRequest)
    : (content as WireRequest).request
  return `${kind === 'watch' ? 'WATCH' : method} ${path}`
}

function raftLabel({ type, term, entries, reject }: Message): string {
  if (type === 'MsgApp' && entries.length > 0)
    return `${type} ${pluralize(entries.length, 'entry')}`
  if (type === 'MsgVote' || type === 'MsgPreVote') return `${type} for term ${term}`
  if (type === 'MsgVoteResp' || type === 'MsgPreVoteResp') {
    return `${type} ${reject ? 'no' : 'yes'}`
  }
  return reject ? `${type} rejected` : type
}

const pluralize = (count: number, what: 'entry'): string =>
  count === 1 ? `1 ${what}` : `${count} entries`

function etcdLabel(request: EtcdRequest): string {
  switch (request.type) {
    case 'range':
    case 'put':
    case 'deleteRange':
      return `${request.type} ${request.request.key}`
    case 'txn': {
      const [first] = request.request.success
      return first && first.type !== 'txn' ? `txn ${first.request.key}` : 'txn'
    }
    default:
      return request.type
  }
}

/**
 * Labels a packet that the datapath sends between machines, either for a pod or tunnelled through a
 * node.
 */
function trafficLabel(content: unknown): string {
  const { payload, tunnelTarget, ip, port } = content as {
    readonly payload?: NetworkPayload
    readonly tunnelTarget?: { readonly host: string; readonly port: number }
    readonly ip?: string
    readonly port?: number
  }
  const { http, protocolMessage } = payload ?? {}
  const path = http?.path === '/' ? '' : http?.path
  if (http) return `${http.method} ${tunnelTarget ? 'http://' : ''}${http.headers.host}${path}`
  return `${protocolMessage?.protocol ?? 'TCP'} ${tunnelTarget?.host ?? ip}:${tunnelTarget?.port ?? port}`
}

/** Labels the response to a call with its result, followed by the label of the request. */
export function responseLabel(
  topic: Topic | undefined,
  sentKind: string,
  content: unknown,
): string {
  const result = content as CallResult
  if (!result.ok) return withTopic(`connection ${result.error}`, topic)
  const { kind } = topic ?? {}
  const value = result.value as Partial<ApiResponse & EtcdResult<unknown> & { type: string }>
  if (kind === 'api' || kind === 'probe' || kind === 'traffic') {
    const { response, type, error } = value as {
      readonly response?: { readonly status: number }
      readonly type?: string
      readonly error?: string
    }
    const status = response?.status ?? value.status
    return withTopic(
      status === undefined || type === 'failed' ? (error ?? 'no answer') : `${status}`,
      topic,
    )
  }
  if (kind === 'etcd') return withTopic(value.ok === false ? 'error' : 'ok', topic)
  return withTopic(sentKind === 'net.reply' ? 'answer' : sentKind, topic)
}

const withTopic = (text: string, topic: Topic | undefined): string =>
  topic ? `${text} ${topic.label}` : text

/**
 * Returns the display label for one message on an open stream, such as a watch or an exec
 * connection.
 */
export function frameLabel(sentKind: string, topic: Topic | undefined, content: unknown): string {
  if (content === undefined) return withTopic('end', topic)
  if (sentKind === 'etcd.watch') return etcdFrameLabel(content as WatchMessage)
  if (sentKind === 'api.connect' || sentKind === 'kubelet.connect') {
    return withTopic((content as ConnectionInput | ConnectionFrame).type, topic)
  }
  if (sentKind !== 'api.watch') return sentKind
  const frame = content as WatchFrame
  if (frame.type === 'text') return withTopic('log lines of', topic)
  if (frame.type === 'open') return withTopic('200', topic)
  if (frame.type === 'end') return withTopic(`${frame.response.status}`, topic)
  return eventsLabel(frame.events)
}

function etcdFrameLabel(message: WatchMessage): string {
  if (message.type !== 'events') return `watch ${message.type}`
  const [first] = message.events
  return withRemainder(`${first?.type} ${first?.kv.key}`, message.events.length)
}

const resourceOf = new Map<string, string>()
for (const { kind, resource } of Object.values(resources)) resourceOf.set(kind, resource)

/** Labels a batch of watch events by its first event, as in `MODIFIED pods web-1`. */
function eventsLabel(events: readonly WatchEvent[]): string {
  const [first] = events
  if (!first) return 'no events'
  const { kind = '', metadata } = first.object as Partial<KubeObject>
  const what = `${first.type} ${resourceOf.get(kind) ?? kind}`
  const name = first.type === 'BOOKMARK' ? undefined : metadata?.name
  return withRemainder(name === undefined ? what : `${what} ${name}`, events.length)
}

const withRemainder = (label: string, count: number): string =>
  count > 1 ? `${label} and ${count - 1} more` : label
