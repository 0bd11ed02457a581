import { Check, Minus, X } from 'lucide-react'
import type { StepDetails } from '../../lab/story'
import { ForbiddenHelp } from '../commands/access/forbidden-help'

const ICONS = { passed: Check, refused: X, notReached: Minus } as const

/** The API server's stages for one request, from authentication to etcd. */
export function RequestStages({ stages = [], forbiddenUser }: StepDetails) {
  return (
    <ol className="follow-section" aria-label="API server checks">
      {stages.map(({ name, outcome, items, error, message }) => {
        const Icon = ICONS[outcome]
        return (
          <li
            key={name}
            className="follow-stage"
            data-testid="request-stage"
            data-outcome={outcome}
          >
            <Icon aria-hidden />
            <div>
              <b>{name}</b>
              {outcome === 'passed' && <span className="sr-only">: passed</span>}
              {outcome === 'notReached' && ': not reached'}
              {error !== undefined && <b>: {error}</b>}
              {items.length > 0 && <p>{items.join(' ')}</p>}
              {message !== undefined && <p className="font-mono">{message}</p>}
              {message !== undefined && forbiddenUser && (
                <ForbiddenHelp message={message} groups={forbiddenUser.groups} />
              )}
            </div>
          </li>
        )
      })}
    </ol>
  )
}
