// The contract between the page and `kubarium attach`, which connects it to a real cluster.
import type { Secret } from '../../api/generated/core-v1'

/** The path of the WebSocket over which the page speaks the engine protocol. */
export const attachPath = '/lab/v1/attach'

/** The `<meta>` element by which `kubarium attach` marks the page that it serves. */
export const attachMetaName = 'kubarium-attach'

/** The parameter of the printed link that holds the token: `#attach=TOKEN`. */
export const attachTokenParameter = 'attach'

/** The page offers two WebSocket subprotocols: this one, and then its token. */
export const attachSubprotocol = 'kubarium'

/** The WebSocket close code for a missing or wrong token. Reconnecting won't help. */
export const wrongTokenCloseCode = 4401

/** The value of every key of a Secret that reaches the page. It isn't valid base64. */
export const redactedValue = '<redacted>'

/** A Secret from a list or a watch of many. Its keys, and whether it is immutable, are unknown. */
export interface ListedSecret extends Secret {
  readonly keyCount: number
}

export const isListedSecret = (object: object): object is ListedSecret => 'keyCount' in object

/** The reason of a Status with code 0, if something other than the API server responded. */
export const foreignResponseReason = 'ForeignResponse'

/** The response header that marks a 403 from `kubarium attach` itself, not from the cluster. */
export const refusedByAttachHeader = 'kubarium-refused'

/** What the page may know about the cluster that it is attached to. */
export interface Attachment {
  /** The name of the kubeconfig context. */
  readonly context: string
  /** The absolute path that `--kubeconfig` names. Undefined without that flag. */
  readonly kubeconfig?: string
  /** The API server's host and port. */
  readonly server: string
  /** The namespaces of `--namespace`, outside which nothing is read or written. Empty for all. */
  readonly namespaces: readonly string[]
  /** The namespace of objects that name none: the context's, or the first of `--namespace`. */
  readonly defaultNamespace: string
  readonly allowsWrites: boolean
}

/** The first message on the WebSocket. */
export interface AttachGreeting {
  readonly type: 'attached'
  readonly attachment: Attachment
}
