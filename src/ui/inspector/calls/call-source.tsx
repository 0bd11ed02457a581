import { FileCode2 } from 'lucide-react'
import { useEffect, useState } from 'react'
import { callsAnnotation, formatCalls } from '../../../lab/calls/annotation'
import type { Call } from '../../../lab/calls/call'
import { Button } from '../../base/button'
import type { GraphEdge } from '../../kinds/graph/graph'
import { usePage } from '../../session/owners/contexts'
import type { CallOrigin } from '../../session/owners/features'
import { Hint } from '../parts'

/** Shows the line that a call came from. Of a Secret, it shows only the name and the key. */
export function CallSource({ edge: { call, origin } }: { readonly edge: GraphEdge }) {
  const jump = useJump(origin)
  if (!call) return null
  const { source } = call
  const line = lineOf(call)
  const from = 'from' in source ? source.from : undefined
  return (
    <div className="grid justify-items-start gap-1.5 text-[13px] wrap-anywhere">
      {from && (
        <Hint>
          {from.kind} {from.name}, key {from.key}
        </Hint>
      )}
      {line && (
        <code className="w-full rounded-lg bg-stage px-2.5 py-1.5 font-mono text-xs">{line}</code>
      )}
      {source.type === 'demo' && (
        <a
          className="font-medium text-accent underline"
          href={source.url}
          target="_blank"
          rel="noreferrer"
        >
          The demo's source code
        </a>
      )}
      {jump && (
        <Button icon={FileCode2} onClick={jump}>
          Show in editor
        </Button>
      )}
    </div>
  )
}

function lineOf(call: Call): string | undefined {
  const { source } = call
  if (source.type === 'annotation') return `${callsAnnotation}: ${formatCalls([call])}`
  return source.type === 'demo' ? undefined : source.line
}

/** Returns a function that moves the editor's cursor to a field. Undefined if no open file has it. */
function useJump(origin: CallOrigin | undefined): (() => void) | undefined {
  const { editor } = usePage().features
  const [isOpen, setIsOpen] = useState(false)
  useEffect(() => {
    if (!origin) return
    let isCurrent = true
    void editor?.findOrigin(origin).then((show) => isCurrent && setIsOpen(show !== undefined))
    return () => {
      isCurrent = false
    }
  }, [editor, origin])
  if (!origin || !isOpen) return undefined
  // The text may have changed since the search.
  return async () => (await editor?.findOrigin(origin))?.()
}
