import { CircleDot, CircleMinus, CirclePlus } from 'lucide-react'
import { useId, useMemo, useState } from 'react'
import { stringify } from 'yaml'
import type { KubeObject } from '#engine/api/object'
import { Button } from '../../base/controls/button'
import { DiffView } from '../../marks/diff/diff-view'
import { lineDiff } from '../../marks/diff/line-diff'
import { alignKeys, withoutServerFields } from '../../marks/diff/normalize'
import type { MomentChange } from './changes'

const ICONS = { added: CirclePlus, changed: CircleDot, gone: CircleMinus }
const TONES = { added: 'text-green', changed: 'text-amber', gone: 'text-red' }

/** One changed object: a one-line summary, and a YAML diff that the user can expand. */
export function ChangeRow({ change }: { readonly change: MomentChange }) {
  const { title, verb, details } = change
  const [isOpen, setOpen] = useState(false)
  const id = useId()
  const Icon = ICONS[verb]
  return (
    <li data-testid="change" data-verb={verb}>
      <div className="flex items-center gap-2">
        <Icon size={15} aria-hidden className={`shrink-0 ${TONES[verb]}`} />
        <p className="min-w-0 flex-1">
          <span className="font-medium">{title}</span>{' '}
          <span className="text-muted">
            {verb === 'changed' ? details.join(', ') : [verb, ...details].join(', ')}
          </span>
        </p>
        <Button
          className="h-7"
          aria-label={`YAML of ${title}`}
          aria-expanded={isOpen}
          aria-controls={id}
          onClick={() => setOpen(!isOpen)}
        >
          YAML
        </Button>
      </div>
      <div id={id} className="flex max-h-80 flex-col">
        {isOpen && <YamlChange change={change} />}
      </div>
    </li>
  )
}

function YamlChange({ change: { title, before, after } }: { readonly change: MomentChange }) {
  const lines = useMemo(() => {
    const old = before && fieldsOf(before)
    const current = after && fieldsOf(after)
    return lineDiff(yamlOf(old), yamlOf(old && current ? alignKeys(old, current) : current))
  }, [before, after])
  return <DiffView lines={lines} label={`Changes to ${title}`} />
}

/**
 * Returns the fields to diff. Includes `status`, because a Pod or Node may differ only in its
 * status.
 */
function fieldsOf(object: KubeObject): object {
  const { status } = object as { status?: unknown }
  const manifest = withoutServerFields(object)
  return status === undefined ? manifest : { ...manifest, status }
}

function yamlOf(value: unknown): string {
  return value === undefined ? '' : stringify(value, { lineWidth: 0, aliasDuplicateObjects: false })
}
