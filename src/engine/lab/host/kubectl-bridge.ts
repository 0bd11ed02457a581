/**
 * The WebSocket path of the kubectl bridge, through which a real kubectl on the same computer
 * reaches the page's cluster.
 */
export const kubectlBridgePath = '/door'
/**
 * The name of the `<meta>` element that a server adds to the page if it offers the kubectl bridge.
 */
export const kubectlBridgeMetaName = 'kubarium-door'

/**
 * The server's first message on the kubectl bridge. `line` is the shell command that points a
 * terminal's kubectl at this cluster.
 */
export interface KubectlBridgeGreeting {
  readonly type: 'door'
  readonly line: string
}
