// `kubectl auth whoami`. Mirrors `WhoAmIOptions.Run` in k8s.io/kubectl.
import type { UserInfo } from '../../../../api/generated/authentication-v1'
import type { KubeObject } from '../../../../api/object'
import type { Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { outputOf } from '../../printers/output-format'
import { printObjects } from '../../printers/print-objects'
import { TabWriter } from '../../printers/tab-writer'

interface SelfSubjectReview extends KubeObject {
  readonly status?: { readonly userInfo?: UserInfo }
}

export const whoami: Command = {
  ...interfaceOf('auth whoami'),
  *run(call) {
    const review = yield* call.client.request<SelfSubjectReview>({
      method: 'POST',
      path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      body: { kind: 'SelfSubjectReview', apiVersion: 'authentication.k8s.io/v1', metadata: {} },
    })
    if (outputOf(call) !== '') {
      yield* printObjects(call, [review], { operation: '', isBuilt: true })
      return
    }
    const { username, uid, groups = [], extra = {} } = review.status?.userInfo ?? {}
    const rows = [
      ['ATTRIBUTE', 'VALUE'],
      ...(username ? [['Username', username]] : []),
      ...(uid ? [['UID', uid]] : []),
      ...(groups.length > 0 ? [['Groups', `[${groups.join(' ')}]`]] : []),
      ...Object.keys(extra)
        .sort()
        .map((key) => [`Extra: ${key}`, `[${extra[key]?.join(' ')}]`]),
    ]
    yield* call.print(new TabWriter().text(rows))
  },
}
