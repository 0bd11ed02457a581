import { Suspense } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'

const DenialExplanation = lazyComponent(() => import('./denial-explanation'))

export interface ForbiddenHelpProps {
  /** An error message that contains the API server's own. */
  readonly message: string
  /** The refused user's groups. Undefined if they are unknown. */
  readonly groups?: readonly string[] | undefined
}

/** Whether an error message contains an authorizer's refusal, rather than another 403. */
export const isAccessDenied = (message: string) => /forbidden: User ".*" cannot /.test(message)

/** Explains an authorizer's refusal. Renders nothing for any other message. */
export function ForbiddenHelp(props: ForbiddenHelpProps) {
  if (!isAccessDenied(props.message)) return null
  return (
    <Suspense>
      <DenialExplanation {...props} />
    </Suspense>
  )
}
