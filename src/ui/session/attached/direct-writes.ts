import type { Transport } from '#engine/client/transport'

const selfReviewPath = /^\/apis\/(authorization|authentication)\.k8s\.io\/v1\/selfsubject\w+$/

/**
 * Refuses every write through `send`, so that an action that skips the review fails instead of
 * changing a real cluster. Reviewed writes run as kubectl, through `connect`.
 */
export function withoutDirectWrites(transport: Transport): Transport {
  return {
    send: async (request, signal) =>
      request.method === 'GET' || selfReviewPath.test(request.path)
        ? transport.send(request, signal)
        : { status: 405, body: { message: 'A write to a real cluster must be reviewed first.' } },
    watch: (request, sink) => transport.watch(request, sink),
    connect: (request, onFrame) => transport.connect(request, onFrame),
  }
}
